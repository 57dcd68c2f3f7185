import { batchesWithin, limits, utf8Bytes } from '@spool/contracts';
import { z } from 'zod';
import type { NewTask } from '../tasks.js';
import { hexOf, textOf } from './bytes.js';
import type { Dialect, OutboxDriver } from './drivers.js';
import { Statements, type Slots } from './statements.js';

/** A task that has not reached Spool. */
export interface OutboxRow {
  readonly id: string;
  readonly queue: string;
  readonly task: NewTask;
}

/** A row to insert. */
export interface NewRow {
  readonly queue: string;
  readonly threadId: string | null;
  /** The task as JSON. */
  readonly text: string;
}

/** A raw outbox row. Any program may have written it, so it may be malformed. */
export interface StoredRow {
  readonly id: string;
  readonly queue: string;
  /** The bytes of `thread_id`, in lower-case hex. */
  readonly threadHex: string | null;
  /** The bytes of the column `task`; null if it is too large to read. */
  readonly bytes: Uint8Array | null;
}

/** The oldest rows that can be sent. */
export interface Page {
  readonly rows: readonly StoredRow[];
  /** Whether the page has reached its limit of rows or bytes, so that more rows may be due. */
  readonly isFull: boolean;
}

/** A refused row, with the reason. If its text cannot be parsed as a task, `task` is `{ payload: null }`. */
export interface RefusedTask extends OutboxRow {
  readonly refusal: string;
  /** The column `thread_id`. */
  readonly threadId?: string | null;
  /** The column `task`; null if it is too large to read. */
  readonly text?: string | null;
}

/** The backlog of an outbox. */
export interface OutboxStatus {
  /** The number of tasks that have not reached Spool yet. */
  readonly pending: number;
  /** The number of pending tasks that were refused. */
  readonly refused: number;
  /** How long the oldest pending task has been in the outbox, or 0 if there is none. */
  readonly oldestAgeMs: number;
}

/** A thread whose rows are not sent, because they wait behind a refused row. */
export interface BlockedThread {
  readonly threadId: string;
  /** The id of the refused row. */
  readonly rowId: string;
  /** The code of the refusal, such as `dedup_conflict`. */
  readonly code: string;
}

/** The threads that wait behind refused rows. */
export interface BlockedThreads {
  /** How many threads wait. */
  readonly count: number;
  /** The ten threads with the oldest refused rows. */
  readonly threads: readonly BlockedThread[];
}

const listedThreads = 10;

const listedRows = 100;

/**
 * Each queue of a page costs a request, so fewer rows would slow down an outbox with many queues. The bytes fit into one
 * request, even with the fields that the relay adds.
 */
const pageLimit = { rows: 2_000, bytes: limits.requestBodyBytes / 2 };

/** A page of tasks up to this size is always within its limit, so it needs only one query. */
const smallTaskBytes = Math.floor(pageLimit.bytes / pageLimit.rows);

/** The limit of rows after a page of large tasks. MySQL loads a task to measure it, even if the page has no room. */
const largePageRows = 100;

/**
 * The refusal code for a row whose `thread_id` differs from the `threadId` in its task. Such a row blocks both threads.
 * The table has no column for the second thread, so the refusal text names that thread after this code.
 */
export const mismatchCode = 'thread_mismatch';

const refusalCharacters = 1_000;

/**
 * Reads a column as bytes. A SQL_ASCII database can hold invalid UTF-8, so its bytes are not converted: one invalid
 * byte would fail the whole query.
 */
const postgresBytes = (column: string): string =>
  `convert_to(${column}::text, (CASE getdatabaseencoding() WHEN 'SQL_ASCII' THEN 'SQL_ASCII' ELSE 'UTF8' END)::name)`;

const postgresThread = `encode(${postgresBytes('o.thread_id')}, 'hex')`;

/**
 * The SQL that reads the column `task` as base64. A binary column is not converted to UTF-8 first, because that would
 * hide its invalid bytes.
 */
const mysqlTask = `IF(CHARSET(o.task) = 'binary', TO_BASE64(o.task), TO_BASE64(CONVERT(o.task USING utf8mb4)))`;

