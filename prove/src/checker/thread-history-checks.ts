/** Checks that the history of a thread has each of its tasks, with how it left and who caused that (R35). */
import type { HistoryEntry, HistorySummary, TaskState, TaskSummary, ThreadEvent } from '@spool/contracts';
import type { Entry, Finding } from '../history.js';

/** A task that has been in a thread. Its `state` is null if Spool no longer lists it. */
export interface FormerMember {
  readonly id: string;
  readonly queue: string;
  readonly threadId: string;
  readonly enqueuedAtMs: number;
  readonly state: TaskState | null;
}

/** All pages of a thread's history, newest first. */
export interface WholeHistory {
  readonly entries: readonly HistoryEntry[];
  readonly summary: HistorySummary | undefined;
}

/** The tasks with a thread that Spool has acknowledged, or that it lists. */
export const collectMembers = (entries: readonly Entry[], listed: readonly TaskSummary[]): FormerMember[] => {
  const members = new Map<string, FormerMember>();
  for (const {
    request: { queue, sent },
    response,
  } of entries)
    for (const [index, { id, enqueuedAtMs, deduplicated }] of (response?.enqueued ?? []).entries()) {
      const threadId = sent[index]?.threadId ?? null;
      if (queue !== null && threadId !== null && deduplicated !== true)
        members.set(String(id), { id: String(id), queue, threadId, enqueuedAtMs, state: null });
    }
  for (const { id, queue, threadId, enqueuedAt, state } of listed)
    if (threadId !== null)
      members.set(id, { id, queue, threadId, enqueuedAtMs: Date.parse(enqueuedAt), state });
  return [...members.values()];
};

/** What the history must say of a task in each state, oldest first. */
const expectedOf: Readonly<Record<TaskState | 'gone', RegExp>> = {
  ENQUEUED: /^$/,
  IN_PROGRESS: /^$/,
  COMPLETED: /^completed$/,
  DEAD: /^(died|expired)$/,
  RESTARTED: /^(died|expired) restarted$/,
  FORWARDED: /^forwarded$/,
  CANCELLED: /^(cancelled|superseded|expired)$/,
  gone: /^(deleted|purged|discarded|\w+( restarted)? (deleted|dropped))$/,
};

const causedBySpool = new Set(['completed', 'died', 'expired', 'forwarded', 'discarded', 'superseded']);

const isOfTask = ({ kind }: ThreadEvent): boolean => kind !== 'held' && kind !== 'released';
const wordOf = (entry: HistoryEntry) => ('kind' in entry ? entry.kind : entry.outcome);

/** The clients of the prover have an API key. */
const hasWrongActor = ({ kind, by }: ThreadEvent): boolean =>
  kind !== 'completed' && by?.type !== (causedBySpool.has(kind) ? 'system' : 'api-key');

const findWrongCounts = (told: readonly HistoryEntry[], summary: HistorySummary): string[] => {
  const countOf = (word: string): number => told.filter((entry) => wordOf(entry) === word).length;
  const [completed, restarted] = [countOf('completed'), countOf('restarted')];
  const left = told.filter((entry) => 'kind' in entry && entry.leftThread && entry.kind !== 'completed');
  const listed = [completed, left.length - restarted, restarted].join();
  const counted = [summary.completed, summary.notCompleted, summary.restarted].join();
  return summary.isAtLeast || listed === counted ? [] : [`counts ${counted}, but lists ${listed}`];
};

/** Checks the history of one thread that no longer changes. It spares the tasks from before `completeSince`. */
export const checkThreadHistory = (
  name: string,
  members: readonly FormerMember[],
  { entries, summary }: WholeHistory,
): Finding[] => {
  const finding = (text: string): Finding => ({ rule: 'R35', text: `the history of ${name} ${text}` });
  // A replica of a release without events has responded.
  if (summary === undefined) return [];
  const told = entries.filter((entry) => ('kind' in entry ? isOfTask(entry) : entry.outcome === 'completed'));
  const byTask = Map.groupBy(told.toReversed(), ({ taskId }) => taskId);
  const covered = members.filter(({ enqueuedAtMs }) => enqueuedAtMs > Date.parse(summary.completeSince));
  const texts = covered.flatMap(({ id, state }) => {
    const own = byTask.get(id) ?? [];
    const words = own.map(wordOf).join(' ');
    if (!expectedOf[state ?? 'gone'].test(words))
      return `says ${words === '' ? 'nothing' : `"${words}"`} of task ${id}, which is ${state ?? 'gone'}`;
    return own
      .filter((entry) => 'kind' in entry)
      .flatMap((event) => {
        if (hasWrongActor(event))
          return `says that task ${id} was ${event.kind} by ${event.by?.type ?? 'nobody'}`;
        const isListed = members.some((one) => one.id === event.successorId && one.state !== null);
        const isLost = event.kind === 'restarted' && !isListed && !byTask.has(event.successorId);
        return isLost ? `says nothing of task ${event.successorId}, the restart of task ${id}` : [];
      });
  });
  return [...texts, ...findWrongCounts(told, summary)].map(finding);
};
