import { Injectable, type OnApplicationShutdown } from '@nestjs/common';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { type QueueRecord, readQueues } from '../../store/queues.js';
import { type QueueWait, readReadyTypes, type ReadyStep, type SeenTypes } from '../../store/ready-index.js';
import { Metrics } from '../../telemetry/metrics.js';
import { Notifier } from '../transaction/notifier.js';
import { includesFor, type TypeFilter } from '../transaction/type-walks.js';
import type { ClaimRequest } from './claim-request.js';
import type { ClaimResult } from './claim.js';
import { Claims } from './claims.js';
import { DirectClaims } from './direct-claims.js';
import { DrainedQueues } from './drained-queues.js';
import { IdleQueues, noSurvey, type Survey } from './idle-queues.js';
import { findOpening } from './limited-claim.js';
import { LongPollQueue } from './long-poll-queue.js';
import { lookIntoEach } from './queue-waits.js';
import { TypeSearch } from './type-search.js';
import type { Share, Waiter } from './waiter.js';

const pollEveryMs = 50;
/** With fewer long polls, a look into each queue costs no more than finding the idle ones. */
const surveyFrom = 3;
const afterFailureMs = 500;
/** The search for types begins no further step after this time; the next search goes on with the next queue. */
const typeSearchMs = 25;

/**
 * The callers of dequeue by queue and types. A commit of this replica that makes tasks eligible polls the callers that
 * take their types. Tasks that another replica enqueued, and tasks that fall due, are found by a search every 50 ms
 * while a caller waits. It leaves out idle queues. Where callers wait for types, a walk finds the types that are ready.
 */
@Injectable()
export class LongPollQueues implements OnApplicationShutdown {
  private readonly byKey = new Map<string, LongPollQueue>();
  private readonly typeSearch = new TypeSearch();
  private readonly idleQueues: IdleQueues;
  private readonly drainedQueues: DrainedQueues;
  private typeSearches = 0;
  private timer: NodeJS.Timeout | undefined;
  private isSearching = false;
  private isClosed = false;
  private isStopped = false;

  constructor(
    private readonly database: Database,
    private readonly notifier: Notifier,
    private readonly claims: Claims,
    metrics: Metrics,
  ) {
    this.idleQueues = new IdleQueues(database, claims.bookmarks);
    this.drainedQueues = new DrainedQueues(database, claims.cache);
    metrics.gauge(
      { name: 'spool_dequeue_callers', help: 'Callers of dequeue that are waiting or being served.' },
      () => [{ labels: {}, value: this.queues().reduce((sum, { length }) => sum + length, 0) }],
    );
    notifier.onReady((queueId, ready) => {
      for (const queue of this.byKey.values())
        if (queue.queueId === queueId && includesFor(ready, queue.types)) queue.poll();
    });
  }

  /** The number of queues with callers, apart by the types that they take. */
  get size(): number {
    return this.byKey.size;
  }

  /** The callers of a queue that take these types, or every task; if it has any. */
  find(queueName: string, types?: TypeFilter): LongPollQueue | undefined {
    return this.byKey.get(keyOf(queueName, types));
  }

  /** The callers that a transaction can serve as it enqueues their tasks. One instance serves one transaction. */
  directClaims(): DirectClaims {
    return new DirectClaims(this.byKey, this.claims);
  }

  /** Whether callers that take other types than these may be waiting for a slot of a queue. */
  hasRivals(queueName: string, types: TypeFilter): boolean {
    return this.queues().some(
      (one) => one.slotsOf === queueName && one.types?.key !== types.key && one.length > 0,
    );
  }

  /** Waits in a queue for the caller's response. One claim serves it and those that wait with it. */
  async waitIn(queueName: string, waiter: Waiter): Promise<Share> {
    const { types } = waiter.request;
    const key = keyOf(queueName, types);
    let queue = this.byKey.get(key);
    if (queue === undefined) {
      const claim = (requests: readonly ClaimRequest[]) => this.claim(queueName, requests);
      queue = new LongPollQueue(claim, () => this.startSearch(), types);
      this.byKey.set(key, queue);
      if (this.isClosed) queue.close();
    }
    if (queue.add(waiter) === 'renewed' && queue.queueId !== null)
      this.claims.noteCall(queue.queueId, waiter.request);
    try {
      return await waiter.response;
    } finally {
      if (queue.isEmpty && this.byKey.get(key) === queue) {
        // The search drops the queue if no caller comes.
        if (queue.awaitsCaller) this.startSearch();
        else this.byKey.delete(key);
      }
    }
  }

  /** From now on no caller waits, since the replica is about to stop. */
  close(): void {
    this.isClosed = true;
    for (const queue of this.queues()) queue.close();
  }

  onApplicationShutdown(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
  }

  private async claim(queueName: string, requests: readonly ClaimRequest[]): Promise<ClaimResult> {
    const queue = await this.drainedQueues.findIfEmpty(queueName);
    if (queue === null) return await this.claims.claim(queueName, requests);
    for (const request of requests) this.claims.noteCall(queue.id, request);
    return { queue, shares: requests.map(() => []), isUnfinished: false, isDrained: true };
  }

  private queues(): LongPollQueue[] {
    return [...this.byKey.values()];
  }

  private startSearch(): void {
    if (!this.isSearching && this.timer === undefined) this.searchIn(pollEveryMs);
  }

  private searchIn(delayMs: number): void {
    if (this.isStopped) return;
    this.timer = setTimeout(() => void this.search(), delayMs);
  }

