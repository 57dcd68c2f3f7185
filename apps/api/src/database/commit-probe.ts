import type { DataSource } from 'typeorm';
import type { CommitProbe } from './commit-watch.js';
import type { BorrowedConnection } from './borrowed-connection.js';
import { ConnectionPool } from './connection-pool.js';
import { dataSourceOptions, openDataSource, serverOf, serverTypeOf } from './data-source.js';
import {
  CommitsStalled,
  ConnectionSilent,
  errorKindOf,
  isServerError,
  keepsWritesFromWorking,
} from './database-error.js';
import type { LivenessProbe } from './liveness.js';
import { PipelinedSession } from './pipelined-session.js';
import { CommitMarker } from './server/commit-markers.js';

const commitMarker = async (connection: BorrowedConnection, signal: AbortSignal): Promise<void> => {
  let abandon!: () => void;
  const abandoned = new Promise<never>((_, reject) => {
    abandon = () => {
      connection.discard();
      reject(new CommitsStalled());
    };
  });
  connection.watch = { hasInterrupted: false, waitFor: (_, response) => Promise.race([response, abandoned]) };
  signal.throwIfAborted();
  signal.addEventListener('abort', abandon);
  try {
    const session = new PipelinedSession(connection);
    await session.manager.transaction(async () => new CommitMarker().write(session));
  } finally {
    signal.removeEventListener('abort', abandon);
  }
};

/**
 * Whether the test commit's error says nothing about whether commits work. For example, a proxy may have cut the
 * waiting connection, or hanging commits may have used up the server's connections.
 */
const isUnclear = (error: unknown): boolean => {
  const kind = errorKindOf(error);
  if (isServerError(error)) return !keepsWritesFromWorking(kind);
  return kind === 'connection-lost' && !(error instanceof ConnectionSilent);
};

/**
 * Creates the probe that tests whether commits work. It opens its own connection, because hanging commits may hold
 * every connection of the pool.
 */
export const commitProbeOf =
  (dataSource: DataSource, liveness: LivenessProbe): CommitProbe =>
  async (signal, mayWrite) => {
    let own: DataSource | undefined;
    try {
      const options = dataSourceOptions(serverTypeOf(dataSource), { ...serverOf(dataSource), poolSize: 1 });
      own = await openDataSource({ ...options, entities: [] });
      return await new ConnectionPool(own, liveness).use(async (connection) => {
        if (!(await mayWrite(new PipelinedSession(connection)))) return 'failed';
        await commitMarker(connection, signal);
        return 'committed';
      });
    } catch (error) {
      return isUnclear(error) ? 'unclear' : 'failed';
    } finally {
      void own?.destroy().catch(() => undefined);
    }
  };
