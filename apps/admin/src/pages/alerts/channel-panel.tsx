import { Group, NativeSelect, TextInput } from '@mantine/core';
import {
  alertChannelConfiguration,
  alertChannelName,
  alertChannelType,
  issueMessage,
  type AlertChannel,
  type AlertChannelType,
} from '@spool/contracts';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { useChannelSecret, usePutChannel } from '../../api/alerts.js';
import { useMissingAdministration } from '../../api/session.js';
import { PanelForm } from '../../features/changes/form-panel.js';
import { useSchemaForm } from '../../features/changes/schema-form.js';
import { PreviousSecret, RotateSecret } from '../../features/changes/signing-secret.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { queuePatternsText, QueuesField } from '../../features/queues/queues-field.js';
import { ActionButton, CopyText } from '../../ui/buttons/buttons.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { SidePanel } from '../../ui/page/page.js';
import { UntrustedBlock } from '../../ui/text/text.js';

export const typeLabels: Readonly<Record<AlertChannelType, string>> = {
  webhook: 'Webhook',
  slack: 'Slack',
  email: 'E-mail',
};

const addressExamples: Readonly<Record<AlertChannelType, string>> = {
  webhook: 'https://shop.example/alerts',
  slack: 'https://hooks.slack.com/services/…',
  email: 'smtp://user:password@mail.example:587',
};

const severities = [
  { value: 'critical', label: 'Outages, and the worst of “Degraded” (critical)' },
  { value: 'warning', label: 'Everything but notes (warning)' },
  { value: 'info', label: 'Everything, also pauses and holds (info)' },
];

/** A put of a name that is taken would replace that channel. */
const formOf = (takenNames: readonly string[]) =>
  z
    .object({
      name: alertChannelName.refine(
        (name) => !takenNames.includes(name),
        'A channel with this name already exists.',
      ),
      type: alertChannelType,
      url: z.string().trim(),
      minSeverity: z.string(),
      queues: queuePatternsText,
      from: z.string().trim(),
      to: queuePatternsText,
    })
    .transform(({ name, url, from, to, ...settings }, context) => {
      const mail = settings.type === 'email' ? { from: from || undefined, to } : {};
      const given = { ...settings, ...mail, url: url || undefined };
      const parsed = alertChannelConfiguration.safeParse(given, { error: issueMessage });
      if (parsed.success) return { name, channel: parsed.data };
      // A list is one field.
      for (const { path, message } of parsed.error.issues)
        context.addIssue({ code: 'custom', path: path.slice(0, 1), message });
      // oxlint-disable-next-line typescript/no-unsafe-never -- zod discards this value after an issue
      return z.NEVER;
    });

const valuesOf = (channel: AlertChannel | undefined): z.input<ReturnType<typeof formOf>> => ({
  name: channel?.name ?? '',
  type: channel?.type ?? 'slack',
  url: '',
  minSeverity: channel?.minSeverity ?? 'warning',
  queues: channel?.queues.join(', ') ?? '*',
  from: channel?.from ?? '',
  to: channel?.to.join(', ') ?? '',
});

const SigningSecret = ({ name }: { readonly name: string }) => {
  const { run, data, isPending, variables } = useChannelSecret(name);
  return (
    <div>
      {data !== undefined && (
        <>
          <p className="dialog-text">
            The receiver verifies each message with this secret.
            <PreviousSecret previousUntil={data.previousUntil} />
          </p>
          <UntrustedBlock label="Signing secret" text={data.secret} />
        </>
      )}
      <Group gap="xs" mt="xs">
        {data === undefined ? (
          <ActionButton
            label="Show the signing secret"
            size="compact-xs"
            isBusy={isPending && variables === 'read'}
            onClick={() =>
              run('read', { notifyFailure: (error) => showFailure('The secret was not read', error) })
            }
          />
        ) : (
          <CopyText text={data.secret} label="Copy the secret" />
        )}
        <RotateSecret
          owner={name}
          size="compact-xs"
          isBusy={isPending}
          onConfirm={(close) =>
            run('rotate', {
              notifyUnseen: () => showSuccess('Rotated the signing secret'),
              notifyFailure: (error) => showFailure('The secret was not rotated', error),
              onSettled: close,
            })
          }
        />
      </Group>
    </div>
  );
};

interface ChannelPanelProps {
  /** Undefined for a new one. */
  readonly channel: AlertChannel | undefined;
  readonly channels: readonly AlertChannel[];
  readonly onClose: () => void;
}

export const ChannelPanel = ({ channel, channels, onClose }: ChannelPanelProps) => {
  const takenNames = channel === undefined ? channels.map(({ name }) => name) : [];
  const { form, field, submit, refusals } = useSchemaForm(formOf(takenNames), valuesOf(channel));
  const type = useWatch({ control: form.control, name: 'type' });
  const { run, isPending, error } = usePutChannel(channel);
  const title = channel === undefined ? 'Add a channel' : `Channel ${channel.name}`;
  return (
    <SidePanel label={title} title={title} onClose={onClose}>
      <PanelForm
        submitLabel="Save channel"
        missingPermission={useMissingAdministration()}
        isBusy={isPending}
        refusals={refusals}
        error={error}
        onClose={onClose}
        onSubmit={submit((values) =>
          run(values, {
            onSuccess: afterSave(onClose),
            notify: () => showSuccess(`Saved ${values.name}`),
          }),
        )}
      >
        {channel !== undefined && channels.every(({ name }) => name !== channel.name) && (
          <p className="form-note" role="alert">
            This channel has been deleted. To create it again, enter its address and save.
          </p>
        )}
        {channel === undefined && <TextInput label="Name" autoComplete="off" {...field('name')} />}
        <NativeSelect
          label="Type"
          data={alertChannelType.options.map((value) => ({ value, label: typeLabels[value] }))}
          {...field('type')}
        />
        <TextInput
          label="Address"
          description={
            type === channel?.type
              ? 'The saved address is never shown. Leave the field empty to keep it.'
              : 'After you save, the address is never shown again.'
          }
          placeholder={addressExamples[type]}
          autoComplete="off"
          {...field('url')}
        />
        {type === 'email' && (
          <>
            <TextInput label="Sender" autoComplete="off" {...field('from')} />
            <TextInput
              label="Recipients"
              description="Separated by commas"
              autoComplete="off"
              {...field('to')}
            />
          </>
        )}
        <NativeSelect label="Send alerts for" data={severities} {...field('minSeverity')} />
        <QueuesField field={field('queues')} text={useWatch({ control: form.control, name: 'queues' })} />
        {channel?.type === 'webhook' && <SigningSecret name={channel.name} />}
      </PanelForm>
    </SidePanel>
  );
};
