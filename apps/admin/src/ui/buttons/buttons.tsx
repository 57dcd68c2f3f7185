import {
  ActionIcon,
  Button,
  CopyButton,
  Group,
  Modal,
  Tooltip,
  type ButtonProps,
  type ModalProps,
} from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { IconCheck, IconCopy } from '@tabler/icons-react';
import { Children, useEffect, useRef, type ComponentProps, type FormEvent, type ReactNode } from 'react';
import { useUnanswered } from '../forms/unanswered.js';
import { guardDialogForm, releaseEdits } from '../forms/unsaved-edits.js';
import { dismissDialog, openDialog, type HostedDialog } from '../page/dialogs.js';
import { DialogContent, usePageCommand } from '../page/page.js';
import { visibleNode } from '../text/text.js';
import { useMenuEntry } from './action-menu.js';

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

/** Mantine disables a busy button, and the browser then takes the keyboard's focus from it. */
const focusableButton = (props: ComponentProps<'button'>) => (
  <button type="button" {...props} disabled={false} />
);

const sendAgainLabel = 'Send again';

/** While the request of a busy button has no answer, the button sends that request again. */
const useSendAgain = (props: ActionButtonProps): ActionButtonProps => {
  const { sendAgain = null } = useUnanswered(props.isBusy === true) ?? {};
  if (sendAgain === null) return props;
  // The column of a row's button has room for one word.
  const label = props.size === 'compact-xs' ? 'Resend' : sendAgainLabel;
  const name = `${label}: ${props.name ?? props.label}`;
  return { ...props, label, name, onClick: sendAgain, isBusy: false, disabledReason: null };
};

/** A button that can be focused while it is disabled or busy, and shows why it is disabled. */
export const ActionButton = (given: ActionButtonProps) => {
  const props = useSendAgain(given);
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
        renderRoot={focusableButton}
        aria-disabled={!isEnabled || isBusy}
        {...(isEnabled ? {} : { 'data-disabled': true })}
        {...(isDestructive && isEnabled
          ? variant === 'filled'
            ? { className: 'button-destructive' }
            : { c: 'var(--state-dead)' }
          : {})}
        onClick={(event) => (isEnabled && !isBusy ? onClick() : event.preventDefault())}
      >
        {visibleNode(label)}
      </Button>
    </Tooltip>
  );
};

interface BusyProps {
  readonly isBusy: boolean;
  readonly children: ReactNode;
}

/** The fields of a form. They are locked while its request has no answer, because an edit would not be sent again. */
export const FormFields = ({ isBusy, children }: BusyProps) => (
  <fieldset className="form-fields" role="none" disabled={useUnanswered(isBusy) !== undefined}>
    {children}
  </fieldset>
);

/** Submits a form. While the form's request has no answer, it sends that request again. */
export const SubmitButton = ({
  isBusy,
  isDisabled,
  children,
}: BusyProps & { readonly isDisabled?: boolean }) => {
  const { sendAgain = null } = useUnanswered(isBusy) ?? {};
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const isTypingElsewhere = document.activeElement?.matches('input:enabled, textarea:enabled');
    if (sendAgain !== null && isTypingElsewhere !== true) button.current?.focus();
  }, [sendAgain]);
  // With one element for both, the click that sends again would also submit the form.
  return sendAgain === null ? (
    <Button type="submit" loading={isBusy} disabled={isDisabled === true}>
      {children}
    </Button>
  ) : (
    <Button key="again" ref={button} onClick={() => sendAgain()}>
      {sendAgainLabel}
    </Button>
  );
};

interface DialogButtonsProps {
  readonly onCancel: () => void;
  readonly label?: string | undefined;
  readonly children: ReactNode;
}

const DialogButtons = ({ onCancel, label = 'Cancel', children }: DialogButtonsProps) => (
  <Group justify="flex-end" gap="xs" mt="md">
    <Button variant="default" onClick={onCancel}>
      {label}
    </Button>
    {children}
  </Group>
);

interface DialogFormProps {
  readonly submitLabel: string;
  readonly isBusy: boolean;
  readonly isDisabled?: boolean;
  readonly onSubmit: (event: FormEvent) => void;
  readonly children: ReactNode;
}

/** A form in the dialog of a {@link DialogAction}, with its buttons. */
export const DialogForm = (props: DialogFormProps) => {
  const { submitLabel, isBusy, isDisabled = false, onSubmit, children } = props;
  return (
    <form
      ref={guardDialogForm}
      onSubmit={(event) => {
        event.preventDefault();
        onSubmit(event);
      }}
    >
      <FormFields isBusy={isBusy}>{children}</FormFields>
      <DialogButtons onCancel={dismissDialog}>
        <SubmitButton isBusy={isBusy} isDisabled={isDisabled}>
          {submitLabel}
        </SubmitButton>
      </DialogButtons>
    </form>
  );
};

interface DialogActionProps extends Omit<ActionButtonProps, 'onClick'> {
  readonly title: string;
  readonly dialogSize?: ModalProps['size'];
  readonly children: HostedDialog['render'];
}

/** A button that opens a dialog. The dialog stays when the button goes. */
export const DialogAction = ({ title, dialogSize, children, ...button }: DialogActionProps) => (
  <ActionButton {...button} onClick={() => openDialog({ title, size: dialogSize, render: children })} />
);

interface ConfirmedActionProps extends Omit<DialogActionProps, 'isBusy' | 'children'> {
  readonly confirmLabel: string;
  /** Replaces "Cancel" on the button that closes the dialog, where the action itself is a cancellation. */
  readonly dismissLabel?: string;
  readonly isBusy: boolean;
  readonly onOpen?: () => void;
  /** Called with the function that closes the dialog. */
  readonly onConfirm: (close: () => void) => void;
  readonly children: ReactNode;
}

/** A button whose action is confirmed in a dialog. The question goes with the button, so typed text needs a {@link DialogAction}. */
export const ConfirmedAction = (props: ConfirmedActionProps) => {
  const {
    title,
    dialogSize = 'md',
    confirmLabel,
    dismissLabel,
    isBusy,
    onOpen,
    onConfirm,
    children,
    ...button
  } = props;
  const [isOpen, { open, close }] = useDisclosure(false);
  return (
    <>
      <ActionButton
        {...button}
        isBusy={isBusy}
        onClick={() => {
          onOpen?.();
          open();
        }}
      />
      <Modal opened={isOpen} onClose={close} title={visibleNode(title)} size={dialogSize}>
        <DialogContent>
          {/* A link in the dialog asks before it discards a typed reason. */}
          <div ref={guardDialogForm}>
            <FormFields isBusy={isBusy}>{Children.map(children, visibleNode)}</FormFields>
          </div>
          <DialogButtons onCancel={close} label={dismissLabel}>
            <ActionButton
              label={confirmLabel}
              variant="filled"
              isBusy={isBusy}
              isDestructive={button.isDestructive ?? false}
              onClick={() => {
                releaseEdits('dialog');
                onConfirm(close);
              }}
            />
          </DialogButtons>
        </DialogContent>
      </Modal>
    </>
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
