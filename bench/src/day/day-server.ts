import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { userInfo } from 'node:os';
import path from 'node:path';
import { findFreePort } from '@spool/test-bed/machine.js';
import { startServer } from '../servers/server-process.js';
import type { Endpoint } from '../sides/side.js';
import { readColumn, withConnection } from './connection.js';

const commonOptions = [
  '--bind-address=127.0.0.1',
  // Relative to the data, because the path of a socket must be short.
  '--socket=server.sock',
  '--mysqlx=OFF',
  '--disable-log-bin',
  '--innodb-buffer-pool-size=1G',
  '--innodb-redo-log-capacity=1G',
  '--innodb-buffer-pool-load-at-startup=OFF',
  // The operating system's cache must not stand in for the buffer pool.
  '--innodb-flush-method=O_DIRECT',
];

const programOf = async (url: string): Promise<string> => {
  const [base = ''] = await withConnection(url, (connection) => readColumn(connection, 'SELECT @@basedir'));
  const program = ['bin', 'sbin']
    .map((folder) => path.join(base, folder, 'mysqld'))
    .find((file) => existsSync(file));
  if (program === undefined) throw new Error(`${base} has no mysqld.`);
  return program;
};

/**
 * Runs another MySQL of the endpoint's version over the data in the endpoint's folder. The server is killed afterwards,
 * so `use` calls `stop` if the data is to be kept.
 */
export const withDayServer = async <Result>(
  endpoint: Endpoint,
  options: readonly string[],
  use: (own: Endpoint, stop: () => Promise<void>) => Promise<Result>,
): Promise<Result> => {
  const program = await programOf(endpoint.url);
  const data = path.join(endpoint.directory, 'data-mysql');
  const place = ['--no-defaults', `--user=${userInfo().username}`, `--datadir=${data}`];
  if (!existsSync(data)) {
    mkdirSync(data, { recursive: true });
    execFileSync(program, [...place, '--initialize-insecure'], { stdio: 'pipe' });
  }
  const port = await findFreePort();
  const ended = new AbortController();
  const kill = (): void => ended.abort();
  process.once('exit', kill);
  const { processId, stop } = await startServer(
    [program, ...place, `--port=${port}`, ...commonOptions, ...options],
    port,
    {
      signal: ended.signal,
      killSignal: 'SIGKILL',
    },
  );
  try {
    const rootUrl = `mysql://root@127.0.0.1:${port}/`;
    await withConnection(rootUrl, (connection) => connection.query('CREATE DATABASE IF NOT EXISTS spool'));
    return await use({ ...endpoint, url: `${rootUrl}spool`, serverId: processId }, stop);
  } finally {
    process.off('exit', kill);
    kill();
    await stop();
  }
};
