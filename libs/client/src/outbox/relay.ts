import { limits } from '@spool/contracts';
import { captureContextWithoutSpan } from '../async-context.js';
import { positiveDuration } from '../durations.js';
import { SpoolProblem } from '../errors.js';
import { guardedLogger } from '../logged-errors.js';
import type { Logger } from '../logger.js';
import { ProblemLog } from '../problem-log.js';
import { mayBeFromGateway } from '../refusals.js';
import { boundedRetryAfterMs, jitteredDelayMs, wait } from '../retry.js';
import type { SpoolClient } from '../spool-client.js';
import { batchesOf, type Batch } from './batches.js';
import { FullQueues } from './full-queues.js';
import { RoundClock } from './round-clock.js';
import { checkRow } from './rows.js';
import { BatchSender } from './sending.js';
import type { OutboxRow, OutboxTable, StoredRow } from './table.js';

/** The options of a relay. */
export interface RelayOptions {
  /** The client that sends the tasks. Its API key needs the scope `enqueue`. */
  readonly client: SpoolClient;
  /** How long the relay waits before it looks for new rows, once it has sent all rows. The default is 200 ms. */
  readonly pollMs?: number;
  /** The delay before a refused task is sent again. The default is 30,000 ms. */
  readonly refusedRetryMs?: number;
  /** Receives refusals and errors. The default is `console`. */
  readonly logger?: Logger;
}

/** What one relay has done since it was created. */
export interface RelayActivity {
  /** Whether the last polling round succeeded. False before the first round. A refused row is not a failure. */
  readonly isWorking: boolean;
  /** The number of rows that this relay has sent and deleted. Two relays can count the same row. */
  readonly relayed: number;
  /** The number of polling rounds that have failed since `start()`. */
  readonly failures: number;
}

/** What has happened so far to the rows of one page. */
interface Progress {
  readonly round: RoundClock;
  readonly heldThreads: Set<unknown>;
  readonly fullQueues: Set<string>;
  readonly blocked: unknown[];
  /** The rows that Spool has confirmed, and that are not yet deleted. */
  readonly confirmedIds: string[];
  deleteAtMs: number;
}

/**
 * How long a slow page collects confirmed rows before it deletes them. Spool remembers a row only for the outbox's
 * window, and a relay that is killed often must still get ahead.
 */
const deleteEveryMs = 1_000;

const failureDelays = { initialMs: 200, maxMs: 5_000 };

/**
 * Moves committed tasks from an outbox to Spool, and deletes their rows. Relays need no locks. A relay sends a row only
 * after Spool has the earlier rows of the same thread, and a row's key makes it harmless to send it twice.
 */
export class OutboxRelay {
  readonly #options: Required<RelayOptions>;
  readonly #stopping = new AbortController();
  readonly #sender: BatchSender;
  readonly #fullQueues: FullQueues;
  readonly #activity = { isWorking: false, relayed: 0, failures: 0 };
  #running: Promise<void> | null = null;

