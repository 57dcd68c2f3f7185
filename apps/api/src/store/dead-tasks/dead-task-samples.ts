/** Summarizes dead tasks from a sample of the newest and oldest matches, so that the cost stays bounded. */
import {
  type HeadlineSample,
  headlineOfTrace,
  parseTrace,
  type PendingOperation,
  rootCauseOf,
} from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { listedMessage } from '../../shared/attempt-summary.js';
import { idsOf, indexBy } from '../../shared/collections.js';
import { causeCodesOf } from '../../shared/fingerprint/cause-codes.js';
import { deadTaskSearch, type DeadTaskSelection } from './dead-task-search.js';
import { readDeathErrors } from './death-errors.js';
import { findPendingOperations } from '../operations/pending-operations.js';
import type { Prepared } from '../sql/statements.js';

type Selection = Omit<DeadTaskSelection, 'rows' | 'before'>;

const tasksPerEnd = { messages: 50, operations: 5_000 } as const;
const maxMessages = 4;

const bothEnds = (selection: Selection, tasks: number): Prepared => {
  const { ids } = selection;
  const { index, condition, parameters } = deadTaskSearch({
    ...selection,
    ids: ids && [...ids.slice(0, tasks), ...ids.slice(tasks).slice(-tasks)],
    before: null,
  });
  const end = (direction: string): string => `(
    SELECT t.id FROM dead_tasks t FORCE INDEX (${index}) WHERE ${condition}
    ORDER BY t.died_at ${direction}, t.id ${direction} LIMIT ${tasks})`;
  return [`(${end('DESC')} UNION ${end('ASC')}) t`, [...parameters, ...parameters]];
};

const withoutIds = (text: string): string =>
  text.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word));

/** "Order 7 is late" and "Order 8 is late" have "Order … is late" in common. */
const commonTextOf = (alike: readonly string[]): string => {
  const [first = [], ...others] = alike.map((text) => text.split(/([\w-]+)/));
  return first.map((word, at) => (others.every((words) => words[at] === word) ? word : '…')).join('');
};

/** "Order 7 is late" and "Order 8 is late" count as one headline, but "HTTP 502" and "HTTP 503" as two. */
const countHeadlines = (headlines: readonly string[]): HeadlineSample['headlines'] =>
  [
    ...Map.groupBy(headlines, (one) =>
      [/^\S+ · /.exec(one), causeCodesOf(one), withoutIds(one)].join(),
    ).values(),
  ]
    .map((alike) => ({ headline: commonTextOf(alike), count: alike.length }))
    .sort((left, right) => right.count - left.count)
    .slice(0, maxMessages);

/** Returns up to four root-cause messages, preferably with different words, and the most frequent headlines. */
export const readSomeErrors = async (
  sql: Sql,
  selection: Selection,
): Promise<{ messages: string[]; headlineSample: HeadlineSample }> => {
  if (selection.queueIds?.length === 0) return { messages: [], headlineSample: { tasks: 0, headlines: [] } };
  const [table, parameters] = bothEnds(selection, tasksPerEnd.messages);
  const rows = await sql.rows<{ id: string }>(
    `SELECT /* scan: until the limits */ t.id FROM ${table}`,
    parameters,
  );
  const messages: string[] = [];
  const headlines: string[] = [];
  for await (const error of readDeathErrors(sql, idsOf(rows))) {
    const trace = parseTrace(error.stack ?? '');
    const { type, message } = rootCauseOf(error, trace.chains[0]);
    if (message !== '') messages.push(listedMessage(message));
    headlines.push(headlineOfTrace(error, trace) || listedMessage(type ?? 'no message'));
  }
  return {
    messages: [...new Set([...indexBy(messages, withoutIds).values(), ...messages])].slice(0, maxMessages),
    headlineSample: { tasks: headlines.length, headlines: countHeadlines(headlines) },
  };
};

export const findSomeOperations = (sql: Sql, selection: Selection): Promise<PendingOperation[] | undefined> =>
  findPendingOperations(sql, bothEnds(selection, tasksPerEnd.operations));
