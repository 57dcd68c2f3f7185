import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import path from 'node:path';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import type { Endpoint, OpenSide } from './sides/side.js';

const digests = 'performance_schema.events_statements_summary_by_digest';
const listedFunctions = 60;

/** No rows where the server has no performance schema, as MariaDB by default. */
const queryDigests = async (url: string, statement: string): Promise<RowDataPacket[]> => {
  const connection = await createConnection({ uri: url });
  try {
    const [on] = await connection.query<RowDataPacket[]>("SHOW VARIABLES LIKE 'performance_schema'");
    return on[0]?.['Value'] === 'ON' ? (await connection.query<RowDataPacket[]>(statement))[0] : [];
  } finally {
    await connection.end();
  }
};

const statementLines = async (url: string, tasks: number): Promise<string[]> => {
  const rows = await queryDigests(
    url,
    `SELECT COUNT_STAR / ${tasks} AS calls, SUM_TIMER_WAIT / 1e6 / ${tasks} AS micros,
       SUM_ROWS_EXAMINED / ${tasks} AS examined, DIGEST_TEXT AS text
     FROM ${digests} WHERE SCHEMA_NAME = DATABASE() AND DIGEST_TEXT NOT LIKE 'SHOW%' ORDER BY SUM_TIMER_WAIT DESC`,
  );
  const figuresOf = (row: RowDataPacket): string[] =>
    ['calls', 'micros', 'examined'].map((column) => Number(row[column]).toFixed(3));
  return [
    'calls/task\tµs/task\trows examined/task\tstatement',
    ...rows.map((row) => [...figuresOf(row), String(row['text']).replaceAll('`', '')].join('\t')),
  ];
};

const functionLines = (files: readonly string[], tasks: number): string[] => {
  const ownMicros = new Map<string, number>();
  for (const file of files) {
    const {
      nodes,
      samples = [],
      timeDeltas = [],
    } = JSON.parse(readFileSync(file, 'utf8')) as Profiler.Profile;
    const names = new Map(
      nodes.map(({ id, callFrame: { functionName, url, lineNumber } }) => [
        id,
        `${functionName} ${url.split('/').slice(-3).join('/')}:${lineNumber + 1}`,
      ]),
    );
    for (const [index, id] of samples.entries()) {
      const name = names.get(id) ?? '';
      // The profiler's own start takes about a second.
      if (name.includes('node:inspector')) continue;
      ownMicros.set(name, (ownMicros.get(name) ?? 0) + (timeDeltas[index] ?? 0));
    }
  }
  const longest = [...ownMicros].sort(([, left], [, right]) => right - left).slice(0, listedFunctions);
  return [
    'own µs/task\tfunction',
    ...longest.map(([name, micros]) => `${(micros / tasks).toFixed(1)}\t${name}`),
  ];
};

/** Profiles one part of a run, if `--profile` asks for it. Returns the function that writes the part's files. */
export const startProfiles = async (
  { replicas = [] }: OpenSide,
  { url, profiles }: Endpoint,
  part: string,
): Promise<(tasks: number) => Promise<void>> => {
  if (profiles === undefined || replicas.length === 0) return () => Promise.resolve();
  mkdirSync(profiles, { recursive: true });
  const stem = path.join(profiles, part.replaceAll(/\W+/g, '-'));
  const fileOf = (index: number): string => `${stem}.${index + 1}.cpuprofile`;
  const ends = await Promise.all(replicas.map((replica) => replica.startProfile()));
  await queryDigests(url, `TRUNCATE TABLE ${digests}`);
  return async (tasks) => {
    const statements = await statementLines(url, tasks);
    await Promise.all(ends.map((end, index) => end(fileOf(index))));
    const functions = functionLines(
      ends.map((_, index) => fileOf(index)),
      tasks,
    );
    writeFileSync(`${stem}.txt`, [...statements, '', ...functions, ''].join('\n'));
  };
};
