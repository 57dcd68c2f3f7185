/**
 * Tests the server features that Spool depends on. The version alone proves nothing, because a fork may have a fix and
 * a proxy may break a statement.
 */
import type { Connection, RowDataPacket } from 'mysql2/promise';
import { DataSource } from 'typeorm';
import { type DatabaseServer, dataSourceOptions } from '../data-source.js';
import { errorKindOf, errorNumberOf } from '../database-error.js';
import { kindOfVersion, traitsOf } from './kinds.js';
import { refusalOf, requireFitProduct, requireFitVersion, type ServerIdentity } from './versions.js';

const selectIdentity = 'SELECT VERSION() AS version, @@version AS named, @@version_comment AS comment';

const identityOf = (rows: unknown): ServerIdentity => {
  const [row] = rows as { version: string; named: string; comment: string }[];
  return { version: row?.version ?? '', details: `${row?.named} ${row?.comment}` };
};

/** Reads the server's version without Spool's session settings, which an unsupported server may refuse. */
const readIdentityUnprepared = async (server: DatabaseServer): Promise<ServerIdentity> => {
  const options = dataSourceOptions({ kind: 'mysql', isClustered: false }, { ...server, poolSize: 1 });
  const dataSource = await new DataSource({ ...options, entities: [] }).initialize();
  try {
    return identityOf(await dataSource.query(selectIdentity));
  } finally {
    await dataSource.destroy();
  }
};

/**
 * Runs `work`, which connects to a server. If an unsupported server refuses one of its statements, this throws an error
 * that names the server's product or version. The original error would mislead the operator, because it names only the
 * statement that happened to fail first.
 */
export const namingUnfitServer = async <Result>(
  server: DatabaseServer,
  work: () => Promise<Result>,
): Promise<Result> => {
  try {
    return await work();
  } catch (error) {
    if (errorKindOf(error) !== 'refused') throw error;
    const identity = await readIdentityUnprepared(server).catch(() => null);
    if (identity === null) throw error;
    requireFitProduct(identity);
    requireFitVersion(identity);
    throw error;
  }
};

/** A test query for JSON_TABLE. It has one column of each type, and mirrors the queries of `store/sql/key-lists.ts`. */
const selectGiven = `
  SELECT CONCAT(j.id) AS id, j.hex, j.words, CONCAT(j.due) AS due
  FROM (SELECT * FROM JSON_TABLE(?, '$[*]' COLUMNS (
    id BIGINT PATH '$.id', hex CHAR(32) CHARACTER SET ascii PATH '$.hex',
    words TEXT CHARACTER SET utf8mb4 PATH '$.words', due DATETIME(3) PATH '$.due')) AS given) j`;

/** The test values. The id is above 2^53, to expose a server that reads it as a float. */
const values = {
  id: '9007199254740993',
  hex: '00ff',
  words: '{"it\'s":"\\ é 😀\n"}',
  due: '2040-02-29 23:59:59.123',
};
const nulls = { id: null, hex: null, words: null, due: null };

/** Describes what is wrong with the server's JSON_TABLE, or returns null if it works. */
const faultOfJsonTable = async (
  connection: Connection,
  { version, details }: ServerIdentity,
): Promise<string | null> => {
  const statement = traitsOf[kindOfVersion(`${version} ${details}`)].translate(selectGiven);
  try {
    const [rows] = await connection.query<RowDataPacket[]>(statement, [JSON.stringify([values, nulls])]);
    if (JSON.stringify(rows[0]) !== JSON.stringify(values))
      return 'changes the values that it reads with JSON_TABLE';
    return JSON.stringify(rows[1]) === JSON.stringify(nulls) ? null : 'misreads a JSON null in JSON_TABLE';
  } catch (error) {
    if (errorKindOf(error) !== 'refused') throw error;
    return `does not run JSON_TABLE (error ${errorNumberOf(error)})`;
  }
};

/** Runs the probes that need no table, and returns the server's version. Throws if the server is unsupported. */
export const probeServer = async (connection: Connection): Promise<ServerIdentity> => {
  const identity = identityOf((await connection.query(selectIdentity))[0]);
  requireFitProduct(identity);
  const fault = await faultOfJsonTable(connection, identity);
  if (fault !== null) throw refusalOf(identity, fault);
  return identity;
};
