import { backoffMs } from '@spool/oracle/failures.js';
import { type Backoff, newInstallation, type QueueSettings } from '@spool/oracle/installation.js';
import type { Entry, Finding, SentTask } from '../history.js';
import {
  clockSlackMs,
  type Evidence,
  type FinalState,
  type Hold,
  type ItemRecord,
  type NameThread,
} from './evidence.js';

/** A history, and what is known of its tasks after its end. */
export interface CheckedHistory {
  readonly evidence: Evidence;
  readonly entries: readonly Entry[];
  readonly finalStates: ReadonlyMap<number, FinalState>;
  readonly queues: readonly QueueSettings[];
  readonly nameThread: NameThread;
}

type Check = (history: CheckedHistory) => Finding[];

const byThread = ({ evidence: { holds }, nameThread }: CheckedHistory): Hold[][] => {
  const groups = new Map<string, Hold[]>();
  for (const hold of holds) {
    const { id, queue, threadId } = hold.claimed;
    const key = threadId === null ? `task ${id}` : `thread ${nameThread(queue, threadId)}`;
    groups.set(key, [...(groups.get(key) ?? []), hold]);
  }
  return [...groups.values()];
};

const nameOf = ({ claimed }: Hold): string => `task ${claimed.id} (token ${claimed.token})`;

/** R1: no two certain holds of a thread overlap. */
const singleFlight: Check = (history) =>
  byThread(history).flatMap((group) => {
    const certain = group.filter(({ fromMs, untilMs }) => fromMs < untilMs);
    const inOrder = certain.toSorted((left, right) => left.fromMs - right.fromMs);
    const findings: Finding[] = [];
    let last: Hold | undefined;
    for (const hold of inOrder) {
      if (last !== undefined && hold.fromMs < last.untilMs) {
        const text = `${nameOf(hold)} was handed out while ${nameOf(last)} was held in thread ${hold.claimed.threadId}`;
        findings.push({ rule: 'R1', text });
      }
      if (last === undefined || hold.untilMs > last.untilMs) last = hold;
    }
    return findings;
  });

/** R12: a dequeue that started after the response to another has a larger token. */
const tokensGrow: Check = (history) =>
  byThread(history).flatMap((group) => {
    const byEnd = group.toSorted((left, right) => left.entry.endedAtMs - right.entry.endedAtMs);
    const byStart = group.toSorted((left, right) => left.entry.startedAtMs - right.entry.startedAtMs);
    const findings: Finding[] = [];
    let next = 0;
    let largest: Hold | undefined;
    for (const hold of byStart) {
      for (; (byEnd[next]?.entry.endedAtMs ?? Infinity) < hold.entry.startedAtMs; next += 1) {
        const before = byEnd[next];
        if (before !== undefined && before.claimed.token > (largest?.claimed.token ?? 0)) largest = before;
      }
      if (largest !== undefined && hold.claimed.token <= largest.claimed.token)
        findings.push({ rule: 'R12', text: `${nameOf(hold)} came after ${nameOf(largest)}` });
    }
    return findings;
  });

const isAccepted = ({ result }: ItemRecord): boolean => result?.status === 'ok';

/** R12: a token is not accepted after the response to a later dequeue of the same task. */
const staleTokens: Check = ({ evidence: { holds, recordsOfTask } }) =>
  holds.flatMap((later) => {
    const findings: Finding[] = [];
    for (const record of recordsOfTask.get(later.claimed.id) ?? []) {
      const { item, entry } = record;
      if (!('token' in item) || item.token >= later.claimed.token) continue;
      if (!isAccepted(record) || entry.startedAtMs <= later.entry.endedAtMs) continue;
      const text = `${item.verb} of task ${item.id} with token ${item.token} was accepted after ${nameOf(later)}`;
      findings.push({ rule: 'R12', text });
    }
    return findings;
  });

const onceOnlyVerbs = [
  { verbs: ['complete'], rule: 'R13', past: 'completed' },
  { verbs: ['restart'], rule: 'R9', past: 'restarted' },
  { verbs: ['delete', 'delete-dead'], rule: 'R8', past: 'deleted' },
] as const;

/** The restarts that were undone, by the dead task: it may be restarted again (R9). */
const undoneRestartsOf = ({ records, recordsOfTask }: Evidence): Map<number, number> => {
  const undone = new Map<number, number>();
  for (const { item, result } of records) {
    const isUndone = item.verb === 'restart' && result?.status === 'ok' && result.newId !== undefined;
    const reverts = isUndone ? (recordsOfTask.get(result.newId ?? 0) ?? []) : [];
    if (reverts.some((record) => record.item.verb === 'revert'))
      undone.set(item.id, (undone.get(item.id) ?? 0) + 1);
  }
  return undone;
};

