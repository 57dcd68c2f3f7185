import { expect, it } from '@jest/globals';
import { namesOfError } from './error-text.js';

it.each([
  [undefined, ['Disk full']],
  ['403 Forbidden', ['403 Forbidden', 'For example: Disk full']],
  ['(403)', ['For example: Disk full', '(403)']],
  ['Command failed: convert a.png', ['For example: Disk full', 'Command failed: convert a.png']],
])('names an error whose tasks share %j', (sharedText, names) => {
  expect(namesOfError('Disk full', sharedText)).toEqual(names);
});
