import * as fc from 'fast-check';
import { DatabaseServer } from '@spool/test-bed/database-server.js';
import { SteppedClock } from '@spool/test-bed/machine.js';
import { ApiReader, RecordingClient } from '../traffic/clients.js';
import { countEntries, type Finding, latenciesOf, nowMs } from '../history.js';
import type { Installation } from '../installation.js';
import { randomHistory, steppedHistory } from './command-sequences.js';
import type { RandomCommand } from './random-commands.js';
import { Random } from '../random.js';
import { goesOn, type Stage, type StageResult } from '../stage.js';
import { eventually, HistoryRun, type RunResult } from './history-run.js';

/** The number of histories that run at the same time, because each of them waits most of its time. */
const concurrentHistories = 6;
const shownSteps = 12;

class DifferenceError extends Error {
  override readonly name = 'DifferenceError';

  constructor({ log, differences }: Extract<RunResult, { kind: 'different' }>) {
    super([...log.slice(-shownSteps), ...differences].join('\n    '));
  }
}

/** Ends the histories of a runner after the finding of another one. */
class FoundElsewhere extends Error {
  override readonly name = 'FoundElsewhere';
}

/** Whether the first finding ends all histories, unshrunk, and whether there is one. */
interface Ending {
  readonly endsAtFirst: boolean;
  hasFound: boolean;
}

/** Runs random histories until the deadline, each in its own queues. */
class HistoryRunner {
  histories = 0;
  tooSlow = 0;
  private hasDiffered = false;
  /** The tasks whose retention has ended, and the queues that they were in. */
  readonly expiring: { readonly id: number; readonly endMs: number }[] = [];

  constructor(
    private readonly stage: string,
    private readonly installation: Installation,
    private readonly seed: number,
    private readonly clock: SteppedClock | null,
  ) {}

  async run(path: string | null, hasTime: () => boolean, ending: Ending): Promise<Finding[]> {
    const commands = this.clock === null ? randomHistory : steppedHistory;
    const { promise: details, resolve } = Promise.withResolvers<fc.RunDetails<[RandomCommand[]]>>();
    await fc.assert(
      fc.property(commands, (history) => {
        if (ending.endsAtFirst && ending.hasFound) throw new FoundElsewhere();
        // The time limit of fast-check would drop the result of the history that is under way.
        if (path === null && !hasTime()) throw new fc.PreconditionFailure(true);
        // If the history of a path passes, fast-check would go on with every other way to shrink its parent.
        if (path !== null && this.histories > 0 && !this.hasDiffered) throw new fc.PreconditionFailure(true);
        return this.runHistory(history);
      }),
      {
        seed: this.seed,
        endOnFailure: ending.endsAtFirst,
        numRuns: path === null ? 100_000 : 1,
        ...(path !== null && { path }),
        // The default plugin would throw, and a finding needs the details of the run.
        noDefaultPlugins: true,
        plugins: [() => ({ onAllRunsComplete: resolve })],
      },
    );
    const checked = await details;
    if (!checked.failed || checked.counterexamplePath === null) return [];
    if (checked.errorInstance instanceof FoundElsewhere) return [];
    ending.hasFound = true;
    const shrunk = checked.counterexample?.[0].map(({ name }) => name).join(', ');
    const again = `npm run prove -- --only ${this.stage} --seed ${this.seed} --path ${checked.counterexamplePath}`;
    const reason = checked.errorInstance instanceof Error ? checked.errorInstance.message : 'it threw';
    return [{ rule: 'model', text: `${shrunk}\n    ${reason}\n    to repeat it: ${again}` }];
  }

  private async runHistory(commands: readonly RandomCommand[]): Promise<void> {
    this.histories += 1;
    const prefix = `s${this.seed}-${this.histories}`;
    const client = new RecordingClient(prefix, this.installation, new Random(this.seed + this.histories));
    const history = new HistoryRun(prefix, client, new ApiReader(this.installation), this.clock);
    const result = await history.run(commands);
    this.installation.recorder.addDiscarded(history.discardedIds);
    this.installation.recorder.addPossiblyDiscarded(history.possiblyDiscardedIds);
    this.expiring.push(...history.expiring);
    this.hasDiffered ||= result.kind === 'different';
    if (result.kind === 'different') throw new DifferenceError(result);
    if (result.kind === 'too-slow') this.tooSlow += 1;
  }
}

