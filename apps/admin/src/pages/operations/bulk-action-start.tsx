import { TextInput } from '@mantine/core';
import {
  actionTraits,
  counted,
  formatCount,
  isTypedCount,
  type OperationAction,
  unitOf,
} from '@spool/contracts';
import { useState } from 'react';
import { actionTitle } from '../../features/operations/operation-text.js';
import { ActionButton } from '../../ui/buttons/buttons.js';

interface StartButtonProps {
  readonly action: OperationAction;
  readonly count: number;
  readonly mustType: boolean;
  readonly disabledReason: string | null;
  readonly isBusy: boolean;
  readonly note: string | undefined;
  readonly onStart: () => void;
}

const reversibleText = 'The operation continues if you close this tab. You can pause, cancel or undo it.';

export const StartButton = ({
  action,
  count,
  mustType,
  disabledReason,
  isBusy,
  note,
  onStart,
}: StartButtonProps) => {
  const [typed, setTyped] = useState('');
  const { isFinal = false } = actionTraits[action];
  const request = `Type ${formatCount(count)} to confirm`;
  return (
    <>
      {mustType && (
        <TextInput
          className="typed-count"
          label={request}
          inputMode="numeric"
          autoComplete="off"
          value={typed}
          onChange={(event) => setTyped(event.currentTarget.value)}
        />
      )}
      <div className="bulk-action-start">
        <ActionButton
          label={actionTitle(action, counted(count, unitOf(action)))}
          variant="filled"
          disabledReason={disabledReason ?? (mustType && !isTypedCount(typed, count) ? `${request}.` : null)}
          isBusy={isBusy}
          isDestructive={isFinal}
          onClick={onStart}
        />
        {note !== undefined && <span>{note}</span>}
        <span className="faint">{isFinal ? 'The deletion is permanent.' : reversibleText}</span>
      </div>
    </>
  );
};

/** Lets the keyboard pass the links of the warnings. It is shown only while it has the focus. */
export const SkipToConfirmation = () => (
  <button
    type="button"
    className="skip-to-confirmation"
    onClick={() =>
      document.querySelector<HTMLElement>('.bulk-action-form :is(input, select, textarea, button)')?.focus()
    }
  >
    Skip to the confirmation
  </button>
);

interface ExcessNoticeProps {
  readonly action: OperationAction;
  readonly reason: string;
  readonly onPreview: () => void;
}

/** The new preview needs a click of its own. Otherwise the second half of a double click could confirm the new count. */
export const ExcessNotice = ({ action, reason, onPreview }: ExcessNoticeProps) => (
  <div className="hold-notice excess-notice" role="alert">
    <p>
      <strong>{reason}</strong>
      {actionTraits[action].subject === 'enqueued task' &&
        ' If workers keep changing the count, pause the queue first.'}
    </p>
    <ActionButton label="Preview again" onClick={onPreview} />
  </div>
);
