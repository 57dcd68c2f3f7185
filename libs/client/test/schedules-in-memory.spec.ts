import { describe, expect, it } from '@jest/globals';
import { MemorySpool } from '@spool/client/testing';

const dayMs = 86_400_000;

const setUp = async (settings: object) => {
  const memory = new MemorySpool({ queues: { reports: {} }, now: new Date('2027-03-26T12:00:00Z') });
  const specs = [{ cron: '30 2 * * *', timeZone: 'Europe/Berlin' }];
  await memory.client.schedules.put('nightly', {
    queue: 'reports',
    task: { payload: 1 },
    specs,
    ...settings,
  });
  return memory;
};

describe('A schedule in memory', () => {
  it('enqueues at each of its times, also in the night when the clocks change', async () => {
    const memory = await setUp({ overlap: 'allow' });
    memory.advance(3 * dayMs);
    const times = ['2027-03-27T01:30:00.000Z', '2027-03-28T01:00:00.000Z', '2027-03-29T00:30:00.000Z'];
    expect(memory.tasks()).toMatchObject(
      times.map((dueAt) => ({ enqueuedAt: dueAt, schedule: { name: 'nightly', dueAt } })),
    );
  });

  it.each([
    ['skip', ['skipped', 'skipped', 'enqueued']],
    ['bufferOne', ['skipped', 'buffered', 'enqueued']],
  ])('follows the overlap %s', async (overlap, outcomes) => {
    const memory = await setUp({ overlap, jitterMs: 60_000 });
    memory.advance(3 * dayMs);
    const { items } = await memory.client.schedules.listRuns('nightly');
    expect(items.map(({ outcome }) => outcome)).toEqual(outcomes);
  });

  it('does not make up for a pause, and ends with its deletion', async () => {
    const memory = await setUp({ overlap: 'allow', paused: true });
    memory.advance(2 * dayMs);
    await memory.client.schedules.resume('nightly');
    memory.advance(dayMs);
    await memory.client.schedules.delete('nightly');
    memory.advance(dayMs);
    expect(memory.tasks()).toHaveLength(1);
  });

  it('is due at most 100,000 times in one advance', async () => {
    const memory = await setUp({ specs: [{ everyMs: 1_000 }] });
    expect(() => memory.advance(100_001_000)).toThrow('more than 100000 times');
  });
});
