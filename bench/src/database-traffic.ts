import { spawnSync } from 'node:child_process';
import { createConnection, type RowDataPacket } from 'mysql2/promise';
import type { Reading } from './figures.js';

/** The TCP packets with data that each open connection of a server has received, by client; empty without `ss`. */
const readPackets = (url: string): Map<string, number> => {
  const options = ['-HOtin', 'state', 'established', `sport = :${new URL(url).port}`];
  const { status, stdout } = spawnSync('ss', options, { encoding: 'utf8' });
  const sockets = status === 0 ? [...stdout.matchAll(/^(?:\S+ +){3}(\S+).* data_segs_in:(\d+)/gm)] : [];
  return new Map(sockets.map(([, client = '', packets]) => [client, Number(packets)]));
};

const readStatements = async (url: string): Promise<number> => {
  const connection = await createConnection({ uri: url });
  try {
    const [[row]] = await connection.query<RowDataPacket[]>("SHOW GLOBAL STATUS LIKE 'Questions'");
    return Number(row?.['Value']);
  } finally {
    await connection.end();
  }
};

/**
 * Starts to count what a side sends to MariaDB or MySQL; returns a function that reads the counts for each of so many
 * tasks. Peers are left out: they close their connections, and the counts with them, before their run ends.
 */
export const startDatabaseTraffic = async (url: string): Promise<(tasks: number) => Promise<Reading[]>> => {
  if (!url.startsWith('mysql:')) return () => Promise.resolve([]);
  const statementsBefore = await readStatements(url);
  const packetsBefore = readPackets(url);
  return async (tasks) => {
    const packets = [...readPackets(url)].reduce(
      (sum, [client, count]) => sum + count - (packetsBefore.get(client) ?? 0),
      0,
    );
    const statements = (await readStatements(url)) - statementsBefore;
    return Object.entries({ packets, statements })
      .filter(([, count]) => count > 0)
      .map(([metric, count]) => ({ metric, unit: 'per task', value: count / tasks }));
  };
};
