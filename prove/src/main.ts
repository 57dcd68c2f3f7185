import { parseArgs } from 'node:util';
import type { ServerKind } from '@spool/test-bed/database-server.js';
import { failoverStages } from './failovers/failover-stages.js';
import {
  databaseFaultsStage,
  fullDiskStage,
  galeraStage,
  hotThreadsStage,
  limitsStage,
  purgesStage,
  pushStage,
  networkFaultsStage,
  replicaFaultsStage,
  shortFaultsStage,
  skewedClocksStage,
} from './faults/fault-stages.js';
import { negativeControls } from './controls/negative-controls.js';
import { randomCommands, steppedClockStage } from './random-histories/random-histories.js';
import { writeDocument } from './report.js';
import { run, type StageRun } from './run.js';
import { snapshotStage } from './faults/snapshot-stage.js';
import { reasonUndecided, type Stage, type Verdict, verdictOf } from './stage.js';
import { backlogsStage } from './traffic/backlog-traffic.js';
import { quietQueuesStage } from './traffic/quiet-traffic.js';
import { outboxStage } from './faults/outbox-stage.js';
import { stepsStage } from './faults/steps-stage.js';
import { suspectsStage } from './traffic/suspect-traffic.js';
import { turnsStage } from './traffic/turn-traffic.js';
import { minuteMs } from './time.js';
import { steadyTraffic } from './traffic/traffic.js';

/** Every stage, in the order of a run. */
const stages: readonly Stage[] = [
  negativeControls,
  ...failoverStages,
  randomCommands,
  steppedClockStage,
  steadyTraffic,
  shortFaultsStage,
  quietQueuesStage,
  turnsStage,
  backlogsStage,
  limitsStage,
  hotThreadsStage,
  stepsStage,
  outboxStage,
  suspectsStage,
  snapshotStage,
  pushStage,
  purgesStage,
  networkFaultsStage,
  replicaFaultsStage,
  databaseFaultsStage,
  fullDiskStage,
  skewedClocksStage,
  galeraStage,
];

/** The options of the command line. */
interface Options {
  readonly durationMs: number;
  readonly seed: number;
  /** The names of the stages to run; empty for all. */
  readonly only: readonly string[];
  /** The fast-check path of a failure to repeat; null otherwise. */
  readonly path: string | null;
}

const defaultMinutes = 10;
const largestSeed = 2_147_483_647;

const usage = `Use: npm run prove -- [--minutes N | --hours N] [--seed S] [--only stage,stage] [--path P]`;

const numberOf = (name: string, text: string, largest: number): number => {
  const value = Number(text);
  if (!(value > 0 && value <= largest)) throw new Error(`--${name} is a number up to ${largest}.\n${usage}`);
  return value;
};

/** The stages that a name of `--only` stands for. */
const namesOf = (name: string): string[] => {
  if (name === 'failovers') return failoverStages.map((stage) => stage.name);
  return name === '' ? [] : [name];
};

/** Reads the command line. Throws an error with the usage. */
const readOptions = (argv: readonly string[]): Options => {
  const text = { type: 'string' } as const;
  const options = { minutes: text, hours: text, seed: text, only: text, path: text };
  const { values } = parseArgs({ args: [...argv], options, strict: true });
  const { minutes, hours, seed, only, path } = values;
  if (minutes !== undefined && hours !== undefined) throw new Error(`Minutes or hours, not both.\n${usage}`);
  const givenMinutes =
    hours === undefined
      ? numberOf('minutes', minutes ?? String(defaultMinutes), 10_000)
      : numberOf('hours', hours, 1_000) * 60;
  return {
    durationMs: givenMinutes * minuteMs,
    seed:
      seed === undefined
        ? Math.floor(Math.random() * largestSeed) + 1
        : Math.floor(numberOf('seed', seed, largestSeed)),
    path: path ?? null,
    only: only === undefined ? [] : only.split(',').flatMap(namesOf),
  };
};

