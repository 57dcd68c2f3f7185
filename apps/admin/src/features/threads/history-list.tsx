import { Button } from '@mantine/core';
import {
  describeEventActor,
  describeEventKind,
  type HistoryEntry,
  type ThreadEvent,
  type ThreadRun,
} from '@spool/contracts';
import { useState } from 'react';
import { keyOfRun, type ReadHistory } from '../../api/thread-history.js';
import { Section } from '../../ui/page/page.js';
import { IsolatedText, UntrustedText } from '../../ui/text/text.js';
import { AbsoluteTime } from '../../ui/time/time.js';
import { TaskLink } from '../addresses/links.js';
import { ErrorAbove, ErrorCause } from '../errors/error-cause.js';
import { PartUnknown } from '../reads/query-result.js';
import { StatusBadge } from '../tasks/task-status.js';
import { eventStatuses, successorNameOf } from './event-text.js';
import { describeOvertake, runOutcome } from './thread-text.js';
import './history-list.css';

const runStatuses = { running: 'running', completed: 'done', failed: 'backoff', lapsed: 'backoff' } as const;

const keyOf = (entry: HistoryEntry): string =>
  'kind' in entry ? `${entry.kind} ${entry.taskId ?? entry.queue} ${entry.at}` : keyOfRun(entry);

interface TaskIdProps {
  readonly id: string;
  readonly isGone: boolean;
}

const TaskId = ({ id, isGone }: TaskIdProps) => (isGone ? <UntrustedText text={id} /> : <TaskLink id={id} />);

const EventFacts = ({ event, goneIds }: { readonly event: ThreadEvent } & Pick<EntryProps, 'goneIds'>) => {
  const { reason, successorId, until } = event;
  const actor = describeEventActor(event);
  return (
    <>
      {actor !== null && (
        <span className="faint">
          by <IsolatedText text={actor} />
        </span>
      )}{' '}
      {reason !== null && <IsolatedText text={reason} />}{' '}
      {until !== undefined && (
        <span>
          until <AbsoluteTime at={until} />
        </span>
      )}{' '}
      {successorId !== undefined && (
        <span>
          {successorNameOf(event)}: task <TaskId id={successorId} isGone={goneIds.has(successorId)} />
        </span>
      )}
    </>
  );
};

const RunFacts = ({ run, isErrorAbove }: { readonly run: ThreadRun; readonly isErrorAbove: boolean }) => (
  <>
    <span className="faint">
      attempt {run.attempt} on <IsolatedText text={run.workerId} />
      {describeOvertake(run)}
    </span>{' '}
    {run.error !== undefined && (
      <span className="history-error">
        {isErrorAbove ? (
          <ErrorAbove />
        ) : (
          <ErrorCause inline error={run.error} rootCause={run.rootCause} headline={run.headline} />
        )}
      </span>
    )}
  </>
);

interface EntryProps {
  readonly entry: HistoryEntry;
  readonly goneIds: ReadonlySet<string>;
  readonly isErrorAbove: boolean;
}

const Entry = ({ entry, goneIds, isErrorAbove }: EntryProps) => {
  const { taskId, type, queue } = entry;
  const isEvent = 'kind' in entry;
  const isHold = isEvent && (entry.kind === 'held' || entry.kind === 'released');
  return (
    <li data-event={isEvent}>
      <AbsoluteTime at={isEvent ? entry.at : (entry.endedAt ?? entry.startedAt)} />{' '}
      {isEvent ? (
        <StatusBadge status={eventStatuses[entry.kind]} label={describeEventKind(entry.kind)} />
      ) : (
        <StatusBadge status={runStatuses[runOutcome(entry)]} label={runOutcome(entry)} />
      )}{' '}
      <span className="history-task">
        {taskId !== undefined && (
          <>
            Task <TaskId id={taskId} isGone={goneIds.has(taskId)} />{' '}
            {!isHold && <IsolatedText className="faint" text={type ?? `in ${queue ?? ''}`} />}
          </>
        )}
      </span>{' '}
      <span className="history-facts">
        {isEvent ? (
          <EventFacts event={entry} goneIds={goneIds} />
        ) : (
          <RunFacts run={entry} isErrorAbove={isErrorAbove} />
        )}
      </span>
    </li>
  );
};

interface EntryListProps {
  readonly entries: readonly HistoryEntry[];
  /** The tasks that Spool no longer has, and to which no link may lead. */
  readonly goneIds: ReadonlySet<string>;
  /** The task whose last error the top of the page shows. */
  readonly idOfErrorAbove?: string | undefined;
}

/** Attempts and events. They are no rows of a table, because a reason wraps to be read in full. */
export const EntryList = ({ entries, goneIds, idOfErrorAbove }: EntryListProps) => {
  const above = entries.find((entry) => entry.taskId === idOfErrorAbove && 'error' in entry);
  return (
    <ol className="history-list">
      {entries.map((entry) => (
        <Entry key={keyOf(entry)} entry={entry} goneIds={goneIds} isErrorAbove={entry === above} />
      ))}
    </ol>
  );
};

const entriesPerStep = 50;

/** The history of a thread as a list, newest first. */
export const HistoryList = ({
  history: { pages, entries, goneIds },
  idOfErrorAbove,
}: { readonly history: ReadHistory } & Pick<EntryListProps, 'idOfErrorAbove'>) => {
  const [count, setCount] = useState(entriesPerStep);
  if (entries.length === 0) return null;
  const showOlder = (): void => {
    setCount(Math.min(count, entries.length) + entriesPerStep);
    if (pages.hasNextPage && count + entriesPerStep > entries.length) void pages.fetchNextPage();
  };
  return (
    <Section title="Attempts and events, newest first">
      <EntryList entries={entries.slice(0, count)} goneIds={goneIds} idOfErrorAbove={idOfErrorAbove} />
      {(count < entries.length || pages.hasNextPage) && (
        <Button variant="default" size="xs" mt="xs" loading={pages.isFetchingNextPage} onClick={showOlder}>
          Show older entries
        </Button>
      )}
      {pages.isFetchNextPageError && <PartUnknown name="Older entries" error={pages.error} />}
    </Section>
  );
};
