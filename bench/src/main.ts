/**
 * Measures the workloads that the command line asks for and writes the report. `npm run bench` starts this program
 * after it has installed and built everything and started the databases; SPOOL_BENCH_SERVERS holds their addresses.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { readCheckouts, titleAt } from './checkouts.js';
import { roundsForRatio, type RunResult } from './figures.js';
import { measureRuns, plan, runsOf, type PlannedRun, type PlannedWorkload } from './plan.js';
import { machineText, reportResults, versionsText } from './report.js';
import { withResults } from './saved-results.js';
import { BenchServers, type SqlServer } from './servers/servers.js';
import { isSideName, sides, unavailableReason, type SideName } from './sides/catalogue.js';
import { isWorkloadName, type WorkloadName, workloads } from './workloads/catalogue.js';
import { workloadsByNumber } from './workloads/numbers.js';

const usage = `Use: npm run bench -- [--workload backlog,lapses] [--side spool-mariadb,groupmq-fsync] [--rounds 5] [--size 0.02] [--against folder]
                      [--variant exchange,64] [--seconds 5] [--profile] [--keep folder] [--save]
Without options, the default workloads are measured and saved. bench/README.md lists the workloads.`;

const parseList = <Name extends string>(
  text: string | undefined,
  isName: (one: string) => one is Name,
  aliases: ReadonlyMap<string, Name> = new Map(),
): Name[] =>
  (text ?? '')
    .split(',')
    .filter((one) => one !== '')
    .map((one) => aliases.get(one) ?? one)
    .map((one) => {
      if (!isName(one)) throw new Error(`"${one}" is unknown.\n${usage}`);
      return one;
    });

const parsePositive = (text: string): number => {
  const value = Number(text);
  if (!(value > 0)) throw new Error(`"${text}" is not a number above 0.\n${usage}`);
  return value;
};

const parseVariants = (text: string | undefined, named: readonly WorkloadName[]): string[] => {
  const known = [...new Set(named.flatMap((name) => workloads[name].variants))];
  const variants = text?.split(',') ?? [];
  const unknown = variants.find((one) => !known.includes(one));
  if (unknown === undefined) return variants;
  throw new Error(
    `"${unknown}" is no variant. The workloads of --workload have ${known.join(', ') || 'none'}.\n${usage}`,
  );
};

const readOptions = (given: readonly string[]) => {
  const { values } = parseArgs({
    args: [...given],
    options: {
      full: { type: 'boolean', default: false },
      size: { type: 'string', default: '1' },
      rounds: { type: 'string' },
      workload: { type: 'string' },
      side: { type: 'string' },
      variant: { type: 'string' },
      seconds: { type: 'string' },
      profile: { type: 'boolean', default: false },
      save: { type: 'boolean', default: false },
      keep: { type: 'string' },
      against: { type: 'string', multiple: true, default: [] },
    },
  });
  const named = parseList(values.workload, isWorkloadName, workloadsByNumber);
  const isAsPlanned =
    Number(values.size) === 1 &&
    !values.profile &&
    [values.rounds, values.seconds, values.variant, ...values.against].every((one) => one === undefined);
  if (values.save && !isAsPlanned)
    throw new Error(
      `--save keeps the sizes and rounds of the plan, so it combines only with --workload, --side and --keep.\n${usage}`,
    );
  return {
    form: values.full ? 'full' : 'short',
    /** A further factor on all sizes. */
    size: parsePositive(values.size),
    /** Null: the number of rounds of the form. */
    rounds: values.rounds === undefined ? null : Math.ceil(parsePositive(values.rounds)),
    /** Empty: all, like `sides`. */
    workloads: named,
    sides: parseList(values.side, isSideName),
    choice: {
      variants: parseVariants(values.variant, named),
      seconds: values.seconds === undefined ? null : parsePositive(values.seconds),
    },
    isSaved: values.save || (isAsPlanned && named.length === 0 && !values.side),
    isProfiled: values.profile,
    keptFolder: values.keep === undefined ? undefined : path.resolve(values.keep),
    /** Other checkouts, which take turns with each side of Spool. */
    against: readCheckouts(values.against),
  } as const;
};

type Options = ReturnType<typeof readOptions>;

/** The plan of the form. A workload or a side that is asked for by name runs in either form. */
const choose = ({ form, workloads: named, sides: namedSides }: Options): PlannedWorkload[] =>
  plan
    .filter(({ workload, rounds }) => (named.length === 0 ? rounds[form] > 0 : named.includes(workload)))
    .map((one) => {
      const all = [...one.sides, ...(one.moreSides ?? [])];
      if (namedSides.length > 0) return { ...one, sides: all.filter((side) => namedSides.includes(side)) };
      return form === 'full' ? { ...one, sides: all } : one;
    });