  private async search(): Promise<void> {
    this.timer = undefined;
    const watched: LongPollQueue[] = [];
    for (const [key, queue] of this.byKey)
      if (queue.isWatched) watched.push(queue);
      else if (queue.isEmpty && !queue.awaitsCaller) this.byKey.delete(key);
    if (watched.length === 0) {
      if (this.queues().some(({ awaitsCaller }) => awaitsCaller)) this.searchIn(pollEveryMs);
      return;
    }
    this.isSearching = true;
    let nextMs = afterFailureMs;
    try {
      const waits = await this.survey(watched);
      const waiting = watched.filter(({ isIdle, restsBesideSuspects }) => !isIdle && !restsBesideSuspects);
      nextMs = await this.pollReady(waiting, waits);
    } catch {
      // The next caller runs a claim, and so learns of the failure.
      for (const queue of watched) queue.isIdle = false;
    }
    this.isSearching = false;
    this.searchIn(nextMs);
  }

  /** Marks the idle queues. */
  private async survey(watched: readonly LongPollQueue[]): Promise<Survey['waits']> {
    const { idle, waits } =
      watched.length < surveyFrom ? noSurvey : await this.idleQueues.find(() => queueIdsOf(watched));
    for (const queue of watched)
      queue.isIdle = queue.queueId !== null && idle.get(queue.queueId) === queue.queueVersion;
    return waits;
  }

  /**
   * Polls the queues that have a ready task, or were changed or deleted since their last claim. Returns the time until
   * the next search.
   */
  private async pollReady(waiting: readonly LongPollQueue[], surveyed: Survey['waits']): Promise<number> {
    const queueIds = queueIdsOf(waiting);
    const unseenIds = queueIds.filter((id) => !surveyed.has(id));
    const found = new Map([
      ...[...surveyed].filter(([id]) => queueIds.includes(id)),
      ...(await lookIntoEach(this.database, this.claims.bookmarks, unseenIds, pollEveryMs)),
    ]);
    for (const queue of waiting)
      if (queue.queueId !== null && found.get(queue.queueId)?.version !== queue.queueVersion) queue.poll();
    const waits = await this.withinLimits(waiting, found);
    let nextMs = pollEveryMs;
    for (const waitMs of waits.values()) if (waitMs > 0) nextMs = Math.min(nextMs, Math.ceil(waitMs));
    const ready = waiting.filter(({ queueId }) => queueId !== null && waits.get(queueId) === 0);
    for (const id of queueIdsOf(ready)) this.claims.cache.noteReady(id);
    for (const queue of ready) if (queue.types === undefined && !queue.isEmpty) queue.poll();
    await this.searchTypes(ready.filter(({ types }) => types !== undefined));
    return nextMs;
  }

  /** The time until each main lane has a task that limits allow. Callers for whom a parked task may be are polled. */
  private async withinLimits(
    waiting: readonly LongPollQueue[],
    found: ReadonlyMap<number, QueueWait>,
  ): Promise<Map<number, number>> {
    const running = [...found].filter(([, { isPaused }]) => !isPaused);
    const waits = new Map(running.map(([id, { waitMs }]) => [id, waitMs]));
    const limitedIds = running.filter(([, { hasHadLimits }]) => hasHadLimits).map(([id]) => id);
    if (limitedIds.length === 0) return waits;
    const lookInto = async (sql: Sql, queue: QueueRecord): Promise<void> => {
      const callers = waiting.filter(({ queueId, isResting }) => queueId === queue.id && !isResting);
      const startedAtMs = performance.now();
      const opening = callers.length === 0 ? 'none' : await findOpening(sql, queue);
      if (opening === 'none') waits.delete(queue.id);
      for (const one of callers) {
        one.restAfter(startedAtMs);
        if (opening === 'parked' && !one.isEmpty) one.poll();
      }
    };
    await this.database.read(async (sql) => {
      const limited = await readQueues(sql, limitedIds);
      await Promise.all([...limited.values()].map((queue) => lookInto(sql, queue)));
    });
    return waits;
  }

  /** Notifies of the types that are ready in the queues of these callers, in turn as far as the time allows. */
  private async searchTypes(waiting: readonly LongPollQueue[]): Promise<void> {
    const queueIds = queueIdsOf(waiting);
    if (queueIds.length === 0) return;
    const now = (): number => performance.now();
    const untilMs = now() + typeSearchMs;
    for (let count = 0; count < queueIds.length && now() <= untilMs; count += 1) {
      this.typeSearches += 1;
      const queueId = queueIds[this.typeSearches % queueIds.length] ?? 0;
      const ready = await this.typeSearch.step(queueId, (step) => this.readTypes(step), now);
      this.notifier.notifyReady(queueId, ready);
    }
  }

  private readTypes(step: ReadyStep): Promise<SeenTypes> {
    const bookmark = this.claims.bookmarks.of(step.queueId);
    return bookmark === undefined
      ? this.database.read((sql) => readReadyTypes(sql, step))
      : this.database.readInTransaction((sql) => readReadyTypes(sql, { ...step, bookmark }));
  }
}

const queueIdsOf = (queues: readonly LongPollQueue[]): number[] => [
  ...new Set(queues.map(({ queueId }) => queueId).filter((id) => id !== null)),
];

const keyOf = (queueName: string, types: TypeFilter | undefined): string =>
  types === undefined ? queueName : `${queueName} ${types.key}`;
