import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { isUnreadableList } from '@spool/api/database/server/process-list.js';
import { ExpireLeases } from '@spool/api/features/leases/expire-leases.job.js';
import { PruneFinished, PruneHousekeeping } from '@spool/api/features/retention/prune.job.js';
import { stopJobs } from './jobs.js';
import { forAllTests, isOceanBase, type TestSibling, type TestSpool } from './spool.js';

const timeoutMs = 60_000;
const lookEveryMs = 20;

/** Calls `look` until it returns a value; throws after the timeout, with the name of the awaited thing. */
export const eventually = async <Found>(
  awaited: string,
  look: () => Promise<Found | null> | Found | null,
): Promise<Found> => {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    try {
      const found = await look();
      if (found !== null) return found;
    } catch (error) {
      // The test files share a server, so an emoji in one file briefly keeps the others from reading the process list.
      if (!isUnreadableList(error) || performance.now() > deadline) throw error;
    }
    if (performance.now() > deadline) throw new Error(`Not reached within ${timeoutMs} ms: ${awaited}.`);
    await pause(lookEveryMs);
  }
};

/** Waits until a condition holds. */
export const until = (awaited: string, holds: () => Promise<boolean> | boolean): Promise<true> =>
  eventually(awaited, async () => (await holds()) || null);

/** A promise, and the function that resolves it. */
export const makeSignal = () => {
  const { promise: received, resolve: send } = Promise.withResolvers<void>();
  return { received, send };
};

/** Runs the scheduled jobs that change tasks once. */
export const sweepOnce = async ({
  application: { app },
}: Pick<TestSibling, 'application'>): Promise<void> => {
  await app.get(ExpireLeases).run();
  await app.get(PruneFinished).run();
  await app.get(PruneHousekeeping).run();
};

/** OceanBase gives a new statement the exact time, and a known statement a cached time, which can be earlier. */
const clockLagMs = (): number => (isOceanBase() ? 100 : 0);

/** Makes the leases of these tasks lapse now. On a busy machine, the search for lapses finds an earlier time only later. */
export const lapseAtOnce = (
  { database }: Pick<TestSpool, 'database'>,
  ids: readonly string[],
): Promise<unknown> =>
  database.write((sql) =>
    sql.change('UPDATE leases SET expires_at = NOW(3) - INTERVAL ? MICROSECOND WHERE task_id IN (?)', [
      clockLagMs() * 1_000,
      ids,
    ]),
  );

/** Makes the leases of these tasks lapse, and expires them. The locks of a scheduled run would hide them from a claim. */
export const expireLeases = async (spool: TestSpool, ids: readonly string[]): Promise<void> => {
  const starts = await Promise.all(spool.applications().map((one) => stopJobs(one, ExpireLeases)));
  try {
    await lapseAtOnce(spool, ids);
    await spool.application.app.get(ExpireLeases).run();
  } finally {
    for (const start of starts) start();
  }
};

/** Creates a folder for all tests of a file, and deletes it after them. */
export const setUpFolder = (parent = tmpdir()): (() => string) =>
  forAllTests(
    () => mkdtemp(path.join(parent, 'spool-folder-')),
    (folder) => rm(folder, { recursive: true, force: true }),
  );
