import { expect, it } from '@jest/globals';
import { LongBacklogs } from '../../core/replica/long-backlogs.js';
import { currentTraces, inTraces } from '../../telemetry/tracing.js';
import { ParkBacklogs } from './park-backlogs.job.js';

it('The job park-backlogs starts outside the trace of the claim that has met a backlog', () => {
  const longBacklogs = new LongBacklogs();
  const starts = [];
  new ParkBacklogs({ cache: { longBacklogs } }).listenForWork(() => starts.push(currentTraces()));
  const trace = { traceId: '1'.repeat(32), spanId: '2'.repeat(16), traceFlags: 1 };
  inTraces([trace], () => longBacklogs.note(1, ['paused'], { rank: 1, id: '1' }));
  expect(starts).toEqual([[]]);
});
