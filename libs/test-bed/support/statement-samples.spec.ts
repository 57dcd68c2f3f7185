import { expect, it } from '@jest/globals';
import { isPreferred, rankSample } from './statement-samples.js';

const rank = (parameters) => rankSample({ text: 'SELECT ?', parameters });
const key = (digit: string) => ({ bytes: digit.repeat(32) });

it.each([
  ['a value to null', [9], [null]],
  ['an id to zero', [[4]], [[0]]],
  ['a list of one to an empty list', ['[4]'], ['[]']],
  ['a list of two to a list of one', [['8', '9']], [['1']]],
  ['a list of two to a longer one', ['[8,9]'], ['[1,2,3]']],
  ['the lower id', ['9'], ['10']],
  ['the lower id, whatever the clock', [{ time: 2 }, 1], [{ time: 1 }, 2]],
  ['the lower id, whatever the key', [key('f'), 1], [key('8'), 2]],
  ['the lower id, whatever the number in a name', ['queue-70', 1], ['queue-6', 2]],
  ['the key of a thread to a slot', [key('8')], [key('0')]],
  ['the earlier time', [key('f'), { time: 9 }], [key('8'), { time: 10 }]],
  ['one of two texts that only look like lists', ['[urgent] 1'], ['[urgent] 2']],
])('prefers %s, in either order', (_what, better, worse) => {
  expect([isPreferred(rank(better), rank(worse)), isPreferred(rank(worse), rank(better))]).toEqual([
    true,
    false,
  ]);
});
