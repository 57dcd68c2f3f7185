import { Button, Group, Modal } from '@mantine/core';
import { useLayoutEffect, useState, type FormEventHandler, type KeyboardEvent, type ReactNode } from 'react';
import { sessionEnd } from '../../api/session.js';
import { CopyText, FormFields, SubmitButton } from '../../ui/buttons/buttons.js';
import { guardPageForm, guardSecret, pendingAnswer, releaseEdits } from '../../ui/forms/unsaved-edits.js';
import { observable, useObservable } from '../../ui/observable.js';
import { SidePanel } from '../../ui/page/page.js';
import { UntrustedBlock, visibleNode } from '../../ui/text/text.js';
import { FormFailure, type FormFailureProps } from './form-failure.js';
import './form-panel.css';

interface PanelFormProps extends FormFailureProps {
  /** The accessible name, when the panel has more than the form. */
  readonly label?: string;
  readonly submitLabel: string;
  /** Why the operator may not save the form; null if they may. An address can open a form whose button is disabled. */
  readonly missingPermission: string | null;
  readonly isBusy: boolean;
  readonly onSubmit: FormEventHandler;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A form in a panel, with its error and its buttons. Its call must end in `afterSave`, or the panel asks before it closes. */
export const PanelForm = (props: PanelFormProps) => {
  const { label, submitLabel, missingPermission, isBusy, onSubmit, onClose, children, ...failure } = props;
  if (missingPermission !== null)
    return (
      <div className="notice">
        <h2>You may not do this</h2>
        <p>{missingPermission}</p>
      </div>
    );
  // Fields keep keys from the panel. React also reports the keys of a dialog that the form has opened.
  const closeOnEscape = ({ key, defaultPrevented, target, currentTarget }: KeyboardEvent) => {
    const isInForm = target instanceof Node && currentTarget.contains(target);
    if (key === 'Escape' && !defaultPrevented && isInForm) onClose();
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- the keys are those of its fields
    <form
      className="panel-form"
      aria-label={label}
      onSubmit={onSubmit}
      ref={guardPageForm}
      onKeyDown={closeOnEscape}
    >
      <FormFields isBusy={isBusy}>{children}</FormFields>
      <div className="form-footer">
        <FormFailure {...failure} />
        <Group justify="flex-end" gap="xs">
          <Button variant="default" onClick={onClose}>
            Cancel
          </Button>
          <SubmitButton isBusy={isBusy}>{submitLabel}</SubmitButton>
        </Group>
      </div>
    </form>
  );
};

interface FormFoldProps {
  readonly title: string;
  /** Whether a value in it is not the default. */
  readonly isChanged: boolean;
  readonly hasError: boolean;
  readonly children: ReactNode;
}

/** Fields that few need. It is open at first if it holds a changed value, and stays open while it holds an error. */
export const FormFold = ({ title, isChanged, hasError, children }: FormFoldProps) => {
  const [isOpen, setOpen] = useState(isChanged);
  if (hasError && !isOpen) setOpen(true);
  return (
    <details className="form-fold" open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary onClick={(event) => hasError && event.preventDefault()}>
        {title}
        {isChanged && <span className="faint"> differs from the defaults</span>}
      </summary>
      <div>{children}</div>
    </details>
  );
};

export interface Secret {
  readonly title: string;
  /** The kind of secret, such as `API key`. */
  readonly label: string;
  readonly secret: string;
}

/** Shows a secret, once. Neither a navigation nor the end of the session takes it away unasked. */
const SecretDialog = ({ title, label, secret, onClose }: Secret & { readonly onClose: () => void }) => {
  const isLocked = useObservable(sessionEnd) === 'locked';
  const isAsking = useObservable(pendingAnswer) !== null;
  const close = (): void => {
    releaseEdits('secret');
    onClose();
  };
  return (
    <Modal
      opened
      onClose={close}
      title={visibleNode(title)}
      closeOnClickOutside={false}
      closeOnEscape={!isLocked && !isAsking}
    >
      <p className="dialog-text" ref={guardSecret}>
        Copy it now: it is not stored and cannot be shown again.
      </p>
      <UntrustedBlock label={label} text={secret} />
      <Group justify="flex-end" gap="xs" mt="md">
        <CopyText text={secret} label={`Copy ${label}`} />
        <Button onClick={close}>Done</Button>
      </Group>
    </Modal>
  );
};

const unreadSecrets = observable<readonly Secret[]>([]);

/** Shows a secret on whichever page is open, because its answer can arrive after its form has been closed. */
export const showSecret = (secret: Secret): void => unreadSecrets.set([...unreadSecrets.get(), secret]);

/** Shows the unread secrets one by one. It forgets those of an earlier page or session. */
export const SecretHost = () => {
  const [first, ...rest] = useObservable(unreadSecrets);
  useLayoutEffect(() => unreadSecrets.set([]), []);
  return first && <SecretDialog key={first.secret} {...first} onClose={() => unreadSecrets.set(rest)} />;
};

interface CreateSecretPanelProps extends PanelFormProps {
  readonly title: string;
  /** The new secret; null until it is created. */
  readonly created: Secret | null;
  /** Called when the dialog of the secret is closed. */
  readonly onSecretSeen: () => void;
}

/** A form in a panel that creates something with a secret, and then shows the secret once. */
export const CreateSecretPanel = ({ title, created, onSecretSeen, ...form }: CreateSecretPanelProps) => {
  if (created !== null) {
    const close = () => {
      form.onClose();
      onSecretSeen();
    };
    return <SecretDialog {...created} onClose={close} />;
  }
  return (
    <SidePanel label={title} title={title} onClose={form.onClose}>
      <PanelForm {...form} />
    </SidePanel>
  );
};
