// @nightly it takes eleven seconds to notice a stall
import { describe, expect, it } from '@jest/globals';
import { byHand, holdOpen } from '@spool/test-bed/support/database-faults.js';
import { until } from '@spool/test-bed/support/eventually.js';
import { stopJobs } from '@spool/test-bed/support/jobs.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { withoutRecording } from '@spool/test-bed/support/statement-recorder.js';
import { setUpTimers } from '@spool/test-bed/support/timers.js';
import { Database } from '../../../src/database/database.js';
import { expectStallToBeReported } from '../../support/commit-stalls.js';

const spool = setUpSpool({ environment: { SPOOL_LOG_LEVEL: 'fatal' } });
const timers = setUpTimers();
/** A stall is noticed after 22 checks. */
const commitCheckMs = 150;

/** Every commit writes a marker. Unlike the lock of a backup, this one spares the other databases of the server. */
const blockCommits = () => holdOpen(spool, 'LOCK TABLES transaction_marks READ', []);

describe('While commits hang', () => {
  it('writes get 503, reads work, and the stall is reported until it ends', () =>
    expectStallToBeReported(spool, blockCommits));

  it('an idle replica answers its first write, says that the outcome is unknown, and can stop', async () => {
    timers.set({ commitCheckMs });
    const idle = await spool.startSibling();
    await stopJobs(idle.application);
    const other = await blockCommits();
    try {
      expect(await idle.call('POST', '/v1/deploys', { note: 'first' })).toMatchObject({
        status: 503,
        body: {
          detail: expect.stringMatching(/still open: this may have taken effect/),
          mayHaveTakenEffect: true,
        },
      });
      await idle.close();
    } finally {
      await other.end();
    }
    await until('the stall has ended', () => spool.database.stalledSinceMs === null);
  });
});

describe('A slow write', () => {
  it('is no stall, although nothing else commits', async () => {
    timers.set({ commitCheckMs });
    const idle = await spool.startSibling();
    await stopJobs(idle.application);
    const database = withoutRecording(idle.application.app.get(Database));
    await byHand(spool, 'CREATE TABLE notes (id INT PRIMARY KEY)');
    expect(
      await byHand({ database }, 'INSERT INTO notes SELECT SLEEP(?)', [(26 * commitCheckMs) / 1_000]),
    ).toBe(1);
    expect(database.stalledSinceMs).toBeNull();
  });
});
