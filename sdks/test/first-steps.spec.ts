// @slow It builds both libraries in a fresh clone.
import { mkdir, writeFile } from 'node:fs/promises';
import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import {
  failingPayload,
  javaWorker,
  pythonWorker,
  sampleType,
} from '@spool/admin/src/pages/overview/sample-workers.ts';
import { buildTimeoutMs, quickStart, run } from './java/maven.js';
import { setUpProcesses } from './java/processes.js';
import { copySources } from './support/clone.js';

const spool = setUpSpool();
const start = setUpProcesses();

describe.each([
  ['java', javaWorker],
  ['python', pythonWorker],
])("The console's first worker in %s", (language, { file, sourceOf, commands }) => {
  const clone = setUpFolder();

  it(
    'fails the sample task, and completes it after a restart',
    async () => {
      const client = new SpoolClient({ url: spool.url, apiKey: spool.apiKey });
      await client.queues.put(language, { maxAttempts: 1 });
      const { id } = await client.tasks.enqueue(language, { type: sampleType, payload: failingPayload });
      await copySources(`sdks/${language}`, clone());
      await mkdir(`${clone()}/.data`);
      await writeFile(`${clone()}/.data/first-credentials.json`, JSON.stringify({ apiKey: spool.apiKey }));
      await writeFile(`${clone()}/${file}`, sourceOf(spool.url, language));

      // The build may download for longer than a test waits for a task, so it runs first.
      const lines = commands.trim().split('\n');
      const assignments = lines.filter((line) => line.includes('=')).join('\n');
      await run(clone(), ['bash', '-ec', lines.slice(0, -1).join('\n')]);
      const worker = start(['bash', '-ec', `cd "$0"; ${assignments}; exec ${lines.at(-1)}`, clone()], {
        JDK_JAVA_OPTIONS: quickStart.join(' '),
      });
      await worker.until('the failure', async () => (await client.tasks.get(id)).state === 'DEAD');
      expect((await client.tasks.get(id)).error?.message).toContain('The first try fails.');
      const { results } = await client.deadTasks.restart({ ids: [id] });
      const [{ newId = '' }] = results;
      await worker.untilPrinted(`Task ${newId}: ${failingPayload}`);
      await worker.end('SIGINT');
      expect((await client.tasks.get(newId)).state).toBe('COMPLETED');
    },
    buildTimeoutMs,
  );
});