/** Expired tasks are deleted within this time. */
const pruneTimeoutMs = 15_000;

/** Waits until the tasks whose retention has ended are deleted. Each that is left is a finding. */
const findUnpruned = async (
  installation: Installation,
  expiring: readonly { readonly id: number; readonly endMs: number }[],
): Promise<Finding[]> => {
  const reader = new ApiReader(installation);
  const atMs = nowMs();
  let left = expiring.filter(({ endMs }) => endMs < atMs).map(({ id }) => id);
  await eventually(pruneTimeoutMs, async () => {
    const found = await Promise.all(left.map(async (id) => ((await reader.task(id)) === null ? [] : [id])));
    left = found.flat();
    return left.length === 0;
  });
  return left.map((id) => ({ rule: 'retention', text: `task ${id} is kept past its retention` }));
};

/** How random histories are compared with the oracle. */
export interface Comparison {
  readonly stage: string;
  readonly seed: number;
  readonly path: string | null;
  readonly deadlineMs: number;
  /** Histories also begin after the deadline, until so many calls are made. */
  readonly minOperations?: number;
  /** The clock of the database, which the histories step; null if they do not. */
  readonly clock: SteppedClock | null;
  /** Set if the first finding ends the comparison. It is not shrunk. */
  readonly endsAtFirst?: boolean;
}

/** Runs random histories on an installation until the deadline, and compares them with the oracle. */
export const compareWithOracle = async (
  installation: Installation,
  { stage, seed, path, deadlineMs, minOperations = 0, clock, endsAtFirst = false }: Comparison,
): Promise<StageResult> => {
  const ending: Ending = { endsAtFirst, hasFound: false };
  const count = path === null && clock === null ? concurrentHistories : 1;
  const runners = Array.from(
    { length: count },
    (_, index) => new HistoryRunner(stage, installation, seed + index * 7_919, clock),
  );
  const hasTime = (): boolean =>
    goesOn({ minOperations }, { deadlineMs }, installation.recorder.entries.length);
  const findings = (await Promise.all(runners.map((runner) => runner.run(path, hasTime, ending)))).flat();
  const unpruned = await findUnpruned(
    installation,
    runners.flatMap(({ expiring }) => expiring),
  );
  const { entries } = installation.recorder;
  const sum = (of: (runner: HistoryRunner) => number): number =>
    runners.reduce((total, runner) => total + of(runner), 0);
  return {
    counts: countEntries(entries),
    findings: [...findings, ...unpruned],
    latenciesMs: latenciesOf(entries),
    notes: [
      `${sum(({ histories }) => histories)} random histories agreed with the oracle; ${sum(({ tooSlow }) => tooSlow)} of them ended early because the order of effects could not be determined.`,
    ],
  };
};

/** Random commands, one after the other, each to a random replica and compared with the oracle. */
export const randomCommands: Stage = {
  name: 'random-commands',
  description:
    'Random commands to random replicas; responses and lists are compared with the oracle after each.',
  weight: 2,
  minOperations: 100,
  run: async (context) =>
    compareWithOracle(await context.open(), {
      ...context,
      stage: 'random-commands',
      minOperations: randomCommands.minOperations,
      clock: null,
    }),
};

/** The same while the clock of the database is stepped over windows, leases and retentions, and back by an hour. */
export const steppedClockStage: Stage = {
  name: 'stepped-clock',
  description: "Random commands while the database's clock is stepped forward, by up to two days, and back.",
  weight: 1.5,
  minMs: 12_000,
  minOperations: 40,
  async run(context) {
    const { open, onClose, log } = context;
    let clock: SteppedClock;
    try {
      clock = await SteppedClock.create();
    } catch (error) {
      log(`  not run: ${String(error)}`);
      return { counts: {}, findings: [], isSkipped: true };
    }
    onClose(() => clock.remove());
    const server = await DatabaseServer.start('mariadb', undefined, [], clock.environment);
    onClose(() => server.close());
    const installation = await open({ rootUrl: server.rootUrl });
    return await compareWithOracle(installation, {
      ...context,
      stage: 'stepped-clock',
      minOperations: steppedClockStage.minOperations,
      clock,
    });
  },
};
