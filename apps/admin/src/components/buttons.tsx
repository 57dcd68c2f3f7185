import {
  ActionIcon,
  Button,
  CopyButton,
  Group,
  Modal,
  TextInput,
  Tooltip,
  type ButtonProps,
  type ModalProps,
} from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconCheck, IconCopy } from '@tabler/icons-react';
import { Children, useEffect, useState, type ReactNode } from 'react';
import type { Action, PauseChange } from '../api/client.js';
import { useMissingPermission } from '../api/session.js';
import { useMenuEntry } from './action-menu.js';
import { DialogContent, restoreFocus, restoreFocusAfterDialog, usePageCommand } from './page.js';
import { visibleNode } from './text.js';
import { showFailure, showUndoable } from './toasts.js';

export interface ActionButtonProps extends Pick<ButtonProps, 'variant' | 'size'> {
  readonly label: string;
  readonly onClick: () => void;
  readonly isBusy?: boolean;
  /** Why the action is not possible now; null when it is possible. */
  readonly disabledReason?: string | null;
  /** Whether the action cannot be undone. */
  readonly isDestructive?: boolean;
  /** The accessible name, when the label repeats on every row. */
  readonly name?: string;
  /** Whether the action does not apply to its subject now. A dialog that it has opened stays open. */
  readonly isHidden?: boolean;
}

/** A button that can be focused while it is disabled, and shows why. */
export const ActionButton = (props: ActionButtonProps) => {
  const {
    label,
    onClick,
    isBusy = false,
    disabledReason = null,
    isDestructive = false,
    name = label,
  } = props;
  const { variant = 'default', size = 'xs', isHidden = false } = props;
  const isEnabled = disabledReason === null;
  usePageCommand(name, isEnabled && !isHidden ? onClick : null);
  const isInMenu = useMenuEntry({ label, disabledReason, isDestructive, isBusy, isHidden, run: onClick });
  // A button that can be hidden goes when its action has changed the state, and takes the focus with it.
  const mayGo = props.isHidden === false;
  useEffect(() => (mayGo ? restoreFocus : undefined), [mayGo]);
  if (isInMenu || isHidden) return null;
  return (
    <Tooltip
      label={visibleNode(disabledReason)}
      disabled={isEnabled}
      events={{ hover: true, focus: true, touch: true }}
    >
      <Button
        variant={variant}
        size={size}
        loading={isBusy}
        aria-label={name}
        aria-disabled={!isEnabled}
        {...(isEnabled ? {} : { 'data-disabled': true })}
        {...(isDestructive && isEnabled
          ? variant === 'filled'
            ? { className: 'button-destructive' }
            : { c: 'var(--state-dead)' }
          : {})}
        onClick={(event) => (isEnabled ? onClick() : event.preventDefault())}
      >
        {visibleNode(label)}
      </Button>
    </Tooltip>
  );
};

interface DialogButtonsProps {
  readonly onCancel: () => void;
  readonly children: ReactNode;
}

const DialogButtons = ({ onCancel, children }: DialogButtonsProps) => (
  <Group justify="flex-end" gap="xs" mt="md">
    <Button variant="default" onClick={onCancel}>
      Cancel
    </Button>
    {children}
  </Group>
);

interface DialogFormProps {
  readonly submitLabel: string;
  readonly isBusy: boolean;
  readonly isDisabled?: boolean;
  readonly onSubmit: () => void;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A form in a dialog, with its buttons. */
export const DialogForm = (props: DialogFormProps) => {
  const { submitLabel, isBusy, isDisabled = false, onSubmit, onClose, children } = props;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit();
      }}
    >
      {children}
      <DialogButtons onCancel={onClose}>
        <Button type="submit" loading={isBusy} disabled={isDisabled}>
          {submitLabel}
        </Button>
      </DialogButtons>
    </form>
  );
};

interface DialogActionProps extends Omit<ActionButtonProps, 'onClick'> {
  readonly title: string;
  readonly dialogSize?: ModalProps['size'];
  readonly children: (close: () => void) => ReactNode;
}

/** A button that opens a dialog. */
export const DialogAction = ({ title, dialogSize = 'md', children, ...button }: DialogActionProps) => {
  const [isOpen, dialog] = useDisclosure(false);
  return (
    <>
      <ActionButton {...button} onClick={dialog.open} />
      <Modal
        opened={isOpen}
        onClose={dialog.close}
        title={visibleNode(title)}
        size={dialogSize}
        onExitTransitionEnd={restoreFocusAfterDialog}
      >
        <DialogContent>{children(dialog.close)}</DialogContent>
      </Modal>
    </>
  );
};

interface ConfirmedActionProps extends Omit<DialogActionProps, 'isBusy' | 'children'> {
  readonly confirmLabel: string;
  readonly isBusy: boolean;
  /** Called with the function that closes the dialog. */
  readonly onConfirm: (close: () => void) => void;
  readonly children: ReactNode;
}