/** The SQL fragments that differ by dialect. The id is read as text, because some libraries round a BIGINT. */
const expressions = {
  mysql: {
    // This hint prevents a hash join, with which MySQL would read and sort the whole backlog for each page.
    hint: '/*+ NO_BNL() */',
    columns: 'CAST(o.id AS CHAR) AS id, HEX(o.queue) AS queue, LOWER(HEX(o.thread_id)) AS thread',
    size: 'OCTET_LENGTH(o.task)',
    task: mysqlTask,
    thread: 'o.thread_id',
    queue: 'CAST(queue AS BINARY)',
    otherThread: `LEFT(UNHEX(SUBSTRING_INDEX(SUBSTRING_INDEX(refusal, ': ', 2), ': ', -1)), ${limits.threadIdBytes})`,
    blockedHex: 'HEX(blocked.thread)',
    id: 'CAST(o.id AS CHAR)',
  },
  postgres: {
    hint: '',
    columns: `o.id::text AS id, encode(${postgresBytes('o.queue')}, 'hex') AS queue, ${postgresThread} AS thread`,
    size: 'OCTET_LENGTH(o.task::text)',
    task: `encode(${postgresBytes('o.task')}, 'base64')`,
    thread: postgresThread,
    queue: 'queue',
    otherThread: `split_part(refusal, ': ', 2)`,
    blockedHex: 'blocked.thread',
    id: 'o.id::text',
  },
};

/** The columns of a row. Its task is NULL if it has more than `taskBytes`. */
const columnsOf = (dialect: Dialect, taskBytes: number): string => {
  const { columns, size, task } = expressions[dialect];
  return `${columns}, ${size} AS task_bytes, CASE WHEN ${size} <= ${taskBytes} THEN ${task} END AS task`;
};

/**
 * Escapes a refusal message to ASCII. The message can quote a row, and PostgreSQL rejects NUL and any character outside
 * the database's encoding.
 */
const storable = (refusal: string): string =>
  refusal
    .replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .slice(0, refusalCharacters);

const row = z.object({
  id: z.string(),
  queue: z.string(),
  thread: z.string().nullable(),
  task_bytes: z.coerce.number(),
  task: z.string().nullable(),
});
type ReadRow = z.infer<typeof row>;
const refusedRow = row.extend({ refusal: z.string() });

/** The bytes that a row takes in a page. A task that is too large is never read. */
const weightOf = ({ task_bytes: bytes }: ReadRow): number => (bytes > limits.taskBodyBytes ? 0 : bytes);

const storedRowOf = ({ id, queue, thread, task }: ReadRow): StoredRow => ({
  id,
  queue: textOf(Uint8Array.fromHex(queue)),
  threadHex: thread,
  bytes: task === null ? null : Uint8Array.fromBase64(task),
});

// Libraries return a BIGINT as a number, a string or a bigint.
const totals = z.object({
  pending: z.coerce.number(),
  refused: z.coerce.number(),
  oldest: z.coerce.number(),
});

const blockedRow = z.object({
  total: z.coerce.number(),
  thread_hex: z.string(),
  row_id: z.string(),
  refusal: z.string(),
});

/** Pads the ids to a power of ten or a whole page by repeating the last id, so that few statements are prepared. */
const padded = (ids: readonly bigint[]): bigint[] =>
  Array.from(
    { length: Math.min(10 ** Math.ceil(Math.log10(ids.length)), pageLimit.rows) },
    (_, index) => ids[index] ?? ids.at(-1) ?? 0n,
  );

/** The SQL of each id. The ids ascend, so that two relays lock their rows in the same order and cannot deadlock. */
const idSlots = (ids: readonly string[], slots: Slots): string[] => {
  const sorted = ids.map(BigInt).sort((left, right) => Number(left - right));
  return (slots.isBound ? padded(sorted) : sorted).map((id) => slots.number(id));
};

/** The size of one INSERT. Even with every character escaped, it fits into MariaDB's default packet of 16 MiB. */
const insertLimit = { rows: 1_000, bytes: 4 * 1024 * 1024 };

const splitForInserts = (rows: readonly NewRow[]): Iterable<NewRow[]> =>
  batchesWithin(rows, insertLimit.bytes, ({ text }) => utf8Bytes(text), insertLimit.rows);

/** The table of an outbox in the application's database. */
export class OutboxTable<Transaction> {
  readonly #statements: Statements<Transaction>;
  #pageRows: number = pageLimit.rows;

