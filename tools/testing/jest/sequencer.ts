/** Only a sequencer sees all selected files before the first one runs, so it builds what they start. */
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TestSequencerOptions } from '@jest/test-sequencer';
import type { Test } from '@jest/reporters';
import { prepareBuild, preparePackages } from '../../build/prepare.ts';
import { hasPace, readChosenPaces } from '../paces.ts';
import { buildsOf, pragmaOf } from '../pragmas.ts';
import { bundledPrograms } from '../test-servers.ts';

// Its types describe only its CommonJS form.
const { default: Sequencer } = createRequire(import.meta.url)('@jest/test-sequencer') as {
  default: typeof import('@jest/test-sequencer').default;
};

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { signal } = new AbortController();

const isAtPace = (file: string) => readChosenPaces().some((pace) => hasPace(file, pace));

async function prepare(files: string[]) {
  for (const folder of new Set(files.flatMap((file) => pragmaOf(file, 'installs') ?? [])))
    await preparePackages(path.join(root, folder), { signal });
  const projects = buildsOf(files);
  if (projects.length > 0) await prepareBuild(root, { signal, projects });
  if (projects.includes('package')) Object.assign(process.env, bundledPrograms);
}

export default class PreparingSequencer extends Sequencer {
  #isListing;

  constructor(options: TestSequencerOptions) {
    super(options);
    this.#isListing = options.globalConfig.listTests;
  }

  override async sort(tests: Test[]) {
    const chosen = tests.filter((test) => isAtPace(test.path));
    if (!this.#isListing) await prepare(chosen.map((test) => test.path));
    return await super.sort(chosen);
  }
}
