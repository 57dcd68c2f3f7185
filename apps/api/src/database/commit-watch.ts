import type { Logger } from 'pino';
import { times } from '../shared/timers.js';
import type { Metrics } from '../telemetry/metrics.js';
import type { BorrowedConnection, PacketWatch } from './borrowed-connection.js';
import { CommitsStalled } from './database-error.js';
import type { Sql } from './pipelined-session.js';

/**
 * How many checks a write may hang before the watch tries a test commit (the probe). This is shorter than the lock
 * timeout, because the write may be waiting for a row that another replica's hanging commit has locked.
 */
const checksUntilProbe = 4;
/**
 * How many checks the probe may hang before the watch declares a stall. This gives `liveness.ts` time to first detect a
 * server that does not respond at all, which is a different kind of outage.
 */
const checksUntilStall = 18;

/** Whether the replica may write to the server that this session is connected to. */
export type WriteGuard = (sql: Sql) => Promise<boolean>;

/**
 * Commits a dummy row, and gives up when the signal fires. `failed` means that writes return an error rather than hang.
 * `unclear` means that the probe failed in a way that says nothing about commits.
 */
export type CommitProbe = (
  signal: AbortSignal,
  mayWrite: WriteGuard,
) => Promise<'committed' | 'failed' | 'unclear'>;

interface OpenPacket {
  readonly sentAtCheck: number;
  readonly abandon: () => void;
}

/**
 * Notices a stall: the database responds but does not commit. That happens while it waits for a semi-synchronous
 * standby, for a majority of its group, for disk space, or for a backup's lock. A wait for a row or a slow statement
 * looks the same to the caller, so the watch tries a commit of its own, the probe. During a stall, writes are refused
 * and hold no connection. The stall ends when the probe commits, or gets an error instead of hanging.
 *
 * The probe starts when writes have hung for two seconds, and may hang for nine more. During a stall, statistics,
 * workers and error groups are not updated, and sessions are not prolonged. A sign-in, an export and the first wait for
 * the end of a task count as writes.
 */
export class CommitWatch {
  private readonly packets = new Set<OpenPacket>();
  private readonly waitingReads = new Set<() => void>();
  private readonly waitingForEnd: (() => void)[] = [];
  private readonly stopped = new AbortController();
  private timer: NodeJS.Timeout | undefined;
  private checks = 0;
  private committedAtCheck = 0;
  /** The value of `checks` when probing started. Null while no probe is needed. */
  private probedAtCheck: number | null = null;
  private isProbing = false;
  private isClosed = false;
  private sinceMs: number | null = null;
  private mayWrite: WriteGuard = () => Promise.resolve(true);

  constructor(
    private readonly probe: CommitProbe,
    private readonly logger: Pick<Logger, 'error' | 'info'>,
  ) {}

  reportTo(metrics: Metrics): this {
    metrics.gauge('spool_database_stalled', () => [{ labels: {}, value: this.sinceMs === null ? 0 : 1 }]);
    return this;
  }

  /**
   * Sets the guard that decides whether the probe may write. The probe opens a new connection, which might reach a
   * standby server.
   */
  guardWith(mayWrite: WriteGuard): void {
    this.mayWrite = mayWrite;
  }

  /** When the commits began to hang; null while there is no stall. */
  get stalledSinceMs(): number | null {
    return this.sinceMs;
  }

  /** Throws {@link CommitsStalled} during a stall. */
  admit(): void {
    if (this.sinceMs !== null) throw new CommitsStalled();
  }

  async untilStallEnds(): Promise<void> {
    if (this.sinceMs !== null) await new Promise<void>((resolve) => void this.waitingForEnd.push(resolve));
  }

  noteCommit(): void {
    this.committedAtCheck = this.checks;
  }

  /** Adds stall detection to a writing connection, on top of any existing watch. Throws during a stall. */
  watch(connection: Pick<BorrowedConnection, 'watch' | 'discard'>): void {
    this.admit();
    const inner = connection.watch;
    connection.watch = {
      get hasInterrupted() {
        return inner?.hasInterrupted ?? false;
      },
      waitFor: (id, response) => this.waitFor(connection, inner?.waitFor(id, response) ?? response),
    } satisfies PacketWatch;
  }

