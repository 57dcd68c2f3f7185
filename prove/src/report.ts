import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { cpus, totalmem, type } from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Counts, Finding } from './history.js';
import { type RecoveryCounts, sumRecoveryCounts } from './installation.js';
import type { StageRun } from './run.js';
import { type ControlRun, type Outage, reasonUndecided, verdictOf } from './stage.js';

/** The totals of a run. */
interface RunTotals {
  readonly counts: Counts;
  readonly recoveries: RecoveryCounts;
  readonly findings: readonly Finding[];
  readonly latenciesMs: readonly number[];
  readonly outages: readonly Outage[];
  readonly controls: readonly ControlRun[];
}

const noCounts: Counts = {
  operations: 0,
  acknowledged: 0,
  refused: 0,
  unknown: 0,
  tasks: 0,
  threads: 0,
  undecided: 0,
};

const addCounts = (sum: Counts, more: Partial<Counts>): Counts => ({
  operations: sum.operations + (more.operations ?? 0),
  acknowledged: sum.acknowledged + (more.acknowledged ?? 0),
  refused: sum.refused + (more.refused ?? 0),
  unknown: sum.unknown + (more.unknown ?? 0),
  tasks: sum.tasks + (more.tasks ?? 0),
  threads: sum.threads + (more.threads ?? 0),
  undecided: sum.undecided + (more.undecided ?? 0),
});

/** Adds up the results of all stages. */
const sumRuns = (runs: readonly StageRun[]): RunTotals => ({
  counts: runs.reduce((sum, { result }) => addCounts(sum, result.counts), noCounts),
  recoveries: sumRecoveryCounts(runs.map(({ recoveries }) => recoveries)),
  findings: runs.flatMap(({ result }) => result.findings),
  latenciesMs: runs.flatMap(({ result }) => result.latenciesMs ?? []).sort((left, right) => left - right),
  outages: runs.flatMap(({ result }) => result.outages ?? []),
  controls: runs.flatMap(({ result }) => result.controls ?? []),
});

/** The percentile of sorted values; 0 without values. */
export const percentile = (sorted: readonly number[], percent: number): number =>
  sorted[Math.min(sorted.length - 1, Math.ceil((sorted.length * percent) / 100) - 1)] ?? 0;

/** The machine and the versions of a run. */
interface RunEnvironment {
  readonly date: string;
  readonly command: string;
  readonly machine: string;
  readonly revision: string;
  readonly minutes: number;
}

const resultsStart = '<!-- results: written by npm run prove -->';
const resultsEnd = '<!-- end of results -->';

const number = (value: number): string => Math.round(value).toLocaleString('en-GB');

