import { Button, Group, Modal } from '@mantine/core';
import { formatCount, type PushSecret, type QueuePush } from '@spool/contracts';
import { useProblems } from '../../api/monitoring.js';
import { usePushSecret, useRemovePush } from '../../api/push.js';
import { useMissingAdministration, useMissingPermission } from '../../api/session.js';
import { PreviousSecret, RotateSecret } from '../../features/changes/signing-secret.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { ActionMenu } from '../../ui/buttons/action-menu.js';
import { ActionButton, ConfirmedAction, CopyText, DialogAction } from '../../ui/buttons/buttons.js';
import { formatExactDuration } from '../../ui/format.js';
import { Facts, PageActions, Section } from '../../ui/page/page.js';
import { IsolatedText, UntrustedBlock } from '../../ui/text/text.js';
import { PushResponses } from './push-responses.js';
import { PushTestForm } from './push-test.js';
import './push-section.css';

interface QueueProps {
  readonly queue: string;
}

/** Shown while Spool refuses the address of a queue. */
export const RefusedPushBanner = ({ queue }: QueueProps) => {
  const problem = useProblems(queue).data?.items.find(({ kind }) => kind === 'refused-push');
  return (
    problem !== undefined && (
      <section className="banner" aria-label="Refused push">
        <span>
          <IsolatedText text={problem.message} /> The tasks wait, and lose no attempts.
        </span>
      </section>
    )
  );
};

const SigningSecret = ({ secret, previousUntil, onClose }: PushSecret & { readonly onClose: () => void }) => (
  <Modal opened onClose={onClose} title="Signing secret" size="lg">
    <p className="dialog-text">
      The receiver uses this secret to verify each request. The signature follows Standard Webhooks.
      <PreviousSecret previousUntil={previousUntil} />
    </p>
    <UntrustedBlock label="Secret" text={secret} />
    <Group justify="flex-end" gap="xs" mt="md">
      <CopyText text={secret} label="Copy secret" />
      <Button onClick={onClose}>Done</Button>
    </Group>
  </Modal>
);

const SecretActions = ({ queue }: QueueProps) => {
  const disabledReason = useMissingPermission('admin');
  const { run, reset, data, isPending, variables } = usePushSecret(queue);
  return (
    <>
      <ActionButton
        label="Show secret"
        disabledReason={disabledReason}
        isBusy={isPending && variables === 'read'}
        onClick={() =>
          run('read', { notifyFailure: (error) => showFailure('The secret was not read', error) })
        }
      />
      <RotateSecret
        owner={queue}
        disabledReason={disabledReason}
        isBusy={isPending}
        onConfirm={(close) =>
          run('rotate', {
            notifyUnseen: () => showSuccess('Rotated the signing secret'),
            notifyFailure: (error) => showFailure('The secret was not rotated', error),
            onSettled: close,
          })
        }
      />
      {data !== undefined && <SigningSecret {...data} onClose={reset} />}
    </>
  );
};

const RemoveAction = ({ queue }: QueueProps) => {
  const { run, isPending } = useRemovePush(queue);
  return (
    <ConfirmedAction
      label="Remove push"
      isDestructive
      disabledReason={useMissingAdministration()}
      title={`Remove the push of ${queue}?`}
      confirmLabel="Remove it"
      isBusy={isPending}
      onConfirm={(close) =>
        run(undefined, {
          notify: () => showSuccess(`Removed the push of ${queue}`),
          notifyFailure: (error) => showFailure(`The push of ${queue} was not removed`, error),
          onSettled: close,
        })
      }
    >
      The tasks of this queue then wait for a worker. The address, the headers and the signing secret are
      deleted permanently.
    </ConfirmedAction>
  );
};

interface PushSectionProps extends QueueProps {
  readonly push: QueuePush | null;
  readonly onConfigure: () => void;
}

/** The push of a queue with its actions, or the offer to set it up. */
export const PushSection = ({ queue, push, onConfigure }: PushSectionProps) => {
  const disabledReason = useMissingAdministration();
  const configure = (
    <ActionButton
      label={push === null ? 'Set up push' : 'Change push'}
      disabledReason={disabledReason}
      onClick={onConfigure}
    />
  );
  const actions = (
    <PageActions>
      {push === null ? (
        configure
      ) : (
        <>
          <DialogAction
            label="Test push"
            title="Send a test request"
            dialogSize="lg"
            disabledReason={disabledReason}
          >
            {() => <PushTestForm queue={queue} />}
          </DialogAction>
          <ActionMenu name="More push actions">
            {configure}
            <SecretActions key={queue} queue={queue} />
            <RemoveAction queue={queue} />
          </ActionMenu>
        </>
      )}
    </PageActions>
  );
  return (
    <Section title="Push" aside={actions}>
      {push === null ? (
        <p className="faint section-text">Off. With push, Spool posts each task to an HTTP endpoint.</p>
      ) : (
        <Facts
          facts={{
            URL: <IsolatedText text={push.url} />,
            Timeout: formatExactDuration(push.timeoutMs),
            Grace: formatExactDuration(push.graceMs),
            Concurrency: `${formatCount(push.concurrency)} per replica`,
            Headers: Object.keys(push.headers ?? {}).join(', ') || 'none',
          }}
        />
      )}
      {push !== null && <PushResponses queue={queue} />}
    </Section>
  );
};
