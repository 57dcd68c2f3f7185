import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { times } from '../shared/timers.js';
import { type CommitProbe, CommitWatch } from './commit-watch.js';
import type { PacketWatch } from './borrowed-connection.js';
import { CommitsStalled } from './database-error.js';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

/** A watch with one write that never gets a response. */
const setUp = () => {
  const probes: ((outcome: Awaited<ReturnType<CommitProbe>>) => void)[] = [];
  const logger = { error: jest.fn(), info: jest.fn() };
  const commits = new CommitWatch(() => new Promise((resolve) => void probes.push(resolve)), logger);
  const connection = { watch: null as PacketWatch | null, discard: jest.fn() };
  commits.watch(connection);
  const session = { id: '1', server: '', kind: 'mysql' } as const;
  const written = connection.watch
    ?.waitFor(session, new Promise(() => undefined))
    .catch((error: unknown) => error);
  return { commits, probes, connection, written };
};

describe('A write that hangs', () => {
  it('causes no probe while other writes commit', async () => {
    const { commits, probes } = setUp();
    for (let second = 0; second < 60; second += 1) {
      await jest.advanceTimersByTimeAsync(1_000);
      commits.noteCommit();
    }
    expect([probes.length, commits.stalledSinceMs]).toEqual([0, null]);
  });

  it('is given up after eleven seconds, and one probe waits for the end of the stall', async () => {
    const { commits, probes, connection, written } = setUp();
    await jest.advanceTimersByTimeAsync(11_000 - times.commitCheckMs);
    expect(commits.stalledSinceMs).toBeNull();
    await jest.advanceTimersByTimeAsync(times.commitCheckMs);
    expect(await written).toBeInstanceOf(CommitsStalled);
    expect(connection.discard).toHaveBeenCalled();
    await jest.advanceTimersByTimeAsync(600_000);
    expect(probes).toHaveLength(1);
    expect(() => commits.admit()).toThrow(CommitsStalled);
  });

  it.each(['committed', 'failed'] as const)(
    'stalls writes past an unclear probe, until one has %s',
    async (outcome) => {
      const { commits, probes } = setUp();
      await jest.advanceTimersByTimeAsync(11_000);
      probes[0]?.('unclear');
      await jest.advanceTimersByTimeAsync(times.commitCheckMs);
      expect(commits.stalledSinceMs).not.toBeNull();
      probes[1]?.(outcome);
      await commits.untilStallEnds();
      expect(() => commits.admit()).not.toThrow();
    },
  );

  it('holds up a read for less than three seconds', async () => {
    const { commits } = setUp();
    const read = jest.fn();
    void commits.beforeRead(new Promise(() => undefined)).then(read);
    await jest.advanceTimersByTimeAsync(2_500);
    expect(read).toHaveBeenCalled();
  });
});
