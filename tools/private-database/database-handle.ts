/** A database server that a test or a benchmark has started. */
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
