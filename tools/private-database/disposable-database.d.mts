import type { DatabaseServer } from './find-server.ts';

export interface PrivateDatabaseOptions {
  /** The folder of data, log and socket. A second start in the same folder finds the data of the first. */
  directory: string;
  /** Default: the kind that the environment variable `SPOOL_TEST_SERVER` names, else the first on this machine. */
  server?: 'mariadb' | 'mysql' | 'oceanbase';
  /** Default: a free port. */
  port?: number;
  /** Added to the server's command line. */
  options?: readonly string[];
  /** Added to the server's environment. */
  environment?: Readonly<Record<string, string>>;
}

export interface PrivateDatabase {
  kind: 'mariadb' | 'mysql' | 'oceanbase';
  version: string;
  /** `mysql://root@127.0.0.1:<port>/spool`: an empty database. */
  url: string;
  /** `mysql://root@127.0.0.1:<port>/`, for other databases. */
  rootUrl: string;
  port: number;
  pid: number;
  /** Ends the server in an orderly way and waits for its end. */
  stop(): Promise<void>;
  /** Ends the server with SIGKILL, like a crash, and waits for its end. */
  kill(): Promise<void>;
}

/** Starts a private server on a loopback port: root has no password, every commit is durable. */
export function startPrivateDatabase(options: PrivateDatabaseOptions): Promise<PrivateDatabase>;

/** Starts a given server; `templates` is a folder of data templates. */
export function startDisposableDatabase(
  server: DatabaseServer,
  place: { directory: string; port?: number; options?: readonly string[]; templates?: string },
): Promise<PrivateDatabase>;

/** The environment variable with the folder of data templates. */
export const templatesVariable: 'SPOOL_TEST_DATA_TEMPLATES';

/** Initialises a data directory that the servers of a test run copy. */
export function createDataTemplate(server: DatabaseServer, directory: string): Promise<void>;

/** The kinds of server that this machine has, in the `oldest` version or a later one. */
export function findServerKinds(
  oldest?: Partial<Record<DatabaseServer['kind'], string>>,
): Promise<PrivateDatabase['kind'][]>;