  /** Waits for a write that only serves to give the next read fresher data. Stops waiting if commits seem to hang. */
  async beforeRead(writing: Promise<unknown>): Promise<void> {
    const { promise: givenUp, resolve: goOn } = Promise.withResolvers<void>();
    this.waitingReads.add(goOn);
    if (this.sinceMs !== null || this.checksWithoutCommit() > 0) goOn();
    try {
      await Promise.race([writing, givenUp]);
    } finally {
      this.waitingReads.delete(goOn);
    }
  }

  /**
   * Stops the watch if the database is already stalled. Otherwise the watch keeps running, so that it can abort the
   * replica's last writes if they hang.
   */
  onApplicationShutdown(): void {
    this.isClosed = true;
    if (this.sinceMs !== null) this.stopped.abort();
  }

  private waitFor<Response>(
    connection: Pick<BorrowedConnection, 'discard'>,
    response: Promise<Response>,
  ): Promise<Response> {
    return new Promise((resolve, reject) => {
      const abandon = (): void => {
        this.packets.delete(packet);
        // Free the connection for reads. The server rolls the transaction back, unless its COMMIT is under way.
        connection.discard();
        reject(new CommitsStalled());
      };
      const packet = { sentAtCheck: this.checks, abandon };
      this.packets.add(packet);
      this.timer ??= setInterval(() => this.check(), times.commitCheckMs).unref();
      void response.then(resolve, reject).finally(() => this.packets.delete(packet));
      if (this.sinceMs !== null) abandon();
    });
  }

  private check(): void {
    this.checks += 1;
    if (this.isWaitingForCommit()) this.probedAtCheck ??= this.checks;
    if (this.stopped.signal.aborted || (this.packets.size === 0 && this.probedAtCheck === null)) {
      clearInterval(this.timer);
      this.timer = undefined;
      return;
    }
    if (this.probedAtCheck !== null && !this.isProbing) void this.runProbe();
    const waited = this.checksWithoutCommit();
    if (waited > 0) for (const goOn of this.waitingReads) goOn();
    if (waited >= checksUntilStall && this.sinceMs === null) this.beginStall();
  }

  /** The number of checks since `check`, or since the last commit if that came later. */
  private checksSince(check: number): number {
    return this.checks - Math.max(check, this.committedAtCheck);
  }

  private checksWithoutCommit(): number {
    return this.probedAtCheck === null ? 0 : this.checksSince(this.probedAtCheck);
  }

  /**
   * Runs a test commit. Only one runs at a time, because each hanging commit ties up a server thread even after its
   * client has disconnected.
   */
  private async runProbe(): Promise<void> {
    this.isProbing = true;
    const outcome = await this.probe(this.stopped.signal, this.mayWrite);
    this.isProbing = false;
    if (this.stopped.signal.aborted) return;
    // After an unclear result, keep probing only during a stall or while a write still waits. Otherwise a server that
    // merely refuses the probe would look stalled.
    if (outcome === 'unclear' && (this.sinceMs !== null || this.isWaitingForCommit())) return;
    if (this.sinceMs !== null)
      this.logger.info({ stalledMs: Date.now() - this.sinceMs, probe: outcome }, 'commits no longer hang');
    this.probedAtCheck = null;
    this.sinceMs = null;
    this.noteCommit();
    for (const goOn of this.waitingForEnd.splice(0)) goOn();
  }

  private isWaitingForCommit(): boolean {
    const [oldest] = this.packets;
    return oldest !== undefined && this.checksSince(oldest.sentAtCheck) >= checksUntilProbe;
  }

  private beginStall(): void {
    this.sinceMs = Date.now() - (checksUntilProbe + checksUntilStall) * times.commitCheckMs;
    this.logger.error('the database does not commit; writes get 503 until it does');
    for (const { abandon } of this.packets) abandon();
    if (this.isClosed) this.stopped.abort();
  }
}