  /** Throws a RangeError for an option out of range. */
  constructor(
    private readonly table: Pick<OutboxTable<unknown>, 'readDue' | 'markRefused' | 'delete'>,
    { client, pollMs = 200, refusedRetryMs = 30_000, logger = console }: RelayOptions,
    private readonly dedupWindowMs: number = limits.dedupWindowMs,
  ) {
    this.#sender = new BatchSender(client, this.#stopping.signal);
    this.#options = {
      client,
      logger: guardedLogger(logger),
      pollMs: positiveDuration('pollMs', pollMs),
      refusedRetryMs: positiveDuration('refusedRetryMs', refusedRetryMs),
    };
    this.#fullQueues = new FullQueues(this.#options.refusedRetryMs);
  }

  /** What this relay has done so far, for a health check or a metric. */
  get activity(): RelayActivity {
    return { ...this.#activity };
  }

  /**
   * Starts relaying until {@link stop}, and retries during outages of Spool or the database. Throws an Error if the
   * relay has already been stopped.
   */
  start(): void {
    if (this.#stopping.signal.aborted)
      throw new Error('This relay was stopped and cannot start again: create a new one.');
    this.#running ??= this.#run();
  }

  /** Stops the relay and aborts the request in flight. The next relay resends the rows of that request. */
  async stop(): Promise<void> {
    this.#stopping.abort(new Error('The relay stops.'));
    await this.#running;
  }

  /** Relays the tasks that are committed now. Rejects when Spool or the database is unavailable. */
  async flush(): Promise<void> {
    for (const round = new RoundClock(Date.now()); ; round.endPage(Date.now())) {
      const { rows, isFull } = await this.table.readDue(round.nowMs, this.#fullQueues.at(round.nowMs));
      await this.#relayPage(rows, round);
      this.#activity.isWorking = true;
      if (!isFull) return;
    }
  }

  async #relayPage(rows: readonly StoredRow[], round: RoundClock): Promise<void> {
    const batches = batchesOf(await this.#withoutMalformed(rows, round));
    const progress: Progress = {
      round,
      heldThreads: new Set(),
      fullQueues: new Set(),
      blocked: [],
      confirmedIds: [],
      deleteAtMs: Date.now() + deleteEveryMs,
    };
    try {
      for (const batch of batches) await this.#send(batch, progress);
    } finally {
      await this.#deleteConfirmed(progress);
    }
    if (progress.blocked.length > 0) throw progress.blocked[0];
  }

  async #deleteConfirmed(progress: Progress): Promise<void> {
    const ids = progress.confirmedIds.splice(0);
    if (ids.length === 0) return;
    await this.table.delete(ids);
    this.#activity.relayed += ids.length;
    progress.deleteAtMs = Date.now() + deleteEveryMs;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopping;
    const inContext = captureContextWithoutSpan();
    const log = new ProblemLog(this.#options.logger, 'The outbox relay');
    for (let failures = 0; !signal.aborted;) {
      try {
        await inContext(() => this.flush());
        inContext(() => log.noteSuccess());
        failures = 0;
        await wait(this.#options.pollMs, signal);
      } catch (error) {
        if (signal.aborted) return;
        failures += 1;
        this.#activity.failures += 1;
        this.#activity.isWorking = false;
        inContext(() => log.noteFailure(error, 'sending its rows'));
        const retryAfterMs = boundedRetryAfterMs(error);
        await wait(jitteredDelayMs(failures, failureDelays, { random: Math.random(), retryAfterMs }), signal);
      }
    }
  }

  /** Marks malformed rows as refused. Returns the valid rows, except those behind a malformed row in their thread. */
  async #withoutMalformed(rows: readonly StoredRow[], round: RoundClock): Promise<OutboxRow[]> {
    const valid: OutboxRow[] = [];
    const held = new Set<unknown>();
    for (const row of rows) {
      const checked = checkRow(row, this.dedupWindowMs);
      if ('refusal' in checked) {
        this.#stopping.signal.throwIfAborted();
        held.add(row.threadHex).add(checked.otherThreadHex);
        round.noteRefusal(row.id);
        await this.#markRefused(row.id, checked.refusal);
        const fields = { err: new TypeError(checked.refusal), outboxId: row.id, queue: row.queue };
        this.#options.logger.error(fields, 'A row of the outbox is malformed.');
      } else if (row.threadHex === null || !held.has(row.threadHex)) valid.push(checked);
    }
    return valid;
  }

  #markRefused(id: string, reason: string): Promise<void> {
    const retryAtMs = Math.min(Math.ceil(Date.now() + this.#options.refusedRetryMs), Number.MAX_SAFE_INTEGER);
    return this.table.markRefused(id, reason, retryAtMs);
  }

  /** Sends a batch. Spool stores all of a batch or nothing, so a refused batch is sent again row by row. */
  async #send({ queue, rows: all }: Batch, progress: Progress): Promise<void> {
    const { logger } = this.#options;
    const { round, heldThreads, fullQueues, blocked } = progress;
    if (fullQueues.has(queue)) {
      for (const { task } of all) if (typeof task.threadId === 'string') heldThreads.add(task.threadId);
      return;
    }
    const rows = all.filter(({ task }) => !heldThreads.has(task.threadId));
    const [first] = rows;
    if (first === undefined) return;
    if (Date.now() >= progress.deleteAtMs) await this.#deleteConfirmed(progress);
    const rejection = await this.#sender.send(
      queue,
      rows.map(({ task }) => task),
    );
    if (rejection === null) return void progress.confirmedIds.push(...rows.map(({ id }) => id));
    const { error, concernsTasks } = rejection;
    if (rows.length > 1) {
      for (const row of rows) await this.#send({ queue, rows: [row] }, progress);
      return;
    }
    if (typeof first.task.threadId === 'string') heldThreads.add(first.task.threadId);
    // The row did not cause the error, so it is not marked as refused. The error is thrown after the other
    // threads' rows have been sent.
    if (!concernsTasks) return void blocked.push(error);
    round.noteRefusal(first.id);
    const reason = error instanceof SpoolProblem ? `${error.code}: ${error.detail}` : String(error);
    if (error instanceof SpoolProblem && error.code === 'queue_full') {
      fullQueues.add(queue);
      const { retryAtMs, isLogged } = this.#fullQueues.add(queue, Date.now());
      await this.table.markRefused(first.id, reason, retryAtMs);
      if (isLogged)
        logger.error(
          { err: error, outboxId: first.id, queue },
          'A queue is full, so its tasks wait in the outbox.',
        );
      return;
    }
    await this.#markRefused(first.id, reason);
    const refuser = mayBeFromGateway(error) ? 'A gateway' : 'Spool';
    logger.error({ err: error, outboxId: first.id, queue }, `${refuser} refuses a task of the outbox.`);
  }
}
