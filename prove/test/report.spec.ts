import { describe, expect, it } from '@jest/globals';
import { outagesOf } from '../src/faults/fault-stages.js';
import type { CallResponse, Entry } from '../src/history.js';
import { noRecoveries } from '../src/installation.js';
import { percentile, renderDetails, renderSummary, replaceResults } from '../src/report.js';
import type { StageRun } from '../src/run.js';
import type { StageResult } from '../src/stage.js';
import { makeEntry } from './simulated-service.js';

const environment = {
  date: '2026-11-30',
  command: 'npm run prove',
  machine: '2 cores',
  revision: 'Spool 0.1.0.',
  minutes: 10,
};

const stageRun = (result: Partial<StageResult>): StageRun => ({
  stage: {
    name: 'traffic',
    description: 'Traffic.',
    weight: 1,
    minOperations: 100,
    run: () => Promise.reject(new Error('no')),
  },
  server: 'mariadb 10.11.19',
  seed: 7,
  seconds: 60,
  result: { counts: { operations: 100 }, findings: [], ...result },
  recoveries: { ...noRecoveries, retries: { deadlock: 3 } },
});

describe('The report', () => {
  it('adds up the counts of all stages', () => {
    const counts = { tasks: 700, operations: 1_200, threads: 40, undecided: 1 };
    const text = renderDetails([stageRun({ counts }), stageRun({ counts })], environment);
    expect(text).toContain(
      'The run had 1,400 tasks. The checker examined 80 histories, and could not decide 2 of them.',
    );
    expect(text).toContain('| traffic | mariadb 10.11.19 | 7 | 60 | 1,200 | 0 | 0 | 0 | held |');
    expect(text).toContain('deadlock 6.');
  });

  it('counts the violations, and marks the stage as broken', () => {
    const findings = [
      { rule: 'R1', text: 'two at once' },
      { rule: 'audit', text: 'Accepted, and nowhere to be found: task 5.' },
    ];
    const text = renderDetails([stageRun({ findings })], environment);
    expect(text).toContain('| two tasks of one thread in progress at once (R1) | 1 |');
    expect(text).toContain('| accepted tasks that were lost or duplicated (R13) | 1 |');
    expect(text).toContain('| old lease tokens that were accepted, or tokens that decreased (R12) | 0 |');
    expect(text).toContain('**broken**, 2 findings');
  });

  it.each([
    ['held', { counts: { operations: 100 } }],
    ['**not decided**, 99 calls instead of at least 100', { counts: { operations: 99 } }],
    ['**not decided**, 0 calls instead of at least 100', { counts: {} }],
    ['held', { counts: { operations: 100, threads: 40, undecided: 2 } }],
    [
      '**not decided**, 3 of 40 threads were not decided',
      { counts: { operations: 100, threads: 40, undecided: 3 } },
    ],
    ['**broken**, 1 findings', { counts: {}, findings: [{ rule: 'R1', text: 'two at once' }] }],
    ['skipped', { counts: {}, isSkipped: true }],
  ] satisfies [string, Partial<StageResult>][])('gives the verdict "%s"', (verdict, result) => {
    const cells = renderDetails([stageRun(result)], environment)
      .split('\n')
      .find((line) => line.startsWith('| traffic |'))
      ?.split(' | ');
    expect(cells?.at(-1)).toBe(`${verdict} |`);
  });

  it('lists which deliberate bugs were detected', () => {
    const controls = [
      { name: 'no key', isDetected: true, detectedBy: 'R1: two | at once', layers: [] },
      { name: 'no lock', isDetected: false, detectedBy: null, layers: ['without the lock alone: nothing'] },
    ];
    const text = renderDetails([stageRun({ controls })], environment);
    expect(text).toContain('1 of 2 deliberate bugs were detected');
    expect(text).toContain('| no key | R1: two \\| at once |  |');
    expect(text).toContain('| no lock | **not detected** | without the lock alone: nothing |');
  });
});

describe('The summary', () => {
  it('names only the stages that did not hold', () => {
    const broken = { ...stageRun({ findings: [{ rule: 'R1', text: 'two at once' }] }), seed: 8 };
    const text = renderSummary([stageRun({}), broken], environment);
    expect(text).toContain('| two tasks of one thread in progress at once (R1) | 1 |');
    expect(text).toContain('1 of 2 stages held.');
    expect(text.match(/^\| traffic .*/gm)).toEqual([
      '| traffic | mariadb 10.11.19 | 8 | 60 | 100 | 0 | 0 | 0 | **broken**, 1 findings |',
    ]);
  });

  it('has the longest outages of each fault, and then the command and the machine', () => {
    const outages = [
      { fault: 'a kill', unavailableMs: 1_500, untilPromotedMs: 1_600 },
      { fault: 'a kill', unavailableMs: 80, untilPromotedMs: 2_000 },
    ];
    expect(renderSummary([stageRun({ outages })], environment)).toContain(
      '| a kill | 1,500 | 2,000 |\n\nMeasured with `npm run prove` on 2026-11-30, in 10 minutes: 2 cores. Spool 0.1.0.',
    );
  });

  it('replaces the results of the last run and keeps the text around them', () => {
    const older = renderSummary([stageRun({})], { ...environment, minutes: 99 });
    const newer = renderSummary([stageRun({})], environment);
    expect(replaceResults('# Reliability\n', older)).toBe(`# Reliability\n\n${older}\n`);
    expect(replaceResults(`# Reliability\n\n${older}\n\nAn ending.\n`, newer)).toBe(
      `# Reliability\n\n${newer}\n\nAn ending.\n`,
    );
  });
});

describe('percentile', () => {
  it.each([
    [50, 2],
    [99, 4],
    [1, 1],
  ])('%d of 1, 2, 3, 4 is %d', (percent, expected) => {
    expect(percentile([1, 2, 3, 4], percent)).toBe(expected);
  });

  it('is 0 without values', () => {
    expect(percentile([], 50)).toBe(0);
  });
});

const empty: Partial<CallResponse> = {};
const promotes: Partial<CallResponse> = { results: [{ status: 'ok', promoted: 7 }] };

const entry = (endedAtMs: number, response: Partial<CallResponse> | null): Entry =>
  makeEntry([endedAtMs - 1, endedAtMs], {}, response);

describe('The outage of a fault', () => {
  it('is the longest time without a response, and without progress of a thread, until the next fault', () => {
    const entries = [
      entry(90, promotes),
      entry(110, null),
      entry(150, empty),
      entry(260, promotes),
      entry(290, empty),
      entry(1_000, promotes),
    ];
    const faults = [
      { fault: 'first', fromMs: 100, untilMs: 300 },
      { fault: 'second', fromMs: 300, untilMs: 1_100 },
    ];
    expect(outagesOf(entries, faults)).toEqual([
      { fault: 'first', unavailableMs: 110, untilPromotedMs: 160 },
      { fault: 'second', unavailableMs: 700, untilPromotedMs: 700 },
    ]);
  });

  it('lasts until the next fault if there is no response before it', () => {
    expect(outagesOf([entry(90, promotes)], [{ fault: 'only', fromMs: 100, untilMs: 400 }])).toEqual([
      { fault: 'only', unavailableMs: 300, untilPromotedMs: 300 },
    ]);
  });
});
