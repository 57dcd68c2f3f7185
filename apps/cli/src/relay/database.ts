import { Socket } from 'node:net';
import type { Dialect, OutboxDriver } from '@spool/client/outbox';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { responseTimeoutSeconds, type Connection } from './connection.js';
import { readDatabaseSettings } from './settings.js';
import { prefix, type Warn } from './tls.js';

const drivers = { mysql: () => import('./mysql.js'), postgres: () => import('./postgres.js') };
const goodbyeMs = 1_000;

/** PostgreSQL's attempt without TLS needs a second socket. Null once the connection is given up. */
interface SocketHolder {
  socket: Socket | null;
}

const giveUp = (holder: SocketHolder): void => {
  holder.socket?.destroy();
  holder.socket = null;
};

/** A name with several addresses fails with an error that has no message. */
const reasonOf = (error: unknown): string =>
  error instanceof AggregateError ? error.errors.map(messageOf).join(', ') : messageOf(error);

/** PostgreSQL has a code for each error, and 28000 is that of a kind of connection that it does not allow. */
const mayConcernTls = (error: unknown): boolean => {
  if (!(error instanceof Error) || error instanceof AggregateError) return false;
  if ('severity' in error && 'code' in error) return error.code === '28000';
  return !('syscall' in error && (error.syscall === 'connect' || error.syscall === 'getaddrinfo'));
};

/**
 * One connection to the application's database, for one statement at a time. Any error ends the connection: after a
 * failover it may lead to a server that only reads. It writes no tasks, so no statement has values.
 */
export class Database implements OutboxDriver<never> {
  #link: { readonly holder: SocketHolder; readonly connection: Promise<Connection> } | null = null;
  #interrupt: ((error: Error) => void) | null = null;
  #isClosed = false;

  constructor(
    readonly dialect: Dialect,
    private readonly environment: NodeJS.ProcessEnv,
    private readonly warn: Warn,
  ) {}

  async read(statement: string): Promise<unknown> {
    if (this.#isClosed) throw new Error('The connection is closed.');
    if (this.#link?.holder.socket?.destroyed !== false) {
      const holder = { socket: new Socket() };
      this.#link = { holder, connection: this.#connect(holder) };
    }
    const { holder, connection } = this.#link;
    const timer = setTimeout(
      () => this.#interrupt?.(new Error(`No response within ${responseTimeoutSeconds} seconds.`)),
      responseTimeoutSeconds * 1_000,
    );
    try {
      return await new Promise((resolve, reject) => {
        this.#interrupt = reject;
        connection.then((open) => open.query(statement)).then(resolve, reject);
      });
    } catch (error) {
      giveUp(holder);
      throw new CommandError(`The outbox database: ${reasonOf(error)}`, exitCodes.unreachable);
    } finally {
      clearTimeout(timer);
    }
  }

  write(statement: string): Promise<unknown> {
    return this.read(statement);
  }

  /** Ends the connection, also if the server is silent. */
  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const link = this.#link;
    let timer: NodeJS.Timeout | undefined;
    if (link?.holder.socket?.destroyed === false)
      await new Promise((resolve) => {
        timer = setTimeout(resolve, goodbyeMs);
        link.connection.then((open) => open.end()).then(resolve, resolve);
      });
    clearTimeout(timer);
    this.#interrupt?.(new Error('The connection is closed.'));
    if (link !== null) giveUp(link.holder);
  }

  /** Reads the files again, because passwords and certificates are rotated. */
  async #connect(holder: SocketHolder): Promise<Connection> {
    const settings = await readDatabaseSettings(this.environment, this.warn);
    const { connect } = await drivers[this.dialect]();
    if (holder.socket === null) throw new Error('The connection is closed.');
    try {
      const connection = await connect(settings, holder.socket);
      if (connection.lacksTls === true) this.#warnOfPlainText('The server offers no TLS.');
      return connection;
    } catch (error) {
      const mayTryPlainText = this.dialect === 'postgres' && settings.tls?.isOptional === true;
      if (!mayTryPlainText || !mayConcernTls(error) || holder.socket === null) throw error;
      holder.socket.destroy();
      holder.socket = new Socket();
      const connection = await connect({ ...settings, tls: null }, holder.socket).catch((second: unknown) =>
        Promise.reject(new AggregateError([error, second])),
      );
      this.#warnOfPlainText(`TLS failed with: ${reasonOf(error)}`);
      return connection;
    }
  }

  #warnOfPlainText(reason: string): void {
    this.warn(
      `The connection to the outbox database is not encrypted. Set ${prefix}_TLS=required to forbid that. ${reason}`,
    );
  }
}
