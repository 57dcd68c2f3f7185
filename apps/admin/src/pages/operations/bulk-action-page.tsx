import { Loader } from '@mantine/core';
import {
  actionTraits,
  asPreviewed,
  coversEverything,
  type DeadTaskGroup,
  describePreviewedKeys,
  describeReturning,
  describeSideEffects,
  formatCount,
  type OperationPreview,
  unitOf,
  withFixedAges,
} from '@spool/contracts';
import { Link, useNavigate, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { useDeathHistogram, useTopErrorGroups } from '../../api/dead-tasks.js';
import { usePreview, type NewOperation } from '../../api/operations.js';
import { queueColumn, QueueLink, taskColumn, threadColumn } from '../../features/addresses/links.js';
import {
  bulkActionSearch,
  deadTaskFilterOf,
  deadTaskQueryOf,
  groupFilterOf,
  type BulkActionSearch,
} from '../../features/addresses/search.js';
import { errorLine, errorOfGroup } from '../../features/errors/error-text.js';
import { SampleMessages } from '../../features/errors/sample-messages.js';
import {
  actionTitle,
  actionWords,
  doneWord,
  isOnDeadTasks,
} from '../../features/operations/operation-text.js';
import { PendingNotice } from '../../features/operations/pending-operations.js';
import { SideEffectsWarning } from '../../features/operations/side-effects.js';
import { ErrorNotice } from '../../features/reads/query-result.js';
import { useExactDeadTerms, WidenOffer } from '../../features/search/exact-terms.js';
import { describeMatches } from '../../features/search/search-text.js';
import { EarlierDeadWarning } from '../../features/task-actions/earlier-dead.js';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { ChoiceFilter } from '../../ui/forms/filters.js';
import { Page, Section } from '../../ui/page/page.js';
import type { Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { serverNowMs } from '../../ui/time/clock.js';
import { AffectedThreads, Overtaken } from './affected-threads.js';
import { IsolatedText } from '../../ui/text/text.js';
import { DownloadAction, useDownload } from './bulk-action-download.js';
import { BulkActionForm, withoutEnd } from './bulk-action-form.js';
import { SkipToConfirmation } from './bulk-action-start.js';
import { countErrors } from './canary-plan.js';
import { useFirstTasks } from './first-tasks.js';
import { HeldThreadsWarning } from './held-threads-warning.js';
import { OperationFilter } from './operation-filter.js';
import { PausedKeysWarning } from './paused-keys.js';
import { PreviewedErrors } from './previewed-errors.js';
import './bulk-action.css';

const exclusionReasons = {
  in_another_operation: 'they are in another operation',
  superseded: 'newer tasks with the same dedup keys supersede them',
  held_by_death: 'a dead task holds each of them, so restart, skip or drop that task',
} as const;

const PreviewQueues = ({ action, queues }: Pick<OperationPreview, 'action' | 'queues'>) =>
  queues.length > 0 && (
    <ul className="preview-queues">
      {queues.map(({ queue, count, paused }) => (
        <li key={queue}>
          {formatCount(count)} of <QueueLink queue={queue} />
          {paused && (
            <>
              {' '}
              <StatusBadge status="paused" />
              {actionTraits[action].awaitsEnds && ' they would wait until it is resumed'}
            </>
          )}
        </li>
      ))}
    </ul>
  );

const PreviewSummary = ({ preview }: { readonly preview: OperationPreview }) => {
  const { action, eligible, total, notEligible, queues, withoutThread, threadCount, groups = [] } = preview;
  const paused = queues.filter((queue) => queue.paused);
  const returning = describeReturning(preview);
  const keys = describePreviewedKeys(preview);
  const nonZero = (name: string, count: number) => count > 0 && { [name]: formatCount(count) };
  const sums = {
    [`would be ${doneWord(action)}`]: formatCount(eligible),
    ...(groups.length > 1 && {
      errors: formatCount(countErrors(preview)),
    }),
    ...(unitOf(action) === 'task' && {
      ...nonZero('threads affected', threadCount),
      ...nonZero('without a thread', withoutThread),
    }),
    ...(isOnDeadTasks(action) && nonZero('excluded', total - eligible)),
  };
  return (
    <>
      <dl className="preview-sums">
        {Object.entries(sums).map(([name, sum]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{sum}</dd>
          </div>
        ))}
      </dl>
      {keys !== null && (
        <p className="section-text">
          <IsolatedText text={keys} />
        </p>
      )}
      {returning !== null && <p className="section-text">{returning}</p>}
      {notEligible.map(({ code, count }) => (
        <p className="section-text" key={code}>
          {formatCount(count)} excluded: {exclusionReasons[code]}.
        </p>
      ))}
      <PendingNotice lead="Excluded tasks wait for their turn in" operations={preview.pendingIn} />
      <PreviewQueues action={action} queues={groups.length === 0 && queues.length > 1 ? queues : paused} />
      {actionTraits[action].awaitsEnds && <PausedKeysWarning queues={queues} />}
    </>
  );
};

/** The errors follow the button, so that no number of them moves it off the screen. */
const Errors = ({ groups = [], messages, headlineSample, total }: OperationPreview) => {
  const listed = groups.map((group) => (group.rootCause ?? group).message);
  const mayBeMixed = groups.some((group) => errorOfGroup(group, group.count).sharedText !== undefined);
  return (
    <div className="page-section preview-errors">
      {groups.length > 0 && <PreviewedErrors groups={groups} />}
      {((mayBeMixed && headlineSample !== undefined) || groups.length <= 1) && (
        <SampleMessages
          // Messages with one headline can still differ, in a number or where the headline has missed the reason.
          sample={mayBeMixed || headlineSample?.headlines.length !== 1 ? headlineSample : undefined}
          total={total}
          messages={messages?.filter((one) => !listed.includes(one))}
        />
      )}
    </div>
  );
};

const newOperationOf = (search: BulkActionSearch, nowMs: number): NewOperation => {
  const {
    action = 'restart',
    ids,
    thread,
    error,
    group,
    priority,
    q,
    first: _first,
    reason: _reason,
    terms: _terms,
    ...others
  } = search;
  const filter = {
    ...others,
    q: q === undefined ? undefined : withFixedAges(q, nowMs),
    ...groupFilterOf(group),
    threadId: thread,
    errorType: error,
    priority: priority === undefined ? undefined : Number(priority),
  };
  const selected = ids === undefined ? filter : { ...filter, ids: ids.split(',') };
  // The action `retry` has no canary for each error. A restart of the tasks that hold the threads does the same work.
  if (action === 'retry') return { action: 'restart', filter: { ...selected, holdsThread: true } };
  return { action, filter: selected };
};

type Sample = NonNullable<OperationPreview['sample']>;

const sampleColumns: readonly Column<Sample[number]>[] = [
  taskColumn('Task', ({ id }) => id, { width: 104 }),
  queueColumn({ showsOnPhone: true }),
  threadColumn({ hasOwnLineOnPhone: true }),
];

const Examples = ({ sample = [] }: Pick<OperationPreview, 'sample'>) =>
  sample.length > 0 && (
    <Section title="Examples">
      <DataTable
        label="Examples"
        columns={sampleColumns}
        rows={sample}
        rowKey={(row) => JSON.stringify(row)}
      />
    </Section>
  );

const offeredGroups = 50;

const describeGroup = (group: DeadTaskGroup): string =>
  `${errorLine(errorOfGroup(group, group.count))} in ${group.queue}`;

const GroupChoice = ({ queue, group }: NewOperation['filter']) => {
  const navigate = useNavigate();
  const { items: groups = [], nextCursor = null } =
    useTopErrorGroups({ queue, limit: offeredGroups }).data ?? {};
  return (
    <div className="group-choice">
      <ChoiceFilter
        label={nextCursor === null ? 'Error group' : `Error group (the ${offeredGroups} largest)`}
        all="All"
        value={group}
        choices={groups.map((one) => ({
          value: one.group,
          label: describeGroup(one),
        }))}
        onChange={(value) =>
          void navigate({ to: '.', search: (before) => ({ ...before, group: value }), replace: true })
        }
      />
    </div>
  );
};

const EverythingWarning = ({ operation }: { readonly operation: NewOperation }) =>
  operation.first === undefined &&
  coversEverything(withoutEnd(operation).filter) && (
    <div className="hold-notice">
      <p>
        <strong>
          This covers every {actionTraits[operation.action].subject} in all of your queues, up to this time.
        </strong>
      </p>
    </div>
  );

interface SubjectsProps {
  readonly operation: NewOperation;
  readonly search: BulkActionSearch;
  readonly isErrorListed: boolean;
}

const Subjects = ({ operation: { action, filter }, search, isErrorListed }: SubjectsProps) => {
  const isOnHeldThreads = filter.holdsThread === true || actionTraits[action].subject === 'failed thread';
  return (
    <div className="preview-subjects">
      {isOnHeldThreads && <GroupChoice {...filter} />}
      <div className="preview-filter">
        <OperationFilter action={action} filter={filter} isErrorListed={isErrorListed} />
        {isOnDeadTasks(action) && !isOnHeldThreads && (search.ids ?? search.joinId) === undefined && (
          <Link to="/dlq" search={{ ...deadTaskFilterOf(search), view: 'tasks' }}>
            Change the times or the filter
          </Link>
        )}
      </div>
      <p className="section-text faint">
        {isOnDeadTasks(action)
          ? 'Tasks that die after this time are not included.'
          : `${unitOf(action) === 'task' ? 'Tasks' : 'Threads'} that are added after this time are not included.`}{' '}
        {actionWords[search.action ?? action].effect}
        {filter.q !== undefined &&
          'The search looks at the error of which a task died, and not at its earlier errors.'}
      </p>
    </div>
  );
};

/** The form has the value that an action sets. An action without a value selects the same tasks, and stands in. */
const previewedAs = (operation: NewOperation): NewOperation =>
  actionTraits[operation.action].subject === 'enqueued task' &&
  actionTraits[operation.action].parameter !== undefined
    ? { ...operation, action: 'cancel' }
    : operation;

const counting = (
  <output className="preview-wait faint">
    <Loader size={12} aria-hidden /> Counting, and checking threads and joins.
  </output>
);

/** The preview of a large selection takes seconds, and the histogram knows its size much sooner. */
const EarlyCount = ({ search }: { readonly search: BulkActionSearch }) => {
  const { data } = useDeathHistogram(deadTaskQueryOf(search));
  return data !== undefined && data.total > 0 && <p className="section-text">{describeMatches(data)}.</p>;
};

const AwaitedPreview = ({ search }: { readonly search: BulkActionSearch }) => (
  <>
    {counting}
    {isOnDeadTasks(search.action ?? 'restart') && (search.ids ?? search.joinId) === undefined && (
      <EarlyCount search={search} />
    )}
  </>
);

interface WarningsProps {
  readonly action: NewOperation['action'];
  readonly preview: OperationPreview;
  readonly search: BulkActionSearch;
}

const Warnings = ({ action, preview, search }: WarningsProps) => (
  <>
    {preview.action === action && <SideEffectsWarning sentences={describeSideEffects(preview)} />}
    {preview.heldThreads !== undefined && <HeldThreadsWarning held={preview.heldThreads} search={search} />}
    {preview.earlierDead !== undefined && (
      <EarlierDeadWarning earlier={preview.earlierDead} isRetry={preview.action === 'retry-now'} />
    )}
  </>
);

const Parent = ({ action, filter }: NewOperation) => {
  if (filter.holdsThread === true)
    return (
      <Link to="/threads" search={{ show: 'held', queue: filter.queue }}>
        Held threads
      </Link>
    );
  return isOnDeadTasks(action) ? <Link to="/dlq">Dead tasks</Link> : <Link to="/operations">Operations</Link>;
};

/** A bulk action before it starts: its tasks, its warnings, its button and its errors, on one screen. */
export const BulkActionPage = () => {
  const search = bulkActionSearch.parse(useSearch({ strict: false }));
  const exact = useExactDeadTerms(search);
  const [openedAtMs] = useState(serverNowMs);
  const first = useFirstTasks(search.first);
  const selected = newOperationOf(search, openedAtMs);
  const { action } = selected;
  const isRestart = action === 'restart';
  const download = useDownload(selected);
  const operation = isRestart ? { ...selected, first: first.count } : download.operation;
  const query = usePreview(previewedAs(operation));
  const preview = query.data?.pages[0];
  const isLoading = query.isFetching && !query.isFetchingNextPage;
  const isOutdated = isLoading || query.isPlaceholderData || !first.isApplied || !exact.isSettled;
  const onPreview = () => void query.refetch();
  const threads = isRestart ? (query.data?.pages.flatMap((page) => page.threads.items) ?? []) : [];
  return (
    <Page
      title={actionTitle(search.action ?? action)}
      parent={<Parent {...selected} />}
      aside={preview !== undefined && isLoading && counting}
    >
      <section className="page-section preview" aria-label="Preview">
        {(preview?.earlierDead ?? preview?.heldThreads) !== undefined && <SkipToConfirmation />}
        <Subjects
          operation={preview === undefined ? operation : asPreviewed(operation, preview)}
          search={search}
          isErrorListed={isOnDeadTasks(action) && preview?.groups?.length !== 0}
        />
        <WidenOffer {...exact} />
        <EverythingWarning operation={operation} />
        {/* A selection that is too large for a preview may still be restarted in part. */}
        {isRestart && preview === undefined && (query.error !== null || first.isChanged) && first.field}
        {query.error === null && preview === undefined && <AwaitedPreview search={search} />}
        {preview !== undefined && (
          <>
            <PreviewSummary preview={{ ...preview, action }} />
            <Warnings action={action} preview={preview} search={search} />
            {action === 'delete' && <DownloadAction {...{ download, preview, isOutdated, onPreview }} />}
          </>
        )}
        {threads.length > 0 && <Overtaken threads={threads} pages={query} />}
      </section>
      {query.error !== null && <ErrorNotice error={query.error} onRetry={onPreview} />}
      {query.error === null && exact.error !== null && (
        <ErrorNotice error={exact.error} onRetry={exact.retry} />
      )}
      {preview !== undefined && (
        <>
          <BulkActionForm
            key={action}
            operation={operation}
            preview={preview}
            first={first}
            reason={search.reason ?? ''}
            isOutdated={isOutdated}
            isDownloading={download.isRunning}
            onPreview={onPreview}
          />
          {isOnDeadTasks(action) && <Errors {...preview} />}
          <Examples sample={preview.sample} />
        </>
      )}
      {threads.length > 0 && <AffectedThreads threads={threads} pages={query} />}
    </Page>
  );
};
