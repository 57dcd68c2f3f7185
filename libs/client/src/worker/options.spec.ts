import { describe, expect, it } from '@jest/globals';
import { SpoolClient } from '../spool-client.js';
import { workerSettingsOf, type Handlers, type WorkerBehaviour } from './options.js';

const client = new SpoolClient({ url: 'http://spool.example' });
const mail = () => 'mail';
const other = () => 'other';

const settingsOf = (more: Partial<WorkerBehaviour> = {}) =>
  workerSettingsOf({ client, queue: 'orders', handlers: mail, ...more });
const choiceOf = (handlers: Handlers) => settingsOf({ handlers }).chooseHandler;

describe('The settings of a worker', () => {
  it('have defaults', () => {
    expect(settingsOf()).toMatchObject({
      concurrency: 10,
      prefetch: 10,
      waitMs: 20_000,
      keepaliveTimeoutMs: null,
    });
  });

  it('have a unique default name', () => {
    expect(settingsOf().workerId).not.toBe(settingsOf().workerId);
  });

  it.each<Partial<WorkerBehaviour>>([
    { concurrency: 0 },
    { concurrency: 1.5 },
    { prefetch: -1 },
    { waitMs: 0 },
    { waitMs: 30_001 },
    { keepaliveTimeoutMs: 999 },
    { timeoutMs: 0 },
    { handlers: { mail: { handle: mail, concurrency: 0 } } },
    { handlers: { '*': { handle: mail, concurrency: 1 } } },
  ])('refuse %j', (more) => {
    expect(() => settingsOf(more)).toThrow(RangeError);
  });
});

describe('The choice of a handler', () => {
  it('is the same for every task with one handler', () => {
    const choose = choiceOf(mail);
    for (const type of ['mail', 'fax', null]) expect(choose(type)).toEqual({ handle: mail });
  });

  it('goes by the type, with its time limit', () => {
    const choose = choiceOf({ mail: { handle: mail, timeoutMs: 5 }, fax: other });
    expect(choose('mail')).toEqual({ handle: mail, timeoutMs: 5 });
    expect(choose('fax')).toEqual({ handle: other });
  });

  it('has the time limit of the worker if the handler has none', () => {
    const handlers = { slow: { handle: mail, timeoutMs: 900 }, '*': other };
    const { chooseHandler } = settingsOf({ timeoutMs: 100, handlers });
    expect(chooseHandler('slow')?.timeoutMs).toBe(900);
    expect(chooseHandler('quick')?.timeoutMs).toBe(100);
  });

  it('is * for other types, and for tasks without a type', () => {
    const choose = choiceOf({ mail, '*': other });
    expect([choose('mail'), choose('fax'), choose(null)]).toMatchObject([
      { handle: mail },
      { handle: other },
      { handle: other },
    ]);
  });

  it('is null without *, also for names that every object has', () => {
    const choose = choiceOf({ mail });
    expect([choose('fax'), choose(null), choose('constructor'), choose('__proto__')]).toEqual(
      Array(4).fill(null),
    );
  });
});

describe('The types that a worker asks for', () => {
  const typesOf = (handlers: Handlers) => settingsOf({ handlers }).types;

  it('are those with a handler, and all with one handler or with *', () => {
    expect(typesOf({ mail, fax: other })).toEqual(['mail', 'fax']);
    expect(typesOf(mail)).toBeNull();
    expect(typesOf({ mail, '*': other })).toBeNull();
  });

  const many = (count: number): Record<string, () => string> =>
    Object.fromEntries(Array.from({ length: count }, (_, index) => [`type-${index}`, mail]));

  it('are named up to 200, and all beyond that', () => {
    expect(typesOf(many(200))).toHaveLength(200);
    expect(typesOf(many(201))).toBeNull();
    expect(typesOf({ ...many(201), '*': other })).toBeNull();
  });

  it('are types that a task can have, and not none', () => {
    expect(() => typesOf({})).toThrow('"handlers" must have at least one handler.');
    expect(() => typesOf({ '': mail })).toThrow('"" is not a valid task type');
    expect(() => typesOf({ ['x'.repeat(101)]: mail })).toThrow(/"type" has at most 100 characters/);
  });
});
