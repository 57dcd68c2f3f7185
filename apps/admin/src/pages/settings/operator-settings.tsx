import { NativeSelect, TextInput } from '@mantine/core';
import {
  queuePatterns,
  role as roleSchema,
  username as usernameSchema,
  type CreatedOperator,
  type Operator,
  type OperatorSource,
  type Role,
} from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useWatch } from 'react-hook-form';
import { z } from 'zod';
import {
  useChangeOperator,
  useChangeRights,
  useCreateOperator,
  useDeleteOperator,
  useOperator,
  useOperators,
} from '../../api/access.js';
import { useMissingAdministration, useSession } from '../../api/session.js';
import type { SettingsSearch } from '../../features/addresses/search.js';
import { CreateSecretPanel, PanelForm, showSecret, type Secret } from '../../features/changes/form-panel.js';
import { useSchemaForm } from '../../features/changes/schema-form.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { queuePatternsText, type FieldProps, QueuesField } from '../../features/queues/queues-field.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { QueryResult } from '../../features/reads/query-result.js';
import { ActionButton, ConfirmedAction } from '../../ui/buttons/buttons.js';
import { afterSave } from '../../ui/forms/unsaved-edits.js';
import { Facts, PageActions, Section, SidePanel } from '../../ui/page/page.js';
import { nameColumn, nameListColumn, type Column } from '../../ui/tables/columns.js';
import { Name } from '../../ui/text/name.js';
import { IsolatedText } from '../../ui/text/text.js';
import { AbsoluteTime, RelativeTime } from '../../ui/time/time.js';

/** The address of the settings, and the function that changes it. */
export interface SettingsPartProps {
  readonly search: SettingsSearch;
  readonly onSearch: (search: SettingsSearch) => void;
}

/** The labels of the ways to sign in. */
export const sourceLabels: Readonly<Record<OperatorSource, string>> = {
  local: 'password',
  oidc: 'OpenID Connect',
};

const roleLabels: Readonly<Record<Role, string>> = {
  viewer: 'viewer: reads everything',
  operator: 'operator: also pauses, restarts, deletes',
  admin: 'admin: also configures queues, keys and operators',
};

/** The rights of an operator, as values of a form. */
const rightsForm = z.object({ role: roleSchema, queues: queuePatternsText.pipe(queuePatterns) });

interface RoleFieldProps extends FieldProps {
  /** Whether the identity provider decides the role. */
  readonly isManaged?: boolean;
}

const RoleField = ({ field, isManaged = false }: RoleFieldProps) => (
  <NativeSelect
    label="Role"
    description={isManaged ? 'Set by the groups at the identity provider, at each sign-in' : undefined}
    disabled={isManaged}
    data={roleSchema.options.map((value) => ({ value, label: roleLabels[value] }))}
    {...field}
  />
);

interface OperatorProps {
  readonly operator: Operator;
}

const isAdministrator = ({ role, enabled, queues }: Operator): boolean =>
  role === 'admin' && enabled && queues.includes('*');

const useIsOwn = (operator: Operator | undefined): boolean => {
  const session = useSession().data;
  return operator !== undefined && session?.username === operator.username;
};

/** Why an operator may not be disabled or deleted; null when it may. The server checks for the last administrator again. */
const useLockOutReason = (operator: Operator): string | null => {
  const { rows, hasMore } = useOperators();
  const isOwn = useIsOwn(operator);
  if (!hasMore && isAdministrator(operator) && rows.filter(isAdministrator).length === 1)
    return 'This is the last administrator of every queue: create another one first.';
  return isOwn ? 'This would lock you out: ask another administrator.' : null;
};

const EnableAction = ({ operator }: OperatorProps) => {
  const { id, username, enabled } = operator;
  const { run, isPending } = useChangeOperator(id);
  const reason = useLockOutReason(operator);
  return (
    <ActionButton
      label={enabled ? 'Disable' : 'Enable'}
      disabledReason={reason}
      isBusy={isPending}
      onClick={() =>
        run(
          { enabled: !enabled },
          {
            notify: () =>
              showSuccess(
                enabled ? `${username} is signed out and may not sign in` : `${username} may sign in`,
              ),
            notifyFailure: (error) => showFailure(`${username} was not changed`, error),
          },
        )
      }
    />
  );
};

/** Characters of passwords, without those that look alike. */
const passwordCharacters = 'ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789';

const passwordLength = 24;