const table = (header: readonly string[], rows: readonly (readonly string[])[]): string =>
  [header, header.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');

const violations: readonly { readonly name: string; readonly matches: (finding: Finding) => boolean }[] = [
  {
    name: 'accepted tasks that were lost or duplicated (R13)',
    matches: ({ rule, text }) => rule === 'R13' || (rule === 'audit' && /nowhere|Both/.test(text)),
  },
  {
    name: 'two tasks of one thread in progress at once (R1)',
    matches: ({ rule }) => rule === 'R1' || rule === 'A1',
  },
  {
    name: 'old lease tokens that were accepted, or tokens that decreased (R12)',
    matches: ({ rule }) => rule === 'R12',
  },
  {
    name: 'threads whose responses fit no possible order of the calls',
    matches: ({ rule }) => rule === 'order',
  },
  { name: 'responses that differ from the model of the guarantees', matches: ({ rule }) => rule === 'model' },
  {
    name: 'tasks that were stuck, so that no worker could dequeue them',
    matches: ({ rule }) => rule === 'stuck',
  },
  {
    name: 'rows that Spool had to repair, or second leases that the database had to refuse',
    matches: ({ rule }) => rule === 'repaired' || rule === 'refused',
  },
  { name: 'inconsistencies found by the consistency check', matches: ({ rule }) => rule === 'audit' },
  {
    name: 'other violations of a rule',
    matches: ({ rule }) => /^(R(2|5|8|9|14|16|31)|L\d|A[2-7]|[FJE]\d)$/.test(rule),
  },
];

const violationsTable = ({ findings, counts }: RunTotals): string =>
  table(
    ['violation', 'count'],
    violations.map(({ name, matches }) => [name, number(findings.filter(matches).length)]),
  ) +
  `\n\nThe run had ${number(counts.tasks)} tasks. The checker examined ${number(counts.threads)} histories, and could not decide ${number(counts.undecided)} of them.`;

const verdictText = ({ stage, result }: StageRun): string => {
  const verdict = verdictOf(stage, result);
  switch (verdict) {
    case 'held':
    case 'skipped':
      return verdict;
    case 'broken':
      return `**broken**, ${result.findings.length} findings`;
    case 'undecided':
      return `**not decided**, ${reasonUndecided(stage, result)}`;
  }
};

const stagesTable = (runs: readonly StageRun[]): string =>
  table(
    ['stage', 'server', 'seed', 'seconds', 'calls', 'acknowledged', 'refused', 'unknown', 'verdict'],
    runs.map((run) => [
      run.stage.name,
      run.server,
      String(run.seed),
      number(run.seconds),
      number(run.result.counts.operations ?? 0),
      number(run.result.counts.acknowledged ?? 0),
      number(run.result.counts.refused ?? 0),
      number(run.result.counts.unknown ?? 0),
      verdictText(run),
    ]),
  );

const retriesText = ({ recoveries }: RunTotals): string => {
  const retries = Object.entries(recoveries.retries).map(([trouble, times]) => `${trouble} ${number(times)}`);
  return `Retried transactions by database error: ${retries.length === 0 ? 'none' : retries.join(', ')}.`;
};

const latencyText = ({ latenciesMs }: RunTotals): string => {
  const at = (percent: number): string => `${number(percentile(latenciesMs, percent))} ms`;
  return `Latency of calls that do not wait for tasks, with faults: p50 ${at(50)}, p99 ${at(99)}, p99.9 ${at(99.9)}.`;
};

const outageRow = (fault: string, outages: readonly Outage[]): string[] => {
  const sorted = (of: (outage: Outage) => number): number[] =>
    outages.map(of).sort((left, right) => left - right);
  const span = (values: readonly number[]): string =>
    `${number(percentile(values, 50))} (${number(percentile(values, 100))})`;
  return [
    fault,
    String(outages.length),
    span(sorted(({ unavailableMs }) => unavailableMs)),
    span(sorted(({ untilPromotedMs }) => untilPromotedMs)),
  ];
};

const byFault = ({ outages }: RunTotals): [string, Outage[]][] =>
  [...new Set(outages.map(({ fault }) => fault))].map((fault) => [
    fault,
    outages.filter((outage) => outage.fault === fault),
  ]);

const outagesTable = (totals: RunTotals): string =>
  table(
    [
      'fault',
      'times',
      'without a response, ms: median (longest)',
      'without progress of a thread, ms: median (longest)',
    ],
    byFault(totals).map(([fault, outages]) => outageRow(fault, outages)),
  );

const longestOutagesTable = (totals: RunTotals): string =>
  table(
    ['fault', 'longest time without any response, ms', 'longest time in which no thread advanced, ms'],
    byFault(totals).map(([fault, outages]) => [
      fault,
      number(Math.max(...outages.map(({ unavailableMs }) => unavailableMs))),
      number(Math.max(...outages.map(({ untilPromotedMs }) => untilPromotedMs))),
    ]),
  );

const detectedText = ({ controls }: RunTotals): string =>
  `${controls.filter(({ isDetected }) => isDetected).length} of ${controls.length} deliberate bugs were detected, each by the check that should find it.`;

const controlsTable = ({ controls }: RunTotals): string =>
  table(
    ['bug', 'detected by', 'with one layer removed'],
    controls.map(({ name, isDetected, detectedBy, layers }) => [
      name,
      isDetected ? (detectedBy ?? '') : '**not detected**',
      layers.join('; '),
    ]),
  );

const descriptions = (runs: readonly StageRun[]): string =>
  [...new Map(runs.map(({ stage }) => [stage.name, stage.description]))]
    .map(([name, description]) => `- \`${name}\`: ${description}`)
    .join('\n');

const runText = ({ command, date, minutes, machine, revision }: RunEnvironment): string =>
  `Measured with \`${command}\` on ${date}, in ${number(minutes)} minutes: ${machine}. ${revision}`;

/** The generated part of docs/reliability.md. It names a stage only if that did not hold. */
export const renderSummary = (runs: readonly StageRun[], environment: RunEnvironment): string => {
  const totals = sumRuns(runs);
  const others = runs.filter(({ stage, result }) => verdictOf(stage, result) !== 'held');
  return [
    resultsStart,
    violationsTable(totals),
    `${runs.length - others.length} of ${runs.length} stages held. ${detectedText(totals)}`,
    ...(others.length === 0 ? [] : [stagesTable(others)]),
    ...(totals.outages.length === 0 ? [] : [longestOutagesTable(totals)]),
    runText(environment),
    resultsEnd,
  ].join('\n\n');
};

/** A document with every stage, seed and deliberate bug. */
export const renderDetails = (runs: readonly StageRun[], environment: RunEnvironment): string => {
  const totals = sumRuns(runs);
  const notes = runs.flatMap(({ result }) => result.notes ?? []);
  const sections = [
    '# Reliability',
    runText(environment),
    `## Violations\n\n${violationsTable(totals)}`,
    `## Stages\n\n${stagesTable(runs)}\n\n${descriptions(runs)}\n\n${notes.join('\n')}`,
    `## Retries and latencies\n\n${retriesText(totals)}\n\n${latencyText(totals)}`,
    ...(totals.outages.length === 0 ? [] : [`## Faults\n\n${outagesTable(totals)}`]),
    ...(totals.controls.length === 0
      ? []
      : [`## Negative controls\n\n${detectedText(totals)}\n\n${controlsTable(totals)}`]),
  ];
  return `${sections.join('\n\n')}\n`;
};

/** Replaces the generated part of the document; appends where there is none. */
export const replaceResults = (document: string, results: string): string => {
  const [before = ''] = document.split(resultsStart);
  const [, after = '\n'] = document.split(resultsEnd);
  return `${before.trimEnd()}\n\n${results}${after}`;
};

const repository = fileURLToPath(new URL('../../', import.meta.url));

/** Describes the machine without its name. */
const machineText = (): string => {
  const gigabytes = Math.round(totalmem() / 1024 ** 3);
  return `${cpus().length} cores (${cpus()[0]?.model.trim() ?? 'unknown'}), ${gigabytes} GB of memory, ${type()}`;
};

const commitText = (): string => {
  try {
    const options = { cwd: repository, encoding: 'utf8' } as const;
    return ` (${execFileSync('git', ['rev-parse', '--short', 'HEAD'], options).trim()})`;
  } catch {
    return '';
  }
};

/** Reads the machine and the versions. */
const readEnvironment = (minutes: number, servers: Iterable<string>): RunEnvironment => {
  const manifest: unknown = JSON.parse(readFileSync(`${repository}package.json`, 'utf8'));
  const version = String(Reflect.get(Object(manifest), 'version'));
  const given = process.argv.slice(2);
  return {
    date: new Date().toISOString().slice(0, 10),
    command: given.length === 0 ? 'npm run prove' : `npm run prove -- ${given.join(' ')}`,
    machine: machineText(),
    revision: `Spool ${version}${commitText()}, Node ${process.versions.node}, ${[...new Set(servers)].join(', ')}.`,
    minutes,
  };
};

const document = fileURLToPath(new URL('../../docs/reliability.md', import.meta.url));
const detailsFile = fileURLToPath(new URL('../.data/reliability.md', import.meta.url));

/** Writes the summary of a run into docs/reliability.md, and its details to prove/.data. */
export const writeDocument = async (runs: readonly StageRun[], minutes: number): Promise<void> => {
  const environment = readEnvironment(
    minutes,
    runs.map(({ server }) => server),
  );
  await writeFile(
    document,
    replaceResults(await readFile(document, 'utf8'), renderSummary(runs, environment)),
  );
  await mkdir(path.dirname(detailsFile), { recursive: true });
  await writeFile(detailsFile, renderDetails(runs, environment));
};
