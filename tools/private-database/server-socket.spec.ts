import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { Server } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { causeInLog } from './server-log.ts';
import { findSocketProblem } from './server-socket.ts';

let folder: string;

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'spool-'));
});

afterEach(() => {
  jest.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

const refuseSockets = (code: string) =>
  jest.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server) {
    process.nextTick(() => this.emit('error', Object.assign(new Error(code), { code })));
    return this;
  });

it('finds no problem in an ordinary folder, and leaves nothing there', async () => {
  expect(await findSocketProblem(path.join(folder, 'a', 'b'))).toBeUndefined();
  expect(readdirSync(folder)).toEqual([]);
});

it('names the remedy where the file system has no sockets', async () => {
  refuseSockets('ENOTSUP');
  expect(await findSocketProblem('/mnt/c/spool/.data/database')).toMatch(
    /^Spool cannot use \/mnt\/c\/spool\/.data\/database.*Windows drive.*clone Spool into the Linux home folder/,
  );
  // The socket of so long a path is in the temporary folder.
  expect(await findSocketProblem(`/mnt/c/${'long'.repeat(25)}`)).toBeUndefined();
});

it('leaves any other error to the server', async () => {
  refuseSockets('EACCES');
  expect(await findSocketProblem('/spool/.data/database')).toBeUndefined();
});

it.each(['supported', 'permitted'])('explains "Operation not %s" in the log of a server', (word) => {
  const log = path.join(folder, 'server.log');
  writeFileSync(log, `0 [ERROR] Can't start server : Bind on unix socket: Operation not ${word}\n`);
  expect(causeInLog(log)).toContain('clone Spool into the Linux home folder');
});
