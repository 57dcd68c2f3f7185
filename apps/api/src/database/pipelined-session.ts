import { type DataSource, type EntityManager, QueryResult } from 'typeorm';
import type { MysqlDriver } from 'typeorm/driver/mysql/MysqlDriver.js';
import { MysqlQueryRunner } from 'typeorm/driver/mysql/MysqlQueryRunner.js';
import { hasNoEffect } from './database-error.js';
import type { ServerKind } from './server/kinds.js';
import { type PacketSender, StatementQueue } from './statement-queue.js';

/** The result of a statement that changes rows. */
interface Change {
  readonly affectedRows: number;
  /** The first generated AUTO_INCREMENT value, as decimal digits. */
  readonly insertId: string;
}

/**
 * The row that shows whether a transaction committed (`server/commit-markers.ts`). It also stores the ids that an
 * INSERT generates, in case the response with those ids is lost.
 */
interface IdMarker {
  write(sql: Sql): void;
  wakesOnly(readWoken: () => Iterable<number>): void;
  insertWithIds(sql: Sql, insert: Parameters<Sql['change']>, count: number): () => Promise<string[]>;
}

/**
 * A database session, inside or outside a transaction. It is all that the functions of `store/` need. Statements run in
 * the order of the calls. Statements that are issued together, as with `Promise.all`, are sent in one packet.
 */
export interface Sql {
  readonly serverKind: ServerKind;
  /** Whether several statements can share a packet. False on OceanBase and in a Galera cluster. */
  readonly isPipelined: boolean;
  /** How many round trips the session has begun. */
  readonly sentPackets: number;
  /** Runs a statement that returns rows. */
  rows<Row>(statement: string, parameters?: readonly unknown[]): Promise<Row[]>;
  /** Runs a statement that changes rows. */
  change(statement: string, parameters?: readonly unknown[]): Promise<Change>;
  /**
   * Queues a statement whose result nobody needs. It is sent with the next statement, which fails if this one fails.
   */
  defer(statement: string, parameters?: readonly unknown[]): void;
  /**
   * Queues a statement whose rows are usually needed only after the commit. It is sent with the next statement, at the
   * latest with the COMMIT. The returned function reads the rows. Calling it while the statement is still queued costs
   * an extra round trip.
   */
  rowsAtEnd<Row>(statement: string, parameters?: readonly unknown[]): () => Promise<Row[]>;
  /** Like `rowsAtEnd`, for a statement that changes rows. */
  changeAtEnd(statement: string, parameters?: readonly unknown[]): () => Promise<Change>;
  /** Notes that the transaction changes something that a user would miss if a failover lost the commit. */
  noteUserChange(): void;
  /**
   * Promises that the transaction makes tasks ready, and changes settings, only in the queues that `readWoken` returns
   * at the commit. Without this promise, the commit makes every replica read all queues in which callers wait.
   */
  wakesOnly(readWoken: () => Iterable<number>): void;
  /** The transaction's commit marker. Null if there is no transaction, or if `isPipelined` is false. */
  readonly marker: IdMarker | null;
  /** TypeORM's manager for this session. It uses the same statement queue and transaction as the methods above. */
  readonly manager: EntityManager;
}

/** The connection of a session. */
export interface Connection extends PacketSender {
  readonly dataSource: DataSource;
  readonly serverKind: ServerKind;
  /** False once the connection is lost or discarded. */
  readonly isUsable: boolean;
  /** Closes the connection, which also ends any open transaction. */
  discard(): void;
}

/** How the transaction of a session differs from a plain one. */
export interface TransactionOptions {
  /** The commit marker, which is written together with the COMMIT. */
  readonly marker?: IdMarker;
  /** Takes the place of START TRANSACTION. */
  readonly begin?: (sql: Sql) => Promise<void>;
}

const changeOf = (header: unknown): Change => {
  const { affectedRows, insertId } = header as { affectedRows: number; insertId: number | string };
  return { affectedRows, insertId: String(insertId) };
};

const structured = (response: unknown): QueryResult => {
  const result = new QueryResult();
  result.raw = response;
  if (Array.isArray(response)) result.records = response;
  else result.affected = changeOf(response).affectedRows;
  return result;
};

/**
 * TypeORM's query runner for one connection and at most one transaction. The statements of TypeORM and of the store go
 * through one queue, so they share packets (ADR 35).
 */
export class PipelinedSession extends MysqlQueryRunner implements Sql {
  /**
   * The outcome of the COMMIT. It is `unknown` if the response is lost, or is an error that leaves the outcome open.
   */
  commitOutcome: 'none' | 'committed' | 'unknown' = 'none';
  /** Whether this session has issued any statement other than a read. */
  hasWritten = false;
  hasUserChange = false;
  private readonly statements: StatementQueue;

