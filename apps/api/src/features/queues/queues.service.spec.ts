import { describe, expect, it } from '@jest/globals';
import { queueConfiguration, type QueueConfiguration, type QueuePatch } from '@spool/contracts';
import { testCaller } from '../../../test/support/test-caller.js';
import { SpoolError } from '../../shared/spool-error.js';
import type { QueueRecord } from '../../store/queues/queues.js';
import { checkForwarding, checkNoForwardingTo } from './queue-rules.js';
import { mergeConfiguration } from './queues.service.js';

const current = queueConfiguration.parse({
  maxAttempts: 3,
  backoff: { type: 'fixed', initialMs: 500, maxMs: 2_000 },
  deadLetter: { mode: 'forward', queue: 'graves' },
  retention: { completedMs: 1, deadMs: 2 },
  description: 'Orders',
});

const issuePathsOf = (patch: QueuePatch): string[] => {
  try {
    mergeConfiguration(current, patch);
    return [];
  } catch (error) {
    if (!(error instanceof SpoolError)) throw error;
    return (error.extras.errors ?? []).map(({ path }) => path);
  }
};

describe('A patch of a queue’s configuration', () => {
  it('changes nothing when it is empty', () => {
    expect(mergeConfiguration(current, {})).toEqual(current);
  });

  it('replaces the settings that it names and keeps the others', () => {
    const merged = mergeConfiguration(current, { maxAttempts: 7, description: '' });
    expect(merged).toEqual({ ...current, maxAttempts: 7, description: '' });
  });

  it('is merged into nested settings', () => {
    const merged = mergeConfiguration(current, { backoff: { initialMs: 700 }, retention: { deadMs: 9 } });
    expect(merged.backoff).toEqual({ ...current.backoff, initialMs: 700 });
    expect(merged.retention).toEqual({ completedMs: 1, deadMs: 9 });
  });

  it('drops the target when the new mode has none', () => {
    expect(mergeConfiguration(current, { deadLetter: { mode: 'retain' } }).deadLetter).toEqual({
      mode: 'retain',
    });
    expect(mergeConfiguration(current, { deadLetter: { mode: 'discard' } }).deadLetter).toEqual({
      mode: 'discard',
    });
  });

  it('changes the target alone and accepts the present mode', () => {
    const toMail = { mode: 'forward', queue: 'mail' };
    expect(mergeConfiguration(current, { deadLetter: { queue: 'mail' } }).deadLetter).toEqual(toMail);
    expect(mergeConfiguration(current, { deadLetter: { mode: 'forward' } }).deadLetter).toEqual(
      current.deadLetter,
    );
  });

  it.each<[QueuePatch, string[]]>([
    [{ maxAttempts: 0 }, ['/maxAttempts']],
    [{ maxAttempts: '7' }, ['/maxAttempts']],
    [{ backoff: { initialMs: 3_000 } }, ['/backoff/maxMs']],
    [{ backoff: { speed: 1 } }, ['/backoff/speed']],
    [{ deadLetter: { mode: 'retain', queue: 'mail' } }, ['/deadLetter/queue']],
    [{ deadLetter: { mode: 'bury' } }, ['/deadLetter/mode']],
    [{ retention: { deadMs: -1 }, ordering: 'random' }, ['/retention/deadMs', '/ordering']],
  ])('is refused when the result is invalid: %j', (patch, paths) => {
    expect(issuePathsOf(patch).toSorted()).toEqual(paths.toSorted());
  });
});

const configurationFor = (target: string | null): QueueConfiguration =>
  queueConfiguration.parse({ deadLetter: target === null ? {} : { mode: 'forward', queue: target } });

/** Queues by name, each with its target. */
const queuesOf = (targets: Readonly<Record<string, string | null>>): QueueRecord[] =>
  Object.entries(targets).map(([name, target], index) => ({
    id: index + 1,
    name,
    configuration: configurationFor(target),
    isPaused: false,
    mayHaveLanes: false,
    pauseReason: null,
    pausedAtMs: null,
    version: 1,
    createdAtMs: 0,
    updatedAtMs: 0,
  }));

const check = (name: string, target: string | null, others: Readonly<Record<string, string | null>>) => () =>
  checkForwarding(name, configurationFor(target), queuesOf(others), testCaller(['admin']));

describe('A queue that forwards its dead tasks', () => {
  it('is checked by its new configuration, not by the present one', () => {
    expect(check('a', null, { a: 'b', b: 'a' })).not.toThrow();
    expect(check('a', 'c', { a: 'b', b: 'a', c: null })).not.toThrow();
  });

  it('is refused a target in a cycle, of other queues as well', () => {
    expect(check('a', 'b', { a: null, b: 'c', c: 'd', d: 'a' })).toThrow('would create a cycle');
    expect(check('orders', 'a', { a: 'b', b: 'a' })).toThrow('would create a cycle');
  });
});

describe('The target of another queue', () => {
  it('is refused deletion, without the name of a queue that the caller does not cover', () => {
    const queues = queuesOf({ theirs: 'mine', mine: null });
    const deletingBy = (covered: string[]) => (): void =>
      checkNoForwardingTo('mine', queues, testCaller(['admin'], covered));
    expect(deletingBy(['mine'])).toThrow('A queue that you have no access to');
    expect(deletingBy(['*'])).toThrow('"theirs"');
  });
});
