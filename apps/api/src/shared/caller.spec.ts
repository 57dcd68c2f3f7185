import { describe, expect, it } from '@jest/globals';
import { type Route, routes } from '@spool/contracts';
import { testCaller } from '../../test/support/test-caller.js';
import { authorize, type Caller, coversQueue } from './caller.js';
import { SpoolError } from './spool-error.js';
import { startProcessorClock } from '../../test/support/timing.js';

const outcomeOf = (route: Route, caller: Caller, params: Record<string, string> = {}): string => {
  try {
    authorize(route, caller, params);
    return 'allowed';
  } catch (error) {
    if (error instanceof SpoolError) return error.code;
    throw error;
  }
};

describe('authorize', () => {
  it('lets in who has one of a route’s permissions', () => {
    expect(outcomeOf(routes.deleteTask, testCaller(['operate']))).toBe('allowed');
    expect(outcomeOf(routes.deleteTask, testCaller(['enqueue']))).toBe('allowed');
    expect(outcomeOf(routes.getSession, testCaller([]))).toBe('allowed');
  });

  it('names what is missing', () => {
    expect(() => authorize(routes.deleteTask, testCaller(['read']), {})).toThrow('"operate" or "enqueue"');
    expect(outcomeOf(routes.createApiKey, testCaller(['enqueue', 'work', 'read', 'operate']))).toBe(
      'forbidden',
    );
  });

  it('hides queues that no pattern covers, and lets nobody create them', () => {
    const caller = testCaller(['admin', 'work', 'read'], ['orders*', 'mail']);
    expect(outcomeOf(routes.dequeue, caller, { queue: 'orders-eu' })).toBe('allowed');
    expect(outcomeOf(routes.getQueue, caller, { queue: 'mail' })).toBe('allowed');
    expect(outcomeOf(routes.getQueue, caller, { queue: 'mails' })).toBe('queue_not_found');
    expect(outcomeOf(routes.dequeue, caller, { queue: 'invoices' })).toBe('queue_not_found');
    expect(outcomeOf(routes.putQueue, caller, { queue: 'invoices' })).toBe('forbidden');
  });

  it('reports a missing permission before it hides a queue', () => {
    expect(outcomeOf(routes.dequeue, testCaller(['read'], ['mail']), { queue: 'invoices' })).toBe(
      'forbidden',
    );
  });
});

const covers = (pattern: string, name: string): boolean => coversQueue(testCaller(['read'], [pattern]), name);

describe('A pattern of queue names', () => {
  it.each([
    ['*', 'orders', true],
    ['orders', 'orders', true],
    ['orders', 'orders-eu', false],
    ['orders*', 'orders', true],
    ['orders*', 'my-orders', false],
    ['*orders', 'my-orders', true],
    ['*orders', 'orders-eu', false],
    ['a*a', 'a', false],
    ['a*a', 'aa', true],
    ['a*b*c', 'a1b2c', true],
    ['a*b*c', 'acb', false],
    ['*b*b*', 'ab', false],
    ['*b*b*', 'abab', true],
    ['**', 'orders', true],
    ['a.c', 'abc', false],
    ['', 'orders', false],
  ])('%j and %j: %j', (pattern, name, expected) => {
    expect(covers(pattern, name)).toBe(expected);
  });

  it('is soon done with what could be divided in very many ways', () => {
    const usedMs = startProcessorClock();
    expect(covers(`${'*a'.repeat(49)}*b`, 'a'.repeat(100))).toBe(false);
    expect(usedMs()).toBeLessThan(100);
  });
});
