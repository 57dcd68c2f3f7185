import { describe, expect, it } from '@jest/globals';
import { countFiles, formatFailures, formatParts, formatSlowest, sumParts } from './test-run.ts';

const file = { project: 'unit', file: 'a.spec.ts', passed: 12, failed: 0, skipped: 0, seconds: 1.5 };
const run = { projects: ['unit'], exitCode: 0, isWhole: true };
const unit = { part: 'unit', passed: 12, failed: 0, skipped: 0, seconds: 1.5 };
const unexplained = { part: 'Jest', passed: 0, failed: 1, skipped: 0, seconds: 0 };

describe('countFiles', () => {
  it('sums the files of each project', () => {
    const other = { ...file, project: 'edge mysql', passed: 1, failed: 2, skipped: 3, seconds: 4 };
    expect(
      countFiles([file, other, file], { ...run, projects: ['unit', 'edge mysql'], exitCode: 1 }),
    ).toEqual([
      { part: 'unit', passed: 24, failed: 0, skipped: 0, seconds: 3 },
      { part: 'edge mysql', passed: 1, failed: 2, skipped: 3, seconds: 4 },
    ]);
  });

  it('counts a project without tests as a failure', () => {
    expect(countFiles([file], { ...run, projects: ['unit', 'edge mysql'] })).toEqual([
      unit,
      { part: 'edge mysql', passed: 0, failed: 1, skipped: 0, seconds: 0 },
    ]);
  });

  it('allows a project without tests where only some files are selected', () => {
    const selection = { ...run, projects: ['unit', 'edge mysql'], isWhole: false };
    expect(sumParts(countFiles([file], selection))).toEqual({ passed: 12, failed: 0 });
  });

  it('counts a run that failed without a failed test as a failure', () => {
    expect(countFiles([file], { ...run, exitCode: 134 })).toEqual([unit, unexplained]);
  });

  it('counts a selection that ran nothing as a failure', () => {
    expect(sumParts(countFiles([], { ...run, isWhole: false }))).toEqual({ passed: 0, failed: 1 });
  });
});

describe('the summary of a test run', () => {
  it('lists the parts in columns', () => {
    const integration = { part: 'integration mysql', passed: 80, failed: 3, skipped: 1, seconds: 61 };
    expect(formatParts([{ ...unit, passed: 1_200, seconds: 9.04 }, integration]).split('\n')).toEqual([
      'part               passed  failed  skipped  seconds',
      'unit                 1200       0        0      9.0',
      'integration mysql      80       3        1     61.0',
    ]);
  });

  it('repeats the first lines of each failure', () => {
    const failure = `  ● first\n\n${'line\n'.repeat(20)}  ● second\n\nreason\n`;
    expect(formatFailures([file, { ...file, failure }])).toBe(
      `\nFAIL unit a.spec.ts\n● first\n${'line\n'.repeat(7)}● second\nreason\n`,
    );
  });

  it('lists the slowest ten files', () => {
    const files = Array.from({ length: 12 }, (_, index) => ({ ...file, seconds: index }));
    const lines = formatSlowest(files).split('\n');
    expect(lines).toHaveLength(11);
    expect(lines.slice(0, 2)).toEqual(['slowest files  project  seconds', 'a.spec.ts      unit        11.0']);
  });
});
