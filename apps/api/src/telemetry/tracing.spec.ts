import { describe, expect, it } from '@jest/globals';
import { newTask } from '@spool/contracts';
import { withTraceparent } from './tracing.js';

const traceId = 'a1'.repeat(16);
const spanId = 'b2'.repeat(8);
const valid = `00-${traceId}-${spanId}-01`;
const withoutSpan = [
  `00-${'0'.repeat(32)}-${spanId}-01`,
  `00-${traceId}-${'0'.repeat(16)}-01`,
  `ff-${traceId}-${spanId}-01`,
];

const traceparentOf = (header: string | undefined, field?: string): string | undefined =>
  withTraceparent({ traceparent: header }, [newTask.parse({ payload: null, traceparent: field })])[0]
    ?.traceparent;

describe('The traceparent of a new task', () => {
  it('is its own, or else that of the request', () => {
    const own = `00-${'c3'.repeat(16)}-${spanId}-00`;
    expect([traceparentOf(valid, own), traceparentOf(valid)]).toEqual([own, valid]);
  });

  it.each([
    ...withoutSpan,
    valid.toUpperCase(),
    `${valid}-more`,
    `${valid}, ${valid}`,
    `01${valid.slice(2)}x`,
    '',
  ])('does not come from the header %j', (header) => {
    expect(traceparentOf(header)).toBeUndefined();
  });

  it.each(withoutSpan)('counts as absent when it is %s', (field) => {
    expect([traceparentOf(undefined, field), traceparentOf(valid, field)]).toEqual([undefined, valid]);
  });

  it('has the known fields of the header of a later version', () => {
    expect(traceparentOf(`cc-${traceId}-${spanId}-09-more-fields`)).toBe(valid);
  });
});
