import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import path from 'node:path';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { run } from '../java/maven.js';
import { lastRelease } from './releases.js';

/** The last release, or the working tree. */
export interface Build {
  readonly name: string;
  /** The source of the service and the Node client. */
  readonly commit?: string;
  /** The folder of sdks/releases with the libraries for Java and Python. */
  readonly recording?: string;
}

export const tree: Build = { name: 'tree' };
export const released: Build = { ...lastRelease, recording: lastRelease.name };

const cache = path.join(homedir(), '.cache', 'spool-ci');

/** In the order of their builds. */
const workspaces = ['libs/thread-engine', 'libs/contracts', 'libs/client', 'apps/api'].map(
  (folder) => `--workspace=${folder}`,
);

/** The folder with a built service and Node client. A release is built once, with its own packages and scripts. */
export const checkoutOf = async ({ name, commit }: Build): Promise<string> => {
  const root = inRepository('');
  if (commit === undefined) return root;
  const checkout = path.join(cache, `release-${commit}`);
  if (existsSync(checkout)) return checkout;
  await run(root, ['git', 'cat-file', '-e', `${commit}^{commit}`]).catch((cause: unknown) => {
    const advice = 'If the clone is shallow, run `git fetch --unshallow`.';
    throw new Error(`This clone lacks the commit ${commit} of ${name}. ${advice}`, { cause });
  });
  await mkdir(cache, { recursive: true });
  // Only a finished build gets the name that later runs look for.
  const folder = await mkdtemp(`${checkout}-`);
  try {
    await run(root, ['git', 'archive', `--output=${folder}/source.tar`, commit]);
    await run(folder, ['tar', '-xf', 'source.tar']);
    await rm(`${folder}/source.tar`);
    await run(folder, ['npm', 'ci', '--prefer-offline', '--include-workspace-root', ...workspaces]);
    await run(folder, ['npm', 'run', 'build', ...workspaces]);
    // A run in another clone may have finished first.
    if (!existsSync(checkout)) await rename(folder, checkout);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
  return checkout;
};