/** Bytes above the last multiple of the number of characters are dropped, so that all characters are equally likely. */
const usableBytes = 256 - (256 % passwordCharacters.length);

const randomPassword = (): string => {
  let password = '';
  while (password.length < passwordLength) {
    const bytes = crypto.getRandomValues(new Uint8Array(passwordLength)).filter((byte) => byte < usableBytes);
    for (const byte of bytes) password += passwordCharacters.charAt(byte % passwordCharacters.length);
  }
  return password.slice(0, passwordLength);
};

const ResetPasswordAction = ({ operator: { id, username, source } }: OperatorProps) => {
  const { run, isPending } = useChangeOperator(id);
  const reset = (close: () => void) => {
    const created = randomPassword();
    run(
      { password: created },
      {
        notify: () =>
          showSecret({ title: `The new password of ${username}`, label: 'password', secret: created }),
        onSettled: close,
        notifyFailure: (error) => showFailure(`The password of ${username} was not reset`, error),
      },
    );
  };
  return (
    <ConfirmedAction
      label="Reset password"
      disabledReason={
        source === 'local' ? null : 'This operator signs in with OpenID Connect and has no password here.'
      }
      title={`Reset the password of ${username}?`}
      confirmLabel="Reset password"
      isBusy={isPending}
      onConfirm={reset}
    >
      A random password is created and shown once. Every session of {username} ends.
    </ConfirmedAction>
  );
};

/** A reset ends every session, so an operator would be signed out before reading their own new password. */
const ChangePasswordAction = () => {
  const navigate = useNavigate();
  return (
    <ActionButton
      label="Change password"
      onClick={() => void navigate({ to: '/settings', search: { part: 'account' } })}
    />
  );
};

const DeleteAction = ({ operator, onDeleted }: OperatorProps & { readonly onDeleted: () => void }) => {
  const { id, username, source } = operator;
  const { run, isPending } = useDeleteOperator(id);
  return (
    <ConfirmedAction
      label="Delete"
      isDestructive
      disabledReason={useLockOutReason(operator)}
      title={`Delete ${username}?`}
      confirmLabel="Delete operator"
      isBusy={isPending}
      onConfirm={(close) =>
        run(undefined, {
          onSuccess: onDeleted,
          onSettled: close,
          notify: () => showSuccess(`Deleted ${username}`),
          notifyFailure: (error) => showFailure(`${username} was not deleted`, error),
        })
      }
    >
      {source === 'local'
        ? 'Every session ends. The audit log keeps the entries of this operator.'
        : 'Every session ends. If the person signs in again and one of their groups has a role, Spool creates the operator again. To prevent that, disable the operator instead.'}
    </ConfirmedAction>
  );
};

const OperatorFacts = ({ operator }: OperatorProps) => (
  <Facts
    facts={{
      Role: operator.role,
      Queues: <bdi className="untrusted">{operator.queues.join(', ')}</bdi>,
      'Signs in with': sourceLabels[operator.source],
      'May sign in': operator.enabled ? 'yes' : 'disabled',
      'Last signed in':
        operator.lastSignedInAt === null ? 'never' : <RelativeTime at={operator.lastSignedInAt} />,
      Created: <AbsoluteTime at={operator.createdAt} />,
    }}
  />
);

const RightsForm = ({ operator, onClose }: OperatorProps & { readonly onClose: () => void }) => {
  const isLocal = operator.source === 'local';
  const { form, field, submit, refusals } = useSchemaForm(rightsForm, {
    role: operator.role,
    queues: operator.queues.join(', '),
  });
  const { run, isPending, error } = useChangeRights(operator);
  const save = submit(({ role, queues }) =>
    run(isLocal ? { role, queues } : { queues }, {
      onSuccess: afterSave(),
      notify: () => showSuccess(`Changed ${operator.username}`),
    }),
  );
  return (
    <PanelForm
      label="Rights"
      submitLabel="Save"
      missingPermission={useMissingAdministration()}
      isBusy={isPending}
      refusals={refusals}
      error={error}
      onSubmit={save}
      onClose={onClose}
    >
      <RoleField field={field('role')} isManaged={!isLocal} />
      <QueuesField field={field('queues')} text={useWatch({ control: form.control, name: 'queues' })} />
      {!isLocal && (
        <p className="dialog-text">
          If the groups of this operator name queues, the next sign-in applies those queues again.
        </p>
      )}
      <p className="dialog-text">If you reduce the rights, Spool signs the operator out.</p>
    </PanelForm>
  );
};