/** A token settles once; a task is completed, restarted and deleted at most once (R8, R9, R12, R13). */
const settledOnce: Check = ({ evidence }) => {
  const undone = undoneRestartsOf(evidence);
  return [...evidence.recordsOfTask].flatMap(([id, records]) => {
    const accepted = records.filter(isAccepted);
    const settled = new Map<number, number>();
    for (const { item } of accepted)
      if ('token' in item && item.verb !== 'keepalive')
        settled.set(item.token, (settled.get(item.token) ?? 0) + 1);
    return [
      ...onceOnlyVerbs.flatMap(({ verbs, rule, past }) => {
        const times = accepted.filter(({ item }) => verbs.some((verb) => verb === item.verb)).length;
        const allowed = past === 'restarted' ? 1 + (undone.get(id) ?? 0) : 1;
        return times > allowed ? [{ rule, text: `task ${id} was ${past} ${times} times` }] : [];
      }),
      ...[...settled].flatMap(([token, times]) =>
        times > 1 ? [{ rule: 'R12', text: `token ${token} of task ${id} settled it ${times} times` }] : [],
      ),
    ];
  });
};

/** R2: by the database's clock, no task is handed out before its time. */
const neverEarly: Check = ({ evidence: { holds } }) =>
  holds.flatMap(({ entry, claimed }) => {
    const claimedAtMs = claimed.leaseExpiresAtMs - (entry.request.claim?.keepaliveTimeoutMs ?? 0);
    const text = `task ${claimed.id} was handed out ${claimed.scheduledAtMs - claimedAtMs} ms before its time`;
    return claimedAtMs < claimed.scheduledAtMs ? [{ rule: 'R2', text }] : [];
  });

/**
 * R5: a retry with a delay of its worker's is scheduled this long after an instant of the call that reported the
 * failure, neither earlier nor later.
 */
const retriesAreOnTime: Check = ({ evidence: { records } }) =>
  records.flatMap(({ item, result, entry }): Finding[] => {
    const { scheduledAtMs } = result ?? {};
    if (item.verb !== 'fail' || item.retryAfterMs === undefined || scheduledAtMs === undefined) return [];
    const failedAtMs = scheduledAtMs - item.retryAfterMs;
    const earlyMs = entry.startedAtMs - failedAtMs;
    const lateMs = failedAtMs - entry.endedAtMs;
    const finding = (text: string): Finding[] => [
      { rule: 'R5', text: `the retry of task ${item.id} is scheduled ${text}` },
    ];
    if (earlyMs > clockSlackMs) return finding(`${Math.round(earlyMs)} ms too early`);
    return lateMs > clockSlackMs ? finding(`${Math.round(lateMs)} ms too late`) : [];
  });

/** The content and the queue with which each accepted task was sent. */
const sentTasksOf = (entries: readonly Entry[]): Map<number, { queue: string; sent: SentTask }> => {
  const sentTasks = new Map<number, { queue: string; sent: SentTask }>();
  for (const { request, response } of entries)
    for (const [index, { id, deduplicated }] of (response?.enqueued ?? []).entries()) {
      const sent = request.sent[index];
      if (sent !== undefined && deduplicated !== true)
        sentTasks.set(id, { queue: request.queue ?? '', sent });
    }
  return sentTasks;
};

/** An attempt that failed or lapsed, as the service records it, with its hold. */
interface FailedHold {
  readonly hold: Hold;
  readonly endedAtMs: number;
  readonly outcome: 'failed' | 'lapsed';
}

const failedHoldOf = (hold: Hold, state: FinalState | undefined): FailedHold | null => {
  const { claimed, entry } = hold;
  const startedAtMs = claimed.leaseExpiresAtMs - (entry.request.claim?.keepaliveTimeoutMs ?? 0);
  const recorded = state?.attempts.find(
    (one) => one.attempt === claimed.attempt && one.startedAtMs === startedAtMs,
  );
  if (recorded === undefined || recorded.endedAtMs === null) return null;
  const { endedAtMs, outcome } = recorded;
  return outcome === 'failed' || outcome === 'lapsed' ? { hold, endedAtMs, outcome } : null;
};

/** The delay after a failed attempt; null if it is not certain. */
const retryDelayOf = (
  { hold, outcome }: FailedHold,
  records: readonly ItemRecord[],
  backoff: Backoff,
): number | null => {
  const { token, attempt } = hold.claimed;
  const changesTime = ({ item, result }: ItemRecord): boolean =>
    result?.status !== 'error' &&
    (item.verb === 'reschedule' || (item.verb === 'release' && item.delayMs !== undefined));
  if (records.some(changesTime)) return null;
  if (outcome === 'lapsed') return backoffMs(backoff, attempt);
  const delays = new Set(
    records.flatMap(({ item, result }) =>
      item.verb === 'fail' && item.token === token && result?.status !== 'error'
        ? [item.retryAfterMs ?? backoffMs(backoff, attempt)]
        : [],
    ),
  );
  const [delayMs = null] = delays;
  return delays.size === 1 ? delayMs : null;
};

