import { setTimeout as pause } from 'node:timers/promises';
import { NetworkProxy } from '@spool/test-bed/database-proxies.js';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { findGaleraPrograms, GaleraCluster } from '@spool/test-bed/galera.js';
import { findClockEnvironment, findProgram, SmallDisk } from '@spool/test-bed/machine.js';
import { createConnection } from 'mysql2/promise';
import {
  clientFaults,
  clusterFaults,
  cutEitherSide,
  databaseFaults,
  type Fault,
  type FaultTarget,
  fewHangUps,
  killedDatabase,
  killedReplica,
  networkFaults,
  replicaFaults,
  stoppedReplica,
} from './faults.js';
import { countEntries, type Entry, type Finding, nowMs } from '../history.js';
import { HotTraffic } from '../traffic/hot-traffic.js';
import type { Installation, InstallationOptions } from '../installation.js';
import { BreakerTraffic, LimitedTraffic } from '../traffic/limited-traffic.js';
import { OverrideTraffic } from '../traffic/override-traffic.js';
import { purgeWhile } from '../traffic/purges.js';
import { pushEnvironment, PushTraffic } from '../traffic/push-traffic.js';
import { Random } from '../random.js';
import { goesOn, type Outage, type Stage, type StageContext, type StageResult } from '../stage.js';
import { crowdedTraffic, denseTraffic, type TrafficPlan } from '../traffic/traffic-plan.js';
import { checkTraffic, Traffic } from '../traffic/traffic.js';

/** The time from the start of a fault to the start of the next. */
interface FaultTimes {
  readonly fault: string;
  readonly fromMs: number;
  readonly untilMs: number;
}

const promotesInThread = ({ response }: Entry): boolean =>
  response !== null &&
  (response.results.some(({ promoted }) => promoted !== undefined) ||
    response.claimed.some(({ threadId }) => threadId !== null));

/** The longest time between two consecutive moments. */
export const longestGap = (moments: readonly number[]): number =>
  Math.round(Math.max(...moments.slice(1).map((moment, index) => moment - (moments[index] ?? moment))));

/** The longest times without a response and without progress of a thread during each fault. */
export const outagesOf = (entries: readonly Entry[], faults: readonly FaultTimes[]): Outage[] => {
  const answered = entries
    .filter(({ status }) => status === 'answered')
    .toSorted((left, right) => left.endedAtMs - right.endedAtMs);
  return faults.map(({ fault, fromMs, untilMs }) => {
    const during = answered.filter(({ endedAtMs }) => endedAtMs > fromMs && endedAtMs <= untilMs);
    const gapOf = (some: readonly Entry[]): number =>
      longestGap([fromMs, ...some.map(({ endedAtMs }) => endedAtMs), untilMs]);
    return {
      fault,
      unavailableMs: gapOf(during),
      untilPromotedMs: gapOf(during.filter((entry) => promotesInThread(entry))),
    };
  });
};

/** The result of a stage that cannot run on this machine. It is not a finding. */
export const skipped = (reason: unknown): StageResult => ({
  counts: {},
  isSkipped: true,
  findings: [],
  notes: [`not run: ${reason instanceof Error ? reason.message : String(reason)}`],
});

/** Runs a stage with programs or files of this machine; skips it if they are missing. */
const withPrerequisites = async <Found>(
  find: () => Promise<Found>,
  run: (found: Found) => Promise<StageResult>,
): Promise<StageResult> => {
  let found: Found;
  try {
    found = await find();
  } catch (error) {
    return skipped(error);
  }
  return await run(found);
};

/** A stage with faults must have made at least this many calls to have shown anything. */
const minOperations = 300;

/** The time without a fault before each fault. */
const quietMs = 2_000;
const recoveryMs = 30_000;

/** Waits until every replica is ready. */
const untilReady = async (installation: Installation): Promise<void> => {
  const deadlineMs = performance.now() + recoveryMs;
  for (let index = 0; index < installation.indexes.length;) {
    const response = await fetch(`${installation.urlOf(index)}/health/ready`).catch(() => null);
    if (response?.status === 200) index += 1;
    else if (performance.now() > deadlineMs)
      throw new Error(`Replica ${index + 1} did not recover within 30 s.`);
    else await pause(50);
  }
};

