import { runInNewContext } from 'node:vm';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import {
  failureOf,
  HandlerTimeoutError,
  LeaseLostError,
  NonRetryableError,
  RetryAfterError,
  WorkerStoppedError,
} from './errors.js';
import { settlementOf, type RunEnding } from './settlement.js';

const returned = (value?: unknown): RunEnding => ({ kind: 'returned', value });
const threw = (thrown: unknown): RunEnding => ({ kind: 'threw', thrown });
const abandoned: RunEnding = { kind: 'abandoned', reason: new WorkerStoppedError() };

const cyclic: { self?: unknown } = {};
cyclic.self = cyclic;

describe('A run that was not cancelled', () => {
  it('completes with what its handler returned', () => {
    expect(settlementOf(returned({ sent: true }), null)).toMatchObject({
      kind: 'complete',
      result: { sent: true },
    });
    expect(settlementOf(returned(), null)).toMatchObject({ kind: 'complete', result: undefined });
  });

  it.each([
    ['a cycle', cyclic],
    ['a BigInt', { n: 1n }],
    ['a function', () => 1],
    ['a Map', { byId: new Map() }],
    ['a number that JSON changes', { n: Number.NaN }],
    ['a Response', new Response('Sent.')],
    ['too long a text', 'x'.repeat(70_000)],
  ])('completes without a result that is %s', (_, value) => {
    expect(settlementOf(returned(value), null)).toMatchObject({
      kind: 'complete',
      result: undefined,
      loss: { message: expect.any(String) },
    });
  });

  it('fails with what its handler threw', () => {
    expect(settlementOf(threw(new TypeError('No url.')), null)).toMatchObject({
      kind: 'fail',
      failure: { retryable: true, error: { type: 'TypeError', message: 'No url.' } },
    });
  });

  it('counts the bytes of its result and its error', () => {
    expect(settlementOf(returned('x'.repeat(5_000)), null)?.bytes).toBeGreaterThan(5_000);
    expect(settlementOf(threw('x'.repeat(5_000)), null)?.bytes).toBeGreaterThan(5_000);
  });
});

describe('A run that was cancelled', () => {
  it('has no settlement when its lease is lost', () => {
    for (const ending of [returned(1), threw(new Error('Late.')), abandoned])
      expect(settlementOf(ending, new LeaseLostError('lapsed'))).toBeNull();
  });

  it('by a timeout fails with that, unless the handler returned or decided about the retry', () => {
    const reason = new HandlerTimeoutError(50);
    for (const ending of [threw(new Error('Aborted.')), abandoned])
      expect(settlementOf(ending, reason)).toMatchObject({ failure: { error: { type: 'HANDLER_TIMEOUT' } } });
    expect(settlementOf(returned(1), reason)).toMatchObject({ kind: 'complete' });
    expect(settlementOf(threw(new NonRetryableError('Never.')), reason)).toMatchObject({
      failure: { retryable: false, error: { message: 'Never.' } },
    });
  });

  it('by a stop is released, unless the handler returned or decided about the retry', () => {
    const reason = new WorkerStoppedError();
    for (const ending of [threw(reason), abandoned])
      expect(settlementOf(ending, reason)).toMatchObject({ kind: 'release' });
    expect(settlementOf(returned(1), reason)).toMatchObject({ kind: 'complete' });
    expect(settlementOf(threw(new RetryAfterError(5_000)), reason)).toMatchObject({
      kind: 'fail',
      failure: { retryAfterMs: 5_000 },
    });
  });
});

class Unnamed extends Error {}
class Permanent extends NonRetryableError {}