  /** Throws a RangeError for a name that would need quotes. */
  constructor(
    private readonly driver: OutboxDriver<Transaction>,
    private readonly name: string,
  ) {
    if (!/^[a-z_][a-z0-9_]{0,49}$/.test(name))
      throw new RangeError(`"table" must have 1 to 50 characters of a-z, 0-9 and underscore, not "${name}".`);
    this.#statements = new Statements(driver);
  }

  /**
   * The table's definition in one statement. The index is a UNIQUE constraint, which both dialects can declare inline.
   */
  get definition(): string {
    const isMysql = this.driver.dialect === 'mysql';
    return `CREATE TABLE IF NOT EXISTS ${this.name} (
  id BIGINT ${isMysql ? 'AUTO_INCREMENT' : 'GENERATED BY DEFAULT AS IDENTITY'} PRIMARY KEY,
  queue VARCHAR(100) NOT NULL,
  thread_id ${isMysql ? 'VARBINARY(255)' : 'TEXT'},
  task ${isMysql ? 'MEDIUMTEXT' : 'TEXT'} NOT NULL,
  created_at_ms BIGINT NOT NULL,
  retry_at_ms BIGINT NOT NULL DEFAULT 0,
  refusal TEXT,
  UNIQUE (retry_at_ms, thread_id, id)
)${isMysql ? ' ENGINE=InnoDB DEFAULT CHARSET=utf8mb4' : ''}`;
  }

  async create(): Promise<void> {
    await this.driver.write(this.definition, []);
  }

