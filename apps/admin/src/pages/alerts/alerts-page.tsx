import { type AlertChannel, type AlertSilence, describeCaller } from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useState } from 'react';
import {
  useAlertChannels,
  useAlertSilences,
  useDeleteChannel,
  useDeleteSilence,
  useTestChannel,
} from '../../api/alerts.js';
import { useProblems } from '../../api/monitoring.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { PartResult, QueryResult } from '../../features/reads/query-result.js';
import { ActionButton, ConfirmedAction } from '../../ui/buttons/buttons.js';
import { Page, PageActions, Section } from '../../ui/page/page.js';
import { actionsColumn, nameListColumn, timeColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { Name } from '../../ui/text/name.js';
import { Dash, IsolatedText } from '../../ui/text/text.js';
import { AlertProblems } from './alert-problems.js';
import { ChannelPanel, typeLabels } from './channel-panel.js';
import { SilencePanel } from './silence-panel.js';

const route = getRouteApi('/console/alerts');
const inRow = { variant: 'subtle', size: 'compact-xs' } as const;

const ChannelActions = ({ name }: { readonly name: string }) => {
  const test = useTestChannel(name);
  const deletion = useDeleteChannel(name);
  const notifyFailure = (error: Error) => showFailure(`The test of ${name} failed`, error);
  return (
    <>
      <ActionButton
        {...inRow}
        label="Test"
        name={`Test ${name}`}
        isBusy={test.isPending}
        onClick={() =>
          test.run(undefined, {
            notify: ({ error }) =>
              error === null
                ? showSuccess(`${name} accepted the test message`)
                : notifyFailure(new Error(error)),
            notifyFailure,
          })
        }
      />
      <ConfirmedAction
        {...inRow}
        label="Delete"
        name={`Delete ${name}`}
        isDestructive
        title={`Delete the channel ${name}?`}
        confirmLabel="Delete channel"
        isBusy={deletion.isPending}
        onConfirm={(close) =>
          deletion.run(undefined, {
            notify: () => showSuccess(`Deleted ${name}`),
            notifyFailure: (error) => showFailure(`${name} was not deleted`, error),
            onSettled: close,
          })
        }
      >
        Spool sends no more messages to this channel, and deletes its address.
      </ConfirmedAction>
    </>
  );
};

const textOrDash = (text: string | null) =>
  text === null ? <Dash /> : <IsolatedText title={text} text={text} />;

const channelColumns: readonly Column<AlertChannel>[] = [
  {
    name: 'Channel',
    namesOf: ({ name }) => [name],
    cell: ({ name }) => (
      <Link to="/alerts" search={{ open: name }}>
        <Name text={name} isPlain />
      </Link>
    ),
  },
  { name: 'Type', width: 90, showsOnPhone: false, cell: ({ type }) => typeLabels[type] },
  { name: 'Min severity', width: 110, showsOnPhone: false, cell: ({ minSeverity }) => minSeverity },
  nameListColumn('Queues', ({ queues }) => queues),
  { name: 'Error', showsOnPhone: false, showsWhenNarrow: true, cell: ({ error }) => textOrDash(error) },
  timeColumn('Last sent', ({ lastSentAt }) => lastSentAt, { showsOnPhone: false }),
  actionsColumn(130, ({ name }) => <ChannelActions name={name} />),
];

const EndSilence = ({ silence: { id, queue } }: { readonly silence: AlertSilence }) => {
  const { run, isPending } = useDeleteSilence(id);
  return (
    <ActionButton
      {...inRow}
      label="End"
      name={`End the silence of ${queue}`}
      isBusy={isPending}
      onClick={() =>
        run(undefined, {
          notify: () => showSuccess('The silence has ended'),
          notifyFailure: (error) => showFailure('The silence has not ended', error),
        })
      }
    />
  );
};

const silenceColumns: readonly Column<AlertSilence>[] = [
  nameListColumn('Queues', ({ queue }) => [queue], { showsOnPhone: true }),
  { name: 'Kind', width: 140, showsOnPhone: false, cell: ({ kind }) => kind ?? 'every kind' },
  { name: 'Reason', showsOnPhone: false, cell: ({ reason }) => textOrDash(reason) },
  {
    name: 'By',
    width: 160,
    showsOnPhone: false,
    cell: ({ createdBy, createdByName }) => textOrDash(describeCaller(createdBy, createdByName)),
  },
  timeColumn('Ends', ({ until }) => until),
  actionsColumn(60, (silence) => <EndSilence silence={silence} />),
];

interface ListProps<Row> {
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly rowKey: (row: Row) => string;
  readonly emptyText: string;
}

const List = <Row,>({ emptyText, ...table }: ListProps<Row>) =>
  table.rows.length === 0 ? <p className="faint section-text">{emptyText}</p> : <DataTable {...table} />;

const Sections = ({ channels }: { readonly channels: readonly AlertChannel[] }) => (
  <>
    <Section title="Channels">
      <p className="section-text">
        A channel gets one message when a problem begins, and one when it is over. Spool cannot report the
        loss of its own database: watch <code>/health/ready</code> from outside.
      </p>
      <List
        label="Channels"
        columns={channelColumns}
        rows={channels}
        rowKey={({ name }) => name}
        emptyText="There is no channel, so Spool sends no alerts."
      />
    </Section>
    <Section title="Silences">
      <PartResult query={useAlertSilences()} name="Silences">
        {({ items }) => (
          <List
            label="Silences"
            columns={silenceColumns}
            rows={items}
            rowKey={({ id }) => id}
            emptyText="Nothing is silenced."
          />
        )}
      </PartResult>
    </Section>
    <Section title="Problems">
      <PartResult query={useProblems()} name="Problems">
        {(problems) => <AlertProblems problems={problems} />}
      </PartResult>
    </Section>
  </>
);

const Panel = ({ channels }: { readonly channels: readonly AlertChannel[] }) => {
  const { create, open, silence, kind } = route.useSearch();
  const navigate = route.useNavigate();
  const close = () => void navigate({ search: {} });
  const stored = channels.find(({ name }) => name === open);
  // The form of a channel stays when a colleague deletes the channel.
  const [lastStored, setLastStored] = useState(stored);
  if (stored !== undefined && stored !== lastStored) setLastStored(stored);
  if (silence !== undefined)
    return <SilencePanel key={`${silence} ${kind ?? ''}`} queue={silence} kind={kind} onClose={close} />;
  const channel = stored ?? (lastStored?.name === open ? lastStored : undefined);
  if (channel === undefined && create === undefined) return null;
  return <ChannelPanel key={open} channel={channel} channels={channels} onClose={close} />;
};

/** The channels, the silences, and the problems that can be silenced. */
export const AlertsPage = () => {
  const query = useAlertChannels();
  const navigate = route.useNavigate();
  const actions = (
    <PageActions>
      <ActionButton label="Silence alerts" onClick={() => void navigate({ search: { silence: '*' } })} />
      <ActionButton label="Add a channel" onClick={() => void navigate({ search: { create: 'yes' } })} />
    </PageActions>
  );
  return (
    <Page
      title="Alerts"
      aside={query.data !== undefined && actions}
      panel={query.data !== undefined && <Panel channels={query.data.items} />}
    >
      <QueryResult query={query}>{({ items }) => <Sections channels={items} />}</QueryResult>
    </Page>
  );
};
