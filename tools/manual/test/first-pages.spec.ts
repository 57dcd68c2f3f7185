// @slow It compiles and runs the examples as programs.
import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it } from '@jest/globals';
import { SpoolClient } from '@spool/client';
import { codeBlocksOf, codeOf, runShell } from '@spool/test-bed/support/manual.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { setUpTerminal } from './support/terminal.ts';

const spool = setUpSpool({ environment: { SPOOL_PUSH_ALLOW: '127.0.0.0/8' } });
const { folder, save, run } = setUpTerminal(spool);

const makeClient = () => new SpoolClient({ url: spool.url, apiKey: spool.apiKey });

beforeAll(async () => {
  await mkdir(path.join(folder(), '.data'));
  await save('.data/first-credentials.json', JSON.stringify({ url: spool.url, apiKey: spool.apiKey }));
});

describe('The README', () => {
  it('has a producer and a worker that run the tasks in order', async () => {
    await save('hello.mjs', codeOf('README.md', 'js'));
    expect(await run('node hello.mjs', { interruptAfterLines: 2 })).toBe('charge\nship\n');
  });
});

describe('The first program', () => {
  const page = 'docs/first-program.md';

  it('is that of the README', () => {
    expect(codeOf(page, 'js')).toBe(codeOf('README.md', 'js'));
  });

  it.each([
    ['node hello.mjs', { interruptAfterLines: 2 }],
    ['curl', {}],
  ])('prints what the page shows with %s, and leaves no task unfinished', async (command, options) => {
    await save('hello.mjs', codeOf(page, 'js'));
    const script = codeBlocksOf(page).find(({ code }) => code.includes(command))?.code ?? '';
    expect(await run(script, { ...options, environment: { SPOOL_API_KEY: '' } })).toBe(codeOf(page, 'text'));
    const { items } = await makeClient().tasks.list({ queue: 'hello' });
    expect(new Set(items.map(({ state }) => state))).toEqual(new Set(['COMPLETED']));
  });
});

describe('The tutorial', () => {
  it('prints what it shows, and completes both restarted tasks', async () => {
    const blocks = codeBlocksOf('docs/tutorial.md');
    await save('terminal.sh', '');
    for (const [index, { language, code }] of blocks.entries()) {
      if (language === 'ts') await save(/^\/\/ (.+)/.exec(code)?.[1] ?? '', code);
      if (language !== 'sh') continue;
      const next = blocks[index + 1];
      const shown = next?.language === 'text' ? next.code : null;
      const interrupt = code.includes('# until Ctrl-C')
        ? { interruptAfterLines: shown?.match(/\n/g)?.length ?? 0 }
        : {};
      // Each block has its own shell, so a file carries the variables and functions of the terminal.
      const script = `. ./terminal.sh; set -a\n${code}{ export -p; declare -f; } > terminal.sh`;
      const output = await runShell(script, { folder: folder(), ...interrupt });
      expect(output).not.toMatch(/urn:spool:problem|"status":"error"/);
      expect(output).toBe(shown ?? output);
    }
    const statesOf = async (queue: string) =>
      (await makeClient().tasks.list({ queue })).items.map(({ state }) => state).toSorted();
    expect(await statesOf('orders')).toEqual(['COMPLETED', 'COMPLETED', 'COMPLETED', 'RESTARTED']);
    expect(await statesOf('mail')).toEqual(['COMPLETED', 'RESTARTED']);
  });
});