  /** Inserts rows, whose ids then ascend in the given order. */
  async insert(transaction: Transaction, rows: readonly NewRow[]): Promise<void> {
    const nowMs = Date.now();
    for (const part of splitForInserts(rows))
      await this.#statements.write((slots) => {
        const tuples = part.map(
          ({ queue, threadId, text }) =>
            `(${slots.bound(queue)}, ${slots.bound(threadId)}, ${slots.bound(text)}, ${slots.number(nowMs)})`,
        );
        return `INSERT INTO ${this.name} (queue, thread_id, task, created_at_ms) VALUES ${tuples.join(', ')}`;
      }, transaction);
  }

  /**
   * Reads the oldest rows that can be sent. Skips refused rows that are not yet due for a retry, rows for full queues,
   * and any later rows in the same threads.
   */
  async readDue(nowMs: number, fullQueues: readonly string[] = []): Promise<Page> {
    const limit = this.#pageRows;
    const due = await this.#selectDue(nowMs, fullQueues, { limit });
    const [page = []] = batchesWithin(due, pageLimit.bytes, weightOf);
    const bytes = page.reduce((sum, one) => sum + weightOf(one), 0);
    this.#pageRows = bytes * largePageRows > pageLimit.bytes * page.length ? largePageRows : pageLimit.rows;
    const rows = page.some((one) => weightOf(one) > smallTaskBytes)
      ? await this.#selectDue(nowMs, fullQueues, { limit, ids: page.map(({ id }) => id) })
      : page;
    return { rows: rows.map(storedRowOf), isFull: due.length === limit || page.length < due.length };
  }

  /**
   * Without `ids`, it reads only the small tasks, and the sizes of the others. That bounds the relay's memory. If the
   * page has a larger task, the relay repeats the statement for the page's ids.
   */
  async #selectDue(
    nowMs: number,
    fullQueues: readonly string[],
    { limit, ids }: { readonly limit: number; readonly ids?: readonly string[] },
  ): Promise<ReadRow[]> {
    const { hint, thread, otherThread, queue } = expressions[this.driver.dialect];
    const columns = columnsOf(this.driver.dialect, ids === undefined ? smallTaskBytes : limits.taskBodyBytes);
    const ifFull = (operator: string, slots: Slots): string =>
      fullQueues.length === 0
        ? ''
        : ` ${operator} (${queue} IN (${fullQueues.map((name) => slots.text(hexOf(name))).join(', ')}))`;
    // A `thread_mismatch` row also blocks a second thread: the one named in its task. The join `named` applies this
    // block even when the row is due for a retry. The row may still be stuck behind an earlier refused row, and later
    // rows of the second thread must not overtake it.
    const rows = await this.#statements.read(
      (slots) => `
      SELECT ${hint} ${columns} FROM ${this.name} o
      LEFT JOIN (
        SELECT thread_id, MIN(id) AS id FROM ${this.name} WHERE retry_at_ms > ${slots.number(nowMs)}${ifFull('OR', slots)} GROUP BY thread_id
      ) refused ON refused.thread_id = o.thread_id
      LEFT JOIN (
        SELECT ${otherThread} AS thread, MIN(id) AS id FROM ${this.name}
        WHERE retry_at_ms > 0 AND refusal LIKE '${mismatchCode}: %' GROUP BY 1
      ) named ON named.thread = ${thread}
      WHERE o.retry_at_ms <= ${slots.number(nowMs)}${ifFull('AND NOT', slots)}
        AND (refused.id IS NULL OR o.id < refused.id) AND (named.id IS NULL OR o.id <= named.id)
        ${ids === undefined ? '' : `AND o.id IN (${idSlots(ids, slots).join(', ')})`}
      ORDER BY o.id LIMIT ${limit}`,
    );
    return z.array(row).parse(rows);
  }

  async readRefused(afterId?: string): Promise<(StoredRow & { readonly refusal: string })[]> {
    const rows = await this.#statements.read(
      (slots) => `
      SELECT ${columnsOf(this.driver.dialect, limits.taskBodyBytes)}, o.refusal FROM ${this.name} o
      WHERE o.retry_at_ms > 0 AND o.refusal IS NOT NULL ${afterId === undefined ? '' : `AND o.id > ${slots.number(BigInt(afterId))}`}
      ORDER BY o.id LIMIT ${listedRows}`,
    );
    return z
      .array(refusedRow)
      .parse(rows)
      .map((read) => ({ refusal: read.refusal, ...storedRowOf(read) }));
  }

  async readStatus(): Promise<OutboxStatus> {
    const statement = `SELECT COUNT(*) AS pending, COUNT(refusal) AS refused, MIN(created_at_ms) AS oldest FROM ${this.name}`;
    const [{ pending, refused, oldest }] = z.tuple([totals]).parse(await this.driver.read(statement));
    return { pending, refused, oldestAgeMs: pending === 0 ? 0 : Math.max(0, Date.now() - oldest) };
  }

  /**
   * Lists the threads that wait behind refused rows, each with its first refused row. A `thread_mismatch` row blocks
   * two threads.
   */
  async readBlocked(): Promise<BlockedThreads> {
    const { thread, otherThread, blockedHex, id } = expressions[this.driver.dialect];
    const blocked = `
      SELECT thread, MIN(id) AS id FROM (
        SELECT ${thread} AS thread, o.id FROM ${this.name} o
        WHERE o.retry_at_ms > 0 AND o.refusal IS NOT NULL AND o.thread_id IS NOT NULL
        UNION ALL
        SELECT ${otherThread}, id FROM ${this.name} WHERE retry_at_ms > 0 AND refusal LIKE '${mismatchCode}: %'
      ) held GROUP BY thread`;
    const read = await this.driver.read(`
      SELECT (SELECT COUNT(*) FROM (${blocked}) counted) AS total, ${blockedHex} AS thread_hex, ${id} AS row_id, o.refusal
      FROM (${blocked}) blocked JOIN ${this.name} o ON o.id = blocked.id ORDER BY o.id, 2 LIMIT ${listedThreads}`);
    const rows = z.array(blockedRow).parse(read);
    return {
      count: rows[0]?.total ?? 0,
      threads: rows.map((found) => ({
        threadId: textOf(Uint8Array.fromHex(found.thread_hex)),
        rowId: found.row_id,
        code: found.refusal.replace(/:.*/s, ''),
      })),
    };
  }

  async markRefused(id: string, refusal: string, retryAtMs: number): Promise<void> {
    await this.#statements.write(
      (slots) => `UPDATE ${this.name} SET refusal = ${slots.text(hexOf(storable(refusal)))},
        retry_at_ms = ${slots.number(retryAtMs)} WHERE id = ${slots.number(BigInt(id))}`,
    );
  }

  async delete(ids: readonly string[]): Promise<void> {
    await this.#statements.write((slots) => {
      const numbers = idSlots(ids, slots);
      // Use a join on MySQL. With IN, MySQL scans the whole table if it is small, and then waits for rows that the
      // application's open transactions have locked.
      return this.driver.dialect === 'mysql'
        ? `DELETE o FROM (${numbers.map((id) => `SELECT ${id} AS id`).join(' UNION ALL ')}) sent
           STRAIGHT_JOIN ${this.name} o FORCE INDEX (PRIMARY) ON o.id = sent.id`
        : `DELETE FROM ${this.name} WHERE id IN (${numbers.join(', ')})`;
    });
  }
}
