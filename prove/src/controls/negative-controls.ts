import { cp, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { canStartPair } from '@spool/test-bed/mysql-pair.js';
import { createConnection } from 'mysql2/promise';
import { BacklogTraffic } from '../traffic/backlog-traffic.js';
import { QuietTraffic } from '../traffic/quiet-traffic.js';
import { RecordingClient } from '../traffic/clients.js';
import type { Control, Edit, Layer, Trouble } from './control.js';
import { featureControls } from './feature-controls.js';
import { taskControls } from './task-controls.js';
import { earlyQueue, EarlyTasks } from '../faults/early-tasks.js';
import { ExpiryTraffic } from '../traffic/expiry-traffic.js';
import { type Failover, runFailover } from '../failovers/failover-run.js';
import { withoutMysql } from '../failovers/failover-stages.js';
import { dequeueAndHangUp } from '../faults/faults.js';
import type { Finding } from '../history.js';
import { HotTraffic } from '../traffic/hot-traffic.js';
import { checkInstallation, type Installation, type InstallationOptions } from '../installation.js';
import { JoinTraffic } from '../traffic/join-traffic.js';
import { BreakerTraffic, LimitedTraffic } from '../traffic/limited-traffic.js';
import { type DeadEntries, leaveDeadEntries } from '../faults/dead-entries.js';
import { awaitBookmarks, judgeBookmarks, underSnapshot } from '../faults/open-snapshot.js';
import { OutboxTraffic } from '../traffic/outbox-traffic.js';
import { OverrideTraffic } from '../traffic/override-traffic.js';
import { PipelineTraffic } from '../traffic/pipeline-traffic.js';
import { purgeWhile } from '../traffic/purges.js';
import { pushEnvironment, PushTraffic } from '../traffic/push-traffic.js';
import { compareWithOracle } from '../random-histories/random-histories.js';
import { Random } from '../random.js';
import type { ControlRun, Stage, StageContext, StageResult } from '../stage.js';
import type { StepTraffic } from '../traffic/step-traffic.js';
import { SuspectTraffic } from '../traffic/suspect-traffic.js';
import { controlTraffic, onlyBursts, trafficQueues } from '../traffic/traffic-plan.js';
import { checkTraffic, Traffic } from '../traffic/traffic.js';
import { TurnTraffic } from '../traffic/turn-traffic.js';
import path from 'node:path';

const controls = [...taskControls, ...featureControls];
const root = fileURLToPath(new URL('../../..', import.meta.url));
const ownPackages = ['apps/api', 'libs/thread-engine', 'libs/contracts'];

const copyBuilt = async (folder: string): Promise<void> => {
  for (const name of ownPackages) {
    await mkdir(path.join(folder, name), { recursive: true });
    await cp(path.join(root, name, 'package.json'), path.join(folder, name, 'package.json'));
    await cp(path.join(root, name, 'dist'), path.join(folder, name, 'dist'), { recursive: true });
  }
};

/** Links the copied packages under `@spool`, and all other packages from the repository. */
const linkPackages = async (folder: string): Promise<void> => {
  const installed = path.join(root, 'node_modules');
  const modules = path.join(folder, 'node_modules');
  await mkdir(path.join(modules, '@spool'), { recursive: true });
  for (const name of await readdir(installed))
    if (!name.startsWith('.') && name !== '@spool')
      await symlink(path.join(installed, name), path.join(modules, name));
  for (const name of ownPackages)
    await symlink(path.join(folder, name), path.join(modules, '@spool', path.basename(name)));
};

const editedText = async (folder: string, { file, find, replace }: Edit): Promise<string> => {
  const text = await readFile(path.join(folder, file), 'utf8');
  const count = text.split(find).length - 1;
  if (count !== 1) throw new Error(`${file} contains this text ${count} times instead of once: ${find}`);
  return text.split(find).join(replace);
};

/** Throws unless the text of each edit occurs exactly once in the built product. */
const requireMatches = async (edits: readonly Edit[]): Promise<void> => {
  for (const edit of edits) await editedText(root, edit);
};

/** Copies the built product into a directory and applies the edits. Returns the program of a replica. */
const copyModifiedProduct = async (folder: string, edits: readonly Edit[]): Promise<string> => {
  await copyBuilt(folder);
  await linkPackages(folder);
  for (const edit of edits) await writeFile(path.join(folder, edit.file), await editedText(folder, edit));
  return path.join(folder, 'apps/api/dist/main.js');
};

const killAfterMs = 1_500;
const kills = 2;
const cutEveryMs = 40;
const holdMs = 30;

const killReplicas = async (installation: Installation): Promise<void> => {
  for (let times = 0; times < kills; times += 1) {
    await pause(killAfterMs);
    await installation.killReplica(0);
    await installation.startReplica(0);
  }
};

const cutCommits = async (
  installation: Installation,
  side: 'before' | 'after',
  untilMs: number,
): Promise<void> => {
  const { proxies } = installation;
  while (performance.now() < untilMs) {
    for (const proxy of proxies) proxy.arm({ atStatement: 'COMMIT', side, keepsRefusing: false });
    await pause(cutEveryMs);
  }
  for (const proxy of proxies) await proxy.heal();
};

/**
 * Locks tasks before threads in a session of its own, against the lock order of the service. It writes rows first, so
 * that the server rolls back the smaller transaction, which is the service's.
 */
const makeDeadlocks = async ({ databaseUrl }: Installation, untilMs: number): Promise<void> => {
  const session = await createConnection({ uri: databaseUrl });
  try {
    await session.query('CREATE TABLE IF NOT EXISTS outside_weight (number INT PRIMARY KEY)');
    while (performance.now() < untilMs) {
      await session.beginTransaction();
      try {
        const weight = Array.from({ length: 1_000 }, (_, number) => [number]);
        await session.query('INSERT INTO outside_weight VALUES ?', [weight]);
        await session.query('SELECT id FROM tasks ORDER BY id LIMIT 40 FOR UPDATE');
        await pause(holdMs);
        await session.query('SELECT thread_key FROM threads FOR UPDATE');
      } catch {
        // The server may roll back this transaction instead.
      }
      await session.rollback();
      await pause(holdMs);
    }
  } finally {
    await session.end();
  }
};

const hangUp = async (installation: Installation, untilMs: number): Promise<void> => {
  const random = new Random(1);
  for (let number = 0; performance.now() < untilMs; number += 1)
    await dequeueAndHangUp({ installation, random }, number);
};

const openMs = 15;

/** Pauses queues while calls run that have seen them open. */
const pauseOften = async (installation: Installation, untilMs: number): Promise<void> => {
  const client = new RecordingClient('pauser', installation, new Random(1));
  while (performance.now() < untilMs)
    for (const { name } of trafficQueues) {
      await client.sendQueueCommand(name, 'pause');
      await client.sendQueueCommand(name, 'resume');
      await pause(openMs);
    }
};

/** Runs the trouble of a control until a time of `performance.now()`. */
const makeTrouble = async (trouble: Trouble, installation: Installation, untilMs: number): Promise<void> => {
  switch (trouble) {
    case 'none':
      return;
    case 'kill-a-replica':
      await killReplicas(installation);
      return;
    case 'cut-before-commits':
      await cutCommits(installation, 'before', untilMs);
      return;
    case 'cut-after-commits':
      await cutCommits(installation, 'after', untilMs);
      return;
    case 'outside-deadlocks':
      await makeDeadlocks(installation, untilMs);
      return;
    case 'hang-ups':
      await hangUp(installation, untilMs);
      return;
    case 'pauses':
      await pauseOften(installation, untilMs);
  }
};

/** On a slow machine traffic continues in slices until there are enough calls. */
const sliceMs = 4_500;
const minCalls = 600;
const maxSlices = 4;
const drainMs = 4_000;

const runOn = async (
  installation: Installation,
  trouble: Trouble,
  seed: number,
  plan = controlTraffic,
): Promise<Finding[]> => {
  const traffic = new Traffic(installation, new Random(seed), plan);
  await traffic.prepare();
  const { entries } = installation.recorder;
  for (let slices = 0; slices < maxSlices && entries.length < minCalls; slices += 1) {
    const untilMs = performance.now() + sliceMs;
    await Promise.all([traffic.run(untilMs), makeTrouble(trouble, installation, untilMs)]);
  }
  const stuck = await traffic.drain(drainMs);
  const { findings } = await checkTraffic(installation, stuck);
  const { findings: others } = await checkInstallation(installation);
  return [...findings, ...others];
};

/** This machine does not reach the state in which a bug shows, so a miss says nothing about the checks. */
class Shortfall extends Error {}

/** Runs work under a snapshot, once the reads of a queue are so slow that it needs a bookmark. */
const withSlowReads = (
  installation: Installation,
  queue: string,
  work: (deadEntries: DeadEntries) => Promise<readonly Finding[]>,
): Promise<readonly Finding[]> =>
  underSnapshot(installation, async () => {
    const deadEntries = await leaveDeadEntries(installation, [queue]);
    if (!deadEntries.areReadsSlow) throw new Shortfall(`reads stayed quick (${deadEntries.summary})`);
    return await work(deadEntries);
  });

const runUnderSnapshot = (installation: Installation, seed: number): Promise<readonly Finding[]> =>
  withSlowReads(installation, 'plain', () => runOn(installation, 'none', seed));

const expectBookmarks = (installation: Installation, seed: number): Promise<readonly Finding[]> =>
  withSlowReads(installation, 'plain', async (deadEntries) => {
    const traffic = new Traffic(installation, new Random(seed), controlTraffic);
    await traffic.prepare();
    let isOver = false;
    const [unused] = await Promise.all([
      awaitBookmarks(installation).finally(() => (isOver = true)),
      traffic.runWhile(() => !isOver),
    ]);
    return judgeBookmarks(unused, 'the usual traffic', deadEntries).findings;
  });

const raceForSuspects = async (installation: Installation, seed: number): Promise<Finding[]> => {
  const traffic = new SuspectTraffic(installation, new Random(seed));
  await traffic.runWhile(() => false);
  return traffic.findings;
};

const minQuietCalls = 200;

const runQuietly = (traffic: QuietTraffic): Promise<Finding[]> => {
  const untilMs = performance.now() + 2 * sliceMs;
  // On a slow machine, enqueueing a backlog can take all of that time.
  return traffic.runWhile(() => performance.now() < untilMs || traffic.rest.calls.length < minQuietCalls);
};

const awaitEarlyTasks = (installation: Installation, seed: number): Promise<readonly Finding[]> =>
  withSlowReads(installation, earlyQueue, async () => {
    const early = new EarlyTasks(installation, new Random(seed));
    await early.prepare();
    const untilMs = performance.now() + 2 * sliceMs;
    await early.runWhile(() => performance.now() < untilMs);
    return early.findings;
  });

const purgeCalls = 9;

const press = async (
  traffic: LimitedTraffic | OverrideTraffic | BreakerTraffic | HotTraffic | PushTraffic | StepTraffic,
): Promise<Finding[]> => {
  await traffic.prepare();
  const untilMs = performance.now() + 2 * sliceMs;
  await traffic.runWhile(() => performance.now() < untilMs);
  return await traffic.check(drainMs);
};

/** Random commands take longer to find a bug, because each waits for the one before. They end with the first finding. */
const commandsMs = 45_000;

const commandOn = async (installation: Installation, seed: number): Promise<readonly Finding[]> => {
  const deadlineMs = performance.now() + commandsMs;
  const { findings } = await compareWithOracle(installation, {
    stage: 'random-commands',
    seed,
    path: null,
    deadlineMs,
    clock: null,
    endsAtFirst: true,
  });
  return findings;
};

type ModifiedContext = Pick<StageContext, 'openModified' | 'seed' | 'keep'>;

const failOver = async (
  failover: Failover,
  program: string,
  { openModified, seed, keep }: ModifiedContext,
): Promise<readonly Finding[]> => {
  const closers: (() => Promise<void> | void)[] = [];
  const onClose: StageContext['onClose'] = (close) => void closers.unshift(close);
  const open = async (options: InstallationOptions = {}): Promise<Installation> => {
    const installation = await openModified({ ...options, program });
    onClose(() => installation.close());
    return installation;
  };
  try {
    return (await runFailover(failover, { open, onClose, keep, seed })).findings;
  } finally {
    for (const close of closers) await close();
  }
};

/** Runs the product with some layers removed, under traffic or commands, and returns all findings. */
const runModified = async (
  layers: readonly Layer[],
  { trouble, workload, failover }: Pick<Control, 'trouble' | 'workload' | 'failover'>,
  { openModified, seed, keep }: ModifiedContext,
): Promise<readonly Finding[]> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'spool-control-'));
  try {
    const program = await copyModifiedProduct(
      folder,
      layers.flatMap(({ edits }) => edits),
    );
    if (failover !== undefined) return await failOver(failover, program, { openModified, seed, keep });
    const withProxies = trouble.startsWith('cut');
    const installation = await openModified({
      program,
      replicas: 2,
      withProxies,
      environment: pushEnvironment,
    });
    keep('calls', installation.recorder.entries);
    try {
      if (workload === 'purges')
        return (await purgeWhile(installation, (calls) => calls < purgeCalls)).findings;
      if (workload === 'snapshot') return await runUnderSnapshot(installation, seed);
      if (workload === 'bookmarks') return await expectBookmarks(installation, seed);
      if (workload === 'early-tasks') return await awaitEarlyTasks(installation, seed);
      if (workload === 'quiet-queues')
        return await runQuietly(new QuietTraffic(installation, new Random(seed)));
      if (workload === 'backlogs')
        return await runQuietly(new BacklogTraffic(installation, new Random(seed)));
      if (workload === 'turns') return await runQuietly(new TurnTraffic(installation, new Random(seed)));
      if (workload === 'suspects') return await raceForSuspects(installation, seed);
      if (workload === 'bursts') return await runOn(installation, trouble, seed, onlyBursts);
      if (workload === 'limits') return await press(new LimitedTraffic(installation, new Random(seed)));
      if (workload === 'overrides') return await press(new OverrideTraffic(installation, new Random(seed)));
      if (workload === 'hot-threads') return await press(new HotTraffic(installation, new Random(seed)));
      if (workload === 'push') return await press(new PushTraffic(installation, new Random(seed)));
      if (workload === 'pipelines') return await press(new PipelineTraffic(installation, new Random(seed)));
      if (workload === 'joins') return await press(new JoinTraffic(installation, new Random(seed)));
      if (workload === 'expiry') return await press(new ExpiryTraffic(installation, new Random(seed)));
      if (workload === 'outbox') return await press(new OutboxTraffic(installation, new Random(seed)));
      if (workload === 'breaker') return await press(new BreakerTraffic(installation, new Random(seed)));
      return workload === 'commands'
        ? await commandOn(installation, seed)
        : await runOn(installation, trouble, seed);
    } finally {
      await installation.close();
    }
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
};

