import { describe, expect, it } from '@jest/globals';
import { checkVersions } from '../src/checker/version-checks.js';

/** Each start is a task's id and its version, such as `a1`. The record's last version is 3. */
const check = (starts: string[], completed: string) => {
  const syncs = starts.map(([taskId, version], index) => ({
    taskId,
    token: BigInt(index),
    version: Number(version),
  }));
  const record = { threadId: 'r', lastVersion: 3, syncs: syncs.toReversed() };
  return checkVersions(record, new Set(completed)).map(({ text }) => text);
};

describe('The check of versions', () => {
  it('accepts skipped versions and retries', () => {
    expect(check(['a1', 'a1', 'b3', 'b3'], 'b')).toEqual([]);
  });

  it.each([
    [['a2', 'b1', 'c3'], 'abc', 'r got version 1 after version 2'],
    [['a3', 'b3'], 'ab', 'r got version 3 from tasks a and b'],
    [['a2'], 'a', 'r ends with version 2 instead of 3'],
    [[], '', 'r ends with version 0 instead of 3'],
    [['a3'], '', 'r never completed its last task a'],
  ])('finds the fault in %j', (starts, completed, text) => {
    expect(check(starts, completed)).toEqual([text]);
  });
});
