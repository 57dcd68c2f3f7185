import { Textarea } from '@mantine/core';
import type { DeadTaskGroup } from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useErrorGroup, useErrorGroupList, useSetGroupStatus } from '../../api/dead-tasks.js';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton, ConfirmedAction } from '../../components/buttons.js';
import { PartResult } from '../../components/error-notice.js';
import { DeathsSparkline, GroupStatusBadge } from '../../components/error-groups.js';
import { QueueFilter } from '../../components/filters.js';
import { QueueLink } from '../../components/links.js';
import { PageActions } from '../../components/page-actions.js';
import { ErrorSummary, IsolatedText, UntrustedText } from '../../components/text.js';
import { RelativeTime } from '../../components/time.js';
import { showFailure } from '../../components/toasts.js';
import { formatCount, formatCounted } from '../../format.js';
import { deadTaskFilterOf, type DlqSearch, isNarrowed } from '../../routes/search.js';
import { actionsColumn, countColumn, timeColumn, type Column } from '../../table/column.js';
import { LiveTable } from '../../table/live-table.js';

const columns: readonly Column<DeadTaskGroup>[] = [
  {
    name: 'Error',
    cell: ({ group, queue, errorType, message }) => (
      <Link to="/dlq" search={{ group, queue }} className="error-name" title={message}>
        <ErrorSummary type={errorType} message={message} />
      </Link>
    ),
  },
  {
    name: 'Status',
    width: 98,
    showsOnPhone: false,
    cell: ({ status }) => <GroupStatusBadge status={status} />,
  },
  {
    name: 'Dead',
    width: 68,
    align: 'end',
    cell: ({ count }) => <span className={count === 0 ? 'faint' : 'dead-count'}>{formatCount(count)}</span>,
  },
  countColumn('Threads', ({ threads }) => threads, { width: 68, showsOnPhone: false }),
  { name: 'Last day', width: 112, showsOnPhone: false, cell: (group) => <DeathsSparkline group={group} /> },
  { name: 'Queue', width: 112, showsOnPhone: false, cell: ({ queue }) => <QueueLink queue={queue} /> },
  timeColumn('First seen', ({ firstSeenAt }) => firstSeenAt, { showsOnPhone: false }),
  timeColumn('Last seen', ({ lastSeenAt }) => lastSeenAt),
  actionsColumn(
    94,
    ({ group, queue, count }) =>
      count > 0 && (
        <Link
          to="/dlq/plan"
          search={{ action: 'restart', group, queue }}
          aria-label={`Restart all ${formatCount(count)} of this error`}
        >
          Restart all…
        </Link>
      ),
    { showsOnPhone: false },
  ),
];

interface ErrorGroupListProps {
  readonly search: DlqSearch;
  readonly onChange: (change: Partial<DlqSearch>) => void;
}

/** Dead tasks by error, the largest group first. */
export const ErrorGroupList = ({ search, onChange }: ErrorGroupListProps) => {
  const navigate = useNavigate();
  return (
    <>
      <search className="filters" aria-label="Filter errors">
        <QueueFilter value={search.queue} onChange={(queue) => onChange({ queue })} />
      </search>
      <LiveTable
        isFullHeight
        label="Errors"
        columns={columns}
        list={useErrorGroupList(search.queue)}
        isFiltered={search.queue !== undefined}
        emptyText="No task is dead."
        onOpen={({ group, queue }) => void navigate({ to: '/dlq', search: { group, queue } })}
      />
    </>
  );
};

interface GroupProps {
  readonly group: DeadTaskGroup;
}

const StatusAction = ({ group }: GroupProps) => {
  const disabledReason = useMissingPermission('operate');
  const [note, setNote] = useState(group.note ?? '');
  const change = useSetGroupStatus(group.group);
  const notifyFailure = (error: Error) => showFailure('The status was not changed', error);
  if (group.status === 'resolved')
    return (
      <ActionButton
        label="Reopen"
        disabledReason={disabledReason}
        isBusy={change.isPending}
        onClick={() => change.run({ status: 'open' }, { notifyFailure })}
      />
    );
  return (
    <ConfirmedAction
      label="Resolve…"
      disabledReason={disabledReason}
      title="Mark this error as resolved?"
      confirmLabel="Resolve"
      isBusy={change.isPending}
      onConfirm={(close) =>
        change.run({ status: 'resolved', note: note.trim() || null }, { onSuccess: close, notifyFailure })
      }
    >
      <p className="dialog-text">It is marked as regressed when another task dies of it.</p>
      <Textarea
        label="Note"
        size="xs"
        autosize
        minRows={2}
        value={note}
        onChange={(event) => setNote(event.currentTarget.value)}
      />
    </ConfirmedAction>
  );
};

const GroupActions = ({ group, search }: GroupProps & { readonly search: DlqSearch }) => {
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const disabledReason = missing ?? (group.count === 0 ? 'No task is dead of this error.' : null);
  const open = (action: 'restart' | 'delete') =>
    void navigate({ to: '/dlq/plan', search: { action, ...deadTaskFilterOf(search), queue: group.queue } });
  return (
    <PageActions>
      <ActionButton
        label={isNarrowed(search) ? 'Restart matching…' : `Restart all ${formatCount(group.count)}…`}
        variant="filled"
        disabledReason={disabledReason}
        onClick={() => open('restart')}
      />
      <ActionButton
        label={isNarrowed(search) ? 'Delete matching…' : 'Delete all…'}
        isDestructive
        disabledReason={disabledReason}
        onClick={() => open('delete')}
      />
      <StatusAction group={group} />
    </PageActions>
  );
};

const GroupSummary = ({ group, search }: GroupProps & { readonly search: DlqSearch }) => {
  const { errorType, message, count, threads, firstSeenAt, lastSeenAt, status, note } = group;
  return (
    <>
      <p className="group-error">
        {errorType !== null && <UntrustedText text={errorType} />} <IsolatedText text={message} />
      </p>
      <p className="group-facts">
        <GroupStatusBadge status={status} />
        <span>
          <strong>{formatCounted(count, 'task')}</strong> dead, in {formatCounted(threads, 'thread')}
        </span>
        <span>
          first <RelativeTime at={firstSeenAt} />, last <RelativeTime at={lastSeenAt} />
        </span>
        <DeathsSparkline group={group} />
        {note !== null && <IsolatedText className="faint" text={`“${note}”`} />}
      </p>
      <GroupActions group={group} search={search} />
    </>
  );
};

/** One error: its counts, its times, and the actions on those of its tasks that the filter selects. */
export const ErrorGroupHeader = ({ search }: { readonly search: DlqSearch }) => (
  <section className="group-head" aria-label="Error">
    <PartResult name="Error" query={useErrorGroup(search.group, search.queue)}>
      {(group) =>
        group === null ? (
          <p className="faint section-text">
            This error is not among the most frequent errors of dead tasks.
          </p>
        ) : (
          <GroupSummary group={group} search={search} />
        )
      }
    </PartResult>
  </section>
);