/** Injects one fault after another: each once, and again while there is time. */
export const injectAll = async <Of extends FaultTarget>(
  faults: readonly Fault<Of>[],
  context: Of,
  deadlineMs: number,
): Promise<FaultTimes[]> => {
  const started: { fault: string; fromMs: number }[] = [];
  const hasTimeFor = ({ durationMs }: Fault<Of>): boolean =>
    performance.now() + quietMs + durationMs < deadlineMs;
  for (let turn = 0; ; turn += 1) {
    const fault = faults[turn % faults.length];
    if (fault === undefined || (turn >= faults.length && !hasTimeFor(fault))) break;
    await pause(quietMs);
    started.push({ fault: fault.name, fromMs: nowMs() });
    const injectAndRecover = async (): Promise<void> => {
      await fault.inject(context);
      await untilReady(context.installation);
    };
    if (fault.stallsNothing === true) await injectAndRecover();
    else await context.installation.recorder.unanswered.excuseDuring(injectAndRecover);
  }
  return started.map((one, index) => ({ ...one, untilMs: started[index + 1]?.fromMs ?? nowMs() }));
};

const privileges = 'SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, INDEX, REFERENCES';

/** Creates an account with only the privileges that Spool needs, because root may write to a read-only server. */
const createAccount = async (rootUrl: string): Promise<string> => {
  const connection = await createConnection({ uri: rootUrl });
  try {
    await connection.query("CREATE USER 'spool'@'%' IDENTIFIED BY 'spool'");
    await connection.query(`GRANT ${privileges} ON *.* TO 'spool'@'%'`);
  } finally {
    await connection.end();
  }
  const url = new URL(rootUrl);
  url.username = 'spool';
  url.password = 'spool';
  return url.href;
};

/** Options of a stage with faults. */
interface FaultOptions {
  readonly installation?: InstallationOptions;
  /** The directory of the server's data. */
  readonly directory?: string;
  readonly plan?: TrafficPlan;
}

/** Runs traffic with faults on an installation with its own database server, and checks the history. */
const runWithFaults = async (
  context: StageContext,
  faults: readonly Fault[],
  options: FaultOptions = {},
): Promise<StageResult> => {
  const { open, onClose, seed, kind } = context;
  const random = new Random(seed);
  const server = await DatabaseServer.start(kind, options.directory);
  onClose(() => server.close());
  const network = await NetworkProxy.start(await createAccount(server.rootUrl));
  onClose(() => network.close());
  const installation = await open({ ...options.installation, rootUrl: network.url, withProxies: true });
  const target = { installation, server, network, random: random.fork() };
  return await runTrafficWithFaults(target, faults, context, options.plan);
};

/** The service responds to database failures with 503, so a 500 is a bug of the service. */
export const internalErrors = ({ recorder }: Installation): Finding[] => {
  const count = recorder.entries.filter(({ reason }) => reason?.startsWith('500') === true).length;
  return count === 0 ? [] : [{ rule: '500', text: `${count} calls were answered 500` }];
};

/** Runs traffic on an installation while faults are injected, and checks the history. */
const runTrafficWithFaults = async <Of extends FaultTarget>(
  target: Of,
  faults: readonly Fault<Of>[],
  { deadlineMs, log }: Pick<StageContext, 'deadlineMs' | 'log'>,
  plan = denseTraffic,
): Promise<StageResult> => {
  const { installation, random } = target;
  const traffic = new Traffic(installation, random.fork(), plan);
  await traffic.prepare();
  let isOver = false;
  const injecting = injectAll(faults, target, deadlineMs).finally(() => (isOver = true));
  const { entries } = installation.recorder;
  const going = traffic.runWhile(() => !isOver || goesOn({ minOperations }, { deadlineMs }, entries.length));
  const [times] = await Promise.all([injecting, going]);
  await untilReady(installation);
  const checked = await checkTraffic(installation, await traffic.drain());
  const outages = outagesOf(installation.recorder.entries, times);
  for (const { fault, unavailableMs, untilPromotedMs } of outages)
    log(`  ${fault}: no response for ${unavailableMs} ms, no progress of a thread for ${untilPromotedMs} ms`);
  const findings = [...checked.findings, ...internalErrors(installation)];
  return { ...checked, findings, outages, notes: traffic.notes };
};