  constructor(
    private readonly link: Connection,
    private readonly options: TransactionOptions = {},
  ) {
    super(link.dataSource.driver as MysqlDriver, 'master');
    this.statements = new StatementQueue(link);
    this.manager = link.dataSource.createEntityManager(this);
  }

  get serverKind(): ServerKind {
    return this.link.serverKind;
  }

  get isPipelined(): boolean {
    return this.link.isPipelined;
  }

  get marker(): IdMarker | null {
    return this.link.isPipelined ? (this.options.marker ?? null) : null;
  }

  get sentPackets(): number {
    return this.statements.sentPackets;
  }

  /** The number of packets that have been answered; null while a packet waits for its response. */
  get answeredPackets(): number | null {
    return this.statements.answeredPackets;
  }

  async rows<Row>(statement: string, parameters: readonly unknown[] = []): Promise<Row[]> {
    // This cast is the only place where the driver's rows get their type.
    return (await this.send(statement, parameters)) as Row[];
  }

  async change(statement: string, parameters: readonly unknown[] = []): Promise<Change> {
    this.hasWritten = true;
    return changeOf(await this.send(statement, parameters));
  }

  defer(statement: string, parameters: readonly unknown[] = []): void {
    this.hasWritten = true;
    this.statements.defer(statement, parameters);
  }

  rowsAtEnd<Row>(statement: string, parameters: readonly unknown[] = []): () => Promise<Row[]> {
    const response = this.statements.sendLazily(statement, parameters);
    return async () => (await response()) as Row[];
  }

  changeAtEnd(statement: string, parameters: readonly unknown[] = []): () => Promise<Change> {
    this.hasWritten = true;
    const response = this.statements.sendLazily(statement, parameters);
    return async () => changeOf(await response());
  }

  noteUserChange(): void {
    this.hasUserChange = true;
  }

  wakesOnly(readWoken: () => Iterable<number>): void {
    this.options.marker?.wakesOnly(readWoken);
  }

  /** Queues a statement and waits for the driver's response to it. */
  send(statement: string, parameters: readonly unknown[]): Promise<unknown> {
    return this.statements.send(statement, parameters);
  }

  /** TypeORM sends everything through this method, also the start and the end of a transaction. */
  override query(
    statement: string,
    parameters: unknown[] | undefined,
    isStructured: true,
  ): Promise<QueryResult>;
  override query(statement: string, parameters?: unknown[], isStructured?: boolean): Promise<unknown>;
  override query(statement: string, parameters: unknown[] = [], isStructured = false): Promise<unknown> {
    if (statement === 'START TRANSACTION') return this.begin();
    if (statement === 'COMMIT') return this.commit();
    if (statement === 'ROLLBACK') return this.rollBack();
    this.hasWritten ||= !statement.startsWith('SELECT ');
    const response = this.send(statement, parameters);
    return isStructured ? response.then(structured) : response;
  }

  /**
   * Starts a transaction, but refuses a nested one. Nesting needs a rollback to a savepoint, which is impossible
   * because the statement queue sends nothing after a failure.
   */
  override startTransaction(...options: Parameters<MysqlQueryRunner['startTransaction']>): Promise<void> {
    if (this.isTransactionActive) return Promise.reject(new Error('Transactions cannot be nested.'));
    return super.startTransaction(...options);
  }

  /** Queues START TRANSACTION, so that it shares a packet with the first statements. */
  private async begin(): Promise<void> {
    if (this.options.begin === undefined) this.statements.defer('START TRANSACTION', []);
    else await this.options.begin(this);
  }

  /**
   * Sends the COMMIT together with the last statements and the commit marker. A read-only transaction gets no marker:
   * it is always safe to retry, and writing a marker would make its commit wait for the disk.
   */
  private async commit(): Promise<void> {
    if (this.hasWritten) this.options.marker?.write(this);
    this.statements.defer('COMMIT', []);
    try {
      await this.statements.flush();
      this.commitOutcome = 'committed';
    } catch (error) {
      if (this.hasWritten && this.statements.hasSentAll && !hasNoEffect(error)) {
        this.commitOutcome = 'unknown';
        this.link.discard();
      }
      throw error;
    }
  }

  /**
   * Sends ROLLBACK directly, because the statement queue sends nothing after a failure. If the ROLLBACK fails, this
   * closes the connection. TypeORM would ignore the failure, and the connection's next transaction would then commit
   * half of this one.
   */
  private async rollBack(): Promise<void> {
    this.statements.abort(new Error('The transaction was rolled back.'));
    // Throw, so that TypeORM does not tell its subscribers that the transaction was rolled back.
    if (this.commitOutcome === 'unknown') throw new Error('The transaction may have been committed.');
    if (this.link.isUsable) await this.link.query('ROLLBACK').catch(() => this.link.discard());
  }
}
