import { describe, expect, it } from '@jest/globals';
import type { AuditEntry } from '@spool/contracts';
import { describeChange, diffStates, formatCsv, formatJsonLines, readEntries } from './audit-text.js';

const textsOf = (...states: Parameters<typeof diffStates>) => diffStates(...states).map(describeChange);

describe('the changes of an audit entry', () => {
  it('are the differences between the states, at any depth', () => {
    const before = { maxAttempts: 3, backoff: { type: 'fixed', maxMs: 1_000 }, description: null };
    const after = { maxAttempts: 3, backoff: { type: 'fixed', maxMs: 5_000 }, description: 'Orders' };
    expect(textsOf(before, after)).toEqual(['backoff.maxMs: 1000 → 5000', 'description: null → Orders']);
  });

  it('are all values of a created or deleted target', () => {
    expect(textsOf(null, { role: 'viewer', queues: ['a', 'b'] })).toEqual(['role: viewer', 'queues: a, b']);
    expect(textsOf({ role: 'viewer' }, null)).toEqual(['role: viewer, removed']);
  });

  it('include values that the earlier state does not have', () => {
    expect(textsOf({ role: 'viewer' }, { role: 'viewer', passwordChanged: true })).toEqual([
      'passwordChanged: true',
    ]);
  });

  it.each([
    [{ limits: { maxInProgress: 50 } }, { limits: {} }, 'limits.maxInProgress: 50, removed'],
    [
      { limits: { maxInProgress: 50, maxLive: 9 } },
      { limits: { maxLive: 9 } },
      'limits.maxInProgress: 50, removed',
    ],
    [{ limits: {} }, { limits: { maxInProgress: 50 } }, 'limits.maxInProgress: 50'],
    [{ breaker: { minAttempts: 5 } }, { breaker: null }, 'breaker.minAttempts: 5, removed'],
    [{ ttlMs: 9 }, {}, 'ttlMs: 9, removed'],
  ])('name a setting that was added or removed: %j to %j', (before, after, text) => {
    expect(textsOf(before, after, 'queue.patch')).toEqual([text]);
  });

  it('leave out what another action does not list afterwards', () => {
    expect(textsOf({ deadTaskId: '7' }, { action: 'skip' }, 'thread.resolve')).toEqual(['action: skip']);
  });

  it('show nested values as JSON', () => {
    expect(textsOf(null, { ids: [{ id: '1' }], nothing: {} })).toEqual(['ids: [{"id":"1"}]', 'nothing: {}']);
  });

  it('are none when the entry has no states', () => {
    expect(textsOf(null, null)).toEqual([]);
  });
});

const entryWith = (given: Partial<AuditEntry>): AuditEntry => ({
  id: '17',
  at: '2026-11-30T10:01:02.345Z',
  actor: { type: 'operator', id: '2', name: 'ann' },
  action: 'queue.pause',
  target: { type: 'queue', id: 'orders' },
  queue: 'orders',
  reason: null,
  before: { paused: false },
  after: { paused: true },
  requestId: null,
  address: '10.0.0.7',
  ...given,
});

describe('an exported audit log', () => {
  it.each([
    ['=HYPERLINK(1)', "'=HYPERLINK(1)"],
    ['+1', "'+1"],
    ['-1', "'-1"],
    ['@SUM(1)', "'@SUM(1)"],
    ['down, "again"', '"down, ""again"""'],
    ['two\nlines', '"two\nlines"'],
    ['x;=1+2;y', `"x;'=1+2;y"`],
    ['x\n=1', `"x\n'=1"`],
  ])('has a cell in CSV that no spreadsheet runs: %j', (reason, cell) => {
    expect(formatCsv([entryWith({ reason })])).toBe(
      'id,at,actorType,actorId,actorName,action,targetType,targetId,queue,reason,before,after,requestId,address\r\n' +
        `17,2026-11-30T10:01:02.345Z,operator,2,ann,queue.pause,queue,orders,orders,${cell},` +
        '"{""paused"":false}","{""paused"":true}",,10.0.0.7\r\n',
    );
  });

  it.each(['99999999999', '100000000000', '179870356000123', 'order-179870356000123'])(
    'has the id %s unchanged in CSV, for programs that read it',
    (id) => {
      const [, row = ''] = formatCsv([entryWith({ id, target: { type: 'task', id }, requestId: id })]).split(
        '\r\n',
      );
      expect(row.split(',').filter((text) => text.includes(id))).toEqual([id, id, id]);
    },
  );

  it('has one JSON object in each line', () => {
    const entries = [entryWith({ reason: 'two\nlines' }), entryWith({ id: '16' })];
    const lines = formatJsonLines(entries).trimEnd().split('\n');
    expect(lines.map((line): unknown => JSON.parse(line))).toEqual(entries);
  });

  it('has the newest entries of all pages, up to a limit', async () => {
    const pages = [['5', '4'], ['3', '2'], ['1']].map((ids) => ids.map((id) => entryWith({ id })));
    const read = async (most: number) => {
      const { entries, isTruncated } = await readEntries(
        async ({ cursor = '0' }) => ({
          items: pages[Number(cursor)] ?? [],
          nextCursor: Number(cursor) < pages.length - 1 ? String(Number(cursor) + 1) : null,
        }),
        most,
      );
      return [entries.map(({ id }) => id), isTruncated];
    };
    expect(await read(9)).toEqual([['5', '4', '3', '2', '1'], false]);
    expect(await read(3)).toEqual([['5', '4', '3'], true]);
  });
});
