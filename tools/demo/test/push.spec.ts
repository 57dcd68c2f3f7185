// @nightly It checks only the demo.
// @builds @spool/demo
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, it } from '@jest/globals';
import { setUpSpool } from '@spool/test-bed/support/spool.js';

const moduleOf = (name: string): string => JSON.stringify(new URL(`../dist/${name}.js`, import.meta.url));
const script = `
  import { runDemo } from ${moduleOf('demo')};
  import { pushOrders } from ${moduleOf('push')};
  await runDemo((client, url) => pushOrders(client, url, 200));`;

describe.each([
  ['127.0.0.1', /yes {2}with push, every order was delivered \(0 of 200 missing\)/],
  ['', /leaves out push delivery: .*SPOOL_PUSH_ALLOW/],
])('The demo of push with SPOOL_PUSH_ALLOW=%s', (allowed, expected) => {
  const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: allowed, SPOOL_ENCRYPTION_KEY: '' } });

  it('says what happened, and exits with 0', async () => {
    const env = { SPOOL_URL: spool.url, SPOOL_API_KEY: spool.apiKey };
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], {
      env,
    });
    expect(stdout).toMatch(expected);
  });
});
