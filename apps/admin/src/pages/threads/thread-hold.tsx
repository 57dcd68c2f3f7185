import { Checkbox, Group, TextInput } from '@mantine/core';
import {
  describeCaller,
  goneDeadTaskText,
  type HoldResult,
  limits,
  type ThreadHold,
  type ThreadStrip,
  untilResolvedText,
} from '@spool/contracts';
import { useState } from 'react';
import { useMissingPermission } from '../../api/session.js';
import { useHold, useThread, type ThreadKey } from '../../api/threads.js';
import { TaskLink } from '../../features/addresses/links.js';
import { showFailure } from '../../features/changes/toasts.js';
import { EndHoldAction, HoldText, SkipGoneAction } from '../../features/task-actions/death-hold.js';
import { RestartWithPayloadAction } from '../../features/task-actions/edit-and-restart.js';
import { Forecast } from '../../features/task-actions/forecast.js';
import { holdingTaskOf, StuckHeadline } from '../../features/threads/strip-status.js';
import { DialogAction, DialogForm } from '../../ui/buttons/buttons.js';
import { passedTimeText } from '../../ui/format.js';
import { TimeField, type TypedTime } from '../../ui/forms/time-field.js';
import { IsolatedText } from '../../ui/text/text.js';
import { hasPassed, RelativeTime, timeOfField, useZone, zoneName } from '../../ui/time/time.js';

interface ThreadProps {
  readonly thread: ThreadKey;
}

interface HoldProps extends ThreadProps {
  readonly hold: ThreadHold;
  readonly strip: ThreadStrip;
}

const showNotHeld = (error: Error) => showFailure('Your hold was not placed', error);

/** The hold of a death stays as it is, although the call succeeds (R23). */
const reportKeptHold = ({ hold }: HoldResult): void => {
  if (hold?.deadTaskId !== undefined)
    showNotHeld(
      new Error(`The thread stays held until somebody restarts, skips or drops task ${hold.deadTaskId}.`),
    );
};

const HoldForm = ({ thread, onClose }: ThreadProps & { readonly onClose: () => void }) => {
  const [reason, setReason] = useState('');
  const [until, setUntil] = useState<TypedTime>('');
  const hold = useHold(thread);
  // Somebody else may hold the thread while the dialog is open.
  const present = useThread(thread).data?.hold ?? null;
  const other = !hold.isPending && !hold.isSuccess && present?.deadTaskId === undefined ? present : null;
  const [heldAt, setHeldAt] = useState<string | null>(null);
  const replaces = other?.heldAt === heldAt;
  const [isBlank, setIsBlank] = useState(false);
  const submit = () => {
    setIsBlank(reason.trim() === '');
    if (reason.trim() === '') return;
    hold.run(
      { reason: reason.trim(), until: until ? timeOfField(until) : null, heldAt },
      { onSuccess: onClose, notify: reportKeptHold, notifyFailure: showNotHeld },
    );
  };
  return (
    <DialogForm
      submitLabel="Hold thread"
      isBusy={hold.isPending}
      isDisabled={until === null || hasPassed(until) || (other !== null && !replaces)}
      onSubmit={submit}
    >
      <p className="dialog-text">
        A running task continues. No other task of the thread starts until the hold ends.
      </p>
      <TextInput
        label="Reason"
        required
        withAsterisk={false}
        data-autofocus
        maxLength={limits.reasonCharacters}
        value={reason}
        error={isBlank && reason.trim() === '' && 'Enter a reason. It is shown on the held thread.'}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
      <TimeField
        label="Until"
        description={`${zoneName(useZone())}; optional`}
        step={60}
        mt="xs"
        value={until}
        error={hasPassed(until) && passedTimeText}
        onChange={setUntil}
      />
      {other !== null && (
        <div className="hold-notice" role="alert">
          <HoldText hold={other} />
          <Checkbox
            label="Replace this hold"
            checked={replaces}
            onChange={() => setHeldAt(replaces ? null : other.heldAt)}
          />
        </div>
      )}
      <Forecast request={{ action: 'hold', ...thread }} />
    </DialogForm>
  );
};

/** Holds a thread, with a reason (R22). */
export const HoldAction = ({ thread, isHeld }: ThreadProps & { readonly isHeld: boolean }) => (
  <DialogAction
    label="Hold"
    title={`Hold thread ${thread.threadId}`}
    disabledReason={useMissingPermission('operate')}
    isHidden={isHeld}
  >
    {(close) => <HoldForm thread={thread} onClose={close} />}
  </DialogAction>
);

/** Without its dead task there is nothing to restart or to drop. */
const EndActions = ({ thread, hold, strip }: HoldProps) => {
  const { deadTaskId, deadTaskGone } = hold;
  const task = holdingTaskOf(strip);
  const shared = { thread, hold, task };
  if (deadTaskId === undefined) return <EndHoldAction {...shared} action="release" />;
  if (deadTaskGone === true) return <SkipGoneAction thread={thread} deadTaskId={deadTaskId} />;
  return (
    <>
      <EndHoldAction {...shared} action="retry" />
      <RestartWithPayloadAction id={deadTaskId} task={task} />
      <EndHoldAction {...shared} action="skip" />
      <EndHoldAction {...shared} action="drop" />
    </>
  );
};

/** Why a thread is held, and the ways to end that (R22, R23). */
export const HoldBanner = ({ thread, hold, strip }: HoldProps) => (
  <section className="hold-banner" aria-label="Hold">
    <p>
      <StuckHeadline strip={strip} />,{' '}
      {hold.deadTaskId === undefined ? (
        <>
          by <IsolatedText text={describeCaller(hold.heldBy, hold.heldByName)} />:{' '}
          <IsolatedText text={hold.reason} />
        </>
      ) : (
        <>
          {untilResolvedText} <TaskLink id={hold.deadTaskId} />
          {hold.deadTaskGone === true && `. ${goneDeadTaskText}`}
        </>
      )}
      {hold.until !== null && (
        <>
          ; it ends <RelativeTime at={hold.until} />
        </>
      )}
    </p>
    <Group gap="xs" key={hold.deadTaskId}>
      <EndActions thread={thread} hold={hold} strip={strip} />
    </Group>
  </section>
);
