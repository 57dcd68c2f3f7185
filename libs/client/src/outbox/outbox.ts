import { limits } from '@spool/contracts';
import { isRecord } from '../json.js';
import type { NewTask, NewTasks } from '../tasks.js';
import { wholeNumber } from '../worker/options.js';
import type { OutboxDriver } from './drivers.js';
import { newRowOf } from './new-row.js';
import { OutboxRelay, type RelayOptions } from './relay.js';
import { refusedTaskOf } from './rows.js';
import { OutboxTable, type BlockedThreads, type OutboxStatus, type RefusedTask } from './table.js';

/** The options of an outbox. */
export interface OutboxOptions {
  /** The name of the outbox table in your database. The default is `spool_outbox`. */
  readonly table?: string;
  /**
   * How long Spool remembers each row, so that a row that is sent again changes nothing. The range is one minute to
   * 30 days, and the default is 30 days. If a relay crashes and no relay runs again within this time, the last batch
   * that it sent can be enqueued twice. The window of a task's own `dedupKey` is independent of this one.
   */
  readonly dedupWindowMs?: number;
}

const minDedupWindowMs = 60_000;

/**
 * Enqueues tasks as part of a transaction in your own database. A relay sends a task to Spool only if its
 * transaction has committed.
 *
 * @see `docs/guides/outbox.md`
 */
export class Outbox<Transaction> {
  readonly #table: OutboxTable<Transaction>;
  readonly #dedupWindowMs: number;
  /** False for the outbox of a `MemorySpool`, which enqueues at once and counts a `ttlMs` on its own clock. */
  protected readonly isRelayed: boolean = true;

  /** Throws a RangeError for an option out of range. */
  constructor(
    driver: OutboxDriver<Transaction>,
    { table = 'spool_outbox', dedupWindowMs = limits.dedupWindowMs }: OutboxOptions = {},
  ) {
    this.#table = new OutboxTable(driver, table);
    this.#dedupWindowMs = wholeNumber(
      'dedupWindowMs',
      dedupWindowMs === Infinity ? limits.dedupWindowMs : dedupWindowMs,
      [minDedupWindowMs, limits.dedupWindowMs],
    );
  }

  /** The statement that creates the table, for a migration. */
  get tableDefinition(): string {
    return this.#table.definition;
  }

  /** Creates the table, unless it exists. */
  createTable(): Promise<void> {
    return this.#table.create();
  }

  /**
   * Writes a task in a transaction. Its `dedupKey`, mode and window mean the same as in a direct enqueue, but `replace`
   * and `debounce` need a `threadId`. Rejects with a TypeError for an invalid task, while the transaction can still roll
   * back, and for a pool or a connection that is in no transaction.
   *
   * The `ttlMs` of a task without a delay counts from this call, by the clock of this machine.
   *
   * To write a typed job, create the task with `await jobs.task({ type, payload })`, which validates the payload.
   */
  async enqueue<Payload>(transaction: Transaction, queue: string, task: NewTask<Payload>): Promise<void> {
    if (!isRecord(transaction))
      throw new TypeError('Pass the transaction as the first argument: enqueue(transaction, queue, task).');
    await this.#table.insert(transaction, [this.#rowOf(queue, task)]);
  }

  /**
   * Writes any number of tasks in a transaction, in their order, with one statement for every 1,000 tasks or about
   * 4 MiB. If a task is invalid, it writes none, and the error names the index. Otherwise it is like {@link enqueue}.
   */
  async enqueueBatch<Payloads extends readonly unknown[]>(
    transaction: Transaction,
    queue: string,
    tasks: NewTasks<Payloads>,
  ): Promise<void> {
    if (!isRecord(transaction) || !Array.isArray(tasks))
      throw new TypeError(
        'Pass a transaction, a queue and an array: enqueueBatch(transaction, queue, tasks).',
      );
    const rows = Array.from(tasks, (task: NewTask, index) => this.#rowOf(queue, task, index));
    await this.#table.insert(transaction, rows);
  }

  /** Creates a relay, which moves committed tasks to Spool. Any number of relays may run at once. */
  relay(options: RelayOptions): OutboxRelay {
    return new OutboxRelay(this.#table, options, this.#dedupWindowMs);
  }

  /** The backlog, for a health check or a metric. */
  status(): Promise<OutboxStatus> {
    return this.#table.readStatus();
  }

  /**
   * Reports the threads that are blocked because one of their outbox rows was refused, for a health check or a metric.
   * The query reads only the refused rows.
   */
  blocked(): Promise<BlockedThreads> {
    return this.#table.readBlocked();
  }

  /** Lists up to 100 refused rows, starting after `afterId`. A refused row blocks the later tasks of its thread. */
  async refused({ afterId }: { readonly afterId?: string } = {}): Promise<RefusedTask[]> {
    return (await this.#table.readRefused(afterId)).map(refusedTaskOf);
  }

  /** Deletes a refused task by the id of its row, so that its thread moves on. */
  discard(id: string): Promise<void> {
    return this.#table.delete([id]);
  }

  #rowOf(queue: string, task: NewTask, index?: number) {
    return newRowOf(queue, task, { windowMs: this.#dedupWindowMs, isRelayed: this.isRelayed }, index);
  }
}
