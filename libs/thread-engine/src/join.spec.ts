import { expect, it } from '@jest/globals';
import { countAbandoned, isJoinBlocked, isJoinOver } from './join.js';

const none = { live: 0, dead: 0, inDlq: 0, removed: 0, deletedDead: 0 };
const terms = {
  'needs completion': { waitsForDead: true, needsCompletion: true },
  'waits only for the DLQ': { waitsForDead: true, needsCompletion: false },
  'waits for no dead task': { waitsForDead: false, needsCompletion: false },
};

it.each([
  ['needs completion', {}, 'over', 0],
  ['needs completion', { live: 1, removed: 1 }, 'open', 1],
  ['needs completion', { dead: 2, inDlq: 2 }, 'blocked', 0],
  ['needs completion', { dead: 3, inDlq: 1 }, 'blocked', 2],
  ['needs completion', { removed: 3, deletedDead: 1 }, 'blocked', 2],
  ['needs completion', { removed: 2, deletedDead: 2 }, 'over', 0],
  ['waits only for the DLQ', { dead: 2, inDlq: 2 }, 'blocked', 0],
  ['waits only for the DLQ', { dead: 1, removed: 1 }, 'over', 0],
  ['waits for no dead task', { dead: 2, inDlq: 2, removed: 1 }, 'over', 0],
  ['waits for no dead task', { live: 1 }, 'open', 0],
])('a join that %s, with the counts %j, is %s', (name, counts, state, abandoned) => {
  const join = { ...none, ...counts, ...terms[name] };
  expect([isJoinOver(join), isJoinBlocked(join), countAbandoned(join)]).toEqual([
    state === 'over',
    state === 'blocked',
    abandoned,
  ]);
});
