import { createHash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { counted } from '@spool/contracts';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { addressGroupOf } from '../../http/client-address.js';
import { SpoolError, unavailable } from '../../shared/spool-error.js';
import { minuteMs } from '../../shared/time.js';
import {
  countAttempts,
  forgetAttempts,
  isKnownAddress,
  noteKnownAddress,
  takeBackAttempt,
} from '../../store/access/sign-ins.js';

/**
 * A semaphore that limits both running and waiting calls. Each client address has its own queue of waiting calls. The
 * queues are served round-robin, so one busy address cannot starve the others.
 */
export class FairSemaphore {
  private running = 0;
  private waiting = 0;
  private readonly queues = new Map<string, (() => void)[]>();

  constructor(
    private readonly limits: {
      readonly running: number;
      readonly waiting: number;
      readonly waitingOfAddress: number;
    },
  ) {}

  /**
   * Runs `work` once a slot is free. Throws `rate_limited` if too many calls from this address are waiting, and
   * `unavailable` if too many are waiting in total.
   */
  async run<Result>(address: string, work: () => Promise<Result>): Promise<Result> {
    if (this.running < this.limits.running) this.running += 1;
    else await this.wait(address);
    try {
      return await work();
    } finally {
      this.release();
    }
  }

  private async wait(address: string): Promise<void> {
    const queue = this.queues.get(address) ?? [];
    if (queue.length >= this.limits.waitingOfAddress)
      throw new SpoolError(
        'rate_limited',
        `${queue.length} sign-ins from this address are already waiting: try again shortly.`,
        { retryAfterSeconds: 1 },
      );
    if (this.waiting >= this.limits.waiting)
      throw unavailable('Too many people are signing in at this moment: try again shortly.');
    this.waiting += 1;
    this.queues.set(address, queue);
    await new Promise<void>((resolve) => queue.push(resolve));
  }

  /** Hands the free slot to the first waiting call of the address whose turn it is. */
  private release(): void {
    const [next] = this.queues;
    if (next === undefined) {
      this.running -= 1;
      return;
    }
    const [address, queue] = next;
    const begin = queue.shift();
    this.queues.delete(address);
    if (queue.length > 0) this.queues.set(address, queue);
    this.waiting -= 1;
    begin?.();
  }
}

interface SignInAttempt {
  readonly username: string;
  readonly address: string;
}

/** The limit on sign-in attempts from one address for one username. */
const attemptsPerPair = 5;
/** The limit on sign-in attempts from one address, across all usernames. */
const attemptsPerAddress = 30;
/**
 * The limit on sign-in attempts for one username, across all unknown addresses. Addresses from which the operator has
 * signed in before are exempt, so that strangers cannot lock the operator out.
 */
const attemptsPerUsername = 100;
/**
 * The limit on identity provider sign-ins from one address. It is high because these sign-ins cannot be used to guess
 * passwords, and a whole office may share an address.
 */
const providerSignInsPerAddress = 100;
/**
 * Limits concurrent sign-ins, because they are expensive. Each password check occupies a CPU core and 19 MiB of memory,
 * and counting the attempt needs a database connection and a row lock.
 */
export const concurrency = { running: 2, waiting: 100, waitingOfAddress: 10 };

const subjectOf = (...parts: readonly string[]): string =>
  createHash('sha256').update(JSON.stringify(parts)).digest('hex');

const subjectsOf = ({ username, address }: SignInAttempt) => ({
  pair: subjectOf('pair', username, addressGroupOf(address)),
  address: subjectOf('address', addressGroupOf(address)),
  username: subjectOf('username', username),
});

/**
 * Rate-limits sign-ins across all replicas. There are three limits: per username and address, per address, and per
 * username for attempts from unknown addresses.
 */
@Injectable()
export class SignInThrottle {
  private readonly passwords = new FairSemaphore(concurrency);
  private readonly providerSignIns = new FairSemaphore(concurrency);

  constructor(private readonly database: Database) {}

  /**
   * Runs a sign-in attempt. The attempt is counted first, so that concurrent attempts cannot exceed the limit.
   * Throttled attempts are not counted. Throws `rate_limited` after too many attempts, and `unavailable` if too many
   * are waiting.
   */
  async attempt<Result>(attempt: SignInAttempt, work: () => Promise<Result>): Promise<Result> {
    const subjects = subjectsOf(attempt);
    return await this.passwords.run(addressGroupOf(attempt.address), async () => {
      const isKnown = await this.database.read((sql) => isKnownAddress(sql, subjects.pair));
      await this.count([
        [subjects.pair, attemptsPerPair],
        [subjects.address, attemptsPerAddress],
        ...(isKnown ? [] : [[subjects.username, attemptsPerUsername] as const]),
      ]);
      return await work();
    });
  }

  /** Counts a sign-in that begins at the identity provider. Throws `rate_limited`, `unavailable`. */
  async beginAtProvider(address: string): Promise<void> {
    const group = addressGroupOf(address);
    const subject = subjectOf('provider', group);
    await this.providerSignIns.run(group, () => this.count([[subject, providerSignInsPerAddress]]));
  }

  /**
   * After a correct password, resets the counter for this username and address, and marks the address as known. The
   * per-address and per-username counters only go down by one. If they were reset too, anyone with an account could
   * keep guessing the passwords of other accounts.
   */
  async succeeded(sql: Sql, attempt: SignInAttempt): Promise<void> {
    const { pair, address, username } = subjectsOf(attempt);
    await forgetAttempts(sql, pair);
    const wasCounted = !(await isKnownAddress(sql, pair));
    await takeBackAttempt(sql, wasCounted ? [address, username] : [address]);
    await noteKnownAddress(sql, pair);
  }

  private async count(limits: readonly (readonly [subject: string, max: number])[]): Promise<void> {
    await this.database.write(async (sql) => {
      const counts = await countAttempts(
        sql,
        limits.map(([subject]) => subject),
      );
      const waitsMs = limits.flatMap(([subject, max]) => {
        const { attempts = 0, windowEndsInMs = 0 } = counts.get(subject) ?? {};
        return attempts > max ? [windowEndsInMs] : [];
      });
      if (waitsMs.length === 0) return;
      const waitMs = Math.max(...waitsMs);
      const wait = counted(Math.max(1, Math.ceil(waitMs / minuteMs)), 'minute');
      throw new SpoolError('rate_limited', `Too many sign-ins were tried. Try again in ${wait}.`, {
        retryAfterSeconds: waitMs / 1_000,
      });
    });
  }
}