/** A few seconds of traffic may miss a bug, and most often one that few sequences of calls show. */
const maxTriesOf = ({ needsMinutes, failover }: Control): number => {
  // A failover takes minutes, and meets its bug in most threads.
  if (failover !== undefined) return 2;
  return needsMinutes === true ? 15 : 5;
};
/** The number of controls that run at the same time, because each waits most of its time. */
const concurrency = 2;

const format = ({ rule, text }: Finding): string => `${rule}: ${text}`;

const shorten = (text: string): string => {
  const line = text.replaceAll(/\s+/g, ' ');
  // A finding of random commands ends with the difference and the command that repeats it.
  const [what = ''] = line.split(' to repeat it: ');
  if (what.length <= 160) return what;
  return line === what ? `${what.slice(0, 157)}...` : `${what.slice(0, 40)}... ${what.slice(-115)}`;
};

/** Describes the first finding without one layer. Without a finding, the other layers compensate for it. */
const detectWithoutLayer = async (layer: Layer, control: Control, context: StageContext): Promise<string> => {
  const findings = await runModified([layer], control, { ...context, keep: () => {} });
  const first = findings.find(({ rule }) => rule === 'refused') ?? findings[0];
  return first === undefined
    ? `without ${layer.name} alone: no finding, the other layers compensated`
    : `without ${layer.name} alone: ${shorten(format(first))}`;
};

