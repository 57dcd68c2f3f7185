/** The threads that the palette offers, with their states. */
import { counted, limits, type StuckReason, type ThreadStrip } from '@spool/contracts';
import { useQueries, useQuery } from '@tanstack/react-query';
import { client } from '../../api/client.js';
import { isThreadNotFound } from '../../api/threads.js';
import { errorLine } from '../../features/errors/error-text.js';
import { taskStatusLabel } from '../../features/tasks/task-status.js';

export interface OfferedThread {
  readonly threadId: string;
  readonly queue: string | null;
}

/** An id or a text as people say it, so that `order 4711` equals `order-4711`. */
const spoken = (text: string): string => text.toLowerCase().replaceAll(/[ _:-]+/g, ' ');

/** Whether a text is a complete id, which may be typed with spaces in place of its separators. */
export const isSpelledBy = (threadId: string, text: string): boolean =>
  threadId === text || (text.includes(' ') && spoken(threadId) === spoken(text));

/** One read serves a whole text while it is typed. */
const stuckFreshMs = 5_000;

/** The first stuck threads whose ids contain a text. The suggestions of the service compare only nearby ids. */
export const useStuckThreads = (text: string) => {
  const { data, isPending } = useQuery({
    queryKey: ['search', 'stuck'],
    queryFn: ({ signal }) => client.threads.strips({ show: 'stuck', limit: limits.strips }, { signal }),
    enabled: text !== '',
    staleTime: stuckFreshMs,
    meta: { isLive: false },
  });
  const threads = (data?.items ?? []).filter(({ threadId }) =>
    threadId.toLowerCase().includes(text.toLowerCase()),
  );
  return { isPending, threads };
};

/** Whether an id has a text, and not just as a part of a longer number: `4711` names `customer-4711`, not `47110`. */
export const isNamedBy = (threadId: string, text: string): boolean => {
  const parts = threadId.toLowerCase().split(text.toLowerCase());
  return parts.slice(1).some((after, index) => !/^\d/.test(after) && !/\d$/.test(parts[index] ?? ''));
};

const reasonWords: Readonly<Record<StuckReason, string>> = {
  held: 'held',
  retry: 'blocked by a retry',
  'long-run': 'blocked by a long run',
  paused: 'stuck in a paused queue',
  'open-breaker': 'stuck at an open breaker',
  'no-workers': 'stuck without a worker',
  'no-worker-for-type': 'stuck without a worker for its type',
  ready: 'waits long for a worker',
};

const describeFinished = (queue: string | null): string =>
  queue === null ? 'finished' : `finished in ${queue}`;

const describeStrip = ({
  front,
  rootCause,
  headline,
  waiting,
  moreWaiting,
  stuck,
  queue,
  obstacle,
  override,
}: ThreadStrip): string => {
  const task = front !== null && 'id' in front ? front : undefined;
  const cause = rootCause ?? task?.error;
  const behind = waiting.length + moreWaiting;
  if (front === null && behind === 0 && stuck === null) return describeFinished(queue);
  const isKeyPaused = obstacle === 'paused' && override !== undefined;
  return [
    isKeyPaused
      ? 'its key is paused'
      : stuck === null
        ? task && taskStatusLabel(task)
        : reasonWords[stuck.reason],
    task?.type ?? (queue === null && task?.queue),
    queue !== null && `in ${queue}`,
    cause && errorLine({ error: cause, headline }),
    behind > 0 && counted(behind, 'task waits', 'tasks wait'),
  ]
    .filter(Boolean)
    .join(' · ');
};

/** The state of each thread in a line, once it is known. */
export const useThreadStates = (threads: readonly OfferedThread[]): (string | undefined)[] =>
  useQueries({
    queries: threads.map(({ threadId, queue }) => ({
      queryKey: ['search', 'strip', threadId, queue],
      queryFn: ({ signal }: { signal: AbortSignal }) =>
        client.threads.strip(threadId, { queue: queue ?? undefined }, { signal }),
      meta: { isLive: false },
    })),
  }).map(({ data, error }, index) => {
    if (data !== undefined) return describeStrip(data);
    // A thread that finished long ago has no strip.
    return isThreadNotFound(error) ? describeFinished(threads[index]?.queue ?? null) : undefined;
  });
