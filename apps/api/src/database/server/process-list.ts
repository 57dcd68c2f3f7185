import { errorNumberOf } from '../database-error.js';

export type Query = (statement: string, parameters?: unknown[]) => Promise<unknown>;

export interface ShownProcess {
  readonly Id: string | number;
  readonly User: string;
  readonly Host: string;
  readonly db: string | null;
  readonly Command: string;
  readonly Time: string | number;
  readonly State: string | null;
  /** The first 100 characters of the statement. */
  readonly Info: string | null;
}

/**
 * Whether MySQL refused to read `information_schema.processlist` or `innodb_trx`. Those tables hold statement text as
 * utf8mb3. Every read of them fails while any visible statement contains a four-byte character, such as an emoji in a
 * payload.
 */
export const isUnreadableList = (error: unknown): boolean =>
  errorNumberOf(error) === 3854 || (error instanceof Error && isUnreadableList(error.cause));

/**
 * Returns the rows of a SELECT from the process list. If MySQL cannot read that table, this runs SHOW PROCESSLIST
 * instead, and converts this database's connections with `fromShown`. SHOW is only the fallback, because it cannot
 * filter, and because a proxy may answer in place of the server.
 */
export const readProcessList = async <Row>(
  selected: Promise<unknown>,
  query: (statement: string) => Promise<unknown>,
  fromShown: (processes: ShownProcess[]) => Row[],
): Promise<Row[]> => {
  try {
    return (await selected) as Row[];
  } catch (error) {
    if (!isUnreadableList(error)) throw error;
  }
  const [own] = (await query('SELECT DATABASE() AS db')) as Pick<ShownProcess, 'db'>[];
  const processes = (await query('SHOW PROCESSLIST')) as ShownProcess[];
  return fromShown(processes.filter(({ db }) => db === own?.db));
};
