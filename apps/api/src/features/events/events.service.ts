import { Readable } from 'node:stream';
import { Inject, Injectable } from '@nestjs/common';
import { type EndEvent, limits, routes } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';
import type { Logger } from 'pino';
import { StreamCallers } from '../../http/stream-callers.js';
import { authorize, type Caller } from '../../shared/caller.js';
import { Shutdown } from '../../shared/shutdown.js';
import { SpoolError, unavailable } from '../../shared/spool-error.js';
import { LOGGER } from '../../telemetry/logger.js';
import {
  ChangeFeed,
  type Changes,
  changesFor,
  mergeChanges,
  noChanges,
  toChangeEvent,
} from './change-feed.js';

/** The delay after which a browser reopens a broken stream. */
const reopenAfterMs = 2_000;
/** A stream is closed if its client has read nothing for this long. */
const stallTimeoutMs = 30_000;

/**
 * One client's event stream, as text. While the client is too slow, changes are merged instead of queued, so the
 * stream's memory use is bounded by the number of queues.
 */
export class EventStream extends Readable {
  private pending: Changes = noChanges;
  private pendingId = '';
  private blockedSinceMs: number | null = null;
  private isEnding = false;

  constructor(private caller: Caller) {
    super({ highWaterMark: 16_384 });
  }

  override _read(): void {
    this.blockedSinceMs = null;
    if (this.pending.size > 0) this.sendPending();
  }

  /** Sends the id from which the stream can be resumed. */
  start(id: string): void {
    this.send(`retry: ${reopenAfterMs}\n\n`);
    this.sendEvent('ready', {}, id);
  }

  /** Reports that events were missed: the listener has to read everything again. */
  reset(id: string): void {
    this.sendEvent('reset', {}, id);
  }

  /** Updates the caller's rights, and drops any pending changes that the caller may no longer see. */
  updateCaller(caller: Caller): void {
    this.caller = caller;
    this.pending = changesFor(caller, this.pending);
  }

  /** Sends the changes that the caller may see. If the client is not reading, they are sent once it resumes. */
  publish(changes: Changes, id: string): void {
    this.pending = mergeChanges(this.pending, changesFor(this.caller, changes));
    this.pendingId = id;
    if (this.pending.size > 0 && this.blockedSinceMs === null) this.sendPending();
  }

  /**
   * Sends a heartbeat, which keeps proxies from closing the stream. If `isCurrent`, the heartbeat includes an `alive`
   * event, which tells the client that the replica is still polling for changes successfully.
   */
  sendHeartbeat(isCurrent: boolean): void {
    if (this.blockedSinceMs !== null) return;
    this.send(isCurrent ? ': alive\nevent: alive\ndata: {}\n\n' : ': open\n\n');
  }

  /** Whether the client has read nothing for too long. */
  isStalled(nowMs: number): boolean {
    return this.blockedSinceMs !== null && nowMs - this.blockedSinceMs > stallTimeoutMs;
  }

  /**
   * Ends the stream with an `end` event that gives the reason. If the client has stopped reading, the stream is
   * destroyed instead. A client that never reads the `end` event is disconnected later, as stalled.
   */
  close(reason: EndEvent['reason']): void {
    if (this.isEnding && reason !== 'too-slow') return;
    if (this.blockedSinceMs !== null) {
      this.destroy();
      return;
    }
    this.sendEvent('end', { reason }, null);
    this.push(null);
    this.isEnding = true;
    this.blockedSinceMs = performance.now();
  }

  private sendPending(): void {
    const changes = this.pending;
    this.pending = noChanges;
    this.sendEvent('change', toChangeEvent(changes), this.pendingId);
  }

  private sendEvent(name: string, data: object, id: string | null): void {
    this.send(`event: ${name}\n${id === null ? '' : `id: ${id}\n`}data: ${JSON.stringify(data)}\n\n`);
  }

  private send(text: string): void {
    if (this.destroyed || this.isEnding) return;
    if (!this.push(text)) this.blockedSinceMs = performance.now();
  }
}

const retryAfterSeconds = 10;

/** Limits the open streams of this replica and of each caller. */
class StreamSlots {
  private readonly taken = new Set<{ readonly callerName: string }>();

  /**
   * Takes a slot, and returns a function that releases it. Throws `rate_limited` if the caller has too many streams,
   * and `unavailable` if the replica has too many.
   */
  take(callerName: string): () => void {
    const own = [...this.taken].filter((slot) => slot.callerName === callerName).length;
    if (own >= limits.eventStreamsPerCaller) {
      throw new SpoolError(
        'rate_limited',
        `This caller has ${own} event streams open here, which is the limit: close one, or share one between tabs.`,
        { retryAfterSeconds },
      );
    }
    if (this.taken.size >= limits.eventStreams)
      throw unavailable(
        `This replica has ${this.taken.size} event streams open, which is the limit: poll instead.`,
      );
    const slot = { callerName };
    this.taken.add(slot);
    return () => void this.taken.delete(slot);
  }
}

const pollIntervalMs = 1_000;
/** How often callers are authenticated again. A stream must close within a second of its caller losing access. */
const accessCheckIntervalMs = 500;
const heartbeatIntervalMs = 2_000;

/**
 * The open event streams of this replica. All streams share one poll for changes, and one check of their callers'
 * rights.
 */
