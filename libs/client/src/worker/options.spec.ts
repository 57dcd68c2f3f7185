import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { SpoolClient } from '../spool-client.js';
import { WorkerEmitter, workerSettingsOf, type Handlers, type WorkerBehaviour } from './options.js';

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
    expect(() => typesOf({})).toThrow('"handlers" has at least one handler.');
    expect(() => typesOf({ '': mail })).toThrow('No task has the type ""');
    expect(() => typesOf({ ['x'.repeat(101)]: mail })).toThrow(/"type" has at most 100 characters/);
  });
});

describe('The events of a worker', () => {
  afterEach(() => void jest.restoreAllMocks());

  const emitter = () => new WorkerEmitter(null, (work) => work());

  it('reach every listener until it is removed', () => {
    const events = emitter();
    const received: string[] = [];
    const remove = events.on('idle', ({ queue }) => received.push(`first ${queue}`));
    events.on('idle', ({ queue }) => received.push(`second ${queue}`));
    events.emit('idle', { queue: 'a' });
    remove();
    events.emit('idle', { queue: 'b' });
    expect(received).toEqual(['first a', 'second a', 'second b']);
  });

  it('become a process warning for an error without a listener', () => {
    const warn = jest.spyOn(process, 'emitWarning').mockReturnValue();
    emitter().reportError(new RangeError('Too far.'), 'taking');
    const options = expect.objectContaining({ type: 'SpoolWorker' });
    expect(warn.mock.calls).toEqual([['RangeError while taking: Too far.', options]]);
  });

  it('reach the other listeners when one throws, and its error becomes a process warning', () => {
    const warn = jest.spyOn(process, 'emitWarning').mockReturnValue();
    const events = emitter();
    const received: unknown[] = [];
    events.on('error', () => {
      throw new Error('Broken.');
    });
    events.on('error', ({ during }) => received.push(during));
    events.reportError(new Error('No answer.'), 'settling');
    expect(received).toEqual(['settling']);
    expect(warn.mock.calls).toEqual([['Error while listening: Broken.', expect.anything()]]);
  });
});
