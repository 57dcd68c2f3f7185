import { describe, expect, it } from '@jest/globals';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { readRecordedSamples } from '@spool/test-bed/support/statement-recorder.js';
import {
  findOutdated,
  findUnlisted,
  findUnplanned,
  readList,
  renewList,
  statementOf,
} from './statement-list.js';
import { readStoreTexts, textsOf } from './store-texts.js';

const source = `
  const from = 'FROM tasks FORCE INDEX (PRIMARY)';
  const select = \`SELECT id \${from}
    WHERE id = ?\`;`;
const texts = textsOf('tasks.ts', source);
const sampleOf = (text, ...parameters) => ({ text, parameters, sentAtMs: Date.UTC(2027, 0, 1) });
const select = sampleOf('SELECT id FROM tasks FORCE INDEX (PRIMARY) WHERE id = ?', 1);
const list = renewList([], [select, sampleOf('COMMIT')], texts);

describe('The list of statements (to renew it, see docs/contributing/recipes.md#a-statement)', () => {
  const [listed, stored] = [readList(), readStoreTexts()];

  it('has each statement of store/', () => {
    // `spool check` reads every row, page by page. Its own test bounds the reads of each page.
    const unplanned = findUnplanned(listed, stored).filter(
      ({ file }) => file !== 'consistency/consistency-check.ts',
    );
    expect(unplanned.map(({ file, pieces }) => `${file} has no plan for ${pieces.join(' … ')}`)).toEqual([]);
  });

  it('has no statement that store/ has changed or lost', () => {
    expect(findOutdated(listed, stored).map(({ text }) => text)).toEqual([]);
  });
});

describe('A list of statements', () => {
  it('stays current when a statement moves or gets another layout', () => {
    const moved = textsOf('other.ts', source.replace('SELECT', '\n  SELECT '));
    expect(list).toMatchObject([select]);
    expect([findOutdated(list, moved), findUnplanned(list, moved)]).toEqual([[], []]);
  });

  it('reports a statement that no test has sent', () => {
    const added = textsOf('tasks.ts', `${source} const prune = () => run('DELETE FROM tasks');`);
    expect(findUnplanned(list, added)).toMatchObject([{ file: 'tasks.ts', pieces: ['DELETE FROM tasks'] }]);
  });

  it('replaces a statement when one of its parts has changed', () => {
    const changed = textsOf('tasks.ts', source.replace(' FORCE INDEX (PRIMARY)', ''));
    const sent = [sampleOf('SELECT id FROM tasks WHERE id = ?', 2)];
    expect(findOutdated(list, changed)).toEqual(list);
    expect(findUnlisted(list, sent)).toEqual(sent);
    expect(renewList(list, sent, changed)).toMatchObject(sent);
  });

  it('keeps its samples, whatever a run has sent', () => {
    expect(renewList(list, [], texts)).toEqual(list);
    expect(renewList(list, [sampleOf(select.text, 7)], texts)).toEqual(list);
  });

  it('keeps a statement that may scan only for a text that no other statement has', () => {
    const scans = ['one', 'two'].map((reason) => sampleOf(`${select.text} /* scan: ${reason} */`));
    expect(renewList([], scans, texts)).toMatchObject([scans[0]]);
    expect(renewList([], [...scans, select], texts)).toEqual(list);
  });

  it('moves the times of a sample to the present, except the first and the last time', () => {
    const times = '["2026-12-31 23:00:00.000","9999-12-31 23:59:59"]';
    const sample = sampleOf('SELECT ?, ?', times, [{ time: Date.UTC(2027, 0, 2) }, { time: 0 }]);
    expect(statementOf(sample, 'mysql', Date.UTC(2030, 5, 2)).parameters).toEqual([
      '["2030-06-01 23:00:00.000","9999-12-31 23:59:59"]',
      [new Date(Date.UTC(2030, 5, 3)), new Date(0)],
    ]);
  });
});

describe('A test run', () => {
  const spool = setUpSpool();

  it('records the statements of the service', async () => {
    await spool.call('GET', '/v1/queues');
    expect(readRecordedSamples().some(({ text }) => /FROM `?queues/.test(text))).toBe(true);
  });
});
