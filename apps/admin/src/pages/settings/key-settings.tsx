import { Checkbox, Input, NativeSelect, TextInput } from '@mantine/core';
import { newApiKey, permission, type ApiKey, type CreatedApiKey, type Permission } from '@spool/contracts';
import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import { useKeyName, useApiKeys, useCreateKey, useRevokeKey, useRotateKey } from '../../api/access.js';
import { useMissingAdministration } from '../../api/session.js';
import { CreateSecretPanel, showSecret, type Secret } from '../../features/changes/form-panel.js';
import { useSchemaForm } from '../../features/changes/schema-form.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { queuePatternsText, QueuesField } from '../../features/queues/queues-field.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { ActionButton, ConfirmedAction } from '../../ui/buttons/buttons.js';
import { dayMs, hourMs } from '../../ui/format.js';
import { timeText } from '../../ui/forms/field-values.js';
import { Section } from '../../ui/page/page.js';
import {
  actionsColumn,
  nameColumn,
  nameListColumn,
  timeColumn,
  type Column,
} from '../../ui/tables/columns.js';
import { Name } from '../../ui/text/name.js';
import { serverNowMs } from '../../ui/time/clock.js';
import { RelativeTime, timeOfField, useNow, useZone, zoneName } from '../../ui/time/time.js';
import { type SettingsPartProps } from './operator-settings.js';

const expiry = timeText
  .transform((text) => (text === '' ? undefined : timeOfField(text)))
  .refine(
    (at) => at === undefined || Date.parse(at) > serverNowMs(),
    'This time has passed, so the key would never work.',
  );

/** A new API key as texts of a form. They are parsed and then validated by the schema of the contract. */
const keyForm = z
  .object({
    name: z.string(),
    scopes: z.array(z.string()).min(1, 'Select at least one.'),
    queues: queuePatternsText,
    expiresAt: expiry,
  })
  .transform((key): unknown => key)
  .pipe(
    newApiKey.transform(({ expiresAt, ...key }) => ({
      ...key,
      ...(expiresAt === undefined ? {} : { expiresAt: new Date(expiresAt).toISOString() }),
    })),
  );

const defaultValues: z.input<typeof keyForm> = {
  name: '',
  scopes: ['enqueue', 'work'],
  queues: '*',
  expiresAt: '',
};

const scopeLabels: Record<Permission, string> = {
  enqueue: 'enqueue: enqueue tasks',
  work: 'work: dequeue, complete and fail tasks',
  read: 'read: read everything',
  operate: 'operate: pause, restart, delete',
  admin: 'admin: configure queues and keys',
};

const SharedThreadsNote = ({ queues }: { readonly queues: string }) =>
  queues.split(',').every((pattern) => pattern.trim() !== '*') && (
    <p className="section-text" role="note">
      <strong>A key for some queues can still block other queues.</strong> Threads span queues by default, so
      a task that this key enqueues or holds stops the tasks with the same thread id in every queue. To
      prevent that, set “Scope of thread ids” to “this queue” on the queues of the key.
    </p>
  );

const secretOf = ({ name, key }: CreatedApiKey): Secret => ({
  title: `The key of ${name}`,
  label: 'API key',
  secret: key,
});

const CreateKeyPanel = ({ onClose }: { readonly onClose: () => void }) => {
  const [created, setCreated] = useState<CreatedApiKey | null>(null);
  const { rows, reload } = useApiKeys();
  const { form, field, submit, refusals } = useSchemaForm(keyForm, defaultValues);
  const [name, queues] = useWatch({ control: form.control, name: ['name', 'queues'] });
  const isTaken = rows.some((key) => key.name === name.trim());
  const create = useCreateKey();
  return (
    <CreateSecretPanel
      title="Create an API key"
      submitLabel="Create key"
      missingPermission={useMissingAdministration()}
      isBusy={create.isPending}
      refusals={refusals}
      error={create.error}
      created={created && secretOf(created)}
      onSubmit={submit((key) =>
        create.run(key, { onSuccess: setCreated, notifyUnseen: (made) => showSecret(secretOf(made)) }),
      )}
      onSecretSeen={reload}
      onClose={onClose}
    >
      <TextInput
        label="Name"
        description={
          isTaken
            ? 'Another key has this name. Only their ids will tell the two apart.'
            : 'The service that uses the key'
        }
        autoComplete="off"
        {...field('name')}
      />
      <fieldset className="form-part">
        <legend>Permissions</legend>
        <Input.Wrapper className="choices" error={form.formState.errors.scopes?.message}>
          {permission.options.map((scope) => (
            <Checkbox key={scope} label={scopeLabels[scope]} value={scope} {...form.register('scopes')} />
          ))}
        </Input.Wrapper>
      </fieldset>
      <QueuesField field={field('queues')} text={queues} />
      <SharedThreadsNote queues={queues} />
      <TextInput
        label="Expires"
        description={`${zoneName(useZone())}; empty for never`}
        type="datetime-local"
        {...field('expiresAt')}
      />
    </CreateSecretPanel>
  );
};

