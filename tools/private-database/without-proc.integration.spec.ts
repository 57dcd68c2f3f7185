// @slow It starts database servers of its own, and needs `ps`.
/** Starts after a crash, on a system that has no `/proc`, such as macOS. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { findProgram } from '../system/find-program.ts';
import { identifyProcess } from '../system/process-identity.ts';
import { isGreeting, killServer } from './server-process.ts';

jest.setTimeout(180_000);

const program = `
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  for (const name of ['existsSync', 'readFileSync']) {
    const real = fs[name];
    fs[name] = (file, ...rest) => real(String(file).startsWith('/proc/') ? '/no' + file : file, ...rest);
  }
  syncBuiltinESMExports();
  const { usePrivateDatabase } = await import(${JSON.stringify(new URL('./private-database.ts', import.meta.url).href)});
  const { release } = await usePrivateDatabase(process.argv[1], { report: console.log, signal: new AbortController().signal });
  console.log('ready');
  process.stdin.resume().on('end', release);`;

let directory: string;
let children: ChildProcess[];
let servers: Parameters<typeof killServer>[0][];

beforeEach(() => {
  directory = mkdtempSync(path.join(tmpdir(), 'spool-crash-'));
  [children, servers] = [[], []];
});

afterEach(async () => {
  for (const child of children) child.kill('SIGKILL');
  for (const server of servers) await killServer(server);
  rmSync(directory, { recursive: true, force: true });
});

const noteFile = () => path.join(directory, 'database', 'running.json');

async function start(variables = {}, hasPs = true) {
  const ps = await findProgram({ name: 'ps', packages: ['procps'] });
  const folder = hasPs ? path.dirname(ps.path) : path.join(directory, 'broken');
  if (!hasPs) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, 'ps'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  }
  const child = spawn(process.execPath, ['--input-type=module', '--eval', program, directory], {
    env: { ...ps.environment, PATH: `${folder}:${process.env['PATH']}`, ...variables },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  children.push(child);
  const lines: string[] = [];
  const closed = once(child, 'close');
  await new Promise((resolve, reject) => {
    createInterface({ input: child.stdout }).on('line', (line) =>
      line === 'ready' ? resolve(line) : lines.push(line),
    );
    void closed.then(() => reject(new Error(lines.join('\n'))));
  });
  const note = JSON.parse(readFileSync(noteFile(), 'utf8'));
  const server = { ...note, identity: identifyProcess(note.pid) };
  servers.push(server);
  const endBy = (end: () => unknown) => async () => {
    end();
    await closed;
  };
  return {
    note,
    server,
    lines,
    stop: endBy(() => child.stdin.end()),
    crash: endBy(() => child.kill('SIGKILL')),
  };
}

it('joins the server of a crashed start from another time zone, and stops it', async () => {
  const first = await start({ TZ: 'Asia/Tokyo' });
  await first.crash();
  const second = await start({ TZ: 'America/Lima', LC_ALL: 'de_DE.UTF-8' });
  expect(second.note).toEqual(first.note);
  await second.stop();
  expect(await isGreeting(first.note.port)).toBe(false);
});

it.each([
  ['another start time', (pid) => `${pid}:Mon-Jan-1-00:00:00-2001`],
  ['no start time', String],
])('ends no program that has the id of a dead server, whose note has %s', async (_, identityOf) => {
  const first = await start();
  await first.crash();
  await killServer(first.server);
  const other = spawn('sleep', ['600']);
  children.push(other);
  writeFileSync(
    noteFile(),
    JSON.stringify({ ...first.note, pid: other.pid, identity: identityOf(other.pid) }),
  );
  writeFileSync(path.join(directory, 'database', 'server.sock.lock'), `${other.pid}\n`);

  const second = await start();
  expect(await isGreeting(second.note.port)).toBe(true);
  await second.stop();
  expect(await isGreeting(second.note.port)).toBe(false);
  expect([other.exitCode, other.signalCode]).toEqual([null, null]);
});

it('joins a server that greets where `ps` fails, and leaves it to a start that can identify it', async () => {
  const first = await start();
  await first.crash();
  const second = await start({}, false);
  await second.stop();
  expect(second.lines).toEqual([
    expect.stringContaining('already runs'),
    expect.stringContaining(`cannot tell whether process ${first.note.pid} is its server`),
  ]);
  expect(await isGreeting(first.note.port)).toBe(true);
  await (await start()).stop();
  expect(await isGreeting(first.note.port)).toBe(false);
});

it('stops the server that it has started itself, also where `ps` fails', async () => {
  const { note, stop } = await start({}, false);
  await stop();
  expect(note.identity).toBe(String(note.pid));
  expect(await isGreeting(note.port)).toBe(false);
});
