import { DatabaseServer, type ServerKind } from '@spool/test-bed/database-server.js';
import { writeHistory } from './failed-histories.js';
import type { Finding } from './history.js';
import {
  checkInstallation,
  Installation,
  type InstallationOptions,
  noRecoveries,
  type RecoveryCounts,
  sumRecoveryCounts,
} from './installation.js';
import { type Stage, type StageContext, type StageResult, verdictOf } from './stage.js';

/** A completed run of a stage. */
export interface StageRun {
  readonly stage: Stage;
  readonly server: string;
  readonly seed: number;
  readonly seconds: number;
  readonly result: StageResult;
  readonly recoveries: RecoveryCounts;
}

/** The options of a run. */
interface RunOptions {
  readonly stages: readonly Stage[];
  readonly kinds: readonly ServerKind[];
  readonly durationMs: number;
  readonly seed: number;
  readonly path: string | null;
  readonly log: (text: string) => void;
}

/** A longer run repeats its stages in rounds, each with another seed. */
const longestRoundMs = 600_000;
/** A shorter run of a stage shows nothing. */
const minStageMs = 8_000;
/** The time from which a run of nothing but the deliberate bugs tries them all. */
const longAloneMs = 100_000;

/** Database servers by kind. Each is started at its first use and runs until the end. */
class Servers {
  private readonly started = new Map<ServerKind, DatabaseServer>();

  async get(kind: ServerKind): Promise<DatabaseServer> {
    const server = this.started.get(kind) ?? (await DatabaseServer.start(kind));
    this.started.set(kind, server);
    return server;
  }

  async close(): Promise<void> {
    await Promise.all([...this.started.values()].map((server) => server.close()));
  }
}

const runStage = async (
  stage: Stage,
  context: Omit<StageContext, 'open' | 'openModified' | 'onClose'>,
  server: DatabaseServer,
) => {
  const opened: Installation[] = [];
  let { deadlineMs } = context;
  const closers: (() => Promise<void> | void)[] = [];
  const openModified = (options: InstallationOptions): Promise<Installation> =>
    Installation.start(options.rootUrl ?? server.rootUrl, options);
  const open = async (options: InstallationOptions = {}): Promise<Installation> => {
    const installation = await openModified(options);
    opened.push(installation);
    // On a slow machine the start of the replicas takes the stage's share of the time.
    deadlineMs = Math.max(deadlineMs, performance.now() + minStageMs);
    return installation;
  };
  const findings: Finding[] = [];
  const recoveries: RecoveryCounts[] = [noRecoveries];
  try {
    const onClose: StageContext['onClose'] = (close) => void closers.unshift(close);
    const result = await stage.run({
      ...context,
      get deadlineMs() {
        return deadlineMs;
      },
      open,
      openModified,
      onClose,
    });
    for (const installation of opened) {
      const checked = await checkInstallation(installation);
      findings.push(...checked.findings);
      recoveries.push(checked.recoveries);
    }
    return {
      result: { ...result, findings: [...result.findings, ...findings] },
      recoveries: sumRecoveryCounts(recoveries),
    };
  } finally {
    for (const [index, installation] of opened.entries()) {
      context.keep(`calls ${index + 1}`, installation.recorder.entries);
      context.keep(`log ${index + 1}`, installation.logLines(/./));
    }
    await Promise.all(opened.map((installation) => installation.close()));
    for (const close of closers) await close();
  }
};

/** Runs a stage. An error becomes a finding, and a stage that fails leaves its history. */
const runAndRecord = async (
  stage: Stage,
  context: Omit<StageContext, 'open' | 'openModified' | 'onClose' | 'keep'>,
  server: DatabaseServer,
): Promise<StageRun> => {
  const { log, seed } = context;
  const startedAtMs = performance.now();
  const title = `${stage.name} on ${server.name}, seed ${seed}`;
  log(title);
  const records = new Map<string, readonly unknown[]>();
  const keep: StageContext['keep'] = (name, list) => void records.set(name, list);
  const done = await runStage(stage, { ...context, keep }, server).catch((error: unknown) => {
    const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
    return { result: { counts: {}, findings: [{ rule: 'error', text }] }, recoveries: noRecoveries };
  });
  const seconds = (performance.now() - startedAtMs) / 1000;
  for (const { rule, text } of done.result.findings) log(`  FINDING ${rule}: ${text}`);
  if (['broken', 'undecided'].includes(verdictOf(stage, done.result))) {
    keep('findings', done.result.findings);
    log(`  Its history is in ${await writeHistory(`${new Date().toISOString()} ${title}`, records)}`);
  }
  return { stage, server: server.name, seed, seconds, ...done };
};

/** The first stage's share, by weight, of the time that is left for these stages. */
const shareOf = (stages: readonly Stage[], leftMs: number): number => {
  const weights = stages.reduce((sum, { weight }) => sum + weight, 0);
  return Math.max(minStageMs, stages[0]?.minMs ?? 0, (leftMs * (stages[0]?.weight ?? 0)) / weights);
};

/** The stages whose share is long enough. A single stage always runs, and a round that is nearly whole runs all. */
const withTimeFor = (stages: readonly Stage[], roundMs: number): readonly Stage[] => {
  const weights = stages.reduce((sum, { weight }) => sum + weight, 0);
  const hasTime = ({ weight, minMs = 0 }: Stage): boolean => (roundMs * weight) / weights >= minMs;
  return stages.length === 1 || roundMs > 0.8 * longestRoundMs ? stages : stages.filter(hasTime);
};

/** Runs the stages in turn, each for its share of the time, on each kind of server in turn. */
export const run = async ({
  stages,
  kinds,
  durationMs,
  seed,
  path,
  log,
}: RunOptions): Promise<StageRun[]> => {
  const servers = new Servers();
  const runs: StageRun[] = [];
  const timed = stages.filter(({ weight }) => weight > 0);
  const isLong = durationMs >= (timed.length === 0 ? longAloneMs : longestRoundMs);
  const runNext = async (stage: Stage, turn: number, round: number, timeMs: () => number): Promise<void> => {
    const kind = kinds.find((one) => one === stage.kind) ?? kinds[turn % kinds.length];
    if (kind === undefined) throw new Error('There is no database server on this machine.');
    const server = await servers.get(kind);
    const deadlineMs = performance.now() + timeMs();
    const context = { seed: seed + round, deadlineMs, isLong, server: server.name, path, kind, log };
    // A path repeats one history, however few calls it has.
    runs.push(await runAndRecord(path === null ? stage : { ...stage, minOperations: 0 }, context, server));
  };
  try {
    for (const stage of stages.filter(({ weight }) => weight === 0))
      await runNext(stage, 0, 0, () => (timed.length === 0 ? durationMs : 0));
    if (timed.length === 0) return runs;
    const turnsBefore = runs.length;
    const endMs = performance.now() + durationMs;
    for (let round = 0; round === 0 || (path === null && performance.now() < endMs); round += 1) {
      const roundEndMs = Math.min(endMs, performance.now() + longestRoundMs);
      const chosen = withTimeFor(timed, roundEndMs - performance.now());
      const skipped = timed.filter((stage) => !chosen.includes(stage)).map(({ name }) => name);
      if (skipped.length > 0) log(`no time for ${skipped.join(', ')}`);
      for (const [index, stage] of chosen.entries())
        await runNext(stage, turnsBefore + index + round, round, () =>
          shareOf(chosen.slice(index), roundEndMs - performance.now()),
        );
      // Another round would only have less time.
      if (chosen.length === 0) break;
    }
    return runs;
  } finally {
    await servers.close();
  }
};