/** The finding that detects a control for its own reason; null if there is none. */
const detect = async (control: Control, context: StageContext): Promise<Finding | null> => {
  const lastTry = new Map<string, readonly unknown[]>();
  const keep: StageContext['keep'] = (title, records) => void lastTry.set(title, records);
  for (let tries = 0; tries < maxTriesOf(control); tries += 1) {
    const attempt = { ...context, keep, seed: context.seed + tries };
    const findings = await runModified(control.layers, control, attempt);
    const finding = findings.find((one) => control.reason.test(format(one)));
    if (finding !== undefined) return finding;
    keep('findings', findings);
  }
  for (const [title, records] of lastTry) context.keep(`${title} of ${control.name}`, records);
  return null;
};

/** Runs jobs concurrently, and starts no further one after `untilMs`. */
const forEachConcurrently = async <Job>(
  jobs: readonly Job[],
  untilMs: number,
  work: (job: Job) => Promise<void>,
): Promise<void> => {
  const remaining = [...jobs];
  const runNext = async (): Promise<void> => {
    for (
      let job = remaining.shift();
      job !== undefined && performance.now() < untilMs;
      job = remaining.shift()
    )
      await work(job);
  };
  await Promise.all(Array.from({ length: concurrency }, runNext));
};

/** Runs the controls, and then, until the deadline, each layer of the controls that have several. */
const runControls = async (chosen: readonly Control[], context: StageContext): Promise<ControlRun[]> => {
  const detected = new Map<Control, Finding | null>();
  const shortfalls = new Map<Control, string>();
  const layerResults = new Map<Layer, string>();
  await forEachConcurrently(chosen, Infinity, async (control) => {
    const finding = await detect(control, context).catch((error: unknown) => {
      context.log(`  ${control.name}: ${String(error)}`);
      if (error instanceof Shortfall) shortfalls.set(control, error.message);
      return null;
    });
    detected.set(control, finding);
    context.log(
      finding === null
        ? `  NOT DETECTED: ${control.name}`
        : `  detected: ${control.name} (${shorten(format(finding))})`,
    );
  });
  const layers = chosen
    .filter((control) => control.layers.length > 1)
    .flatMap((control) => control.layers.map((layer) => ({ control, layer })));
  await forEachConcurrently(layers, context.deadlineMs, async ({ control, layer }) => {
    // Some controls share a layer.
    if (layerResults.has(layer)) return;
    layerResults.set(layer, await detectWithoutLayer(layer, control, context));
    context.log(`  ${control.name}, ${layerResults.get(layer)}`);
  });
  return chosen.map((control): ControlRun => {
    const finding = detected.get(control) ?? null;
    const layerTexts = control.layers.flatMap((layer) => layerResults.get(layer) ?? []);
    const detectedBy = finding && shorten(format(finding));
    const shortfall = shortfalls.get(control);
    return {
      name: control.name,
      isDetected: finding !== null,
      detectedBy,
      layers: layerTexts,
      ...(shortfall !== undefined && { shortfall }),
    };
  });
};

