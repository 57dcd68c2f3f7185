import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { WorkerEmitter } from './events.js';

describe('The events of a worker', () => {
  afterEach(() => void jest.restoreAllMocks());

  const emitter = () => new WorkerEmitter({ queue: 'mail', logger: null, onMetric: null }, (work) => work());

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
    expect(warn.mock.calls).toEqual([
      ['The worker of queue mail failed while taking, and keeps trying: Too far.', options],
    ]);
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
