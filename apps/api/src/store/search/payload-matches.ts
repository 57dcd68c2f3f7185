import type { PayloadMatch } from '@spool/contracts';
import type { Sql } from '../../database/pipelined-session.js';
import { idsOf } from '../../shared/collections.js';
import { idValues } from '../sql/key-lists.js';
import { tableOf, type TaskRecord } from '../tasks/task-views.js';
import { payloadOf } from '../tasks/payloads.js';

const contextBytes = 40;

interface MatchRow {
  id: string;
  /** The match and its context, with one extra byte on each side to show whether the payload continues. */
  part: Buffer;
}

/** Splits an excerpt around the match. Drops the replacement characters left by cutting through a UTF-8 sequence. */
const toMatch = (part: Buffer, text: string): PayloadMatch => {
  const start = part.indexOf(text);
  const [before, after] = [part.subarray(0, start), part.subarray(start + Buffer.byteLength(text))];
  return {
    before:
      before.length > contextBytes
        ? `…${before.toString('utf8', 1).replace(/^\uFFFD+/, '')}`
        : before.toString(),
    text,
    after:
      after.length > contextBytes
        ? `${after.toString('utf8', 0, contextBytes).replace(/\uFFFD$/, '')}…`
        : after.toString(),
  };
};

const payloadBytes = `CAST(${payloadOf('t')} AS BINARY)`;

/** Returns a map from task id to an excerpt of the payload around `text`. The excerpts are not redacted. */
export const readPayloadMatches = async (
  sql: Sql,
  tasks: readonly TaskRecord[],
  text: string,
): Promise<Map<string, PayloadMatch>> => {
  const bytes = Buffer.from(text, 'utf8');
  const margin = contextBytes + 1;
  const matches = new Map<string, PayloadMatch>();
  for (const table of new Set(tasks.map(({ state }) => tableOf(state)))) {
    const ids = idsOf(tasks.filter(({ state }) => tableOf(state) === table));
    const rows = await sql.rows<MatchRow>(
      `SELECT t.id, SUBSTRING(${payloadBytes}, GREATEST(1, LOCATE(?, ${payloadBytes}) - ?), ?) AS part
       FROM ${table} t FORCE INDEX (PRIMARY) WHERE t.id IN (?)`,
      [bytes, margin, bytes.length + 2 * margin, idValues(ids)],
    );
    for (const { id, part } of rows) matches.set(id, toMatch(part, text));
  }
  return matches;
};
