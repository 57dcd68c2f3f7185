import { AsyncLocalStorage } from 'node:async_hooks';
import { appendFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { DataSource, Logger } from 'typeorm';
import type { Database } from '@spool/api/database/database.js';
import { HexBytes } from '@spool/api/database/statement-text.js';

/** A statement and the parameters with which it was sent. */
export interface RecordedStatement {
  readonly text: string;
  readonly parameters: readonly unknown[];
}

const countPlaceholders = (text: string): number => text.split('?').length - 1;

/** Splits a packet into its statements. */
const splitPacket = (packet: string, parameters: readonly unknown[]): RecordedStatement[] => {
  let from = 0;
  return packet.split(';\n').map((text) => {
    const to = from + countPlaceholders(text);
    const own = parameters.slice(from, to);
    from = to;
    return { text: text.replaceAll(/\s+/g, ' ').trim(), parameters: own };
  });
};

/** The statement without its repetitions: the rows of VALUES and the parts of a UNION count once. */
const shapeOf = (text: string): string =>
  text
    .replaceAll(/(\((?:[^()]|\([^()]*\))*\))(?:, ?\1)+/g, '$1')
    .replaceAll(/(\(?SELECT .+?)(?: UNION ALL ?\1)+/g, '$1');

const encode = (value: unknown): unknown => {
  if (value instanceof HexBytes) return { bytes: value.digits };
  if (Buffer.isBuffer(value)) return { bytes: value.toString('hex') };
  if (value instanceof Date) return { time: value.getTime() };
  if (typeof value === 'bigint') return value.toString();
  return Array.isArray(value) ? value.map(encode) : value;
};

const decode = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(decode);
  if (typeof value !== 'object' || value === null) return value;
  if ('bytes' in value && typeof value.bytes === 'string') return Buffer.from(value.bytes, 'hex');
  return 'time' in value && typeof value.time === 'number' ? new Date(value.time) : value;
};

const byHand = new AsyncLocalStorage<true>();
const seenPackets = new Set<string>();
const seen = new Set<string>();

/** Appends each new statement that the service sends to a file of the folder that the test run names. */
export const recordStatements = (dataSource: DataSource): void => {
  const directory = process.env['SPOOL_TEST_STATEMENTS'];
  if (directory === undefined) return;
  mkdirSync(directory, { recursive: true });
  const file = path.join(directory, `${process.pid}.jsonl`);
  const logger: Logger = {
    logQuery: (packet, parameters) => {
      if (seenPackets.has(packet) || byHand.getStore() === true) return;
      seenPackets.add(packet);
      for (const { text, parameters: own } of splitPacket(
        packet,
        Array.isArray(parameters) ? parameters : [],
      )) {
        const shape = shapeOf(text);
        if (seen.has(shape)) continue;
        seen.add(shape);
        appendFileSync(file, `${JSON.stringify({ text, parameters: own.map(encode) })}\n`);
      }
    },
    logQueryError: () => undefined,
    logQuerySlow: () => undefined,
    logSchemaBuild: () => undefined,
    logMigration: () => undefined,
    log: () => undefined,
  };
  dataSource.setOptions({ logging: ['query'], logger });
};

/** A database whose statements are the test's own: they are not recorded. */
export const withoutRecording = (database: Database): Database =>
  new Proxy(database, {
    get(target, name) {
      const value: unknown = Reflect.get(target, name, target);
      if (typeof value !== 'function') return value;
      return (...given: unknown[]): unknown => byHand.run(true, () => Reflect.apply(value, target, given));
    },
  });

/** Reads what a test run recorded, each shape of a statement once. */
export const readRecordedStatements = (): RecordedStatement[] => {
  const directory = process.env['SPOOL_TEST_STATEMENTS'];
  if (directory === undefined) throw new Error('SPOOL_TEST_STATEMENTS names the folder of a test run.');
  const statements = new Map<string, RecordedStatement>();
  for (const file of readdirSync(directory)) {
    for (const line of readFileSync(path.join(directory, file), 'utf8').trimEnd().split('\n')) {
      const { text, parameters } = JSON.parse(line) as RecordedStatement;
      const shape = shapeOf(text);
      if (!statements.has(shape)) statements.set(shape, { text, parameters: parameters.map(decode) });
    }
  }
  return [...statements.values()].toSorted((left, right) => (left.text < right.text ? -1 : 1));
};
