import { Button, PasswordInput, Tabs } from '@mantine/core';
import { passwordChange, type OwnSession } from '@spool/contracts';
import { getRouteApi } from '@tanstack/react-router';
import type { ReactNode } from 'react';
import { z } from 'zod';
import { useChangePassword, useEndSession, useOwnSessions, useSession } from '../../api/session.js';
import { useMayOpen } from '../../features/addresses/page-access.js';
import type { SettingsPart, SettingsSearch } from '../../features/addresses/search.js';
import { FormFailure } from '../../features/changes/form-failure.js';
import { issuesOfProblem, useSchemaForm } from '../../features/changes/schema-form.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { QueryResult } from '../../features/reads/query-result.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { Facts, Page, Section } from '../../ui/page/page.js';
import { actionsColumn, timeColumn, type Column } from '../../ui/tables/columns.js';
import { IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { AbsoluteTime } from '../../ui/time/time.js';
import { KeyPanel, KeySettings } from './key-settings.js';
import {
  OperatorPanels,
  OperatorSettings,
  sourceLabels,
  type SettingsPartProps,
} from './operator-settings.js';
import './settings.css';

/** The new password is entered twice. */
const passwordForm = z
  .object({ currentPassword: z.string(), newPassword: z.string(), repeatedPassword: z.string() })
  .refine(({ newPassword, repeatedPassword }) => newPassword === repeatedPassword, {
    path: ['repeatedPassword'],
    message: 'The passwords differ.',
  })
  .transform(({ currentPassword, newPassword }) => ({ currentPassword, newPassword }))
  .pipe(passwordChange);

const emptyForm = { currentPassword: '', newPassword: '', repeatedPassword: '' };

const issuesOf = (error: Error) =>
  issuesOfProblem(error).map((issue) =>
    issue.path === '/currentPassword' ? { ...issue, message: 'This is not your current password.' } : issue,
  );

const ChangePassword = () => {
  const { form, field, submit, refusals } = useSchemaForm(passwordForm, emptyForm, issuesOf);
  const { run, isPending, error } = useChangePassword();
  const save = submit((change) =>
    run(change, {
      onSuccess: () => form.reset(emptyForm),
      notify: () => showSuccess('Your password is changed; your other sessions have ended'),
    }),
  );
  return (
    <form className="password-form" aria-label="Change your password" onSubmit={save}>
      <PasswordInput
        label="Current password"
        visibilityToggleButtonProps={{ 'aria-label': 'Toggle the current password' }}
        autoComplete="current-password"
        {...field('currentPassword')}
      />
      <PasswordInput
        label="New password"
        visibilityToggleButtonProps={{ 'aria-label': 'Toggle the new password' }}
        autoComplete="new-password"
        {...field('newPassword')}
      />
      <PasswordInput
        label="New password again"
        visibilityToggleButtonProps={{ 'aria-label': 'Toggle the repeated password' }}
        autoComplete="new-password"
        {...field('repeatedPassword')}
      />
      <FormFailure refusals={refusals} error={error} />
      <Button type="submit" variant="default" size="xs" loading={isPending}>
        Change password
      </Button>
    </form>
  );
};

const EndSession = ({ session: { id, address, current } }: { readonly session: OwnSession }) => {
  const { run, isPending } = useEndSession(id);
  return (
    <ActionButton
      label="End"
      name={`End the session from ${address ?? 'an unknown address'}`}
      variant="subtle"
      size="compact-xs"
      isDestructive
      disabledReason={current ? 'This is your current session: sign out to end it.' : null}
      isBusy={isPending}
      onClick={() =>
        run(undefined, {
          notify: () => showSuccess('The session has ended'),
          notifyFailure: (error) => showFailure('The session has not ended', error),
        })
      }
    />
  );
};

const sessionColumns: readonly Column<OwnSession>[] = [
  {
    name: 'Browser',
    cell: ({ userAgent }) =>
      userAgent === null ? <span className="faint">unknown</span> : <UntrustedText text={userAgent} />,
  },
  {
    name: 'Address',
    width: 140,
    showsOnPhone: false,
    cell: ({ address }) => <span className="untrusted">{address ?? '–'}</span>,
  },
  { name: 'Current', width: 80, cell: ({ current }) => (current ? 'current' : '') },
  timeColumn('Started', ({ createdAt }) => createdAt, { showsOnPhone: false }),
  timeColumn('Last used', ({ lastUsedAt }) => lastUsedAt),
  actionsColumn(60, (session) => <EndSession session={session} />),
];

const OwnSessions = () => (
  <Section title="Sessions">
    <LiveTable
      label="Sessions"
      columns={sessionColumns}
      list={useOwnSessions()}
      emptyText="There are no sessions."
    />
  </Section>
);

/** The operator's own account, password and sessions. */
const AccountSettings = () => (
  <QueryResult query={useSession()}>
    {({ username, role, permissions, queues, source, expiresAt }) => (
      <>
        <Section title="Account">
          <Facts
            facts={{
              Name: <IsolatedText text={username} />,
              Role: role,
              Permissions: permissions.join(', '),
              Queues: <bdi className="untrusted">{queues.join(', ')}</bdi>,
              'Signs in with': sourceLabels[source],
              'Session expires': <AbsoluteTime at={expiresAt} />,
            }}
          />
        </Section>
        <Section title="Password">
          {source === 'local' ? (
            <ChangePassword />
          ) : (
            <p className="section-text">You sign in with OpenID Connect: your password is not stored here.</p>
          )}
        </Section>
        <OwnSessions />
      </>
    )}
  </QueryResult>
);

const route = getRouteApi('/console/settings');

interface SettingsTab {
  readonly label: string;
  readonly Body: (props: SettingsPartProps) => ReactNode;
  readonly Panel?: (props: SettingsPartProps) => ReactNode;
}

const tabs: Readonly<Record<SettingsPart, SettingsTab>> = {
  account: { label: 'Your account', Body: AccountSettings },
  operators: { label: 'Operators', Body: OperatorSettings, Panel: OperatorPanels },
  keys: { label: 'API keys', Body: KeySettings, Panel: KeyPanel },
};

const names = ['account', 'operators', 'keys'] as const satisfies readonly SettingsPart[];

const isSettingsPart = (value: string | null): value is SettingsPart => names.some((name) => name === value);

/** The operator's own account, the operators and the API keys. */
export const SettingsPage = () => {
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const { part = 'account' } = search;
  const onSearch = (next: SettingsSearch) => void navigate({ search: { part, ...next } });
  const { Panel } = tabs[part];
  const mayOpen = useMayOpen();
  // The tab of a link from a colleague stays, because its panel explains the refusal.
  const offered = names.filter((name) => name === part || mayOpen(`/settings?part=${name}`));
  return (
    <Page title="Settings" panel={Panel !== undefined && <Panel search={search} onSearch={onSearch} />}>
      <Tabs
        className="page-tabs"
        value={part}
        keepMounted={false}
        onChange={(value) => {
          if (isSettingsPart(value)) onSearch({ part: value });
        }}
      >
        <Tabs.List>
          {offered.map((name) => (
            <Tabs.Tab key={name} value={name}>
              {tabs[name].label}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        {offered.map((name) => {
          const { Body } = tabs[name];
          return (
            <Tabs.Panel key={name} value={name}>
              <Body search={search} onSearch={onSearch} />
            </Tabs.Panel>
          );
        })}
      </Tabs>
    </Page>
  );
};