const OperatorPanel = ({ id, onClose }: { readonly id: string; readonly onClose: () => void }) => {
  const query = useOperator(id);
  const isOwn = useIsOwn(query.data);
  return (
    <SidePanel
      label={`Operator ${id}`}
      title={<IsolatedText text={query.data?.username ?? `Operator ${id}`} />}
      onClose={onClose}
    >
      <QueryResult query={query}>
        {(operator) => (
          <>
            <div className="panel-actions">
              <PageActions>
                <EnableAction operator={operator} />
                {isOwn && operator.source === 'local' ? (
                  <ChangePasswordAction />
                ) : (
                  <ResetPasswordAction operator={operator} />
                )}
                <DeleteAction operator={operator} onDeleted={onClose} />
              </PageActions>
            </div>
            <OperatorFacts operator={operator} />
            {isOwn ? (
              <p className="section-text">
                This is your own account. Ask another administrator to change your rights, because you could
                not take them back.
              </p>
            ) : (
              <RightsForm operator={operator} onClose={onClose} />
            )}
          </>
        )}
      </QueryResult>
    </SidePanel>
  );
};

const operatorForm = rightsForm.extend({ username: usernameSchema });

const defaultValues: z.input<typeof operatorForm> = { username: '', role: 'viewer', queues: '*' };

const secretOf = ({ username, password = '' }: CreatedOperator): Secret => ({
  title: `The password of ${username}`,
  label: 'password',
  secret: password,
});

const CreateOperatorPanel = ({ onClose }: { readonly onClose: () => void }) => {
  const [created, setCreated] = useState<CreatedOperator | null>(null);
  const { reload } = useOperators();
  const { form, field, submit, refusals } = useSchemaForm(operatorForm, defaultValues);
  const create = useCreateOperator();
  return (
    <CreateSecretPanel
      title="Create an operator"
      submitLabel="Create operator"
      missingPermission={useMissingAdministration()}
      isBusy={create.isPending}
      refusals={refusals}
      error={create.error}
      created={created && secretOf(created)}
      onSubmit={submit((operator) =>
        create.run(operator, { onSuccess: setCreated, notifyUnseen: (made) => showSecret(secretOf(made)) }),
      )}
      onSecretSeen={reload}
      onClose={onClose}
    >
      <TextInput label="Name" description="Used to sign in" autoComplete="off" {...field('username')} />
      <RoleField field={field('role')} />
      <QueuesField field={field('queues')} text={useWatch({ control: form.control, name: 'queues' })} />
      <p className="dialog-text">A random password is created and shown once; the operator can change it.</p>
    </CreateSecretPanel>
  );
};

/** The form of a new operator, or the panel of one operator, depending on the address. */
export const OperatorPanels = ({ search, onSearch }: SettingsPartProps) => {
  const close = () => onSearch({});
  if (search.create !== undefined) return <CreateOperatorPanel onClose={close} />;
  return search.open !== undefined && <OperatorPanel key={search.open} id={search.open} onClose={close} />;
};

const columns: readonly Column<Operator>[] = [
  nameColumn('Name', ({ username }) => username, {
    cell: ({ username }) => <Name text={username} isPlain />,
  }),
  { name: 'Role', width: 90, cell: ({ role }) => role },
  nameListColumn('Queues', ({ queues }) => queues),
  { name: 'Signs in with', width: 130, showsOnPhone: false, cell: ({ source }) => sourceLabels[source] },
  {
    name: 'May sign in',
    width: 100,
    cell: ({ enabled }) => (enabled ? 'yes' : <span className="faint">disabled</span>),
  },
  {
    name: 'Last signed in',
    width: 120,
    align: 'end',
    showsOnPhone: false,
    cell: ({ lastSignedInAt }) =>
      lastSignedInAt === null ? <span className="faint">never</span> : <RelativeTime at={lastSignedInAt} />,
  },
];

/** The operators. */
export const OperatorSettings = ({ search, onSearch }: SettingsPartProps) => (
  <Section
    title="Operators"
    aside={
      <ActionButton
        label="Create an operator"
        disabledReason={useMissingAdministration()}
        onClick={() => onSearch({ create: 'yes' })}
      />
    }
  >
    <LiveTable
      label="Operators"
      columns={columns}
      list={useOperators()}
      emptyText="There are no operators."
      openKey={search.open}
      onOpen={({ id }) => onSearch({ open: id })}
    />
  </Section>
);
