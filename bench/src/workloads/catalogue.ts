import { onDay } from '../day/day-workload.js';
import type { Section } from '../sections.js';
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
import { libraries } from './libraries.js';
import { libraryInManyQueues, pushInManyQueues, requestsInManyQueues } from './many-queues.js';
import { maxLive } from './max-live.js';
import { threadMemory } from './memory.js';
import { callsInThreads, callsWithoutThreads, restCalls } from './ordinary-calls.js';
import { plainRequests, postToHandler } from './plain-http.js';
import { snapshotInOneThread, snapshotInThreads, snapshotWithoutThreads } from './snapshot.js';
import { steadyLoad } from './steady-load.js';
import {
  failures,
  freeTasks,
  hotThread,
  lapses,
  pushed,
  replicas,
  saturatedKey,
  singles,
  threads,
} from './throughput.js';
import type { Workload, WorkloadRun } from './workload.js';

/** A workload with a `run` that opens its side and closes it afterwards. */
const runnable = <Needed extends OpenSide>(
  workload: Workload<Needed>,
  open: (name: SideName, endpoint: Endpoint) => Promise<Needed>,
  section: Section = 'Latency, backlogs, failures and push',
) => ({
  section,
  title: workload.title,
  purpose: workload.purpose,
  isAboutCosts: workload.isAboutCosts,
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

const onAnySide = (workload: Workload, section?: Section) => runnable(workload, openSide, section);
const onSpool = (workload: Workload<SpoolSide>, section?: Section) => runnable(workload, openSpool, section);

/** Every workload by its id. */
export const workloads = {
  W1: onAnySide(threads, 'Batches and a single thread'),
  W2: onAnySide(freeTasks, 'Batches and a single thread'),
  W3: onAnySide(hotThread, 'Batches and a single thread'),
  W4: onSpool(mixed),
  'W4-idle': onSpool(idle),
  'W4-hour': onSpool(hour),
  W5: onAnySide(backlog),
  'W5-threads': onAnySide(backlogOfThreads),
  W6: onAnySide(longThread),
  W7: onSpool(failures),
  W8: onAnySide(singles),
  W9: onSpool(saturatedKey),
  W10: onSpool(replicas),
  W11: onSpool(lapses),
  W12: onSpool(threadMemory),
  W13: onSpool(pushed),
  W14: runnable(callsInThreads, openOrdinarySide, 'Ordinary calls'),
  W15: runnable(callsWithoutThreads, openOrdinarySide, 'Ordinary calls'),
  W16: onSpool(restCalls, 'Ordinary calls'),
  W17: onSpool(snapshotInThreads, 'Under an open snapshot'),
  W18: onSpool(snapshotWithoutThreads, 'Under an open snapshot'),
  W19: onSpool(snapshotInOneThread, 'Under an open snapshot'),
  W20: onSpool(largeJoin, 'Batches and a single thread'),
  W21: runnable(plainRequests, openRestSide, 'Plain HTTP'),
  W22: runnable(postToHandler, openPushingSide, 'Plain HTTP'),
  W23: onSpool(emptyQueues, 'At rest'),
  W24: onSpool(delayedQueues, 'At rest'),
  W25: onSpool(limitedQueues, 'At rest'),
  W26: onSpool(libraries, 'Node, Java and Python'),
  W27: onSpool(erasure),
  W28: onSpool(maxLive),
  W29: onSpool(requestsInManyQueues(1), 'Many queues'),
  W30: onSpool(requestsInManyQueues(3), 'Many queues'),
  W31: runnable(pushInManyQueues, openPushingSide, 'Many queues'),
  W32: runnable(steadyLoad(3), openQueuesSide, 'Many queues'),
  W33: runnable(steadyLoad(1), openQueuesSide, 'Many queues'),
  W34: onSpool(isolation(1), 'Many queues'),
  W35: onSpool(isolation(3), 'Many queues'),
  W36: runnable(libraryInManyQueues, openQueuesSide, 'Many queues'),
  W37: onSpool(largeKeyTables),
  W38: onSpool(sharedRetention),
  W39: onSpool(diskSpace),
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