const faultStage = (
  faults: readonly Fault[],
  { plan = denseTraffic, ...of }: Omit<Stage, 'run' | 'minOperations'> & Pick<FaultOptions, 'plan'>,
): Stage => ({
  ...of,
  minOperations,
  run: (context) => runWithFaults(context, faults, { plan }),
});

/** The faults of every run. */
export const shortFaultsStage = faultStage([killedReplica, cutEitherSide, fewHangUps, killedDatabase], {
  name: 'short-faults',
  description:
    'A replica is killed, COMMITs are cut or lose their responses, clients hang up, the database is killed.',
  weight: 2,
  plan: crowdedTraffic,
});

/** The limits of queues, measured from outside. */
export const limitsStage: Stage = {
  name: 'limits',
  description:
    'Workers press against slots, rates, changing overrides and a breaker while replicas are killed and COMMITs are cut.',
  weight: 1.5,
  minMs: 15_000,
  minOperations,
  async run(context) {
    const installation = await context.open({ withProxies: true });
    const random = new Random(context.seed);
    const overridden = new OverrideTraffic(installation, random.fork());
    context.keep('overrides', overridden.spans);
    context.keep('leases', overridden.leases);
    const workloads = [
      overridden,
      new LimitedTraffic(installation, random.fork()),
      new BreakerTraffic(installation, random.fork()),
    ];
    for (const traffic of workloads) await traffic.prepare();
    const { entries } = installation.recorder;
    let isOver = false;
    await Promise.all([
      injectAll([killedReplica, cutEitherSide], { installation, random }, context.deadlineMs).finally(
        () => (isOver = true),
      ),
      ...workloads.map((traffic) =>
        traffic.runWhile(() => !isOver || goesOn(limitsStage, context, entries.length)),
      ),
    ]);
    const checked = await Promise.all(workloads.map((traffic) => traffic.check(recoveryMs)));
    const findings = [...checked.flat(), ...internalErrors(installation)];
    return { counts: countEntries(entries), findings, notes: workloads.map(({ summary }) => summary) };
  },
};

/** Lookahead (A1 to A7), measured from outside. */
export const hotThreadsStage: Stage = {
  name: 'hot-threads',
  description:
    'Workers reserve members, fail and crash, while commands meet their reservations, replicas are killed and COMMITs are cut.',
  weight: 2,
  minOperations,
  async run(context) {
    const installation = await context.open({ withProxies: true, replicas: 2 });
    const random = new Random(context.seed);
    const traffic = new HotTraffic(installation, random.fork());
    context.keep('leases', traffic.records.leases);
    context.keep('stops', traffic.stops);
    await traffic.prepare();
    const { entries } = installation.recorder;
    let isOver = false;
    await Promise.all([
      injectAll([killedReplica, cutEitherSide], { installation, random }, context.deadlineMs).finally(
        () => (isOver = true),
      ),
      traffic.runWhile(() => !isOver || goesOn(hotThreadsStage, context, entries.length)),
    ]);
    const findings = [...(await traffic.check(recoveryMs)), ...internalErrors(installation)];
    return { counts: countEntries(entries), findings, notes: [traffic.summary] };
  },
};

/** Push delivery, as the receiver sees it. */
export const pushStage: Stage = {
  name: 'push',
  description:
    'Replicas push to a receiver that fails, stalls and hangs up, while they are killed and stopped and COMMITs are cut.',
  weight: 1,
  minMs: 15_000,
  minOperations,
  async run(context) {
    const installation = await context.open({ withProxies: true, environment: pushEnvironment });
    const random = new Random(context.seed);
    const traffic = new PushTraffic(installation, random.fork());
    context.keep('deliveries', traffic.threads);
    await traffic.prepare();
    const faults = [killedReplica, stoppedReplica, cutEitherSide];
    let isOver = false;
    await Promise.all([
      injectAll(faults, { installation, random }, context.deadlineMs).finally(() => (isOver = true)),
      traffic.runWhile(() => !isOver || goesOn(pushStage, context, traffic.counts.operations)),
    ]);
    const findings = await traffic.check(recoveryMs);
    return { counts: traffic.counts, findings, notes: [traffic.summary] };
  },
};