/**
 * R5, to the millisecond: the next attempt of a task is scheduled at the end of the failed or lapsed one plus its
 * delay. It covers the tasks whose attempts were read after the history.
 */
const retriesAreExact: Check = ({ evidence, entries, finalStates, queues }) => {
  const sentTasks = sentTasksOf(entries);
  const policies = newInstallation(queues).queues;
  const nextHolds = new Map(
    evidence.holds.map((hold) => [`${hold.claimed.id} ${hold.claimed.attempt}`, hold]),
  );
  return evidence.holds.flatMap((hold): Finding[] => {
    const { id, attempt, queue: name } = hold.claimed;
    const failed = failedHoldOf(hold, finalStates.get(id));
    const next = nextHolds.get(`${id} ${attempt + 1}`);
    const sent = sentTasks.get(id)?.sent;
    const backoff = sent?.backoff ?? policies.find((queue) => queue.name === name)?.backoff;
    if (failed === null || next === undefined || sent === undefined || backoff === undefined) return [];
    const delayMs = retryDelayOf(failed, evidence.recordsOfTask.get(id) ?? [], backoff);
    const lateMs = next.claimed.scheduledAtMs - failed.endedAtMs - (delayMs ?? 0);
    const text = `attempt ${attempt + 1} of task ${id} is scheduled ${lateMs} ms after its backoff`;
    return delayMs === null || lateMs === 0 ? [] : [{ rule: 'R5', text }];
  });
};

/** A lease lasts as long as its dequeue or keepalive asks for, and never longer than its queue's `maxRunMs`. */
const leasesAreBounded: Check = ({ evidence: { holds, recordsOfTask }, queues }) => {
  const policies = newInstallation(queues).queues;
  return holds.flatMap((hold) => {
    const { id, token, queue: name, leaseExpiresAtMs } = hold.claimed;
    const queue = policies.find((one) => one.name === name);
    const startedAtMs = leaseExpiresAtMs - (hold.entry.request.claim?.keepaliveTimeoutMs ?? 0);
    const maxRunMs = queue?.maxRunMs ?? 0;
    const ofLease = (recordsOfTask.get(id) ?? []).filter(
      ({ item }) => item.verb === 'keepalive' && item.token === token,
    );
    return ofLease.flatMap(({ item, result, entry }): Finding[] => {
      const expiresAtMs = result?.leaseExpiresAtMs;
      if (item.verb !== 'keepalive' || expiresAtMs === undefined) return [];
      const extendMs =
        item.extendMs ?? hold.entry.request.claim?.keepaliveTimeoutMs ?? queue?.keepaliveTimeoutMs ?? 0;
      const boundMs = maxRunMs === 0 ? Infinity : startedAtMs + maxRunMs;
      const fromMs = Math.min(boundMs, entry.startedAtMs + extendMs - clockSlackMs);
      const untilMs = Math.min(boundMs, entry.endedAtMs + extendMs + clockSlackMs);
      const text = `the lease of ${nameOf(hold)} was extended by ${Math.round(expiresAtMs - entry.startedAtMs)} ms`;
      return expiresAtMs < fromMs || expiresAtMs > untilMs ? [{ rule: 'lease', text }] : [];
    });
  });
};

/** R14: a dequeue that starts after the response to a pause and ends before the next resume gets no task. */
const nothingWhilePaused: Check = ({ evidence: { holds }, entries }) => {
  const pauses = entries.filter(
    ({ request, status }) => request.queueCommand === 'pause' && status === 'answered',
  );
  const resumes = entries.filter(({ request }) => request.queueCommand === 'resume');
  return pauses.flatMap((pause) => {
    const fromMs = pause.endedAtMs;
    // A resume that started before the response to the pause may have taken effect after it.
    const untilMs = Math.min(
      ...resumes
        .filter(
          ({ request, endedAtMs }) => request.queue === pause.request.queue && endedAtMs > pause.startedAtMs,
        )
        .map(({ startedAtMs }) => startedAtMs),
    );
    return holds
      .filter(({ entry }) => entry.request.queue === pause.request.queue)
      .filter(({ entry }) => entry.startedAtMs > fromMs && entry.endedAtMs < untilMs)
      .map((hold) => ({ rule: 'R14', text: `${nameOf(hold)} was handed out of a paused queue` }));
  });
};

/** A dequeue by type gets no task of another type. */
const typesAsAsked: Check = ({ evidence: { holds } }) =>
  holds.flatMap((hold): Finding[] => {
    const types = hold.entry.request.claim?.types;
    if (types === undefined || types.includes(hold.claimed.type)) return [];
    const text = `${nameOf(hold)} of the type ${hold.claimed.type} was handed out to a dequeue of ${types.join()}`;
    return [{ rule: 'types', text }];
  });

