import { setTimeout as pause } from 'node:timers/promises';
import { type DeadEntries, leaveDeadEntries } from './dead-entries.js';
import { earlyQueue, EarlyTasks } from './early-tasks.js';
import { injectAll, internalErrors, skipped } from './fault-stages.js';
import { type Fault, type FaultTarget, killedReplica } from './faults.js';
import { countEntries, type Finding } from '../history.js';
import { HotTraffic } from '../traffic/hot-traffic.js';
import type { Installation } from '../installation.js';
import { LimitedTraffic } from '../traffic/limited-traffic.js';
import { awaitBookmarks, judgeBookmarks, underSnapshot } from './open-snapshot.js';
import { Random } from '../random.js';
import type { Stage, StageContext, StageResult } from '../stage.js';
import { denseTraffic } from '../traffic/traffic-plan.js';
import { checkTraffic, Traffic } from '../traffic/traffic.js';

/** A part lasts longer than a replica may overlook a task, also after a kill. */
const minPartMs = 10_000;
const drainMs = 30_000;
const slowQueues = ['plain', 'fair', 'slots', earlyQueue, 'hot-slots', 'hot-rate'];

/** The three parts run in turn, so that each has bookmarks of its own to show, and the machine is not overloaded. */
class Parts {
  readonly shortfalls: string[] = [];

  constructor(
    private readonly installation: Installation,
    private readonly random: Random,
    private readonly partMs: number,
    private readonly deadEntries: DeadEntries,
  ) {}

  /** This part comes first, because its checker explains every call of the history. */
  async everyCall(): Promise<StageResult> {
    const { installation } = this;
    const traffic = new Traffic(installation, this.random.fork(), denseTraffic);
    await traffic.prepare();
    const unused = await this.run('the usual traffic', [traffic], [killedReplica]);
    return await checkTraffic(installation, [...unused, ...(await traffic.drain())]);
  }

  async limitsAndEarlyTasks(): Promise<Omit<StageResult, 'counts'>> {
    const { installation } = this;
    const limited = new LimitedTraffic(installation, this.random.fork());
    const early = new EarlyTasks(installation, this.random.fork());
    await Promise.all([limited.prepare(), early.prepare()]);
    const unused = await this.run('the limits and early tasks', [limited, early], []);
    const findings: Finding[] = [...unused, ...early.findings, ...(await limited.check(drainMs))];
    return { findings, notes: [early.summary, limited.summary] };
  }

  async hotThreads(keep: StageContext['keep']): Promise<Omit<StageResult, 'counts'>> {
    const traffic = new HotTraffic(this.installation, this.random.fork());
    keep('leases', traffic.records.leases);
    keep('stops', traffic.stops);
    await traffic.prepare();
    const unused = await this.run('the hot threads', [traffic], [killedReplica]);
    return { findings: [...unused, ...(await traffic.check(drainMs))], notes: [traffic.summary] };
  }

  /** The time and the faults of a part begin when every replica reads from bookmarks. */
  private async run(
    part: string,
    workloads: readonly Pick<Traffic, 'runWhile'>[],
    faults: readonly Fault<FaultTarget>[],
  ): Promise<readonly Finding[]> {
    const { installation, random } = this;
    const conduct = async (): Promise<readonly Finding[]> => {
      const { findings, shortfalls } = judgeBookmarks(
        await awaitBookmarks(installation),
        part,
        this.deadEntries,
      );
      this.shortfalls.push(...shortfalls);
      const untilMs = performance.now() + this.partMs;
      await Promise.all([injectAll(faults, { installation, random }, untilMs), pause(this.partMs)]);
      return findings;
    };
    let isOver = false;
    const [findings] = await Promise.all([
      conduct().finally(() => (isOver = true)),
      ...workloads.map((traffic) => traffic.runWhile(() => !isOver)),
    ]);
    return findings;
  }
}

/** Replicas that start their reads at bookmarks, because an open snapshot has made reads from the start slow. */
export const snapshotStage: Stage = {
  name: 'open-snapshot',
  description:
    'A snapshot stays open, so that replicas read from bookmarks: every kind of call, limits, early tasks and hot threads, while replicas are killed.',
  weight: 3,
  minMs: 50_000,
  minOperations: 900,
  async run(context) {
    if (context.kind === 'oceanbase') return skipped('bookmarks are for the dead index entries of InnoDB');
    const installation = await context.open();
    return await underSnapshot(installation, async () => {
      const deadEntries = await leaveDeadEntries(installation, slowQueues);
      const partMs = Math.max(minPartMs, (context.deadlineMs - performance.now()) / 3);
      const parts = new Parts(installation, new Random(context.seed), partMs, deadEntries);
      const usual = await parts.everyCall();
      const others = [await parts.limitsAndEarlyTasks(), await parts.hotThreads(context.keep)];
      return {
        counts: { ...usual.counts, ...countEntries(installation.recorder.entries) },
        findings: [
          ...[usual, ...others].flatMap(({ findings }) => findings),
          ...internalErrors(installation),
        ],
        shortfalls: parts.shortfalls,
        notes: [
          `The quickest read from the start took ${deadEntries.summary}.`,
          ...others.flatMap(({ notes = [] }) => notes),
        ],
      };
    });
  },
};
