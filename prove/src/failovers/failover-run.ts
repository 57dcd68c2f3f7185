import { setTimeout as pause } from 'node:timers/promises';
import { MysqlPair } from '@spool/test-bed/mysql-pair.js';
import { checkFailover, type Period } from '../checker/failover-checks.js';
import { FailoverTraffic } from './failover-traffic.js';
import { longestGap } from '../faults/fault-stages.js';
import type { Finding } from '../history.js';
import type { Installation } from '../installation.js';
import { Random } from '../random.js';
import type { Outage, StageContext, StageResult } from '../stage.js';

/** The default, which the test bed would otherwise shorten. */
const leaseGraceMs = 30_000;
/** A lease that no worker knows of blocks its thread until three graces have passed, and then its task backs off. */
export const lapseWithinMs = 3 * leaseGraceMs + 30_000;
const warmUpMs = 3_000;
const pollMs = 250;

/** Something that happens to a pair of servers under traffic. */
export interface Failover {
  /** For the table of faults in the report. */
  readonly fault: string;
  inject(run: FailoverRun): Promise<void>;
}

/** Two replicas with real workers on a pair of MySQL servers, and what a failover has found there. */
export class FailoverRun {
  readonly lostPeriods: Period[] = [];
  readonly splitPeriods: Period[] = [];
  readonly findings: Finding[] = [];

  constructor(
    readonly pair: MysqlPair,
    readonly installation: Installation,
    readonly traffic: FailoverTraffic,
  ) {}

  expect(isMet: boolean, rule: string, otherwise: string): void {
    if (!isMet) this.findings.push({ rule, text: otherwise });
  }

  /** Waits for a condition, which is not met while it throws. After a finding the run goes on, to show what follows. */
  async expectWithin(
    timeoutMs: number,
    isMet: () => Promise<boolean> | boolean,
    rule: string,
    otherwise: string,
  ): Promise<void> {
    let cause = '';
    for (
      const deadlineMs = performance.now() + timeoutMs;
      performance.now() < deadlineMs;
      await pause(pollMs)
    )
      try {
        if (await isMet()) return;
        cause = '';
      } catch (error) {
        cause = ` (${String(error)})`;
      }
    this.findings.push({ rule, text: `${otherwise} within ${timeoutMs / 1_000} s${cause}` });
  }

  /** Waits until both replicas confirm new tasks. */
  async expectWrites(timeoutMs: number): Promise<void> {
    const sinceMs = performance.now();
    const isMet = (): boolean => this.traffic.isConfirmingSince(sinceMs);
    await this.expectWithin(timeoutMs, isMet, 'unavailable', 'not every producer had a new task confirmed');
  }

  /** Waits until every thread has run a new task. */
  async expectProgress(): Promise<void> {
    const sinceMs = performance.now();
    const isMet = (): boolean => this.traffic.isAdvancingSince(sinceMs);
    await this.expectWithin(lapseWithinMs, isMet, 'stuck', 'not every thread ran a new task');
  }

  /** Whether a replica shows the operator that commits were lost. */
  async showsLoss(index: number): Promise<boolean> {
    const { items } = await this.traffic.clientOf(index).problems.list();
    return items.some(({ kind }) => kind === 'lost-commits');
  }
}

const outageOf = (fault: string, { enqueues, runs }: FailoverTraffic, period: Period): Outage => {
  const gapOf = (records: readonly Period[]): number => {
    const ends = records.map(({ untilMs }) => untilMs);
    return longestGap([period.fromMs, ...ends.filter((atMs) => atMs > period.fromMs), period.untilMs]);
  };
  return {
    fault,
    unavailableMs: gapOf(enqueues.filter(({ id }) => id !== null)),
    untilPromotedMs: gapOf(runs),
  };
};

const injectAndDrain = async (failover: Failover, run: FailoverRun): Promise<Outage> => {
  const { traffic } = run;
  await traffic.start();
  await run.expectProgress();
  await pause(warmUpMs);
  const fromMs = performance.now();
  await failover.inject(run);
  await run.expectProgress();
  const outage = outageOf(failover.fault, traffic, { fromMs, untilMs: performance.now() });
  await traffic.stopProducers();
  await run.expectWithin(lapseWithinMs, () => traffic.isDrained(), 'stuck', 'the queue was not drained');
  if (run.lostPeriods.length === 0)
    for (const index of run.installation.indexes)
      run.expect(!(await run.showsLoss(index)), 'problem', 'a loss is shown, but none happened');
  return outage;
};

/** Starts a pair and an installation, runs traffic through a failover, and checks what the clients saw. */
export const runFailover = async (
  failover: Failover,
  { open, onClose, keep, seed }: Pick<StageContext, 'open' | 'onClose' | 'keep' | 'seed'>,
): Promise<StageResult> => {
  const pair = await MysqlPair.start();
  onClose(() => pair.close());
  const environment = { SPOOL_LEASE_GRACE_MS: String(leaseGraceMs), SPOOL_LOG_LEVEL: 'warn' };
  const installation = await open({ rootUrl: pair.rootUrl, replicas: 2, environment });
  const traffic = new FailoverTraffic(installation, new Random(seed));
  const run = new FailoverRun(pair, installation, traffic);
  const { enqueues, runs, troubles } = traffic;
  const records = { enqueues, runs, lostPeriods: run.lostPeriods, splitPeriods: run.splitPeriods };
  for (const [title, list] of Object.entries({ ...records, troubles })) keep(title, list);
  let outage: Outage;
  try {
    outage = await injectAndDrain(failover, run);
  } finally {
    await traffic.stop();
  }
  return {
    counts: traffic.counts,
    findings: [...checkFailover(records), ...run.findings],
    outages: [outage],
    notes: [
      `${outage.fault}: no response for ${outage.unavailableMs} ms, no progress of a thread for ${outage.untilPromotedMs} ms`,
    ],
  };
};
