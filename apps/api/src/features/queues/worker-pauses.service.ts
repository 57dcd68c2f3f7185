import { Injectable } from '@nestjs/common';
import {
  type ItemRefusal,
  limits,
  type WorkerPauseRequest,
  type WorkerPauseResult,
  textWithoutSecrets,
} from '@spool/contracts';
import { checkToken, noOverride, overrideAt, pauseAfterWorker } from '@spool/thread-engine';
import { type PresentedToken, refusalOf, withTokenStates } from '../../core/change/token-states.js';
import { toTermsResponse } from '../../core/limit-causes.js';
import { KeyedCallBatchers } from '../../core/batching/call-batcher.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import type { AuditContext } from '../../shared/caller.js';
import { SpoolError } from '../../shared/spool-error.js';
import { hasReserved, leaseKeyOf, readLeases, readLimitKeyOfLease } from '../../store/leases/leases.js';
import { readOverrides, type StoredOverride, type StoredTerms } from '../../store/queues/overrides.js';
import { type QueueRecord, readQueues } from '../../store/queues/queues.js';
import { readClock } from '../../store/sql/clock.js';
import { locateTasks } from '../../store/tasks/tasks.js';
import { OverridesService } from './overrides.service.js';

interface LeasedKey {
  readonly queue: QueueRecord;
  readonly limitKey: string;
}

type PauseCall = LeasedKey & PresentedToken & WorkerPauseRequest;

/** Lets a worker pause the limit key of a task that it holds (L12). */
@Injectable()
export class WorkerPausesService {
  /**
   * A pause locks its queue, and an outage of a partner makes hundreds of handlers ask at once. The calls of a queue
   * therefore run one after another, so that they do not fill the pool with connections that wait for that lock.
   */
  private readonly turns = new KeyedCallBatchers(
    (_queue, calls: readonly PauseCall[]) => Promise.all(calls.map((call) => this.run(call))),
    { sizeOf: () => 1, batchSize: 1, batchesAtOnce: 1, largeBatchesAtOnce: 1, mayRepeat: () => false },
  );

  constructor(
    private readonly database: Database,
    private readonly overrides: OverridesService,
  ) {}

  /** Throws `conflict` if the task has no limit key, or if the queue has too many overrides. */
  async pause(
    id: string,
    request: WorkerPauseRequest,
    audit: AuditContext,
  ): Promise<WorkerPauseResult | ItemRefusal> {
    // The reason is often the message of an error. Hiding a short password makes it longer.
    const reason =
      request.reason && [...textWithoutSecrets(request.reason)].slice(0, limits.reasonCharacters).join('');
    // Other calls of workers are not audited, but operators must be able to see who has paused a key.
    const asked = { id, ...request, reason, audit: { ...audit, isAudited: true } };
    // A transaction runs on the primary. A plain read could go to a standby that does not have the lease yet.
    const found = await this.database.write((sql) => findLeasedKey(sql, asked));
    return 'status' in found ? found : await this.turns.submit(found.queue.name, { ...asked, ...found });
  }

  private async run(call: PauseCall): Promise<WorkerPauseResult> {
    const { id, queue, limitKey, audit } = call;
    const resultOf = (pause: StoredTerms, changed: boolean): WorkerPauseResult => {
      return { id, status: 'ok', limitKey, until: toTermsResponse(pause).until, changed };
    };
    const decide = (present: StoredOverride, nowMs: number): StoredOverride => {
      const terms = { sinceMs: nowMs, setBy: audit.caller.name, reason: call.reason ?? null };
      const pause = pauseAfterWorker(present.pause, { ...terms, untilMs: nowMs + call.forMs }, nowMs);
      return { ...present, pause };
    };
    // Most calls find the key paused already, and need not lock the queue.
    const [[[stored] = []], nowMs] = await this.database.write((sql) =>
      Promise.all([readOverrides(sql, [{ queueId: queue.id, limitKeys: [limitKey] }]), readClock(sql)]),
    );
    const present = overrideAt(stored ?? noOverride, nowMs);
    if (present.pause !== null && decide(present, nowMs).pause === present.pause)
      return resultOf(present.pause, false);
    const { before, after } = await this.overrides.change(
      queue.name,
      { limitKey, reason: call.reason, maxOverrides: limits.overridesOfWorkers },
      audit,
      decide,
    );
    if (after.pause === null) throw new Error('The key has no pause after a worker has paused it.');
    return resultOf(after.pause, after.pause !== before.pause);
  }
}

/** Finds the queue and the limit key of a task that is leased or reserved with this token. Takes no lock. */
const findLeasedKey = async (sql: Sql, presented: PresentedToken): Promise<LeasedKey | ItemRefusal> => {
  const { id, leaseToken } = presented;
  const [location] = await locateTasks(sql, [id]);
  const key = leaseKeyOf(id, location?.threadKey ?? null);
  const [leases, limitKey, queues, nowMs] = await Promise.all([
    readLeases(sql, [key]),
    readLimitKeyOfLease(sql, key, leaseToken),
    readQueues(sql, location === undefined ? [] : [location.queueId]),
    readClock(sql),
  ]);
  const lease = leases.get(key);
  const queue = queues.get(lease?.queueId ?? 0);
  const isHeld = queue !== undefined && (lease?.taskId === id || hasReserved(lease, id));
  const holder = { lease: lease !== undefined && isHeld && lease.expiresAtMs > nowMs ? lease : null };
  const holders = new Map(location === undefined ? [] : [[id, { ...location, ...holder }]]);
  for (const { state } of await withTokenStates(sql, holders, queues, [presented])) {
    const check = checkToken(state, leaseToken);
    if (check.kind !== 'current') return refusalOf(id, check);
  }
  if (queue === undefined || limitKey === null)
    throw new SpoolError('conflict', `Task ${id} has no "limitKey", so there is nothing to pause.`);
  return { queue, limitKey };
};
