import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { PrivateDatabase } from '../../../tools/private-database/database-handle.ts';
import { startPrivateDatabase } from '../../../tools/private-database/disposable-database.ts';

export { findServerKinds } from '../../../tools/private-database/disposable-database.ts';

/** The kind of a database server. */
export type ServerKind = PrivateDatabase['kind'];

/** A private database server that a test can stall, kill and restart. */
export class DatabaseServer {
  private constructor(
    private readonly directory: string,
    private server: PrivateDatabase,
    private readonly options: readonly string[],
    private readonly environment: Readonly<Record<string, string>>,
  ) {}

  /**
   * Starts a server with an empty database, by default of the kind of the test run. Its data is below `within`;
   * `options` are added to its command line, `environment` to its environment.
   */
  static async start(
    kind?: ServerKind,
    within = tmpdir(),
    options: readonly string[] = [],
    environment: Readonly<Record<string, string>> = {},
  ): Promise<DatabaseServer> {
    const directory = await mkdtemp(path.join(within, 'spool-own-'));
    const server = kind === undefined ? {} : { server: kind };
    return new DatabaseServer(
      directory,
      await startPrivateDatabase({ directory, options, environment, ...server }),
      options,
      environment,
    );
  }

  /** The kind and version, such as `mariadb 10.11.19`. */
  get name(): string {
    return `${this.server.kind} ${this.server.version}`;
  }

  get kind(): ServerKind {
    return this.server.kind;
  }

  get url(): string {
    return this.server.url;
  }

  /** The address of the server, to append a database name to. */
  get rootUrl(): string {
    return this.server.rootUrl;
  }

  /** Sends a signal: SIGSTOP stalls the server, SIGCONT resumes it. */
  signal(name: NodeJS.Signals): void {
    process.kill(this.server.pid, name);
  }

  /** Ends the server with SIGKILL. */
  async kill(): Promise<void> {
    await this.server.kill();
  }

  /** Starts the server again with its old data and address. */
  async restart(): Promise<void> {
    const { kind, port } = this.server;
    const { directory, options, environment } = this;
    this.server = await startPrivateDatabase({ directory, server: kind, port, options, environment });
  }

  async close(): Promise<void> {
    await this.server.kill();
    await rm(this.directory, { recursive: true, force: true });
  }
}
