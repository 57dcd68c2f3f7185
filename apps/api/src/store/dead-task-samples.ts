/** What the newest and the oldest tasks of a selection tell about it, at a cost that does not grow with its size. */
import { errorSummary, type PendingOperation } from '@spool/contracts';
import type { Sql } from '../database/pipelined-session.js';
import { indexBy } from '../shared/collections.js';
import { deadTaskSearch, type DeadTaskSelection } from './dead-task-search.js';
import { findPendingOperations } from './pending-operations.js';
import type { Prepared } from './sql.js';

type Selection = Omit<DeadTaskSelection, 'rows' | 'before'>;

const tasksPerEnd = { messages: 250, operations: 5_000 } as const;
const maxMessages = 4;
const messageCharacters = 500;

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

/** Messages that differ in more than their numbers and ids come first. */
export const readSomeMessages = async (sql: Sql, selection: Selection): Promise<string[]> => {
  if (selection.queueIds?.length === 0) return [];
  const [table, parameters] = bothEnds(selection, tasksPerEnd.messages);
  const rows = await sql.rows<{ message: string }>(
    `SELECT /* scan: until the limits */ LEFT(d.error_message, ${messageCharacters}) AS message FROM ${table}
     STRAIGHT_JOIN dead_tasks d FORCE INDEX (PRIMARY) ON d.id = t.id ORDER BY d.id DESC`,
    parameters,
  );
  const messages = rows.map(({ message }) => errorSummary(message)).filter((message) => message !== '');
  const unlike = indexBy(messages, (message) =>
    message.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '#' : word)),
  );
  return [...new Set([...unlike.values(), ...messages])].slice(0, maxMessages);
};

export const findSomeOperations = (sql: Sql, selection: Selection): Promise<PendingOperation[] | undefined> =>
  findPendingOperations(sql, bothEnds(selection, tasksPerEnd.operations));
