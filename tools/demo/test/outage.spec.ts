// @nightly It waits for real timeouts.
// @builds @spool/demo
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from '@jest/globals';
import { setUpReplica } from '@spool/test-bed/support/task-calls.js';

const { spool } = setUpReplica();
const program = fileURLToPath(new URL('../dist/outage.js', import.meta.url));

it('The demo of an outage loses orders only in the queue without a breaker', async () => {
  const env = { SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey };
  const { stdout } = await promisify(execFile)(process.execPath, [program, '--seconds', '2'], { env });
  expect(stdout).toContain('yes  with the breaker no order died (0 of 60 dead');
  expect(stdout).toContain('yes  without it orders died (40 of 60 dead');
});
