import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { type ItemRefusal, type KeepaliveItem, type KeepaliveResult, limits } from '@spool/contracts';
import { checkToken, leaseExpiryMs } from '@spool/thread-engine';
import { type LeaseHolder, refusalOf, withTokenStates } from '../../core/change/token-states.js';
import { CallBatcher, divideByCall } from '../../core/batching/call-batcher.js';
import { mayBeOneCallersFault, UrgentDatabase } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { AuditContext } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { unavailable } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { times } from '../../shared/timers.js';
import { recordAuditOfTasks } from '../../store/access/audit-log.js';
import {
  extendLeases,
  hasReserved,
  type LeaseExtension,
  leaseKeyOf,
  lockFreeLeases,
  readLeases,
} from '../../store/leases/leases.js';
import { type QueueRecord, readQueues } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import { locateTasks } from '../../store/tasks/tasks.js';

type Result = KeepaliveResult | ItemRefusal;

/** The result of one keepalive item, or null if another transaction has locked the item's lease. */
type Attempted = Result | null;

const retryDelayMs = { first: 5, longest: 200 } as const;
const lockedDetail = 'Another transaction holds a lock that this request needs: try again shortly.';

interface KeepaliveCall {
  readonly items: readonly KeepaliveItem[];
  readonly audit: AuditContext;
}

/**
 * Extends leases. A keepalive locks only lease rows, and uses reserved connections that bulk work cannot take. Calls
 * that arrive together share a transaction, which skips locked leases and therefore never waits.
 */
@Injectable()
export class KeepaliveService {
  private readonly batcher: CallBatcher<KeepaliveCall, Attempted[]>;

  constructor(private readonly database: UrgentDatabase) {
    this.batcher = new CallBatcher((calls) => this.run(calls), {
      sizeOf: ({ items }) => items.length,
      batchSize: limits.batchItems,
      batchesAtOnce: 1,
      largeBatchesAtOnce: 1,
      mayRepeat: mayBeOneCallersFault,
    });
  }

  /** Extends leases, and returns a result for each item. Throws `unavailable` if all of the leases stay locked. */
  async keepalive(items: readonly KeepaliveItem[], audit: AuditContext): Promise<Result[]> {
    let results = await this.batcher.submit({ items, audit });
    const startedAtMs = performance.now();
    for (let delayMs: number = retryDelayMs.first; results.includes(null); delayMs *= 2) {
      const hasExtended = results.some((result) => result?.status === 'ok');
      const waitMs = hasExtended ? times.lockedBesideExtendedMs : times.lockedLeaseMs;
      const leftMs = startedAtMs + waitMs - performance.now();
      if (leftMs <= 0) break;
      await pause(Math.min(delayMs, retryDelayMs.longest, leftMs));
      const locked = items.filter((_, place) => results[place] === null);
      const retried = await this.batcher.submit({ items: locked, audit });
      results = results.map((result) => result ?? retried.shift() ?? null);
    }
    if (results.length > 0 && results.every((result) => result === null)) throw unavailable(lockedDetail);
    return items.map(
      ({ id }, place) => results[place] ?? { id, status: 'error', code: 'unavailable', detail: lockedDetail },
    );
  }

  private run(calls: readonly KeepaliveCall[]): Promise<Attempted[][]> {
    return this.database.writeWithoutWaking((sql) => keepaliveIn(sql, calls), {
      kind: 'keepalive',
      callers: calls.length,
      isTriedApart: true,
    });
  }
}

