import type { Logger } from 'pino';
import { DatabaseUnavailable } from '../../database/database-error.js';
import type { WriteRefusal } from '../../database/server-gate.js';

const reasons = {
  'other-server':
    'The address of the database leads to another server. Spool writes there only if that lasts, because it may be a standby.',
  stale:
    'The address of the database leads to a former primary that lacks later commits. Spool writes there only if that lasts for 30 seconds.',
  changing: 'The database server is changing, and Spool has not recorded the change on the new server yet.',
  'read-only': 'The address of the database leads to a read-only server.',
  'several-servers':
    'New connections do not lead to the server that Spool writes to. A proxy or a load balancer must send every connection to the primary.',
} as const;

type Cause = keyof typeof reasons;

/**
 * Writes wait for this long after a pause begins, which covers a five-second glitch of the address and the next check.
 * Later writes are refused at once.
 */
const longestWaitMs = 6_500;
/** An address that keeps alternating between two servers must not flood the log. */
const logAgainMs = 60_000;

interface Pause {
  waitsUntilMs: number;
  readonly waiting: Set<() => void>;
}

/** Knows why a replica takes no writes, logs the reason, and lets writes wait for the end of a pause. */
export class WriteRefusals {
  current: WriteRefusal | null = null;
  private pause: Pause | null = null;
  private isLogged = false;
  private readonly loggedAtMs = new Map<Cause, number>();

  constructor(private readonly logger: Logger) {}

  get isPaused(): boolean {
    return this.pause !== null;
  }

  /** Stops all writes until {@link resume}. `server` is where the address leads. */
  pauseFor(cause: Cause, server: string): void {
    this.pause ??= { waitsUntilMs: performance.now() + longestWaitMs, waiting: new Set() };
    this.set(cause, { server });
  }

  /**
   * Pauses the writes for a change of server. The change usually takes only moments, so the time for which writes wait
   * starts again.
   */
  pauseForChange(server: string): void {
    this.pauseFor('changing', server);
    if (this.pause !== null) this.pause.waitsUntilMs = performance.now() + longestWaitMs;
  }

  /** Notes why a single write was refused. A pause keeps its own reason. */
  note(cause: Cause): void {
    if (this.pause === null) this.set(cause, {});
  }

  /** The error for a write that is refused now. */
  error(): DatabaseUnavailable {
    return new DatabaseUnavailable(`${this.current?.reason ?? reasons.changing} Try again shortly.`);
  }

  async untilResumed(): Promise<void> {
    const { pause } = this;
    if (pause === null) return;
    const leftMs = pause.waitsUntilMs - performance.now();
    if (leftMs > 0)
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, leftMs);
        pause.waiting.add(() => {
          clearTimeout(timer);
          resolve();
        });
      });
    if (this.pause === pause) throw this.error();
  }

  resume(): void {
    const { pause } = this;
    if (pause === null) return;
    this.pause = null;
    this.end();
    for (const goOn of pause.waiting) goOn();
  }

  /** Notes that writes work, unless they are paused. */
  end(): void {
    if (this.current === null || this.pause !== null) return;
    if (this.isLogged)
      this.logger.warn({ refusedMs: Date.now() - this.current.sinceMs }, 'Spool takes writes again.');
    this.current = null;
    this.isLogged = false;
  }

  /**
   * Ends a refusal only if its reason is a read-only server. Finding the server writable says nothing about the other
   * reasons.
   */
  endReadOnly(): void {
    if (this.current?.reason === reasons['read-only']) this.end();
  }

  private set(cause: Cause, fields: object): void {
    const reason = reasons[cause];
    this.current = { sinceMs: this.current?.sinceMs ?? Date.now(), reason };
    const nowMs = performance.now();
    if (nowMs - (this.loggedAtMs.get(cause) ?? -Infinity) < logAgainMs) return;
    this.loggedAtMs.set(cause, nowMs);
    this.isLogged = true;
    this.logger.warn(fields, `Spool takes no writes. ${reason}`);
  }
}
