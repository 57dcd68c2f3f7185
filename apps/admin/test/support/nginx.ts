import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request, type RequestOptions } from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { findProgram } from '@spool/test-bed/machine.js';
import { makeCertificate } from '@spool/test-bed/support/certificates.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';

interface NginxOptions {
  readonly port: number;
  /** The URLs of three replicas. */
  readonly replicas: readonly string[];
  /** Changes the block `location`. */
  readonly locationOf: (shipped: string) => string;
}

export interface Nginx {
  /** Sends a request over TLS, and verifies the certificate. Resolves when the headers have arrived. */
  send(options: RequestOptions, body?: string): Promise<IncomingMessage>;
  /** The error log and the access log so far. */
  readLogs(): Promise<string>;
  close(): Promise<void>;
}

/** The folders that Debian has compiled into nginx belong to root. */
const temporaryPaths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
  .map((name) => `${name}_temp_path ${name};`)
  .join(' ');

/** docker/nginx.conf with the addresses and files of the test. Throws if it lacks a text that must be replaced. */
const configurationOf = async ({ port, replicas, locationOf }: NginxOptions): Promise<string> => {
  let text = await readFile(inRepository('docker/nginx.conf'), 'utf8');
  const location = /location \/ \{[^}]*\}/.exec(text)?.[0] ?? 'location / {';
  const replacements: (readonly [find: string, replace: string])[] = [
    ['http {', `http { ${temporaryPaths}`],
    ['listen 443', `listen 127.0.0.1:${port}`],
    ['/etc/nginx/', ''],
    ['/var/log/nginx/', ''],
    ...replicas.map((url, index) => [`spool-${index + 1}:3000`, new URL(url).host] as const),
    [location, locationOf(location)],
  ];
  for (const [find, replace] of replacements) {
    if (!text.includes(find)) throw new Error(`docker/nginx.conf does not contain "${find}".`);
    text = text.split(find).join(replace);
  }
  return text;
};

/** Starts the installed nginx, or an unpacked one, and waits until it responds. */
export const startNginx = async (options: NginxOptions): Promise<Nginx> => {
  const program = await findProgram({ name: 'nginx', packages: ['nginx'] });
  const { key, cert } = await makeCertificate();
  const files = { 'nginx.conf': await configurationOf(options), 'spool.key': key, 'spool.crt': cert };
  const folder = await mkdtemp(path.join(tmpdir(), 'spool-nginx-'));
  for (const [name, content] of Object.entries(files)) await writeFile(path.join(folder, name), content);
  // Without a master, nginx keeps the user of the test, and a kill leaves no worker behind.
  const directives = 'daemon off; master_process off; pid nginx.pid; error_log stderr;';
  const child = spawn(program.path, ['-p', folder, '-c', 'nginx.conf', '-g', directives], {
    env: program.environment,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let output = '';
  child.stderr.on('data', (chunk: Buffer) => (output += chunk.toString('utf8')));
  const ended = once(child, 'exit');
  const send: Nginx['send'] = (given, body) =>
    new Promise((resolve, reject) => {
      const target = { host: '127.0.0.1', port: options.port, ca: cert, agent: false };
      request({ ...target, ...given }, resolve)
        .on('error', reject)
        .end(body);
    });
  await until('nginx to respond', async () => {
    if (child.exitCode !== null) throw new Error(`nginx ended:\n${output}`);
    const response = await send({ method: 'HEAD' }).catch(() => null);
    response?.resume();
    return response !== null;
  });
  return {
    send,
    readLogs: async () => output + (await readFile(path.join(folder, 'access.log'), 'utf8')),
    close: async () => {
      child.kill('SIGKILL');
      await ended;
      await rm(folder, { recursive: true, force: true });
    },
  };
};
