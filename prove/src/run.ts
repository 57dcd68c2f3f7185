import { DatabaseServer, type ServerKind } from '@spool/test-bed/database-server.js';
import type { Finding } from './history.js';
import {
  checkRows,
  Installation,
  type InstallationOptions,
  noRecoveries,
  type RecoveryCounts,
  sumRecoveryCounts,
} from './installation.js';
import type { Stage, StageContext, StageResult } from './stage.js';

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
      const checked = await checkRows(installation);
      findings.push(...checked.findings);
      recoveries.push(checked.recoveries);
    }
    return {
      result: { ...result, findings: [...result.findings, ...findings] },
      recoveries: sumRecoveryCounts(recoveries),
    };
  } finally {
    await Promise.all(opened.map((installation) => installation.close()));
    for (const close of closers) await close();
  }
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
  const endMs = performance.now() + durationMs;
  try {
    for (let round = 0; round === 0 || performance.now() < endMs; round += 1) {
      const roundEndMs = Math.min(endMs, performance.now() + longestRoundMs);
      const chosen = withTimeFor(stages, roundEndMs - performance.now());
      const skipped = stages.filter((stage) => !chosen.includes(stage)).map(({ name }) => name);
      if (skipped.length > 0) log(`no time for ${skipped.join(', ')}`);
      for (const [index, stage] of chosen.entries()) {
        const kind = kinds[(index + round) % kinds.length];
        if (kind === undefined) throw new Error('There is no database server on this machine.');
        const server = await servers.get(kind);
        const startedAtMs = performance.now();
        const context = {
          seed: seed + round,
          deadlineMs: startedAtMs + shareOf(chosen.slice(index), roundEndMs - startedAtMs),
          server: server.name,
          path,
          kind,
          log,
        };
        log(`${stage.name} on ${server.name}, seed ${context.seed}`);
        const done = await runStage(stage, context, server).catch((error: unknown) => {
          const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
          return { result: { counts: {}, findings: [{ rule: 'error', text }] }, recoveries: noRecoveries };
        });
        const seconds = (performance.now() - startedAtMs) / 1000;
        runs.push({ stage, server: server.name, seed: context.seed, seconds, ...done });
        for (const { rule, text } of done.result.findings) log(`  FINDING ${rule}: ${text}`);
      }
    }
    return runs;
  } finally {
    await servers.close();
  }
};
