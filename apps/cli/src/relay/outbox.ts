import { Outbox } from '@spool/client/outbox';
import { messageOf, usageError } from '../errors.js';
import { Database } from './database.js';
import { readDatabaseSettings } from './settings.js';

/** Where an outbox is. */
export interface OutboxPlace {
  readonly environment: NodeJS.ProcessEnv;
  readonly table: string;
  readonly dedupWindow?: number;
}

const outboxOn = (database: Database, { table, dedupWindow }: OutboxPlace): Outbox<never> => {
  try {
    return new Outbox(database, { table, ...(dedupWindow !== undefined && { dedupWindowMs: dedupWindow }) });
  } catch (error) {
    throw usageError(
      messageOf(error).replace('"table"', '--table').replace('"dedupWindowMs"', '--dedup-window'),
    );
  }
};

/** Runs a function with an outbox on a connection of its own, which opens at its first use and ends at the signal. */
export const withOutbox = async (
  place: OutboxPlace,
  signal: AbortSignal,
  use: (outbox: Outbox<never>) => Promise<void>,
): Promise<void> => {
  const { dialect } = await readDatabaseSettings(place.environment);
  const database = new Database(dialect, place.environment);
  signal.addEventListener('abort', () => void database.close());
  try {
    await use(outboxOn(database, place));
  } catch (error) {
    signal.throwIfAborted();
    throw error;
  } finally {
    await database.close();
  }
};