const keepaliveIn = async (sql: Sql, calls: readonly KeepaliveCall[]): Promise<Attempted[][]> => {
  const items = calls.flatMap(({ items: ofCall, audit }) => ofCall.map((item) => ({ ...item, audit })));
  const locked = await lockHolders(sql, idsOf(items));
  const { holders, queues } = locked;
  const presented = await withTokenStates(sql, holders, queues, items);
  const extensions = new Map<string, LeaseExtension>();
  const results = presented.map((item): Attempted => {
    const check = checkToken(item.state, item.leaseToken);
    // Retry a locked lease later, because the other transaction may be settling the task or passing the lease to the
    // next task. An item with a wrong token is refused without a retry.
    if (locked.busyTokens.get(item.id) === item.leaseToken && check.kind !== 'task_not_found') return null;
    if (check.kind === 'lease_lost' && locked.reservedTokens.get(item.id) === item.leaseToken)
      return notRunning(item.id);
    if (check.kind !== 'current') return refusalOf(item.id, check);
    const extension = extensionOf(item, locked);
    // If two items extend the same lease and the second reports no progress, keep the first item's progress.
    const progress = extension.progress ?? extensions.get(extension.key)?.progress ?? null;
    extensions.set(extension.key, { ...extension, progress });
    const leaseMs = Math.max(0, extension.expiresAtMs - locked.nowMs);
    return { id: item.id, status: 'ok', leaseExpiresAt: isoTime(extension.expiresAtMs), leaseMs };
  });
  await extendLeases(sql, [...extensions.values()]);
  const divided = divideByCall(
    calls.map((call) => call.items),
    results,
  );
  for (const [index, { audit }] of calls.entries()) {
    if (!audit.isAudited) continue;
    const ids = (divided[index] ?? []).flatMap((result) => (result?.status === 'ok' ? [result.id] : []));
    const queueNames = ids.map((id) => queues.get(holders.get(id)?.queueId ?? 0)?.name ?? '');
    recordAuditOfTasks(sql, audit, { ids, queues: queueNames });
  }
  return divided;
};

const notRunning = (id: string): ItemRefusal => ({
  id,
  status: 'error',
  code: 'conflict',
  detail: 'This task is reserved, not in progress: name it as "running" in an exchange first (A3).',
});

interface LockedHolders {
  /** A map from task id to lease token, for leases that another transaction has locked. */
  readonly busyTokens: ReadonlyMap<string, string>;
  /** A map from task id to lease token, for tasks that a lease has reserved. */
  readonly reservedTokens: ReadonlyMap<string, string>;
  readonly holders: ReadonlyMap<string, LeaseHolder>;
  readonly queues: ReadonlyMap<number, QueueRecord>;
  readonly nowMs: number;
}

/** Locks the leases of these tasks. The tasks are read without a lock, because a task's lease key never changes. */
const lockHolders = async (sql: Sql, ids: readonly string[]): Promise<LockedHolders> => {
  const locations = await locateTasks(sql, ids);
  const keys = locations.map(({ id, threadKey }) => leaseKeyOf(id, threadKey));
  const queueIds = locations.map(({ queueId }) => queueId);
  const [leases, queues, nowMs] = await Promise.all([
    lockFreeLeases(sql, keys),
    readQueues(sql, queueIds),
    readClock(sql),
  ]);
  // A lease that `SKIP LOCKED` has skipped looks like a missing lease. A read without a lock tells them apart.
  const busy = await readLeases(
    sql,
    keys.filter((key) => !leases.has(key)),
  );
  const holders = new Map<string, LeaseHolder>();
  const busyTokens = new Map<string, string>();
  const reservedTokens = new Map<string, string>();
  for (const { id, queueId, threadKey } of locations) {
    const key = leaseKeyOf(id, threadKey);
    const lease = leases.get(key) ?? busy.get(key);
    if (lease !== undefined && busy.has(key)) busyTokens.set(id, lease.token);
    if (lease !== undefined && hasReserved(lease, id)) reservedTokens.set(id, lease.token);
    holders.set(id, { queueId, lease: lease?.taskId === id ? lease : null });
  }
  return { holders, busyTokens, reservedTokens, queues, nowMs };
};

const extensionOf = (item: KeepaliveItem, { holders, queues, nowMs }: LockedHolders): LeaseExtension => {
  const holder = holders.get(item.id);
  const queue = queues.get(holder?.queueId ?? 0);
  if (holder === undefined || holder.lease === null || queue === undefined)
    throw new Error(`Task ${item.id} is held but its lease was not locked.`);
  const { maxRunMs } = queue.configuration;
  const expiresAtMs = leaseExpiryMs({
    startedAtMs: holder.lease.startedAtMs,
    nowMs,
    extendMs: item.extendMs ?? holder.lease.timeoutMs,
    maxRunMs,
  });
  return { key: holder.lease.key, expiresAtMs, progress: item.progress ?? null };
};
