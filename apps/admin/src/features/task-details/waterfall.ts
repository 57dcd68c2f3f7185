import type { TaskAttempt, TaskDetail } from '@spool/contracts';

/** A part of a task's life, in milliseconds since 1970. */
export interface Segment {
  readonly kind: 'scheduled' | 'waiting' | 'backoff' | 'running' | 'completed' | 'failed';
  readonly fromMs: number;
  readonly toMs: number;
}

/** The life of a task on one time axis: a row for each attempt, with the wait before it. */
interface Waterfall {
  readonly fromMs: number;
  readonly toMs: number;
  readonly rows: readonly { readonly attempt: number; readonly segments: readonly Segment[] }[];
  readonly omittedCount: number;
}

const maxRows = 30;

interface DueTime {
  readonly ms: number;
  readonly kind: 'scheduled' | 'backoff';
}

/** The wait before an attempt: until the task is due, and then until it is dequeued. */
const waitSegments = (sinceMs: number, untilMs: number, due: DueTime): Segment[] => {
  const dueMs = Math.min(Math.max(due.ms, sinceMs), untilMs);
  return [
    { kind: due.kind, fromMs: sinceMs, toMs: dueMs },
    { kind: 'waiting', fromMs: dueMs, toMs: untilMs },
  ];
};

const runSegment = ({ startedAt, endedAt, outcome }: TaskAttempt, nowMs: number): Segment => ({
  kind: outcome === null ? 'running' : outcome === 'completed' ? 'completed' : 'failed',
  fromMs: Date.parse(startedAt),
  toMs: endedAt === null ? nowMs : Date.parse(endedAt),
});

const hasLength = ({ fromMs, toMs }: Segment): boolean => toMs > fromMs;

/** Builds the rows of a task's attempts, and of the next attempt of an ENQUEUED task. */
export const buildWaterfall = (task: TaskDetail, nowMs: number): Waterfall => {
  const { history, state, scheduledAt, enqueuedAt } = task;
  const dueMs = Date.parse(scheduledAt);
  let sinceMs = Date.parse(enqueuedAt);
  const all = history.map((attempt, index) => {
    const run = runSegment(attempt, nowMs);
    // A retry replaces the scheduled time, so that only the last one is known.
    const isDueKnown = index === history.length - 1 && state !== 'ENQUEUED';
    const estimatedDueMs = index === 0 ? sinceMs : run.fromMs;
    const due = {
      kind: index === 0 ? 'scheduled' : 'backoff',
      ms: isDueKnown ? dueMs : estimatedDueMs,
    } as const;
    const segments = [...waitSegments(sinceMs, run.fromMs, due), run].filter(hasLength);
    sinceMs = run.toMs;
    return { attempt: attempt.attempt, segments };
  });
  if (state === 'ENQUEUED') {
    const due = { kind: history.length === 0 ? 'scheduled' : 'backoff', ms: dueMs } as const;
    const segments = waitSegments(sinceMs, Math.max(nowMs, dueMs), due).filter(hasLength);
    all.push({ attempt: task.attempt + 1, segments });
  }
  const rows = all.slice(-maxRows);
  const fromMs = rows[0]?.segments[0]?.fromMs ?? sinceMs;
  const endsMs = all.flatMap(({ segments }) => segments.map((segment) => segment.toMs));
  return { fromMs, toMs: Math.max(fromMs + 1, ...endsMs), rows, omittedCount: all.length - rows.length };
};
