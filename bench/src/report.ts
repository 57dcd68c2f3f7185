import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { cpus, totalmem, type } from 'node:os';
import path from 'node:path';
import { ownCheckout, titleAt } from './checkouts.js';
import { figuresOf, type RunResult } from './figures.js';
import { type ServerName, type SideName, sides } from './sides/catalogue.js';
import { tableOf } from './tables.js';
import type { WorkloadName } from './workloads/catalogue.js';

/** What a reader needs to repeat a run. */
export interface ReportHeader {
  readonly date: string;
  readonly command: string;
  readonly machine: string;
  readonly versions: string;
  /** One sentence for each side that was not measured. */
  readonly absent: readonly string[];
}

export interface Reported {
  readonly workload: WorkloadName;
  readonly question: string;
  readonly answer?: RegExp | undefined;
}

const sectionOf = ({ workload, question }: Reported, results: readonly RunResult[]): string =>
  [`## ${workload}`, question, tableOf(figuresOf(workload, results))].join('\n\n');

/** Every figure of a run, and what was wrong. */
export const reportResults = (
  reported: readonly Reported[],
  results: readonly RunResult[],
  header: ReportHeader,
): string => {
  const sections = reported
    .filter((one) => results.some(({ workload }) => workload === one.workload))
    .map((one) => sectionOf(one, results));
  return `${['# Performance', ...sections, correctnessText(results), runText(header)].join('\n\n')}\n`;
};

const correctnessText = (results: readonly RunResult[]): string => {
  const errors = results.flatMap((one) =>
    one.errors.map((text) => `- ${one.workload}, ${titleAt(one.side, one.checkout)}: ${text}`),
  );
  return errors.length === 0 ? 'Every round was correct.' : ['**Not correct:**', '', ...errors].join('\n');
};

export const runText = ({ date, command, machine, versions, absent }: ReportHeader): string =>
  [`Measured with \`${command}\` on ${date}: ${machine}. ${versions}.`, ...absent].join('\n\n');

const serverTitles: Readonly<Record<ServerName, string>> = {
  mariadb: 'MariaDB',
  mysql: 'MySQL',
  'mysql-binlog': 'MySQL',
  oceanbase: 'OceanBase',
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
  const used = [...servers].filter(([server]) => measured.some((name) => sides[name].server === server));
  const named = new Set(used.map(([server, version]) => `${serverTitles[server]} ${version}`));
  return [
    ...[undefined, ...against].map((checkout) =>
      titleAt(`Spool ${packageVersion('package.json', checkout)}${commitText(checkout)}`, checkout),
    ),
    `Node ${process.versions.node}`,
    ...named,
    ...peers,
  ].join(', ');
};
