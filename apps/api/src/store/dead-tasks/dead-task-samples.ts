/** Summarizes dead tasks from a sample of the newest and oldest matches, so that the cost stays bounded. */
import { parseTrace, type PendingOperation, rootCauseOf } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { listedMessage } from '../../shared/attempt-summary.js';
import { idsOf, indexBy } from '../../shared/collections.js';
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

/** Returns up to four sample root-cause messages. Prefers messages that differ in more than numbers and ids. */
export const readSomeMessages = async (sql: Sql, selection: Selection): Promise<string[]> => {
  if (selection.queueIds?.length === 0) return [];
  const [table, parameters] = bothEnds(selection, tasksPerEnd.messages);
  const rows = await sql.rows<{ id: string }>(
    `SELECT /* scan: until the limits */ t.id FROM ${table}`,
    parameters,
  );
  const messages: string[] = [];
  for await (const error of readDeathErrors(sql, idsOf(rows))) {
    const { message } = rootCauseOf(error, parseTrace(error.stack ?? '').chains[0]);
    if (message !== '') messages.push(listedMessage(message));
  }
  const unlike = indexBy(messages, (message) =>
    message.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word)),
  );
  return [...new Set([...unlike.values(), ...messages])].slice(0, maxMessages);
};

export const findSomeOperations = (sql: Sql, selection: Selection): Promise<PendingOperation[] | undefined> =>
  findPendingOperations(sql, bothEnds(selection, tasksPerEnd.operations));
