import { describe, expect, it } from '@jest/globals';
import { Ledger } from './ledger.js';
import { TaskGenerator, type BenchTask } from './task.js';

const membersOf = (threadId: string, count: number): BenchTask[] => {
  const generator = new TaskGenerator();
  return Array.from({ length: count }, () => generator.next(threadId));
};

const run = (ledger: Ledger, tasks: readonly BenchTask[]): void => {
  for (const task of tasks) {
    ledger.begin(task);
    ledger.end(task, 'completed');
  }
};

describe('Ledger', () => {
  it('accepts threads in single file beside concurrent tasks without a thread', () => {
    const generator = new TaskGenerator();
    const [first, second] = [generator.next('a'), generator.next('a')];
    const concurrent = [first, generator.next(null), generator.next(null)];
    const ledger = new Ledger({ isOrdered: true });
    for (const task of concurrent) ledger.begin(task);
    for (const task of concurrent) ledger.end(task, 'completed');
    run(ledger, [second]);
    expect(ledger.violations(4)).toEqual([]);
  });

  it('counts two members of a thread in progress as an overlap', () => {
    const ledger = new Ledger({ isOrdered: true });
    for (const task of membersOf('a', 2)) ledger.begin(task);
    expect(ledger.violations(0)).toEqual(['1 times a thread had two tasks in progress']);
  });

  it('counts members out of order only where order is expected', () => {
    const reversed = membersOf('a', 3).reverse();
    const strict = new Ledger({ isOrdered: true });
    const loose = new Ledger({ isOrdered: false });
    run(strict, reversed);
    run(loose, reversed);
    expect(strict.violations(3)).toEqual(['2 tasks of a thread out of order']);
    expect(loose.violations(3)).toEqual([]);
  });

  it('counts a start after completion as a repeat, but not a start after a release', () => {
    const [task] = membersOf('a', 1);
    if (task === undefined) throw new Error('The task is missing.');
    const ledger = new Ledger({ isOrdered: true });
    ledger.begin(task);
    ledger.end(task, 'released');
    run(ledger, [task]);
    expect(ledger.violations(1)).toEqual([]);
    ledger.begin(task);
    expect(ledger.violations(1)).toEqual(['1 tasks ran again']);
  });

  it('counts tasks that never completed', () => {
    expect(new Ledger({ isOrdered: true }).violations(3)).toEqual(['3 tasks never completed']);
  });
});
