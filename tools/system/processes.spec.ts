import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { findPortProblem } from '../launcher/api-process.ts';
import { identifyProcess, isAlive, stateOfProcess } from './process-identity.ts';
import { withExclusiveLock } from './processes.ts';

let folder: string;
let lock: string;

beforeEach(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'spool-lock-'));
  lock = path.join(folder, 'deep', 'lock');
});

afterEach(() => rm(folder, { recursive: true, force: true }));

/** The identity of a process that has ended. */
function deadIdentity(): string {
  const { pid } = spawnSync('true');
  return `${pid}:1:${pid}`;
}

describe('withExclusiveLock', () => {
  it('runs one action at a time', async () => {
    let running = 0;
    const seen: number[] = [];
    const run = () =>
      withExclusiveLock(lock, async () => {
        running += 1;
        await new Promise((resolve) => setImmediate(resolve));
        seen.push(running);
        running -= 1;
      });
    await Promise.all([run(), run(), run()]);
    expect(seen).toEqual([1, 1, 1]);
    expect(existsSync(lock)).toBe(false);
  });

  it('releases the lock after a failure', async () => {
    const failure = withExclusiveLock(lock, () => Promise.reject(new Error('no')));
    await expect(failure).rejects.toThrow('no');
    expect(await withExclusiveLock(lock, () => Promise.resolve('done'))).toBe('done');
  });

  it('ignores the lock of a dead process', async () => {
    await withExclusiveLock(lock, () => Promise.resolve());
    await writeFile(lock, deadIdentity());
    expect(await withExclusiveLock(lock, () => Promise.resolve('done'))).toBe('done');
  });

  it('stops waiting when the signal aborts', async () => {
    const controller = new AbortController();
    await withExclusiveLock(lock, async () => {
      const waiting = withExclusiveLock(lock, () => Promise.resolve(), {
        signal: controller.signal,
        onWait: () => controller.abort(),
      });
      await expect(waiting).rejects.toMatchObject({ name: 'AbortError' });
    });
  });
});

describe('identifyProcess', () => {
  it('identifies a live process', () => {
    const identity = identifyProcess(process.pid);
    expect(identity).toMatch(new RegExp(`^${process.pid}`));
    expect(isAlive(identity ?? '')).toBe(true);
  });

  it('differs from that of a later process with the same id', () => {
    expect(isAlive(`${process.pid}:1:another-boot`)).toBe(false);
  });

  it('is in doubt about an id without a start time, unless no process has that id', () => {
    expect(stateOfProcess(String(process.pid))).toBe('unknown');
    expect(isAlive(String(process.pid))).toBe(true);
    expect(stateOfProcess(String(Number.parseInt(deadIdentity(), 10)))).toBe('ended');
  });

  it('does not match a process that has ended', () => {
    expect(isAlive(deadIdentity())).toBe(false);
  });
});

describe('findPortProblem', () => {
  it('names a port in use and how to choose another', async () => {
    const other = createServer();
    const port = await new Promise<number>((resolve) => {
      other.listen(0, '127.0.0.1', () => {
        const address = other.address();
        resolve(typeof address === 'object' && address !== null ? address.port : 0);
      });
    });
    const problem = await findPortProblem('127.0.0.1', String(port));
    await new Promise((resolve) => other.close(resolve));
    expect(problem).toContain(`Port ${port} on 127.0.0.1 is in use`);
    expect(problem).toMatch(/such as PORT=\d+/);
    expect(await findPortProblem('127.0.0.1', String(port))).toBeUndefined();
  });

  it('names an address of another machine', async () => {
    const problem = await findPortProblem('192.0.2.1', '3000');
    expect(problem).toContain('HOST=192.0.2.1 is not an address of this machine');
  });

  it.each(['0', 'http', '70000', '-1'])('leaves the invalid port %s to the API', async (port) => {
    expect(await findPortProblem('127.0.0.1', port)).toBeUndefined();
  });
});
