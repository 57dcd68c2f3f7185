import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { SpoolClient } from '@spool/client';
import type { Finding } from './proof.js';

const pollMs = 500;

/** Prints a line over the line of progress. */
export const print = (text: string): void =>
  void process.stdout.write(process.stdout.isTTY ? `\r${text.padEnd(40)}\n` : `${text}\n`);

/** Reads SPOOL_URL and SPOOL_API_KEY, else the credentials of the first start. Throws when there are none. */
const readSettings = async (): Promise<{ readonly url: string; readonly apiKey: string }> => {
  const { SPOOL_URL: url, SPOOL_API_KEY: apiKey, SPOOL_DATA_DIR: dataDirectory = '.data' } = process.env;
  if (url !== undefined && apiKey !== undefined) return { url, apiKey };
  const file = path.join(dataDirectory, 'first-credentials.json');
  try {
    // Spool's first start wrote the file.
    const written = JSON.parse(await readFile(file, 'utf8')) as { url: string; apiKey: string };
    return { url: url ?? written.url, apiKey: apiKey ?? written.apiKey };
  } catch (cause) {
    throw new Error(`There is no ${file}: set SPOOL_URL and SPOOL_API_KEY.`, { cause });
  }
};

/** Waits until no order is open. Counts may be seconds old, so only counts from after `sinceTime` are final. */
export const untilIdle = async (
  client: SpoolClient,
  queue: string,
  sinceTime: string,
): Promise<{ readonly dead: number }> => {
  for (;;) {
    const { counts, countedAt } = await client.queues.get(queue);
    const open = counts.ready + counts.scheduled + counts.backoff + counts.waiting + counts.inProgress;
    if (process.stdout.isTTY) process.stdout.write(`\r  ${open} open, ${counts.dead} dead        `);
    if (open === 0 && countedAt > sinceTime) return counts;
    await pause(pollMs);
  }
};

/** Plays a demo against the running Spool and prints its findings. The exit code is 0 if all of them hold. */
export const runDemo = async (
  play: (client: SpoolClient, url: string) => Promise<Finding[]>,
): Promise<void> => {
  try {
    const settings = await readSettings();
    const findings = await play(new SpoolClient(settings), settings.url);
    print('The records of the receiver:');
    for (const { statement, holds, detail } of findings)
      print(`  ${holds ? 'yes' : 'NO '}  ${statement} (${detail})`);
    process.exitCode = findings.every(({ holds }) => holds) ? 0 : 1;
  } catch (error) {
    process.stderr.write(
      `${error instanceof Error ? error.message : String(error)} Is Spool running (npm start)?\n`,
    );
    process.exitCode = 1;
  }
};
