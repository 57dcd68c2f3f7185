// @slow The page describes MySQL, on which CI runs the slow integration tests.
import { readFileSync, writeFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { expectConsistent } from '@spool/test-bed/support/consistency.js';
import { startSpool } from '@spool/test-bed/support/spool.js';
import { neverMs, setUpTimers, steadyTransactions } from '@spool/test-bed/support/timers.js';
import { isPartOf, textsOf } from '../../plans/store-texts.js';
import { notesOf, pageOf, statementsOf } from '../../support/task-sql/page.js';
import { recordCalls, type RecordedCall } from '../../support/task-sql/recorded-calls.js';
import { statementNotes } from '../../support/task-sql/statement-notes.js';

const page = 'docs/reference/task-sql.md';
const notesFile = 'apps/api/test/support/task-sql/statement-notes.ts';
const renewal = `Renew ${page}, and commit it: SPOOL_TEST_WRITE_SQL=1 node tools/test.ts integration task-sql`;
const maxWords = 1_200;

const inRepository = (file: string): URL => new URL(`../../../../../${file}`, import.meta.url);

/** Jest's own message shows the difference, and this adds the remedy. */
const withAdvice = (advice: string, check: () => void): void => {
  try {
    check();
  } catch (error) {
    throw new Error(`${advice}\n\n${error instanceof Error ? error.message : String(error)}`, {
      cause: error,
    });
  }
};

const timers = setUpTimers({
  ...steadyTransactions,
  commitCheckMs: neverMs,
  maxIdleMs: neverMs,
  readyTasksMs: neverMs,
});

/** Starts its own replica, so that no timer begins with the time of production. */
const record = async (): Promise<RecordedCall[]> => {
  timers.hold('nextPoll');
  // The test bed turns the grace off, which would hide the test commit before a lapse.
  const spool = await startSpool({ environment: { SPOOL_LEASE_GRACE_MS: '30000' } });
  try {
    const recorded = await recordCalls(spool);
    await expectConsistent(spool);
    return recorded;
  } finally {
    await spool.close();
  }
};

describe('The page "The SQL of a task"', () => {
  let calls: RecordedCall[] = [];
  beforeEach(async () => {
    if (calls.length === 0) calls = await record();
  });

  it('has one sentence for each statement, and one statement for each sentence', () => {
    const statements = statementsOf(calls);
    withAdvice(`Each statement needs a sentence of its own in ${notesFile}. ${renewal}`, () => {
      expect(statements.filter((statement) => notesOf(statement).length !== 1)).toEqual([]);
      expect(
        statements
          .flatMap(notesOf)
          .map(({ name }) => name)
          .toSorted(),
      ).toEqual(statementNotes.map(({ name }) => name).toSorted());
    });
  });

  it('shows the statements that the calls send', () => {
    withAdvice(`The statements of a task have changed. ${renewal}`, () => {
      const written = pageOf(calls);
      if (process.env['SPOOL_TEST_WRITE_SQL'] === '1') writeFileSync(inRepository(page), written);
      expect(written).toBe(readFileSync(inRepository(page), 'utf8'));
    });
  });

  it('names the source file of each statement', () => {
    const misplaced = statementsOf(calls).flatMap((statement) =>
      notesOf(statement).filter(({ file }) => {
        const source = readFileSync(inRepository(`apps/api/src/${file}`), 'utf8');
        // A deletion is built from the name of its table.
        const [, table] = /^DELETE .*?(?:FROM|JOIN) ([a-z_]+) /.exec(statement) ?? [];
        const buildsIt = new RegExp(String.raw`deletionBy\w+\('${table}'`).test(source);
        return !buildsIt && !textsOf(file, source).some((text) => isPartOf(text, statement));
      }),
    );
    expect(misplaced).toEqual([]);
  });

  it(`has at most ${maxWords} words besides SQL`, () => {
    const prose = readFileSync(inRepository(page), 'utf8').replaceAll(/^```sql.*?^```$|<!--.*?-->/gms, '');
    expect(prose.split(/\s+/).filter((word) => /\w/.test(word)).length).toBeLessThanOrEqual(maxWords);
  });
});
