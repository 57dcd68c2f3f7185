import { openSide, openSpool, type SideName } from '../sides/catalogue.js';
import type { Endpoint, Side } from '../sides/side.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { backlog, backlogOfThreads, longThread } from './backlogs.js';
import { hour, idle, mixed } from './latency.js';
import { threadMemory } from './memory.js';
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
const runnable = <Needed extends Side>(
  workload: Workload<Needed>,
  open: (name: SideName, endpoint: Endpoint) => Promise<Needed>,
) => ({
  title: workload.title,
  purpose: workload.purpose,
  async run(name: SideName, endpoint: Endpoint, size: number): Promise<WorkloadRun> {
    const side = await open(name, endpoint);
    try {
      return await workload.run(side, size, endpoint);
    } finally {
      await side.close();
    }
  },
});

const onAnySide = (workload: Workload) => runnable(workload, openSide);
const onSpool = (workload: Workload<SpoolSide>) => runnable(workload, openSpool);

/** Every workload, in the order of the report. */
export const workloads = {
  W1: onAnySide(threads),
  W2: onAnySide(freeTasks),
  W3: onAnySide(hotThread),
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
};

/** The name of a workload. */
export type WorkloadName = keyof typeof workloads;

/** Whether a text is the name of a workload. */
export const isWorkloadName = (text: string): text is WorkloadName => Object.hasOwn(workloads, text);
