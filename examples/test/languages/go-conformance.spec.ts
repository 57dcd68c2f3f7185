import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from '@jest/globals';
import { setUpFolder } from '@spool/test-bed/support/eventually.js';
import { inRepository } from '@spool/test-bed/support/manual.js';
import { testConformance } from '../../../sdks/test/support/conformance.js';
import { run } from './programs.js';

const folder = setUpFolder();

// No case is left out.
testConformance('the file for Go', async () => {
  const build = ['go', 'build', '-race', '-buildvcs=false', '-o', folder(), './test/conformance'] as const;
  await run(inRepository('examples/go'), build);
  // Some cases let the program end, so a race must leave a file behind.
  return ['env', `GORACE=log_path=${path.join(folder(), 'race')}`, path.join(folder(), 'conformance')];
});

it('The race detector finds nothing in the cases of the conformance suite', () => {
  const reports = readdirSync(folder()).filter((name) => name.startsWith('race.'));
  expect(reports.map((name) => readFileSync(path.join(folder(), name), 'utf8'))).toEqual([]);
});
