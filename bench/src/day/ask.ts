import { isDeepStrictEqual } from 'node:util';
import type { Connection } from 'mysql2/promise';
import type { Reading } from '../readings.js';
import type { SpoolSide } from '../sides/spool-side.js';
import { readStatus, withConnection } from './connection.js';
import { type Question, questionsOf, type Topic } from './questions.js';
import { Reader } from './reader.js';
import type { DayShape } from './shape.js';

export const defaultPatienceMs = 60_000;
const repeatsBelowMs = 2_000;
const repeats = 2;

const askOnce = async (side: SpoolSide, connection: Connection, question: Question, patienceMs: number) => {
  const reader = new Reader(side.api);
  const readRows = () => readStatus(connection, 'Handler_read%');
  // Reading the status reads rows too.
  const [idle, before] = [await readRows(), await readRows()];
  const startedAtMs = performance.now();
  const answer = await question(reader, AbortSignal.timeout(patienceMs));
  const elapsedMs = performance.now() - startedAtMs;
  const rows = (await readRows()) - before;
  return { ...answer, startedAtMs, elapsedMs, requests: reader.requests, rows, ownRows: before - idle };
};

const ask = async (side: SpoolSide, connection: Connection, question: Question, patienceMs: number) => {
  const first = await askOnce(side, connection, question, patienceMs);
  // The server also counts the rows of the background jobs, so the least of several counts is the closest.
  const all = [first];
  if (first.isWhole && first.elapsedMs < repeatsBelowMs)
    while (all.length <= repeats) all.push(await askOnce(side, connection, question, patienceMs));
  const least = (count: 'rows' | 'ownRows'): number => Math.min(...all.map((one) => one[count]));
  const { found, isWhole, startedAtMs, firstResponseAtMs } = first;
  const expected = await first.expected(connection);
  const readings: Reading[] = [
    { metric: isWhole ? 'time' : 'given up after', unit: 'ms', value: first.elapsedMs },
    { metric: 'requests', unit: 'calls', value: first.requests },
    { metric: 'read', unit: 'rows', value: least('rows') - least('ownRows') },
  ];
  if (firstResponseAtMs !== undefined)
    readings.unshift({ metric: 'first response', unit: 'ms', value: firstResponseAtMs - startedAtMs });
  const isRight = isDeepStrictEqual(found, isWhole ? expected : expected.slice(0, found.length));
  return {
    readings,
    wrong: isRight ? null : `found ${JSON.stringify(found)}, and not ${JSON.stringify(expected)}`,
  };
};

/** Asks the questions of some topics one after the other, and checks the answers. */
export const askQuestions = (side: SpoolSide, shape: DayShape, asked: readonly Topic[], patienceMs: number) =>
  withConnection(side.endpoint.url, async (connection) => {
    const readings: Reading[] = [];
    const violations: string[] = [];
    // The first question must not pay for loading `fetch`.
    await new Reader(side.api).text('/health/ready');
    for (const [name, question] of asked.flatMap((topic) => Object.entries(questionsOf(topic, shape)))) {
      const result = await ask(side, connection, question, patienceMs).catch((error: unknown) => ({
        readings: [],
        wrong: String(error),
      }));
      for (const reading of result.readings)
        readings.push({ ...reading, metric: `${name}: ${reading.metric}` });
      if (result.wrong !== null) violations.push(`${name}: ${result.wrong}`);
    }
    return { readings, violations };
  });