const RevokeAction = ({ apiKey }: { readonly apiKey: ApiKey }) => {
  const { id } = apiKey;
  const name = useKeyName(id, apiKey.name);
  const { run, isPending } = useRevokeKey(id);
  return (
    <ConfirmedAction
      label="Revoke"
      name={`Revoke ${name}`}
      variant="subtle"
      size="compact-xs"
      isDestructive
      title={`Revoke the key of ${name}?`}
      confirmLabel="Revoke key"
      isBusy={isPending}
      onConfirm={(close) =>
        run(undefined, {
          notify: () => showSuccess(`Revoked the key of ${name}`),
          notifyFailure: (error) => showFailure(`The key of ${name} was not revoked`, error),
          onSettled: close,
        })
      }
    >
      Calls with this key are refused within a second, on every replica. This cannot be undone.
    </ConfirmedAction>
  );
};

const overlaps = [
  { value: String(dayMs), label: 'for a day' },
  { value: String(7 * dayMs), label: 'for a week' },
  { value: String(hourMs), label: 'for an hour' },
  { value: '0', label: 'not at all' },
];

const useHasExpired = ({ expiresAt }: ApiKey): boolean => {
  const nowMs = useNow();
  return expiresAt !== null && Date.parse(expiresAt) <= nowMs;
};

const KeyName = ({ apiKey }: { readonly apiKey: ApiKey }) => (
  <span className="key-name">
    <Name text={apiKey.name} isPlain />
    {useHasExpired(apiKey) && <span className="key-expired">expired</span>}
  </span>
);

/** Replaces the secret of a key. The old secret stays valid for the selected time. */
const RotateAction = ({ apiKey }: { readonly apiKey: ApiKey }) => {
  const { id } = apiKey;
  const name = useKeyName(id, apiKey.name);
  const [overlap, setOverlap] = useState(String(dayMs));
  const { run, isPending } = useRotateKey(id);
  return (
    <ConfirmedAction
      label="Rotate"
      name={`Rotate ${name}`}
      variant="subtle"
      size="compact-xs"
      disabledReason={useHasExpired(apiKey) ? 'This key has expired, so a new secret would not work.' : null}
      title={`Rotate the key of ${name}?`}
      confirmLabel="Rotate key"
      isBusy={isPending}
      onConfirm={(close) =>
        run(Number(overlap), {
          notify: (rotated) => showSecret({ ...secretOf(rotated), title: `The new key of ${name}` }),
          onSettled: close,
          notifyFailure: (error) => showFailure(`The key of ${name} was not rotated`, error),
        })
      }
    >
      <NativeSelect
        label="The old secret stays valid"
        description="Allow enough time to deploy the new secret. A key has at most two secrets."
        data={overlaps}
        value={overlap}
        onChange={(event) => setOverlap(event.currentTarget.value)}
      />
    </ConfirmedAction>
  );
};

const columns: readonly Column<ApiKey>[] = [
  nameColumn('Name', ({ name }) => name, {
    hasOwnLineOnPhone: true,
    cell: (apiKey) => <KeyName apiKey={apiKey} />,
  }),
  { name: 'Id', width: 112, cell: ({ id }) => <span className="untrusted">{id}</span> },
  {
    name: 'Permissions',
    showsOnPhone: false,
    cell: ({ scopes }) => <span title={scopes.join(', ')}>{scopes.join(', ')}</span>,
  },
  nameListColumn('Queues', ({ queues }) => queues),
  timeColumn('Last used', ({ lastUsedAt }) => lastUsedAt, { showsOnPhone: false }),
  timeColumn('Expires', ({ expiresAt }) => expiresAt, {
    showsOnPhone: false,
    cell: ({ expiresAt }) =>
      expiresAt === null ? <span className="faint">never</span> : <RelativeTime at={expiresAt} />,
  }),
  timeColumn('Old secret ends', ({ previousSecretEndsAt }) => previousSecretEndsAt, { showsOnPhone: false }),
  actionsColumn(150, (apiKey) => (
    <>
      <RotateAction apiKey={apiKey} />
      <RevokeAction apiKey={apiKey} />
    </>
  )),
];

/** The form of a new key, when the address opens it. */
export const KeyPanel = ({ search, onSearch }: SettingsPartProps) =>
  search.create !== undefined && <CreateKeyPanel onClose={() => onSearch({})} />;

/** The API keys. */
export const KeySettings = ({ onSearch }: SettingsPartProps) => (
  <Section
    title="API keys"
    aside={
      <ActionButton
        label="Create an API key"
        disabledReason={useMissingAdministration()}
        onClick={() => onSearch({ create: 'yes' })}
      />
    }
  >
    <LiveTable label="API keys" columns={columns} list={useApiKeys()} emptyText="There are no API keys." />
  </Section>
);
