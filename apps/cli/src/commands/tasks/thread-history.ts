/** Prints and exports the history of a thread, in the order and the words of the console. */
import {
  counted,
  describeCoverage,
  describeEventActor,
  describeEventKind,
  describeHistory,
  entriesOf,
  historyCsvHeader,
  type HistoryEntry,
  historyLineOf,
  type HistorySummary,
  limits,
  type ThreadEvent,
  type ThreadHistory,
  type ThreadRun,
} from '@spool/contracts';
import { type PagingOptions, printJsonList, printList } from '../../arguments.js';
import { type CommandContext, whenAllowed } from '../../context.js';
import { type ExportOptions, targetOf, writeExport } from '../../exports.js';
import { type Column, formatTime } from '../../terminal.js';
import { formatCause } from './error-names.js';

export interface HistoryOptions extends PagingOptions, ExportOptions {
  readonly queue?: string;
}

/** A task that was not due yet has lost no turn. */
const describeOvertake = ({ overtook }: ThreadRun): string | undefined =>
  overtook === undefined || overtook.reason === 'scheduled_at'
    ? undefined
    : `${overtook.taskId} (${overtook.reason})`;

const describeWhy = ({ kind, reason, successorId, until }: ThreadEvent): string =>
  [
    successorId && `${kind === 'superseded' ? 'by' : 'as'} task ${successorId}`,
    until && `until ${formatTime(until)}`,
    reason,
  ]
    .filter(Boolean)
    .join(': ');

type Cell = Column<HistoryEntry>['value'];

const cellOf =
  (ofRun: (run: ThreadRun) => ReturnType<Cell>, ofEvent?: (event: ThreadEvent) => ReturnType<Cell>): Cell =>
  (entry) =>
    'kind' in entry ? ofEvent?.(entry) : ofRun(entry);

const columns: readonly Column<HistoryEntry>[] = [
  { title: 'STARTED', value: cellOf(({ startedAt }) => formatTime(startedAt)), isOptional: true },
  {
    title: 'ENDED',
    value: cellOf(
      ({ endedAt }) => formatTime(endedAt),
      ({ at }) => formatTime(at),
    ),
  },
  { title: 'TASK', value: ({ taskId }) => taskId, align: 'right' },
  { title: 'QUEUE', value: ({ queue }) => queue },
  { title: 'TRY', value: cellOf(({ attempt }) => attempt), align: 'right', isOptional: true },
  { title: 'WHO', value: cellOf(({ workerId }) => workerId, describeEventActor) },
  {
    title: 'WHAT',
    value: cellOf(
      ({ outcome }) => outcome ?? 'running',
      ({ kind }) => describeEventKind(kind),
    ),
  },
  { title: 'PASSED', value: cellOf(describeOvertake), isOptional: true },
  {
    title: 'WHY',
    value: cellOf(({ error, rootCause, headline }) => formatCause(rootCause ?? error, headline), describeWhy),
    mayMoveBelow: true,
  },
];

const describeSummary = (summary: HistorySummary): string =>
  `${describeHistory(summary)}. ${describeCoverage(summary)} ${formatTime(summary.completeSince)}.`;

/** Prints the newest page of a history, for a command that has no options to page it. */
export const printFirstPage = async ({ output }: CommandContext, page: ThreadHistory): Promise<void> => {
  const entries = entriesOf(page);
  if (page.summary !== undefined) await output.line(describeSummary(page.summary));
  if (entries.length > 0) await output.table(columns, entries);
  if (page.nextCursor !== null) output.note('There are more: use spool threads history --all');
};

/**
 * Prints a history as one table of attempts and events, or as the JSON of one page of the route. As in the route, the
 * limit of the JSON counts only attempts.
 */
export const printHistory = async (
  context: CommandContext,
  id: string,
  options: HistoryOptions,
): Promise<void> => {
  const { client, output } = context;
  const read = (paging: { readonly limit: number; readonly cursor?: string }) =>
    client.threads.history(id, { queue: options.queue, summary: true, ...paging });
  if (!output.isJson)
    return await printList(context, columns, options, async (paging) => {
      const page = await read(paging);
      if (page.summary !== undefined) await output.line(describeSummary(page.summary));
      return { items: entriesOf(page), nextCursor: page.nextCursor };
    });
  const others: Pick<ThreadHistory, 'events' | 'summary'> = { events: [] };
  const readAndKeep: (...given: Parameters<typeof read>) => Promise<ThreadHistory> = async (paging) => {
    const page = await read(paging);
    others.events?.push(...(page.events ?? []));
    others.summary ??= page.summary;
    return page;
  };
  await printJsonList(context, options, readAndKeep, () => others);
};

/** Writes the whole history to a file or to standard output, a page at a time. */
export const exportHistory = async (
  context: CommandContext,
  id: string,
  options: HistoryOptions,
): Promise<void> => {
  const { client, output } = context;
  const { file, format } = targetOf(context, options);
  let records = 0;
  let summary: HistorySummary | undefined;
  const parts = async function* (): AsyncGenerator<string> {
    let cursor: string | undefined;
    do {
      const query = { queue: options.queue, limit: limits.listItems, summary: true, cursor };
      const page = await whenAllowed(context, () => client.threads.history(id, query));
      const lines = entriesOf(page).map((entry) => historyLineOf(entry, format));
      records += lines.length;
      summary ??= page.summary;
      yield `${format === 'csv' && cursor === undefined ? historyCsvHeader : ''}${lines.join('')}`;
      cursor = page.nextCursor ?? undefined;
    } while (cursor !== undefined);
  };
  await writeExport(context, file, parts(), { unit: 'record', count: () => records });
  if (output.isLost) return;
  const exported = `Exported ${counted(records, 'record')}`;
  if (file === undefined) output.note(`${exported}.`);
  else await output.result({ file, format, records, summary }, `${exported} to ${file}.`);
  if (summary !== undefined) output.note(describeSummary(summary));
};
