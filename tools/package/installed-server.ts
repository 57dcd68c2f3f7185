/** Starts and stops `spool server` in a project that has installed the package. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect } from '@jest/globals';
import { userEnvironment } from './support.ts';

const servers = new Set<ChildProcess>();

/** Ctrl-C reaches the whole group, and npx passes it on once more. */
export const stop = async (server: ChildProcess): Promise<void> => {
  servers.delete(server);
  if (server.pid === undefined || server.exitCode !== null) return;
  process.kill(-server.pid, 'SIGINT');
  await once(server, 'close');
};

/** Signals only the package manager. The output closes when the last process that shares it has ended. */
export const endStarter = async (
  server: ChildProcess,
  signal: NodeJS.Signals,
  folder: string,
): Promise<void> => {
  server.kill(signal);
  await once(server, 'close');
  servers.delete(server);
  expect(existsSync(path.join(folder, '.data/database/running.json'))).toBe(false);
};

export const stopAll = (): Promise<unknown> => Promise.all([...servers].map(stop));

export const start = (
  cwd: string,
  [program, ...options]: readonly [string, ...string[]] = ['npx', '--no'],
): Promise<{ server: ChildProcess; output: string }> =>
  new Promise((resolve, reject) => {
    const server = spawn(program, [...options, 'spool', 'server'], {
      cwd,
      env: userEnvironment,
      detached: true,
    });
    servers.add(server);
    let output = '';
    for (const stream of [server.stdout, server.stderr])
      stream.on('data', (text) => {
        output += String(text);
        if (output.includes('Spool is ready at ')) resolve({ server, output });
      });
    server.once('close', () => reject(new Error(output)));
  });
