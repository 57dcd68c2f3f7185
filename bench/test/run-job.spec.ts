// @nightly It compiles and runs the benchmark.
// @builds package @spool/test-bed
import { execFileSync, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { createTestDatabase, forAllTests } from '@spool/test-bed/support/spool.js';

const root = new URL('../../', import.meta.url);
const folder = setUpFolder();
const database = forAllTests(createTestDatabase, (made) => made.drop());

it('The benchmark starts its Spool, and drains a thread with lookahead correctly', async () => {
  execFileSync(process.execPath, ['tools/build/compile.ts', 'bench'], { cwd: root });
  const job = fork(fileURLToPath(new URL('bench/dist/run-job.js', root)), { execArgv: [] });
  const ended = once(job, 'exit');
  const endpoint = { url: database().url, directory: folder(), serverId: process.pid };
  job.send({ workload: 'single-thread', side: 'spool-lookahead-mariadb', size: 0.02, endpoint });
  const [result] = (await Promise.race([once(job, 'message'), ended])) as unknown[];
  await ended;
  expect(result).toMatchObject({
    status: 'done',
    run: {
      violations: [],
      readings: expect.arrayContaining([expect.objectContaining({ metric: 'drained' })]),
    },
  });
});
