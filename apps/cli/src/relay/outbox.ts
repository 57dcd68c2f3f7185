import { Outbox } from '@spool/client/outbox';
import type { CommandContext } from '../context.js';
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

/** The settings are read again for each connection, and a command can have two. */
const warned = new WeakMap<CommandContext['output'], Set<string>>();

/** Runs a function with an outbox on a connection of its own, which opens at its first use and ends at the signal. */
export const withOutbox = async (
  place: OutboxPlace,
  { signal, output }: CommandContext,
  use: (outbox: Outbox<never>) => Promise<void>,
): Promise<void> => {
  const given = warned.get(output) ?? new Set();
  warned.set(output, given);
  const warn = (message: string): void => {
    if (!given.has(message)) output.warning(message);
    given.add(message);
  };
  const { dialect } = await readDatabaseSettings(place.environment, warn);
  const database = new Database(dialect, place.environment, warn);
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