describe('The failure of a thrown value', () => {
  // Each frame has the path of the repository, so a whole trace can pass the limit of a cause.
  const { stackTraceLimit } = Error;
  beforeAll(() => void (Error.stackTraceLimit = 1));
  afterAll(() => void (Error.stackTraceLimit = stackTraceLimit));

  it('has the type, the message and the stack', () => {
    const error = new RangeError('Too far.');
    expect(failureOf(error)).toEqual({
      error: { type: 'RangeError', message: 'Too far.', stack: error.stack },
      retryable: true,
    });
  });

  it('has the class as type if the error sets no name', () => {
    expect(failureOf(new Unnamed('What?')).error.type).toBe('Unnamed');
  });

  it('recognizes an error of another realm', () => {
    const foreign: unknown = runInNewContext('new RangeError("Too far.")');
    expect(failureOf(foreign).error).toMatchObject({ type: 'RangeError', message: 'Too far.' });
  });

  it('is not retryable for a NonRetryableError and its subclasses', () => {
    expect(failureOf(new NonRetryableError('Never.')).retryable).toBe(false);
    expect(failureOf(new Permanent('Never.')).retryable).toBe(false);
  });

  it('has the delay of a RetryAfterError', () => {
    expect(failureOf(new RetryAfterError(1_500.4))).toMatchObject({ retryable: true, retryAfterMs: 1_500 });
  });

  it.each([
    ['a text', 'just this', 'just this'],
    ['an object', { code: 7 }, '{"code":7}'],
    ['undefined', undefined, 'undefined'],
    ['null', null, 'null'],
    ['a BigInt', 1n, '1'],
  ])('has a text for %s', (_, thrown, message) => {
    expect(failureOf(thrown)).toEqual({ error: { type: 'NOT_AN_ERROR', message }, retryable: true });
  });

  it('ignores a cause that is a method, or that cannot be read', () => {
    const method = Object.assign(new Error('Failed.'), { cause: () => undefined });
    const getter = Object.defineProperty(new Error('Failed.'), 'cause', { get: () => JSON.parse('<') });
    for (const error of [method, getter]) expect(failureOf(error).error.stack).toBe(error.stack);
  });

  it('loses a password that the limit would cut', () => {
    const error = new Error(`${'x'.repeat(8_170)} ftp://app:${'s3cret'.repeat(9)}@host`);
    expect(JSON.stringify(failureOf(error))).not.toContain('s3cret');
  });

  it('has its causes and aggregated errors in the stack, each once', () => {
    const refused = new Error('Refused.', { cause: { code: 25 } });
    const all = new AggregateError([refused, new RangeError('Too far.')], 'None worked.');
    const error = new Error('Not sent.', { cause: all });
    all.cause = error;
    expect(failureOf(error).error.stack?.match(/^\S.*/gm)).toEqual([
      'Error: Not sent.',
      'Caused by: AggregateError: None worked.',
      'Error 1 of 2: Error: Refused.',
      'Caused by: {"code":25}',
      'Error 2 of 2: RangeError: Too far.',
    ]);
  });

  it('has the codes of an error and of its cause in the stack', () => {
    const cause = Object.assign(new Error('Locked.'), { code: 'ER_LOCK_DEADLOCK', sqlState: '40001' });
    const error = Object.assign(new Error('Not sent.', { cause }), {
      code: 'a + b',
      response: { status: 429 },
    });
    expect(failureOf(error).error.stack?.match(/(?<=^ {2})\S.*/gm)).toEqual([
      'status: 429',
      'code: ER_LOCK_DEADLOCK',
      'sqlState: 40001',
    ]);
  });

  it('has at most 10 causes of 2,000 bytes, 5 levels deep', () => {
    const texts = Array.from({ length: 50 }, (_, index) => String(index).padEnd(5_000, 'x'));
    const deep = texts.reduce((cause) => new Error('Again.', { cause }), new Error('First.'));
    expect(failureOf(deep).error.stack?.match(/^Caused by/gm)).toHaveLength(5);
    expect(failureOf(deep).error.stack).toContain('left out.\nCaused by: Error: First.');
    const wide = failureOf(new AggregateError(texts)).error.stack;
    expect(wide?.match(/^Error \d+ of 50: .{976}\n.*left out.*\n.{976}$/gm)).toHaveLength(10);
    expect(wide).toMatch(/left out\.$/);
  });

  it('follows the errors of another copy of the package, and no other error of their name', async () => {
    jest.resetModules();
    const copy = await import('./errors.js');
    expect(copy.NonRetryableError).not.toBe(NonRetryableError);
    expect(failureOf(new copy.NonRetryableError('Never.')).retryable).toBe(false);
    expect(failureOf(new copy.RetryAfterError(5)).retryAfterMs).toBe(5);
    expect(failureOf(Object.assign(new Error('Other.'), { name: 'NonRetryableError' })).retryable).toBe(true);
    expect(new NonRetryableError('Never.')).not.toBeInstanceOf(Permanent);
  });

  it('is cut to the limits of texts', () => {
    const error = new Error('m'.repeat(100_000), { cause: 'é'.repeat(500) });
    error.stack = `first${'é'.repeat(100_000)}last`;
    const { message, stack } = failureOf(error).error;
    expect(message).toHaveLength(8 * 1024);
    expect(stack).toMatch(/^firsté+\n.*left out.*\n\.{3}é+last\nCaused by: é{500}$/);
    expect(Buffer.byteLength(stack ?? '')).toBeLessThanOrEqual(32 * 1024);
    expect(Buffer.byteLength(stack ?? '')).toBeGreaterThan(32 * 1024 - 8);
  });
});

describe('A RetryAfterError', () => {
  it.each([-1, Number.NaN, Number.POSITIVE_INFINITY])('refuses a delay of %p ms', (delayMs) => {
    expect(() => new RetryAfterError(delayMs)).toThrow(RangeError);
  });
});
