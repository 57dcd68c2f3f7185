/** Only a sequencer sees all selected files before the first one runs, so it builds what they start. */
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { prepareBuild, preparePackages } from '../../build/prepare.ts';
import { hasPace, readChosenPaces } from '../paces.ts';
import { buildsOf, pragmaOf } from '../pragmas.ts';
import { bundledPrograms } from '../test-servers.ts';

// Its types describe only its CommonJS form.
const { default: Sequencer } = /** @type {{ default: typeof import('@jest/test-sequencer').default }} */ (
  createRequire(import.meta.url)('@jest/test-sequencer')
);

const root = fileURLToPath(new URL('../../..', import.meta.url));
const { signal } = new AbortController();

/** @param {string} file */
const isAtPace = (file) => readChosenPaces().some((pace) => hasPace(file, pace));

/** @param {string[]} files */
async function prepare(files) {
  for (const folder of new Set(files.flatMap((file) => pragmaOf(file, 'installs') ?? [])))
    await preparePackages(path.join(root, folder), { signal });
  const projects = buildsOf(files);
  if (projects.length > 0) await prepareBuild(root, { signal, projects });
  if (projects.includes('package')) Object.assign(process.env, bundledPrograms);
}

export default class PreparingSequencer extends Sequencer {
  #isListing;

  /** @param {import('@jest/test-sequencer').TestSequencerOptions} options */
  constructor(options) {
    super(options);
    this.#isListing = options.globalConfig.listTests;
  }

  /**
   * @override
   * @param {import('@jest/reporters').Test[]} tests
   */
  async sort(tests) {
    const chosen = tests.filter((test) => isAtPace(test.path));
    if (!this.#isListing) await prepare(chosen.map((test) => test.path));
    return await super.sort(chosen);
  }
}
