import { cpSync, existsSync } from 'node:fs';
import path from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it, jest } from '@jest/globals';
import { expectToWork } from './expect-to-work.ts';
import { stopAll } from './installed-server.ts';
import { installAsInManual, makeProject, root, run, userEnvironment } from './support.ts';

jest.setTimeout(900_000);

/** The newest npm is stricter with git URLs than the one that comes with Node. */
const npmVersion = '12.2.3';
const searchPath = userEnvironment['PATH'];

beforeAll(async () => {
  const folder = makeProject();
  await run(folder, 'npm', 'install', '--prefer-offline', '--ignore-scripts', `npm@${npmVersion}`);
  userEnvironment['PATH'] = [path.join(folder, 'node_modules/.bin'), searchPath].join(path.delimiter);
});
afterAll(() => {
  userEnvironment['PATH'] = searchPath;
});
afterEach(stopAll);

/** The working tree as a repository, so that the test also sees what is not committed. */
const commitWorkingTree = async (): Promise<string> => {
  const folder = path.join(path.dirname(makeProject()), 'repository');
  const files = (
    await run(root, 'git', 'ls-files', '-z', '--cached', '--others', '--exclude-standard')
  ).split('\0');
  for (const file of files.filter((name) => name !== '' && existsSync(path.join(root, name))))
    cpSync(path.join(root, file), path.join(folder, file));
  await run(folder, 'git', 'init');
  await run(folder, 'git', 'add', '--all');
  await run(
    folder,
    'git',
    '-c',
    'user.name=Test',
    '-c',
    'user.email=test@example.com',
    'commit',
    '-qm',
    'Test',
  );
  return folder;
};

it(`The package spool installs from a git URL with npm ${npmVersion}, and keeps a thread`, async () => {
  const folder = makeProject();
  expect((await run(folder, 'npm', '--version')).trim()).toBe(npmVersion);
  await installAsInManual(folder, /git\+file:\S+/, `git+file://${await commitWorkingTree()}`);
  expect(existsSync(path.join(folder, 'node_modules/spool/dist/spool/package.json'))).toBe(true);
  await expectToWork(folder);
});
