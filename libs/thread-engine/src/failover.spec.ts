import { describe, expect, it } from '@jest/globals';
import { changeTo, firstIdAfterLoss, mayBeBlip, standingOf } from './failover.js';

const primary = (text) => (text === null ? null : { server: text[0], term: Number(text.slice(1)) });
const seen = (server, stored, more = {}) => ({
  server,
  stored: primary(stored),
  isWritable: true,
  lacksCommit: false,
  ...more,
});

describe('The standing of a server', () => {
  it.each([
    ['its own primary', 'A2', seen('A', 'A2'), 'current'],
    ['its own primary, fenced', 'A2', seen('A', 'A2', { isWritable: false }), 'current'],
    ['its own primary after a crash that lost commits', 'A2', seen('A', 'A2', { lacksCommit: true }), 'new'],
    ['its own primary, restored from an earlier term', 'A2', seen('A', 'A1'), 'new'],
    ['its own primary, restored from before the first term', 'A1', seen('A', null), 'new'],
    ['its own primary, where another replica has raised', 'A2', seen('A', 'A3'), 'new'],
    ['its own primary, which has followed another one', 'A2', seen('A', 'B2'), 'new'],
    ['a standby', 'A2', seen('B', 'A2', { isWritable: false }), 'read-only'],
    [
      'a lagging member of its group',
      'A2',
      seen('A', 'A2', { isWritable: false, lacksCommit: true }),
      'read-only',
    ],
    ['a promoted standby', 'A2', seen('B', 'A2'), 'new'],
    ['a promoted standby without the stored primary', 'A1', seen('B', null), 'new'],
    ['a server that another replica has changed to', 'A2', seen('B', 'B3'), 'new'],
    ['the former primary, which has not followed', 'B2', seen('A', 'A1'), 'stale'],
    ['a rival of the same term', 'B2', seen('C', 'C2'), 'stale'],
    ['the former primary, which has followed', 'B2', seen('A', 'B2'), 'new'],
    ['the first server of a replica', null, seen('A', 'A1'), 'new'],
  ])('%s', (_, own, server, standing) => {
    expect(standingOf(primary(own), server)).toBe(standing);
  });
});

describe('A new server may be a blip of the address', () => {
  it.each([
    ['a writable standby', 'A2', seen('B', 'A2'), false, true],
    ['a writable standby without the stored primary', 'A1', seen('B', null), false, true],
    ['the successor of a fenced primary', 'A2', seen('B', 'A2'), true, false],
    ['a server that another replica has changed to', 'A2', seen('B', 'B3'), false, false],
    ['its own primary after a crash', 'A2', seen('A', 'A2', { lacksCommit: true }), false, false],
    ['its own primary, restored from before the first term', 'A1', seen('A', null), false, false],
    ['a writable standby at a start', null, seen('B', 'A2'), false, true],
    ['the primary at a start', null, seen('A', 'A2'), false, false],
    ['a new database', null, seen('A', null), false, false],
  ])('%s', (_, own, server, ...[isOwnReadOnly, expected]) => {
    expect(mayBeBlip(primary(own), server, isOwnReadOnly)).toBe(expected);
  });
});

describe('A change of server', () => {
  it.each([
    [null, seen('A', null), 'first', 'A1'],
    [null, seen('A', 'A4'), 'join', 'A4'],
    [null, seen('B', 'A4'), 'raise', 'B5'],
    ['A1', seen('B', null), 'raise', 'B2'],
    ['A2', seen('B', 'A2'), 'raise', 'B3'],
    ['A2', seen('B', 'B3', { lacksCommit: true }), 'join', 'B3'],
    ['A2', seen('A', 'A2', { lacksCommit: true }), 'raise', 'A3'],
    ['B5', seen('A', 'A1'), 'raise', 'A6'],
    ['A1', seen('A', 'B2'), 'raise', 'A3'],
  ])('from %s to %j is a %s', (own, server, kind, next) => {
    expect(changeTo(primary(own), server)).toEqual({ kind, primary: primary(next) });
  });
});

it('the first id after a loss follows the clock, unless ids are ahead of the clock', () => {
  expect(firstIdAfterLoss(5n, 1_800_000_000_000)).toBe(180_000_000_000_000n);
  expect(firstIdAfterLoss(100_000n, 1_000)).toBe(1_000_000_100_000n);
  expect(firstIdAfterLoss(180_000_000_000_000n, 1_000)).toBe(181_000_000_000_000n);
});
