import { onDay } from '../day/day-workload.js';
import { openOrdinarySide, openQueuesSide, openSide, openSpool, type SideName } from '../sides/catalogue.js';
import { openPushingSide, openRestSide } from '../sides/http-sides.js';
import type { Endpoint, OpenSide } from '../sides/side.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { soak } from '../soak/soak.js';
import type { Choice } from '../variants.js';
import { emptyQueues } from './at-rest.js';
import { backlog, longThread } from './backlogs.js';
import { bulkChanges } from './bulk-changes.js';
import { comparison } from './comparison.js';
import { dayCompletions } from './day-completions.js';
import { dayQuestions } from './day-questions.js';
import { dayScans } from './day-scans.js';
import { dayUpgrade } from './day-upgrade.js';
import { everydayLoad } from './everyday-load.js';
import { distantDatabase } from './distant-database.js';
import { diskSpace } from './growth/disk-space.js';
import { largeKeyTables } from './growth/large-key-tables.js';
import { rowsRead } from './growth/rows-read.js';
import { isolation } from './isolation.js';
import { largeLines } from './large-lines.js';
import { libraries } from './libraries.js';
import { dueBacklog } from './limits/due-backlog.js';
import { keyedRates, loneTask } from './limits/key-costs.js';
import { changedLimits, lockedLimits } from './limits/limit-rows.js';
import { longestWaits } from './limits/longest-waits.js';
import { obstacles } from './limits/obstacles.js';
import { openKeyList } from './limits/open-key-list.js';
import { pausedCustomer } from './limits/paused-customer.js';
import { slowRate, waitingKeys } from './limits/rates.js';
import { customerShares, keylessShare, smallCustomer } from './limits/shared-starts.js';
import { otherTypes, takingTurns, urgentTasks } from './limits/task-types.js';
import { pushInManyQueues, requestsInManyQueues } from './many-queues.js';
import { callsInThreads, callsWithoutThreads } from './ordinary-calls.js';
import { outboxRelay } from './outbox-relay.js';
import { payloadSizes } from './payload-sizes.js';
import { payloadWorkers } from './payload-workers.js';
import { plainRequests } from './plain-requests.js';
import { queueSettings } from './queue-settings.js';
import { replicaAtRest } from './replica-at-rest.js';
import { snapshotInThreads, snapshotWithKeys } from './snapshot.js';
import { steadyLoad } from './steady-load.js';
import { freeTasks, hotThread, lapses, threads } from './throughput.js';
import type { Workload, WorkloadRun } from './workload.js';

/** A workload with a `run` that opens its side and closes it afterwards. */
const runnable = <Needed extends OpenSide>(
  workload: Workload<Needed>,
  open: (name: SideName, endpoint: Endpoint) => Promise<Needed>,
) => ({
  question: workload.question,
  answer: workload.answer,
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
  comparison: runnable(comparison, openQueuesSide),
  'payload-sizes': runnable(payloadSizes, openQueuesSide),
  'everyday-load': runnable(everydayLoad, openQueuesSide),
  'batches-in-threads': onAnySide(threads),
  'batches-without-threads': onAnySide(freeTasks),
  'single-thread': onAnySide(hotThread),
  backlog: onAnySide(backlog),
  'long-thread': onAnySide(longThread),
  lapses: onSpool(lapses),
  'bulk-changes': onSpool(bulkChanges),
  'calls-in-threads': runnable(callsInThreads, openOrdinarySide),
  'calls-without-threads': runnable(callsWithoutThreads, openOrdinarySide),
  'snapshot-in-threads': onSpool(snapshotInThreads),
  'plain-requests': runnable(plainRequests, openRestSide),
  'empty-queues': onSpool(emptyQueues),
  'replica-at-rest': onSpool(replicaAtRest),
  'distant-database': onSpool(distantDatabase),
  'rows-read': onSpool(rowsRead),
  libraries: onSpool(libraries),
  'outbox-relay': onSpool(outboxRelay),
  'large-lines': onSpool(largeLines),
  'large-payloads': onSpool(payloadWorkers),
  'requests-in-many-queues': onSpool(requestsInManyQueues),
  'settings-in-many-queues': onSpool(queueSettings({ queueCount: 64, replicas: 1 })),
  'settings-on-three-replicas': onSpool(queueSettings({ queueCount: 8, replicas: 3 })),
  'push-in-many-queues': runnable(pushInManyQueues, openPushingSide),
  'steady-load': runnable(steadyLoad, openQueuesSide),
  isolation: onSpool(isolation),
  'urgent-tasks': onSpool(urgentTasks),
  'other-types': onSpool(otherTypes),
  'taking-turns': onSpool(takingTurns),
  'longest-waits': onSpool(longestWaits),
  'locked-limits': onSpool(lockedLimits),
  'changed-limits': onSpool(changedLimits),
  'waiting-keys': onSpool(waitingKeys),
  'slow-rate': onSpool(slowRate),
  'open-key-list': onSpool(openKeyList),
  'paused-customer': onSpool(pausedCustomer),
  obstacles: onSpool(obstacles),
  'keys-on-one-replica': onSpool(keyedRates(1)),
  'keys-on-three-replicas': onSpool(keyedRates(3)),
  'lone-task': onSpool(loneTask),
  'small-customer': onSpool(smallCustomer),
  'customer-shares': onSpool(customerShares),
  'keyless-share': onSpool(keylessShare),
  'due-backlog': onSpool(dueBacklog),
  'snapshot-with-keys': onSpool(snapshotWithKeys),
  'large-key-tables': onSpool(largeKeyTables),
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