/** A button whose action is confirmed in a dialog. */
export const ConfirmedAction = (props: ConfirmedActionProps) => {
  const { confirmLabel, isBusy, onConfirm, children, ...action } = props;
  return (
    <DialogAction {...action}>
      {(close) => (
        <>
          {Children.map(children, visibleNode)}
          <DialogButtons onCancel={close}>
            <ActionButton
              label={confirmLabel}
              variant="filled"
              isBusy={isBusy}
              isDestructive={action.isDestructive ?? false}
              onClick={() => onConfirm(close)}
            />
          </DialogButtons>
        </>
      )}
    </DialogAction>
  );
};

/** Copies a text and confirms it in its label. */
export const CopyText = ({ text, label }: { readonly text: string; readonly label: string }) => (
  <CopyButton value={text}>
    {({ copied, copy }) => (
      <Button variant="default" size="compact-xs" onClick={copy}>
        {copied ? 'Copied' : label}
      </Button>
    )}
  </CopyButton>
);

/** A small button that copies an id beside it. */
export const CopyIcon = ({ text, label }: { readonly text: string; readonly label: string }) => (
  <CopyButton value={text}>
    {({ copied, copy }) => (
      <ActionIcon
        variant="subtle"
        color="gray"
        size={24}
        aria-label={copied ? 'Copied' : label}
        title={label}
        onClick={copy}
      >
        {copied ? <IconCheck size={14} aria-hidden /> : <IconCopy size={14} aria-hidden />}
      </ActionIcon>
    )}
  </CopyButton>
);

/** Copies the address of the page. */
export const CopyLink = () => (
  <CopyButton value={globalThis.location.href} timeout={2_000}>
    {({ copied, copy }) => <ActionButton label={copied ? 'Copied' : 'Copy link'} onClick={copy} />}
  </CopyButton>
);

/** The texts of the dialog that pauses a queue or a schedule. */
interface PauseTexts {
  readonly effect: ReactNode;
  readonly reasonLabel: string;
  readonly reasonCharacters: number;
  readonly submitLabel: string;
}

interface PauseFormProps {
  readonly texts: PauseTexts;
  readonly isBusy: boolean;
  readonly onPause: (reason: string) => void;
  readonly onClose: () => void;
}

const PauseForm = ({ texts, isBusy, onPause, onClose }: PauseFormProps) => {
  const [reason, setReason] = useState('');
  return (
    <DialogForm
      submitLabel={texts.submitLabel}
      isBusy={isBusy}
      onSubmit={() => onPause(reason.trim())}
      onClose={onClose}
    >
      <p className="dialog-text">{texts.effect}</p>
      <TextInput
        label={texts.reasonLabel}
        description="Shown to every operator; optional"
        data-autofocus
        maxLength={texts.reasonCharacters}
        value={reason}
        onChange={(event) => setReason(event.currentTarget.value)}
      />
    </DialogForm>
  );
};

const pauseWith = (reason: string | null): PauseChange => ({ isPaused: true, ...(reason ? { reason } : {}) });

interface PauseButtonProps<Data> extends Pick<ButtonProps, 'variant' | 'size'> {
  readonly name: string;
  readonly isPaused: boolean;
  /** The reason of the present pause, which an undo of its end restores. */
  readonly reason: string | null;
  readonly action: Action<Data, PauseChange>;
  readonly texts: PauseTexts;
}

/** Pauses a queue or a schedule with a reason, or resumes it. Both can be undone. */
export const PauseButton = <Data,>(props: PauseButtonProps<Data>) => {
  const { name, isPaused, reason, texts, variant = 'subtle', size = 'compact-xs' } = props;
  const { run, runAsync, isPending } = props.action;
  const [isOpen, dialog] = useDisclosure(false);
  const notifyFailure = (error: Error) => showFailure(`${name} was not changed`, error);
  const showChange = (message: string, undoneMessage: string, undoing: PauseChange) => () =>
    showUndoable({ message, undo: () => runAsync(undoing).then(() => undoneMessage) });
  const resume = () =>
    run(
      { isPaused: false },
      { notifyFailure, notify: showChange(`Resumed ${name}`, `Paused ${name} again`, pauseWith(reason)) },
    );
  const pause = (given: string) =>
    run(pauseWith(given), {
      onSuccess: dialog.close,
      notifyFailure,
      notify: showChange(`Paused ${name}`, `Resumed ${name}`, { isPaused: false }),
    });
  const label = isPaused ? 'Resume' : 'Pause';
  return (
    <>
      <ActionButton
        label={label}
        name={`${label} ${name}`}
        variant={variant}
        size={size}
        disabledReason={useMissingPermission('operate')}
        isBusy={isPending && !isOpen}
        onClick={isPaused ? resume : dialog.open}
      />
      <Modal opened={isOpen} onClose={dialog.close} title={visibleNode(`Pause ${name}`)}>
        <PauseForm texts={texts} isBusy={isPending} onPause={pause} onClose={dialog.close} />
      </Modal>
    </>
  );
};
