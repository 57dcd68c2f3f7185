import { auditedTaskOf, auditAction, type AuditEntry, counted } from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useState } from 'react';
import { readAuditPage, useAudit, useAuditEntry, type AuditFilter } from '../../api/access.js';
import { errorOf } from '../../api/client.js';
import { useExactText } from '../../api/exact-names.js';
import { ActivityViews } from '../../features/activity/activity-views.js';
import { OperationTarget, Actor, auditColumns, Target } from '../../features/activity/audit-columns.js';
import {
  diffStates,
  formatCsv,
  formatJsonLines,
  readEntries,
  type Change,
} from '../../features/activity/audit-text.js';
import { QueueLink } from '../../features/addresses/links.js';
import {
  actionsLike,
  auditFilterOf,
  auditIssuesOf,
  type AuditSearch,
} from '../../features/addresses/search.js';
import { saveFile } from '../../features/changes/file-export.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { LiveTable } from '../../features/reads/live-table.js';
import { ErrorNotice, FactSkeletons, FilterIssues } from '../../features/reads/query-result.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { ChoiceFilter, SpanFilter, TextFilter, TimeFilter } from '../../ui/forms/filters.js';
import { Facts, Page, PageActions, Section, SidePanel } from '../../ui/page/page.js';
import type { Column } from '../../ui/tables/columns.js';
import { Dash, IsolatedText } from '../../ui/text/text.js';
import { AbsoluteTime, MinuteTime } from '../../ui/time/time.js';
import './audit-page.css';

/** The rows of a `DataTable` have one line, which would cut the values. */
const ChangeTable = ({ changes }: { readonly changes: readonly Change[] }) => (
  <table className="audit-changes" aria-label="Changes">
    <thead>
      <tr>
        <th>Field</th>
        <th>Before</th>
        <th>After</th>
      </tr>
    </thead>
    <tbody>
      {changes.map(({ path, before, after }) => (
        <tr key={path}>
          {[path, before, after].map((text, column) => (
            <td key={column}>
              {text === null ? <Dash /> : <IsolatedText className="untrusted" text={text} />}
            </td>
          ))}
        </tr>
      ))}
    </tbody>
  </table>
);

const EntryDetails = ({ entry }: { readonly entry: AuditEntry }) => {
  const { at, actor, target, queue, reason, address, requestId } = entry;
  const changes = diffStates(entry.before, entry.after, entry.action);
  return (
    <>
      <Facts
        facts={{
          Time: <AbsoluteTime at={at} />,
          Actor: <Actor actor={actor} />,
          Target: <Target entry={entry} />,
          Operation: target.id !== null && auditedTaskOf(entry) !== null && (
            <OperationTarget id={target.id} />
          ),
          Queue: queue !== null && <QueueLink queue={queue} />,
          Reason: reason !== null && <IsolatedText text={reason} />,
          Address: address !== null && <span className="untrusted">{address}</span>,
          Request: requestId !== null && <span className="untrusted">{requestId}</span>,
        }}
      />
      <Section title="Changes">
        {changes.length === 0 ? (
          <p className="section-text">The entry records no changes.</p>
        ) : (
          <ChangeTable changes={changes} />
        )}
      </Section>
    </>
  );
};

interface EntryPanelProps {
  readonly id: string;
  /** The entries that the list has loaded. */
  readonly rows: readonly AuditEntry[];
  readonly onClose: () => void;
}

const MissingEntry = ({ query }: { readonly query: ReturnType<typeof useAuditEntry> }) => {
  if (query.error !== null) return <ErrorNotice error={query.error} onRetry={() => void query.refetch()} />;
  if (query.isPending) return <FactSkeletons />;
  return (
    <div className="notice">
      <h2>No such entry</h2>
      <p>The log has no entry with this id. Spool deletes old entries.</p>
    </div>
  );
};

const EntryPanel = ({ id, rows, onClose }: EntryPanelProps) => {
  const query = useAuditEntry(id);
  const entry = rows.find((row) => row.id === id) ?? query.data ?? undefined;
  return (
    <SidePanel label={`Audit entry ${id}`} title={entry?.action ?? `Audit entry ${id}`} onClose={onClose}>
      {entry === undefined ? <MissingEntry query={query} /> : <EntryDetails entry={entry} />}
    </SidePanel>
  );
};