/** A purge takes all that was there, and nothing else. */
export const purgesStage: Stage = {
  name: 'purges',
  description: 'A queue is purged again and again while tasks arrive in its threads.',
  weight: 0.25,
  minMs: 4_000,
  minOperations: 3,
  run: async (context) =>
    await purgeWhile(await context.open(), (calls) => goesOn(purgesStage, context, calls)),
};

export const networkFaultsStage = faultStage(networkFaults, {
  name: 'faults-on-the-way',
  description:
    'Between replicas and database: delays, small packets, resets, half-closed connections, cut COMMITs, silence.',
  weight: 3.5,
  minMs: 60_000,
});

export const replicaFaultsStage = faultStage([...clientFaults, ...replicaFaults], {
  name: 'faults-of-replicas',
  description:
    'Clients hang up; one or all replicas are killed, or stalled until leases and locks have expired.',
  weight: 3,
  minMs: 50_000,
});

export const databaseFaultsStage = faultStage(databaseFaults, {
  name: 'faults-of-the-database',
  description: 'The database is killed, stalled, killed with every replica, out of connections, read-only.',
  weight: 2.75,
  minMs: 45_000,
});

const diskMegabytes = 450;
const fullMs = 4_000;

/** The disk of the database is full for a while, repeatedly. */
export const fullDiskStage: Stage = {
  name: 'full-disk',
  description: 'The disk of the database is full for 4 s, repeatedly.',
  weight: 1,
  minMs: 15_000,
  minOperations,
  run: async (context) => {
    const disk = SmallDisk.mount(diskMegabytes);
    if (disk === null) return skipped('mounting a small disk requires root');
    const fault: Fault = {
      name: "the database's disk is full for 4 s",
      durationMs: fullMs + 1_000,
      inject: async () => {
        disk.fill();
        await pause(fullMs);
        disk.free();
      },
    };
    context.onClose(() => disk.unmount());
    return await runWithFaults(context, [fault], { directory: disk.directory });
  },
};

const skews = ['+300s', '-300s', '+0s'];

/** Two replicas have wrong clocks; only the database's clock counts (R15). */
export const skewedClocksStage: Stage = {
  name: 'skewed-clocks',
  description: "One replica's clock is 5 min ahead and another's 5 min behind; replicas are killed.",
  weight: 1,
  minMs: 12_000,
  minOperations,
  run: (context) =>
    withPrerequisites(findClockEnvironment, async (environment) => {
      const environmentOf = (index: number) => ({ ...environment, FAKETIME: skews[index] ?? '+0s' });
      return await runWithFaults(context, [killedReplica], { installation: { environmentOf } });
    }),
};

/** The database error of a refused lease. */
const refusalOf = (line: string): string =>
  /Duplicate entry .{0,60} for key '\w+'/.exec(line)?.[0] ?? line.slice(0, 200);

const findPrograms = async (): Promise<void> => {
  await findGaleraPrograms();
  await findProgram({ name: 'haproxy', packages: ['haproxy'] });
};

const runOnCluster = async (context: StageContext): Promise<StageResult> => {
  const { open, onClose, seed } = context;
  const random = new Random(seed);
  const cluster = await GaleraCluster.start();
  onClose(() => cluster.close());
  const installation = await open({ rootUrl: cluster.rootUrl, withProxies: true });
  const target = { installation, cluster, random: random.fork() };
  const result = await runTrafficWithFaults(target, clusterFaults, context);
  const refusals = installation.logLines(/refused a second lease/).map((line) => refusalOf(line));
  const notes =
    refusals.length === 0 ? [] : [`the lease's key refused ${refusals.length}: ${refusals.join('; ')}`];
  return { ...result, notes: [...(result.notes ?? []), ...notes] };
};

/** Three Galera nodes behind HAProxy. The writer is killed, stalled, and replaced while it lives. */
export const galeraStage: Stage = {
  name: 'galera',
  description:
    'Three Galera nodes on one machine with one writer, which is killed, stalled and replaced while it lives.',
  weight: 5.25,
  minMs: 90_000,
  minOperations,
  run: (context) => withPrerequisites(findPrograms, () => runOnCluster(context)),
};
