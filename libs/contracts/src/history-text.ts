/** Words and exports the history of a thread, alike in the console and the command line. */
import { describeActor } from './caller-text.js';
import { counted, formatCount } from './counts.js';
import type { HistoryEntry } from './history-entries.js';
import { markedCsvLine } from './spreadsheet.js';
import type { HistorySummary, ThreadEvent, ThreadEventKind } from './thread-event.js';

const holdPhrases: Partial<Readonly<Record<ThreadEventKind, string>>> = {
  held: 'thread held',
  released: 'hold ended',
};

/** What has happened, in a word or two. */
export const describeEventKind = (kind: ThreadEventKind): string => holdPhrases[kind] ?? kind;

/** Who has caused an event: `ann`, `key billing` or `Spool`. Null if that is unknown. */
export const describeEventActor = ({ by }: Pick<ThreadEvent, 'by'>): string | null => by && describeActor(by);

/** Such as "24 completed, 3 did not". */
export const describeHistory = ({ completed, notCompleted, restarted, isAtLeast }: HistorySummary): string =>
  [
    `${isAtLeast ? 'At least ' : ''}${formatCount(completed)} completed`,
    `${formatCount(notCompleted)} did not`,
    ...(restarted === 0 ? [] : [`${counted(restarted, 'death')} led to a restart`]),
  ].join(', ');

const namedQueues = 5;

/** The queues for which a summary holds, such as "queues billing and orders". */
export const describeHistoryQueues = ({ queues = [], ...counts }: HistorySummary): string => {
  const isEmpty = counts.completed + counts.notCompleted + counts.restarted === 0;
  if (queues.length === 0) return 'the queues of its entries';
  if (isEmpty && queues.length > namedQueues)
    return `the ${formatCount(queues.length)} queues that you can read`;
  return `${queues.length === 1 ? 'queue' : 'queues'} ${new Intl.ListFormat('en-GB').format(queues)}`;
};

/** The sentence on what a history covers, up to its time. */
export const describeCoverage = (summary: HistorySummary): string =>
  `For ${describeHistoryQueues(summary)}, the history is complete since`;

/** An attempt or an event as one flat record of an export. */
export const historyRecordOf = (entry: HistoryEntry) => {
  const [run, event] = 'kind' in entry ? [undefined, entry] : [entry, undefined];
  return {
    at: event?.at ?? run?.endedAt ?? null,
    what: event?.kind ?? run?.outcome ?? 'running',
    taskId: entry.taskId ?? null,
    queue: entry.queue,
    type: entry.type ?? null,
    attempt: run?.attempt ?? null,
    startedAt: run?.startedAt ?? null,
    workerId: run?.workerId ?? null,
    errorType: run?.error?.type ?? null,
    errorMessage: run?.error?.message ?? null,
    actorType: event?.by?.type ?? null,
    actor: event?.by?.name ?? null,
    reason: event?.reason ?? null,
    successorId: event?.successorId ?? null,
    until: event?.until ?? null,
  };
};

const columns = [
  'at',
  'what',
  'taskId',
  'queue',
  'type',
  'attempt',
  'startedAt',
  'workerId',
  'errorType',
  'errorMessage',
  'actorType',
  'actor',
  'reason',
  'successorId',
  'until',
] as const satisfies readonly (keyof ReturnType<typeof historyRecordOf>)[];

const coverageColumns = ['completeForQueues', 'completeSince'] as const;

/** The first line of a history in CSV. */
export const historyCsvHeader = markedCsvLine(columns);

/** The first line of a history in CSV whose lines have a summary. */
export const coveredHistoryCsvHeader = markedCsvLine([...columns, ...coverageColumns]);

/** One line of an export, with its line break. With `summary`, the line also says what the history covers. */
export const historyLineOf = (
  entry: HistoryEntry,
  format: 'csv' | 'jsonl',
  summary?: HistorySummary,
): string => {
  const record = historyRecordOf(entry);
  const coverage = summary && {
    completeForQueues: summary.queues ?? [],
    completeSince: summary.completeSince,
  };
  if (format === 'jsonl') return `${JSON.stringify({ ...record, ...coverage })}\n`;
  const further =
    coverage === undefined ? [] : [coverage.completeForQueues.join(' '), coverage.completeSince];
  return markedCsvLine([...columns.map((name) => record[name]), ...further]);
};
