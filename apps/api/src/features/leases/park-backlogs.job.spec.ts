import { expect, it } from '@jest/globals';
import { ReplicaCache } from '../../core/replica/replica-cache.js';
import { currentTraces, inTraces } from '../../telemetry/tracing.js';
import { ParkBacklogs } from './park-backlogs.job.js';

it('The job park-backlogs starts outside the trace of the claim that has met a backlog', () => {
  const cache = new ReplicaCache();
  const starts = [];
  new ParkBacklogs({ cache }).listenForWork(() => starts.push(currentTraces()));
  const trace = { traceId: '1'.repeat(32), spanId: '2'.repeat(16), traceFlags: 1 };
  inTraces([trace], () => cache.noteBacklog(1));
  expect(starts).toEqual([[]]);
});
