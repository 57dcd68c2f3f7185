// @slow It builds the libraries for Java and Python.
import { beforeAll, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { languages, rowsOf, setUpWorkers, valuesIn } from './handler-values/workers.js';
import { buildTimeoutMs } from './java/maven.js';
import { tree } from './support/builds.js';

const spool = setUpSpool({ atEnd: expectConsistent });
const runWorker = setUpWorkers();

describe.each(languages)('A handler in %s', (language) => {
  const rows = rowsOf(language);
  let seen: Awaited<ReturnType<typeof runWorker>>;

  beforeAll(async () => {
    seen = await runWorker(valuesIn(language), tree, spool);
  }, buildTimeoutMs);

  it('exists for each row of its language, and for no other', () => {
    expect(seen.handledTypes).toEqual(rows.map(({ type }) => type).sort());
  });

  it.each(rows)('has the outcome of the row $name', ({ type, outcome }) => {
    expect(seen.tasks.find((task) => task.type === type)?.outcome).toEqual(outcome);
  });
});
