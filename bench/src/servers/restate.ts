import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { findFreePort } from '@spool/test-bed/machine.js';
import { startServer } from './server-process.js';

/** From the platform's own package, because `@restatedev/restate-server` reports each installation to its makers. */
const program = fileURLToPath(
  new URL('../../node_modules/@restatedev/restate-server-linux-x64/bin/restate-server', import.meta.url),
);

/** The version of Restate; null where it is not installed. */
export const findRestate = (): string | null => {
  const { stdout, status } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  return status === 0 ? (/\d+\.\d+\.\d+/.exec(stdout)?.[0] ?? null) : null;
};

const listenerOn = (port: number): string => `listen-mode = "tcp"
bind-address = "127.0.0.1:${port}"
advertised-address = "http://127.0.0.1:${port}/"`;

/** Starts an empty node of Restate that syncs its log to disk, listens on loopback only, and sends no telemetry. */
export const startRestate = async (directory: string) => {
  const [node, admin, ingress] = await Promise.all([findFreePort(), findFreePort(), findFreePort()]);
  const file = path.join(directory, 'restate.toml');
  writeFileSync(
    file,
    `disable-telemetry = true
default-num-partitions = 4
log-filter = "error"
bind-ip = "127.0.0.1"
advertised-host = "127.0.0.1"
${listenerOn(node)}

[admin]
disable-web-ui = true
${listenerOn(admin)}

[ingress]
${listenerOn(ingress)}

[log-server]
rocksdb-disable-wal-fsync = false
`,
  );
  // Variables of the environment would override the file.
  const options = { cwd: directory, env: { DO_NOT_TRACK: '1' } };
  const server = await startServer([program, '--config-file', file], ingress, options, 'SIGKILL');
  return { ...server, adminUrl: `http://127.0.0.1:${admin}` };
};