/** A bug that is not detected is a finding, unless it had no chance to show. */
export const judgeControls = (runs: readonly ControlRun[]): Pick<StageResult, 'findings' | 'shortfalls'> => ({
  findings: runs
    .filter(({ isDetected, shortfall }) => !isDetected && shortfall === undefined)
    .map(({ name }) => ({ rule: 'control', text: `not detected: ${name}` })),
  shortfalls: runs.flatMap(({ name, shortfall }) =>
    shortfall === undefined ? [] : `not tried: ${name}, because ${shortfall}`,
  ),
});

/** Deliberate bugs that the prover must detect. */
export const negativeControls: Stage = {
  name: 'negative-controls',
  description: 'Deliberate bugs in copies of the product: each must be detected for its own reason.',
  // All controls take many minutes, which must not come out of the time for traffic.
  weight: 0,
  // A bug that is not detected is a finding, however few calls were made.
  minOperations: 0,
  async run(context) {
    await requireMatches(controls.flatMap(({ layers }) => layers.flatMap(({ edits }) => edits)));
    const { isLong } = context;
    // A short run tries one control that shows quickly, selected by the seed.
    const quick = controls.filter(({ needsMinutes }) => needsMinutes !== true);
    const one = quick.slice(context.seed % quick.length).slice(0, 1);
    const hasPair = await canStartPair();
    const possible = controls.filter(({ failover }) => hasPair || failover === undefined);
    const left = isLong ? controls.filter((control) => !possible.includes(control)) : [];
    const runs = await runControls(isLong ? possible : one, isLong ? context : { ...context, deadlineMs: 0 });
    return {
      counts: {},
      ...judgeControls(runs),
      controls: runs,
      notes: left.map(({ name }) => `not tried: ${name}, because ${withoutMysql}`),
    };
  },
};