const sidesOf = (planned: readonly PlannedWorkload[]): SideName[] => [
  ...new Set(planned.flatMap((one) => one.sides)),
];

const readme = fileURLToPath(new URL('../../README.md', import.meta.url));
const page = fileURLToPath(new URL('../../docs/performance.md', import.meta.url));
const resultsPage = fileURLToPath(new URL('../results.md', import.meta.url));
const detailsFile = fileURLToPath(new URL('../.data/performance.md', import.meta.url));

const profilesFolder = fileURLToPath(new URL('../.data/profiles', import.meta.url));

/** A later round replaces the profiles of an earlier one. */
const profilesOf = ({ workload, side, checkout }: PlannedRun): string =>
  path.join(profilesFolder, `${workload} ${titleAt(side, checkout)}`.replaceAll(' ', '-'));

const scriptOf = ({ form }: Options): string => (form === 'full' ? 'npm run bench:full' : 'npm run bench');

const commandText = (options: Options): string => {
  const given = process.argv.slice(2).filter((argument) => argument !== '--full');
  const script = scriptOf(options);
  return given.length === 0 ? script : `${script} -- ${given.join(' ')}`;
};

const absentTexts = (chosen: readonly SideName[], servers: BenchServers): string[] =>
  chosen.flatMap((side) => {
    const reason = unavailableReason(side, servers.versions);
    return reason === null ? [] : [`${sides[side].title} is not measured: ${reason}.`];
  });

/** Returns the files that it wrote. */
const writeReport = (options: Options, servers: BenchServers, results: readonly RunResult[]): string[] => {
  const chosen = sidesOf(choose(options));
  const measured = chosen.filter((side) => unavailableReason(side, servers.versions) === null);
  const reported = plan.map(({ workload }) => ({ workload, ...workloads[workload] }));
  const versionsOf = (some: readonly SideName[]) => versionsText(servers.versions, some, options.against);
  const header = {
    date: new Date().toISOString().slice(0, 10),
    command: commandText(options),
    machine: machineText(),
    versions: versionsOf(measured),
    absent: absentTexts(chosen, servers),
  };
  mkdirSync(path.dirname(detailsFile), { recursive: true });
  writeFileSync(detailsFile, reportResults(reported, results, header));
  if (!options.isSaved) return [detailsFile];
  const before = {
    readme: readFileSync(readme, 'utf8'),
    performance: readFileSync(page, 'utf8'),
    results: readFileSync(resultsPage, 'utf8'),
  };
  const after = withResults(before, reported, results, { ...header, command: scriptOf(options), versionsOf });
  writeFileSync(readme, after.readme);
  writeFileSync(page, after.performance);
  writeFileSync(resultsPage, after.results);
  return [readme, page, resultsPage, detailsFile];
};

/** Prints the counts of correct and wrong rounds, which `.ci/run` reads, and returns the exit code. */
const reportCorrectness = (results: readonly RunResult[]): number => {
  if (results.length === 0) {
    console.log('Nothing was measured: no chosen workload has a chosen side that runs here.');
    console.log('\n0 passed, 1 failed');
    return 1;
  }
  const failed = results.filter(({ errors }) => errors.length > 0).length;
  console.log(`\n${results.length - failed} passed, ${failed} failed`);
  return failed === 0 ? 0 : 1;
};

const measure = async (options: Options, signal: AbortSignal): Promise<number> => {
  const planned = choose(options);
  const sqlServers = JSON.parse(process.env['SPOOL_BENCH_SERVERS'] ?? '[]') as SqlServer[];
  const servers = await BenchServers.open(
    sqlServers,
    new Set(sidesOf(planned).map((side) => sides[side].server)),
  );
  try {
    const available = planned.map((one) => ({
      ...one,
      sides: one.sides.filter((side) => unavailableReason(side, servers.versions) === null),
    }));
    for (const text of absentTexts(sidesOf(planned), servers)) console.log(text);
    const runs = runsOf(
      available,
      ({ rounds }) =>
        options.rounds ?? Math.max(options.against.length > 0 ? roundsForRatio : 1, rounds[options.form]),
      ({ size, fastSides = [] }, side) =>
        size[fastSides.includes(side) ? 'full' : options.form] * options.size,
      options.against,
    ).map((run) => ({
      ...run,
      choice: options.choice,
      keptFolder: options.keptFolder,
      profiles: options.isProfiled ? profilesOf(run) : undefined,
    }));
    const results = await measureRuns(runs, servers, signal);
    if (signal.aborted) return 1;
    for (const file of [
      ...writeReport(options, servers, results),
      ...(options.isProfiled ? [profilesFolder] : []),
    ])
      console.log(`Written: ${path.relative(process.cwd(), file)}`);
    return reportCorrectness(results);
  } finally {
    await servers.close();
  }
};

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => stop.abort());
process.exitCode = await measure(readOptions(process.argv.slice(2)), stop.signal);
