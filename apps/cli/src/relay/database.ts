import { Socket } from 'node:net';
import type { Dialect, OutboxDriver } from '@spool/client/outbox';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { responseTimeoutSeconds, type Connection } from './connection.js';
import { readDatabaseSettings } from './settings.js';

const drivers = { mysql: () => import('./mysql.js'), postgres: () => import('./postgres.js') };
const goodbyeMs = 1_000;

/** A name with several addresses fails with an error that has no message. */
const reasonOf = (error: unknown): string =>
  error instanceof AggregateError ? error.errors.map(messageOf).join(', ') : messageOf(error);

/**
 * One connection to the application's database, for one statement at a time. Any error ends the connection: after a
 * failover it may lead to a server that only reads. It writes no tasks, so no statement has values.
 */
export class Database implements OutboxDriver<never> {
  #link: { readonly socket: Socket; readonly connection: Promise<Connection> } | null = null;
  #interrupt: ((error: Error) => void) | null = null;
  #isClosed = false;

  constructor(
    readonly dialect: Dialect,
    private readonly environment: NodeJS.ProcessEnv,
  ) {}

  async read(statement: string): Promise<unknown> {
    if (this.#isClosed) throw new Error('The connection is closed.');
    if (this.#link === null || this.#link.socket.destroyed) {
      const socket = new Socket();
      this.#link = { socket, connection: this.#connect(socket) };
    }
    const { socket, connection } = this.#link;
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
      socket.destroy();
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
    if (link?.socket.destroyed === false)
      await new Promise((resolve) => {
        timer = setTimeout(resolve, goodbyeMs);
        link.connection.then((open) => open.end()).then(resolve, resolve);
      });
    clearTimeout(timer);
    this.#interrupt?.(new Error('The connection is closed.'));
    link?.socket.destroy();
  }

  /** Reads the files again, because passwords and certificates are rotated. */
  async #connect(socket: Socket): Promise<Connection> {
    const settings = await readDatabaseSettings(this.environment);
    const { connect } = await drivers[this.dialect]();
    // Connecting would open a destroyed socket again.
    if (socket.destroyed) throw new Error('The connection is closed.');
    return await connect(settings, socket);
  }
}