/** R13: a task that was sent once, or often with one key, exists once, except for restarts and forwarded tasks. */
const sentOnce: Check = ({ evidence: { holds, records, lineage }, entries }) => {
  const idsOf = new Map<string, Set<number>>();
  const add = (marker: string, id: number): void => {
    idsOf.set(marker, (idsOf.get(marker) ?? new Set()).add(id));
  };
  const known = new Set([
    ...lineage.sourceOf.keys(),
    ...records.flatMap(({ result }) => result?.newId ?? []),
  ]);
  // The record of a task that was deleted no longer names its successor.
  const mayHaveSuccessor = new Set(
    records.flatMap(({ item, result }) => {
      const isUnseen =
        (item.verb === 'restart' && result === null) ||
        (item.verb === 'delete' && result?.status !== 'error');
      return isUnseen ? [item.id] : [];
    }),
  );
  for (const { claimed } of holds) if (!known.has(claimed.id)) add(claimed.marker, claimed.id);
  for (const { request, response } of entries)
    for (const [index, { id }] of (response?.enqueued ?? []).entries())
      add(request.sent[index]?.marker ?? '', id);
  return [...idsOf].flatMap(([marker, ids]) =>
    ids.size > 1 && ![...ids].some((id) => mayHaveSuccessor.has(id))
      ? [{ rule: 'R13', text: `what was sent once (${marker}) became tasks ${[...ids].join(' and ')}` }]
      : [],
  );
};

/** The task as which a task was sent, and whether it was forwarded since. */
const originOf = (id: number, sourceOf: ReadonlyMap<number, number>, { lineage }: Evidence) => {
  let first = id;
  let isForwarded = false;
  for (let old = sourceOf.get(first); old !== undefined; old = sourceOf.get(first)) {
    isForwarded ||= lineage.forwardedAs.get(old) === first;
    first = old;
  }
  return { first, isForwarded };
};

/** R9, R13: a task is handed out with all that it was sent with, restarted or not. */
const keptAsSent: Check = ({ evidence, entries }) => {
  const sentTasks = sentTasksOf(entries);
  const sourceOf = new Map(evidence.lineage.sourceOf);
  for (const { item, result } of evidence.records)
    if (item.verb === 'restart' && result?.newId !== undefined) sourceOf.set(result.newId, item.id);
  return evidence.holds.flatMap(({ claimed }): Finding[] => {
    const { first, isForwarded } = originOf(claimed.id, sourceOf, evidence);
    const origin = sentTasks.get(first);
    if (origin === undefined) return [];
    const { queue, sent } = origin;
    const fields: readonly (readonly [name: string, actual: unknown, wanted: unknown])[] = [
      ['the payload', claimed.marker, sent.marker],
      ['the type', claimed.type, sent.type ?? null],
      ['the tags', claimed.tags?.join() ?? null, sent.tags?.join() ?? null],
      ['the thread', claimed.threadId, isForwarded ? null : sent.threadId],
      ['the queue', claimed.queue, isForwarded ? claimed.queue : queue],
      [
        'maxAttempts',
        claimed.maxAttempts,
        isForwarded ? claimed.maxAttempts : (sent.maxAttempts ?? claimed.maxAttempts),
      ],
    ];
    const changed = fields.find(([, actual, wanted]) => actual !== wanted);
    if (changed === undefined) return [];
    const [name, actual, wanted] = changed;
    const text = `task ${claimed.id} was handed out with ${name} ${String(actual)}, not ${String(wanted)}`;
    return [{ rule: 'R13', text }];
  });
};

/** The result that a worker reported is that of the completed task. */
const resultsAreKept: Check = ({ evidence: { records }, finalStates }) =>
  records.flatMap(({ item, result }): Finding[] => {
    if (item.verb !== 'complete' || result?.status !== 'ok') return [];
    const final = finalStates.get(item.id);
    const wanted = item.result ?? null;
    return final?.state !== 'COMPLETED' || final.result === wanted
      ? []
      : [{ rule: 'R13', text: `task ${item.id} has the result ${final.result}, not ${wanted}` }];
  });

const checks: readonly Check[] = [
  singleFlight,
  tokensGrow,
  staleTokens,
  settledOnce,
  neverEarly,
  retriesAreOnTime,
  retriesAreExact,
  leasesAreBounded,
  nothingWhilePaused,
  typesAsAsked,
  sentOnce,
  keptAsSent,
  resultsAreKept,
];

/** The violations that follow from the intervals of calls alone, whatever the order of effects. */
export const checkIntervals = (history: CheckedHistory): Finding[] =>
  checks.flatMap((check) => check(history));