const print = (text: string): void => void process.stdout.write(`${text}\n`);
/** The results of a shorter run are not published. */
const minPublishedMinutes = 10;

const isKind = (text: string): text is ServerKind => ['mariadb', 'mysql', 'oceanbase'].includes(text);

const chooseStages = ({ only, durationMs }: Options): readonly Stage[] => {
  const names = stages.map(({ name }) => name);
  const unknown = only.filter((name) => !names.includes(name));
  if (unknown.length > 0)
    throw new Error(`There is no stage ${unknown.join(', ')}. The stages are ${names.join(', ')}.`);
  if (only.length > 0) return stages.filter(({ name }) => only.includes(name));
  if (durationMs >= minPublishedMinutes * minuteMs) return stages;
  const long = stages.filter(({ needsMinutes }) => needsMinutes === true);
  print(`no time for ${long.map(({ name }) => name).join(', ')}`);
  return stages.filter((stage) => !long.includes(stage));
};

const verdictTexts: Readonly<Record<Verdict, string>> = {
  held: 'held       ',
  skipped: 'skipped    ',
  broken: 'BROKEN     ',
  undecided: 'NOT DECIDED',
};

const printResult = ({ stage, server, seconds, result }: StageRun): void => {
  for (const note of result.notes ?? []) print(`  ${note}`);
  const counts = Object.entries(result.counts).map(([name, count]) => `${name} ${count}`);
  const verdict = verdictOf(stage, result);
  print(`${verdictTexts[verdict]} ${stage.name} on ${server}, ${seconds.toFixed(0)} s: ${counts.join(', ')}`);
  if (verdict === 'undecided') print(`  it shows nothing: ${reasonUndecided(stage, result)}`);
};

const shownFindings = 3;

/** `.ci/run` quotes the lines from `FAIL` on, and the end of its output may be all that is kept of a run. */
const printFailure = ({ stage, server, seed, result }: StageRun): void => {
  print(`FAIL prove ${stage.name} on ${server}`);
  print(`To repeat it: npm run prove -- --only ${stage.name} --seed ${seed}`);
  if (result.findings.length === 0) print(`  ${reasonUndecided(stage, result)}`);
  for (const { rule, text } of result.findings.slice(0, shownFindings)) print(`  ${rule}: ${text}`);
};

/** Runs the prover. Returns 0 if every stage held or could not run here, 1 otherwise. */
const main = async (): Promise<number> => {
  const options = readOptions(process.argv.slice(2));
  const { durationMs, seed, path } = options;
  const startedAtMs = performance.now();
  const kinds = (process.env['SPOOL_PROVE_SERVERS'] ?? '').split(',').filter(isKind);
  const runs = await run({ stages: chooseStages(options), kinds, durationMs, seed, path, log: print });
  print('');
  for (const one of runs) printResult(one);
  const verdicts = runs.map(({ stage, result }) => verdictOf(stage, result));
  const isGreen = (verdict: Verdict | undefined): boolean => verdict === 'held' || verdict === 'skipped';
  const failed = runs.filter((_, index) => !isGreen(verdicts[index]));
  for (const one of failed) printFailure(one);
  const isPublished = options.only.length === 0 && durationMs >= minPublishedMinutes * minuteMs;
  if (isPublished) await writeDocument(runs, (performance.now() - startedAtMs) / minuteMs);
  const count = (verdict: Verdict): number => verdicts.filter((one) => one === verdict).length;
  const others = (['broken', 'undecided', 'skipped'] as const)
    .filter((verdict) => count(verdict) > 0)
    .map((verdict) => `, ${count(verdict)} ${verdict}`);
  print(`${count('held')} of ${runs.length} stages held${others.join('')}.`);
  return failed.length === 0 ? 0 : 1;
};

try {
  process.exitCode = await main();
} catch (error) {
  process.stderr.write(`${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n`);
  process.exitCode = 1;
}