@Injectable()
export class EventsService {
  private readonly slots = new StreamSlots();
  private readonly streams = new Map<EventStream, FastifyRequest>();
  private timers: readonly NodeJS.Timeout[] = [];
  private unpublished: Changes = noChanges;
  /** Whether the changes were read since the last heartbeat. */
  private hasPolled = false;

  constructor(
    @Inject(ChangeFeed) private readonly feed: Pick<ChangeFeed, 'lastId' | 'poll' | 'prepare' | 'since'>,
    @Inject(StreamCallers) private readonly callers: Pick<StreamCallers, 'of'>,
    private readonly shutdown: Shutdown,
    @Inject(LOGGER) private readonly logger: Pick<Logger, 'debug'>,
  ) {
    shutdown.signal.addEventListener('abort', () => this.closeAll());
  }

  get openStreams(): number {
    return this.streams.size;
  }

  /**
   * Opens a stream. A caller that sends `Last-Event-ID` gets the changes since that event, or a `reset` if this replica
   * does not know the id. Throws `rate_limited` or `unavailable` if too many streams are open. Throws `unauthenticated`
   * if the caller was authenticated from the cache but has since lost access.
   */
  async open(request: FastifyRequest, caller: Caller): Promise<EventStream> {
    const release = this.slots.take(caller.name);
    try {
      // Every change after this point is published, so a listener that reads its data after the `ready` event misses
      // nothing.
      await this.feed.prepare();
      const [present = null] = await this.callersOf([request]);
      if (present === null)
        throw new SpoolError('unauthenticated', 'This key was revoked, or this session has ended.');
      if (this.shutdown.signal.aborted) throw unavailable('This replica is stopping: try again.');
      const stream = new EventStream(present);
      stream.once('close', release);
      this.start(stream, request.headers['last-event-id']);
      this.add(stream, request);
      return stream;
    } catch (error) {
      release();
      throw error;
    }
  }

  private start(stream: EventStream, lastSeenId: string | string[] | undefined): void {
    const { lastId } = this.feed;
    stream.start(lastId);
    if (lastSeenId === undefined) return;
    const missed = this.feed.since(String(lastSeenId));
    if (missed === null) stream.reset(lastId);
    else stream.publish(missed, lastId);
  }

  private add(stream: EventStream, request: FastifyRequest): void {
    this.streams.set(stream, request);
    stream.once('close', () => {
      this.streams.delete(stream);
      if (this.streams.size === 0) this.stopTimers();
    });
    if (this.timers.length > 0) return;
    this.timers = [
      this.repeat(pollIntervalMs, () => this.publishChanges()),
      // Access is checked on a separate timer, so that a slow poll does not keep a revoked caller's stream open.
      this.repeat(accessCheckIntervalMs, () => this.checkAccess()),
      setInterval(() => this.sendHeartbeats(), heartbeatIntervalMs),
    ];
  }

  /** Runs work at an interval, never twice at once. A failed run is logged; the next one retries. */
  private repeat(intervalMs: number, work: () => Promise<unknown>): NodeJS.Timeout {
    let isRunning = false;
    return setInterval(() => {
      if (isRunning) return;
      isRunning = true;
      void work()
        .catch((error: unknown) => this.logger.debug({ err: error }, 'A look for listeners failed'))
        .finally(() => {
          isRunning = false;
        });
    }, intervalMs);
  }

  private stopTimers(): void {
    for (const timer of this.timers) clearInterval(timer);
    this.timers = [];
  }

  private closeAll(): void {
    this.stopTimers();
    for (const stream of this.streams.keys()) stream.close('stopping');
  }

  /**
   * Polls for changes and publishes them. Access is checked after the poll, so a client never gets changes made after
   * it lost access. A stream that opens during that check is not sent these changes here. It misses nothing, because it
   * starts at an event id that already covers them.
   */
  private async publishChanges(): Promise<void> {
    this.unpublished = mergeChanges(this.unpublished, await this.feed.poll());
    this.hasPolled = true;
    if (this.unpublished.size === 0) return;
    const remaining = await this.checkAccess();
    const changes = this.unpublished;
    this.unpublished = noChanges;
    for (const stream of remaining) stream.publish(changes, this.feed.lastId);
  }

  /** Ends the streams of callers that have lost their rights, and returns the others. */
  private async checkAccess(): Promise<EventStream[]> {
    const open = [...this.streams];
    const callers = await this.callersOf(open.map(([, request]) => request));
    return open.flatMap(([stream], index) => {
      const caller = callers[index] ?? null;
      if (caller === null) stream.close('unauthenticated');
      else stream.updateCaller(caller);
      return caller === null ? [] : [stream];
    });
  }

  /** Authenticates the open requests again. Returns each request's caller, or null if the caller has lost access. */
  private async callersOf(requests: readonly FastifyRequest[]): Promise<(Caller | null)[]> {
    const callers = await this.callers.of(requests);
    return callers.map((caller) => (caller !== null && mayListen(caller) ? caller : null));
  }

  private sendHeartbeats(): void {
    const nowMs = performance.now();
    for (const stream of this.streams.keys()) {
      if (stream.isStalled(nowMs)) stream.close('too-slow');
      else stream.sendHeartbeat(this.hasPolled);
    }
    this.hasPolled = false;
  }
}

const mayListen = (caller: Caller): boolean => {
  try {
    authorize(routes.streamEvents, caller, {});
    return true;
  } catch {
    return false;
  }
};
