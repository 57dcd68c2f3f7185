import { describe, expect, it } from '@jest/globals';
import { ReadyNotices } from './ready-notices.js';

const noticesOf = (...tasks) => {
  const notices = new ReadyNotices();
  for (const [type, rank] of tasks) notices.add(1, type, rank);
  return notices;
};

describe('The notices of a transaction', () => {
  it('name each type once', () => {
    const types = noticesOf(['mail', 9], ['mail', 4], [null, 7]).typesIn(1);
    expect([...types]).toEqual(['mail', null]);
  });

  it('wake nobody for the tasks that it has claimed itself', () => {
    const notices = noticesOf(['mail', 4], [undefined, 7]);
    notices.remove(1, [
      { type: 'mail', rank: 4 },
      { type: 'fax', rank: 7 },
    ]);
    expect([notices.has(1), [...notices.queueIds]]).toEqual([false, []]);
  });

  it.each([
    ['an older task', [['mail', 4]], { type: 'mail', rank: 3 }],
    ['a task of another type', [['mail', 4]], { type: 'fax', rank: 4 }],
    [
      'one of two',
      [
        ['mail', 4],
        ['mail', 4],
      ],
      { type: 'mail', rank: 4 },
    ],
  ])('stay if it has claimed %s', (_, tasks, claimed) => {
    const notices = noticesOf(...tasks);
    notices.remove(1, [claimed]);
    expect([...notices.typesIn(1)]).toEqual(['mail']);
  });
});
