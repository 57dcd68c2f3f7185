import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { cpus, totalmem, type } from 'node:os';
import path from 'node:path';
import { ownCheckout, titleAt } from './checkouts.js';
import { figuresOf, type RunResult } from './figures.js';
import type { Unit } from './readings.js';
import { type Section, sections } from './sections.js';
import { type ServerName, type SideName, sides } from './sides/catalogue.js';
import { tablesOf } from './tables.js';
import type { WorkloadName } from './workloads/catalogue.js';
import type { Workload } from './workloads/workload.js';

/** What a reader needs to repeat a run. */
export interface ReportHeader {
  readonly date: string;
  readonly command: string;
  readonly machine: string;
  readonly versions: string;
  /** One sentence for each side that was not measured. */
  readonly absent: readonly string[];
}

interface Reported extends Pick<Workload, 'title' | 'purpose' | 'isAboutCosts'> {
  readonly workload: WorkloadName;
  readonly section: Section;
}

const resultsStart = '<!-- results: written by npm run bench -->';
const resultsEnd = '<!-- end of results -->';
/** Costs per task matter to those who change Spool, so only the details have them, unless they are the subject. */
const costUnits: ReadonlySet<Unit> = new Set(['µs/task', 'per task']);

/** The summary for docs/performance.md, and the details with every figure. */
export const reportResults = (
  reported: readonly Reported[],
  results: readonly RunResult[],
  header: ReportHeader,
): { readonly summary: string; readonly details: string } => {
  const measured = reported
    .filter((one) => results.some(({ workload }) => workload === one.workload))
    .map((one) => ({ ...one, figures: figuresOf(one.workload, results) }));
  const ending = [correctnessText(results), runText(header)];
  const summarised = Object.entries(sections).flatMap(([heading, text]) => {
    const tables = tablesOf(
      measured
        .filter(({ section }) => section === heading)
        .map(({ title, figures, isAboutCosts = false }) => ({
          title,
          figures: figures.filter(({ unit }) => isAboutCosts || !costUnits.has(unit)),
        })),
    );
    return tables.length === 0 ? [] : [`## ${heading}`, text, ...tables];
  });
  const detailed = measured.flatMap((one) => [`## ${one.workload}`, one.purpose, ...tablesOf([one])]);
  return {
    summary: [resultsStart, ...summarised, '## The run', ...ending, resultsEnd].join('\n\n'),
    details: `${['# Performance', ...detailed, ...ending].join('\n\n')}\n`,
  };
};

/** Replaces the earlier results of a document; appends where there are none. */
export const placeResults = (document: string, text: string): string => {
  const [start, end] = [document.indexOf(resultsStart), document.indexOf(resultsEnd)];
  if (start === -1 || end === -1) return `${document.trimEnd()}\n\n${text}\n`;
  return `${document.slice(0, start)}${text}${document.slice(end + resultsEnd.length)}`;
};

const correctnessText = (results: readonly RunResult[]): string => {
  const errors = results.flatMap((one) =>
    one.errors.map((text) => `- ${one.workload}, ${titleAt(one.side, one.checkout)}: ${text}`),
  );
  return errors.length === 0 ? 'Every round was correct.' : ['**Not correct:**', '', ...errors].join('\n');
};

const runText = ({ date, command, machine, versions, absent }: ReportHeader): string =>
  [`Measured with \`${command}\` on ${date}: ${machine}. ${versions}.`, ...absent].join('\n\n');

const serverTitles: Readonly<Record<ServerName, string>> = {
  mariadb: 'MariaDB',
  mysql: 'MySQL',
  'mysql-binlog': 'MySQL',
  oceanbase: 'OceanBase',
  redis: 'Redis',
  'redis-fsync': 'Redis',
  postgresql: 'PostgreSQL',
  fastify: 'Fastify',
  restate: 'Restate',
};

/** The hardware that matters for speed; nothing that identifies the machine. */
export const machineText = (): string => {
  const gigabytes = Math.round(totalmem() / 1024 ** 3);
  return `${cpus().length} cores (${cpus()[0]?.model.trim() ?? 'unknown'}), ${gigabytes} GB of memory, ${type()}`;
};

const packageVersion = (file: string, checkout = ownCheckout): string => {
  const content: unknown = JSON.parse(readFileSync(path.join(checkout, file), 'utf8'));
  return String(Reflect.get(Object(content), 'version'));
};

const commitText = (checkout = ownCheckout): string => {
  try {
    const options = { cwd: checkout, encoding: 'utf8' } as const;
    return ` (${execFileSync('git', ['rev-parse', '--short', 'HEAD'], options).trim()})`;
  } catch {
    return '';
  }
};

/** The versions of Spool, Node, the servers and the peers that were measured. */
export const versionsText = (
  servers: ReadonlyMap<ServerName, string>,
  measured: readonly SideName[],
  against: readonly string[],
): string => {
  const packages = new Set(measured.flatMap((name) => sides[name].packageName ?? []));
  const peers = [...packages].map(
    (name) => `${name} ${packageVersion(`bench/node_modules/${name}/package.json`)}`,
  );
  const named = new Set([...servers].map(([server, version]) => `${serverTitles[server]} ${version}`));
  return [
    ...[undefined, ...against].map((checkout) =>
      titleAt(`Spool ${packageVersion('package.json', checkout)}${commitText(checkout)}`, checkout),
    ),
    `Node ${process.versions.node}`,
    ...named,
    ...peers,
  ].join(', ');
};
