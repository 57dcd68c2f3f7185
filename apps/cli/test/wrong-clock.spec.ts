// @slow It starts the command line as a process, which has a clock of its own.
import { expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { enqueue } from '@spool/test-bed/support/picture.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { commandLine } from './support/command-line.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const minuteMs = 60_000;

it.each([10, -10])(
  "a relative time counts from the server's clock on a machine that is %d minutes off",
  async (minutes) => {
    const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
    const skew = `const now = Date.now; Date.now = () => now() + ${minutes * minuteMs};`;
    const cli = commandLine({
      SPOOL_URL: spool.url,
      SPOOL_API_KEY: spool.apiKey,
      NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(skew)}`,
    });
    await client.queues.put('mail', {});
    const id = await enqueue(client, 'mail', { payload: 1 });

    for (const [command, expected] of [
      [`tasks reschedule ${id} +5m`, 5],
      ['bulk reschedule -q mail --from -5m --at +20m --yes', 20],
    ] as const) {
      expect(await cli.start(...command.split(' ')).ended()).toMatchObject({ code: 0 });
      const { scheduledAt } = await client.tasks.get(id);
      expect((Date.parse(scheduledAt) - Date.now()) / minuteMs).toBeCloseTo(expected, 0);
    }
  },
);
