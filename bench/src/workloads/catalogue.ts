import { onDay } from '../day/day-workload.js';
import { openOrdinarySide, openQueuesSide, openSide, openSpool, type SideName } from '../sides/catalogue.js';
import { openPushingSide, openRestSide } from '../sides/http-sides.js';
import type { Endpoint, OpenSide } from '../sides/side.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { soak } from '../soak/soak.js';
import type { Choice } from '../variants.js';
import { delayedQueues, emptyQueues, limitedQueues } from './at-rest.js';
import { backlog, backlogOfThreads, longThread } from './backlogs.js';
import { dayCompletions } from './day-completions.js';
import { dayQuestions } from './day-questions.js';
import { dayScans } from './day-scans.js';
import { dayUpgrade } from './day-upgrade.js';
import { erasure } from './erasure.js';
import { diskSpace } from './growth/disk-space.js';
import { largeKeyTables } from './growth/large-key-tables.js';
import { sharedRetention } from './growth/shared-retention.js';
import { isolation } from './isolation.js';
import { largeJoin } from './join.js';
import { hour, idle, mixed } from './latency.js';
import { largePayloads } from './large-payloads.js';
import { libraries } from './libraries.js';
import { libraryInManyQueues, pushInManyQueues, requestsInManyQueues } from './many-queues.js';
import { maxLive } from './max-live.js';
import { threadMemory } from './memory.js';
import { callsInThreads, callsWithoutThreads } from './ordinary-calls.js';
import { postToHandler } from './plain-http.js';
import { plainRequests } from './plain-requests.js';
import { queueSettings } from './queue-settings.js';
import { snapshotInOneThread, snapshotInThreads, snapshotWithoutThreads } from './snapshot.js';
import { steadyLoad, steadyLoadWithLimits } from './steady-load.js';
import {
  failures,
  freeTasks,
  hotThread,
  lapses,
  pushed,
  replicas,
  saturatedKey,
  threads,
} from './throughput.js';
import type { Workload, WorkloadRun } from './workload.js';

/** A workload with a `run` that opens its side and closes it afterwards. */
const runnable = <Needed extends OpenSide>(
  workload: Workload<Needed>,
  open: (name: SideName, endpoint: Endpoint) => Promise<Needed>,
) => ({
  title: workload.title,
  purpose: workload.purpose,
  variants: (workload.variants ?? []).map(String),
  async run(name: SideName, endpoint: Endpoint, size: number, choice: Choice): Promise<WorkloadRun> {
    const side = await open(name, endpoint);
    try {
      return await workload.run(side, size, endpoint, choice);
    } finally {
      await side.close();
    }
  },
});

const onAnySide = (workload: Workload) => runnable(workload, openSide);
const onSpool = (workload: Workload<SpoolSide>) => runnable(workload, openSpool);

/** Every workload by its name. */
export const workloads = {
  'batches-in-threads': onAnySide(threads),
  'batches-without-threads': onAnySide(freeTasks),
  'single-thread': onAnySide(hotThread),
  latency: onSpool(mixed),
  'wake-up': onSpool(idle),
  hour: onSpool(hour),
  backlog: onAnySide(backlog),
  'backlog-of-threads': onAnySide(backlogOfThreads),
  'long-thread': onAnySide(longThread),
  failures: onSpool(failures),
  'saturated-key': onSpool(saturatedKey),
  replicas: onSpool(replicas),
  lapses: onSpool(lapses),
  'thread-memory': onSpool(threadMemory),
  push: onSpool(pushed),
  'calls-in-threads': runnable(callsInThreads, openOrdinarySide),
  'calls-without-threads': runnable(callsWithoutThreads, openOrdinarySide),
  'snapshot-in-threads': onSpool(snapshotInThreads),
  'snapshot-without-threads': onSpool(snapshotWithoutThreads),
  'snapshot-in-one-thread': onSpool(snapshotInOneThread),
  join: onSpool(largeJoin),
  'plain-requests': runnable(plainRequests, async (name, endpoint) =>
    name.startsWith('plain-sql') ? await openSide(name, endpoint) : await openRestSide(name, endpoint),
  ),
  'post-to-handler': runnable(postToHandler, openPushingSide),
  'empty-queues': onSpool(emptyQueues),
  'delayed-queues': onSpool(delayedQueues),
  'limited-queues': onSpool(limitedQueues),
  libraries: onSpool(libraries),
  erasure: onSpool(erasure),
  'max-live': onSpool(maxLive),
  'requests-in-many-queues': onSpool(requestsInManyQueues(1)),
  'requests-on-three-replicas': onSpool(requestsInManyQueues(3)),
  'settings-in-many-queues': onSpool(queueSettings({ queueCount: 64, replicas: 1 })),
  'settings-on-three-replicas': onSpool(queueSettings({ queueCount: 8, replicas: 3 })),
  'large-payloads': onSpool(largePayloads),
  'push-in-many-queues': runnable(pushInManyQueues, openPushingSide),
  'steady-load': runnable(steadyLoad(3), openQueuesSide),
  'steady-load-on-one-replica': runnable(steadyLoad(1), openQueuesSide),
  'steady-load-with-limits': onSpool(steadyLoadWithLimits),
  isolation: onSpool(isolation(1)),
  'isolation-on-three-replicas': onSpool(isolation(3)),
  'library-in-many-queues': runnable(libraryInManyQueues, openQueuesSide),
  'large-key-tables': onSpool(largeKeyTables),
  'shared-retention': onSpool(sharedRetention),
  'disk-space': onSpool(diskSpace),
  day: onDay(dayQuestions),
  'day-completions': onDay(dayCompletions),
  'day-scans': onDay(dayScans),
  'day-upgrade': onDay(dayUpgrade),
  soak: onSpool(soak),
};

/** The name of a workload. */
export type WorkloadName = keyof typeof workloads;

/** Whether a text is the name of a workload. */
export const isWorkloadName = (text: string): text is WorkloadName => Object.hasOwn(workloads, text);
