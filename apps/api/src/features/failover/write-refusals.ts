import type { Logger } from 'pino';
import { DatabaseUnavailable } from '../../database/database-error.js';
import type { WriteRefusal } from '../../database/server-gate.js';

const reasons = {
  'other-server':
    'The address of the database leads to another server. Spool writes there only if that lasts, because it may be a standby.',
  stale:
    'The address of the database leads to a former primary that lacks later commits. Spool does not write there. Move the address back, or accept the loss: see docs/running/runbooks.md#accept-the-loss-of-later-commits.',
  changing: 'The database server is changing, and Spool has not recorded the change on the new server yet.',
  'read-only': 'The address of the database leads to a read-only server.',
  'several-servers':
    'New connections do not lead to the server that Spool writes to. A proxy or a load balancer must send every connection to the primary.',
} as const;

type Cause = keyof typeof reasons;

/**
 * For this long after a pause begins, writes wait instead of failing. After that, they are refused at once. The time
 * covers five seconds in which the database's address leads to the wrong server, plus the check that finds it correct
 * again.
 */
const longestWaitMs = 6_500;
/** Each reason is logged at most this often, so that an address flapping between servers cannot flood the log. */
const logAgainMs = 60_000;

interface Pause {
  waitsUntilMs: number;
  readonly waiting: Set<() => void>;
}

/** Tracks and logs why this replica refuses writes, and lets writes wait until a pause ends. */
export class WriteRefusals {
  current: WriteRefusal | null = null;
  private pause: Pause | null = null;
  private isLogged = false;
  private readonly loggedAtMs = new Map<Cause, number>();

  constructor(private readonly logger: Logger) {}

  get isPaused(): boolean {
    return this.pause !== null;
  }

  /** Pauses all writes until {@link resume}. `server` is the server that the database's address now leads to. */
  pauseFor(cause: Cause, server: string): void {
    this.pause ??= { waitsUntilMs: performance.now() + longestWaitMs, waiting: new Set() };
    this.set(cause, { server });
  }

  /**
   * Pauses writes while the replica switches servers. A switch is usually quick, so the period in which writes wait
   * instead of failing starts again.
   */
  pauseForChange(server: string): void {
    this.pauseFor('changing', server);
    if (this.pause !== null) this.pause.waitsUntilMs = performance.now() + longestWaitMs;
  }

  /** Records why a single write was refused. Does nothing during a pause, so that the pause's reason is kept. */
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

  /** Clears the current refusal, because writes work again. Does nothing during a pause. */
  end(): void {
    if (this.current === null || this.pause !== null) return;
    if (this.isLogged)
      this.logger.warn({ refusedMs: Date.now() - this.current.sinceMs }, 'Spool takes writes again.');
    this.current = null;
    this.isLogged = false;
  }

  /** Clears the current refusal only if a read-only server caused it. Other causes can persist on a writable server. */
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
