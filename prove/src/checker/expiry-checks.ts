import type { Finding } from '../history.js';

/** A dequeue that handed out a task. Its time is that of the database. */
export interface Start {
  readonly atMs: number;
  readonly token: number;
  readonly isReserved: boolean;
}

/** A task with its restart, after the drain. */
export interface ExpiryRecord {
  readonly id: string;
  /** What follows from its request; null for none. */
  readonly expiresAtMs: number | null;
  readonly starts: readonly Start[];
  /** When it died of expiry or was cancelled; null if it was not. */
  readonly leftAtMs: number | null;
  /** The starts of the task that restarts it, which has no expiry (E5). */
  readonly laterStarts: readonly Start[];
  /** Whether it or its restart has completed. */
  readonly hasCompleted: boolean;
}

/** A worker can start a reserved member until this long after the dequeue (A2, A4). */
const lastStartMs = 1_100;

/** E1, E2: a task starts only before its expiry, and leaves only after it. */
export const checkExpiry = ({ id, expiresAtMs, starts, leftAtMs }: ExpiryRecord): Finding[] => {
  const endMs = expiresAtMs ?? Infinity;
  const late = starts.find(({ atMs, isReserved }) => atMs + (isReserved ? lastStartMs : 0) >= endMs);
  if (late?.isReserved === true)
    return [{ rule: 'E1', text: `task ${id} was reserved ${endMs - late.atMs} ms before its expiry` }];
  if (late !== undefined)
    return [{ rule: 'E1', text: `task ${id} was dequeued ${late.atMs - endMs} ms after its expiry` }];
  return leftAtMs !== null && leftAtMs < endMs
    ? [{ rule: 'E2', text: `task ${id} left ${endMs - leftAtMs} ms before its expiry` }]
    : [];
};

/** E4: the members of a strict thread run in their order. Only a queue that cancels may leave out the expired ones. */
export const checkStrictThread = (members: readonly ExpiryRecord[], cancels: boolean): Finding[] => {
  const findings: Finding[] = [];
  let last = { id: '', token: 0 };
  for (const { id, starts, laterStarts, leftAtMs, hasCompleted } of members) {
    if (!hasCompleted && !(cancels && leftAtMs !== null))
      findings.push({ rule: 'E4', text: `a strict thread skipped task ${id}, which never completed` });
    const tokens = [...starts, ...laterStarts]
      .filter(({ isReserved }) => !isReserved)
      .map(({ token }) => token);
    if (tokens.some((token) => token < last.token))
      findings.push({
        rule: 'E4',
        text: `a strict thread skipped task ${last.id}, which ran after task ${id}`,
      });
    const token = Math.max(...tokens);
    if (token > last.token) last = { id, token };
  }
  return findings;
};
