/** Runs the manual's commands with the oldest or the newest npm, whichever npm the machine has. */
import path from 'node:path';
import { afterAll, beforeAll, expect } from '@jest/globals';
import { codeOf } from '@spool/test-bed/support/manual.js';
import { makeProject, run, userEnvironment } from './support.ts';

const oldestNpm = '10.9.11';
const newestNpm = '12.2.3';

/** The newest npm does not run on the oldest Node, so each end of the range of Node gets that end of npm's. */
export const npmVersion = Number.parseInt(process.versions.node, 10) >= 26 ? newestNpm : oldestNpm;

/** Puts the pinned `npm` and `npx` first on the path of every command that the test file runs. */
export const setUpPinnedNpm = (): void => {
  const searchPath = userEnvironment['PATH'];
  beforeAll(async () => {
    const folder = makeProject();
    await run(folder, 'npm', 'install', '--prefer-offline', '--ignore-scripts', `npm@${npmVersion}`);
    userEnvironment['PATH'] = [path.join(folder, 'node_modules/.bin'), searchPath].join(path.delimiter);
    expect((await run(folder, 'npm', '--version')).trim()).toBe(npmVersion);
  });
  afterAll(() => {
    userEnvironment['PATH'] = searchPath;
  });
};

/** Runs the command of the manual that installs `example`, with `source` in its place. */
export const installAsInManual = async (folder: string, example: RegExp, source: string): Promise<void> => {
  const [command, ...others] = codeOf('docs/install.md', 'sh')
    .split('\n')
    .filter((line) => example.test(line));
  if (command === undefined || others.length > 0)
    throw new Error(`docs/install.md has not exactly one command with ${String(example)}.`);
  await run(folder, 'sh', '-c', `${command.replace(example, () => '"$1"')} --prefer-offline`, 'sh', source);
};