/** Actions of services that the audit log does not record. */
const unrecordedActions: readonly string[] = [
  'task.dequeue',
  'task.exchange',
  'task.keepalive',
  'task.log',
  'task.complete',
  'task.fail',
];
const actionChoices = auditAction.options
  .filter((action) => !unrecordedActions.includes(action) && actionsLike(action)[0] === action)
  .map((action) => ({ value: action, label: actionsLike(action).join(' or ') }));

const exportFormats = [
  { label: 'Export CSV', name: 'audit.csv', type: 'text/csv', format: formatCsv },
  { label: 'Export JSON lines', name: 'audit.jsonl', type: 'application/jsonl', format: formatJsonLines },
] as const;

/** Saves the entries of a filter as a file. */
const ExportActions = ({ filter }: { readonly filter: AuditFilter }) => {
  const [running, setRunning] = useState<string | null>(null);
  const save = async ({ label, name, type, format }: (typeof exportFormats)[number]): Promise<void> => {
    setRunning(label);
    try {
      const { entries, isTruncated } = await readEntries((page) => readAuditPage(filter, page));
      saveFile(name, new Blob([format(entries)], { type }));
      const older = isTruncated ? '; older ones are left out: narrow the filter to export them' : '';
      showSuccess(`The download of ${counted(entries.length, 'entry', 'entries')} has started${older}.`);
    } catch (error) {
      showFailure('Nothing was exported', errorOf(error));
    } finally {
      setRunning(null);
    }
  };
  return (
    <PageActions>
      {exportFormats.map((one) => (
        <ActionButton
          key={one.label}
          label={one.label}
          isBusy={running === one.label}
          onClick={() => void save(one)}
        />
      ))}
    </PageActions>
  );
};

const columns: readonly Column<AuditEntry>[] = [
  { name: 'Date', width: 132, showsOnPhone: false, cell: ({ at }) => <MinuteTime at={at} /> },
  ...auditColumns,
];

const route = getRouteApi('/console/audit');

/** The audit log, newest first. */
export const AuditPage = () => {
  const search = route.useSearch();
  const { actor, action, target, from, to, open } = search;
  const navigate = route.useNavigate();
  const exact = useExactText(target);
  const filter = auditFilterOf({ ...search, target: exact.isThread ? `thread:${exact.text}` : exact.text });
  const issues = auditIssuesOf(search);
  const list = useAudit(filter);
  const show = (change: Partial<AuditSearch>, replace: boolean) =>
    void navigate({ search: (before) => ({ ...before, ...change }), replace });
  const filterBy = (change: Partial<AuditSearch>) => show({ ...change, open: undefined }, true);
  return (
    <Page
      title="Activity"
      aside={
        <>
          <ActivityViews />
          {issues.length === 0 && <ExportActions filter={filter} />}
        </>
      }
      isFullHeight
      panel={
        open !== undefined && (
          <EntryPanel id={open} rows={list.rows} onClose={() => show({ open: undefined }, false)} />
        )
      }
    >
      <search className="filters" aria-label="Filter entries">
        <TextFilter label="Actor" value={actor} onChange={(value) => filterBy({ actor: value })} />
        <ChoiceFilter
          label="Action"
          all="All actions"
          value={filter.actions?.[0] ?? action}
          choices={actionChoices}
          onChange={(value) => filterBy({ action: value })}
        />
        <TextFilter
          label="Target (name or id)"
          keepsSpaces
          value={target}
          onChange={(value) => filterBy({ target: value })}
        />
        <SpanFilter from={from} to={to} onChange={filterBy} />
        <TimeFilter label="From" value={from} onChange={(value) => filterBy({ from: value })} />
        <TimeFilter label="Until" value={to} onChange={(value) => filterBy({ to: value })} />
      </search>
      {issues.length > 0 ? (
        <FilterIssues messages={issues}>
          <Link to="/audit">Remove the filter</Link>
        </FilterIssues>
      ) : (
        <LiveTable
          isFullHeight
          label="Audit entries"
          columns={columns}
          list={list}
          isFiltered={[actor, action, target, from, to].some((value) => value !== undefined)}
          emptyText="Every action of an operator and every administrative call is listed here."
          noMatchHint={
            <p>The actor and the target must be a whole name or id, in the same upper and lower case.</p>
          }
          openKey={open}
          onOpen={({ id }) => show({ open: id }, open !== undefined)}
        />
      )}
    </Page>
  );
};
