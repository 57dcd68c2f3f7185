// @eachServer The servers describe their tables differently.
import { readFile } from 'node:fs/promises';
import { expect, it } from '@jest/globals';
import { readRows } from '@spool/test-bed/support/database-faults.js';
import { setUpSpool } from '@spool/test-bed/support/spool.js';
import { serverTypeOf } from '../../../src/database/data-source.js';

const spool = setUpSpool();
const file = new URL('../../../schema.sql', import.meta.url);

const selectColumns = `
  SELECT table_name AS tableName, column_name AS name, column_type AS type, is_nullable AS nullable,
    column_default AS fallback, collation_name AS collation, extra AS extra
  FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY ordinal_position`;
const selectIndexes = `
  SELECT table_name AS tableName, index_name AS name, non_unique AS repeats, column_name AS part, sub_part AS prefix
  FROM information_schema.statistics WHERE table_schema = DATABASE() ORDER BY seq_in_index`;

type Row = Record<string, string | null>;

/** OceanBase does not show the precision of the one default that is a time. */
const defaultOf = (value: string): string =>
  /^(\d+|current_timestamp(\(\d\))?)$/i.test(value)
    ? value.toUpperCase().replace(/P$/, 'P(6)')
    : `'${value}'`;

/** The two servers differ in the widths of numbers, the quotes of defaults and their usual collation. */
const columnOf = ({ name, type, nullable, fallback, collation, extra }: Row): string => {
  const value =
    fallback === null || fallback === 'NULL' ? null : String(fallback).replace(/^'(.*)'$|^0x$/, '$1');
  const parts = [
    `\`${name}\``,
    String(type)
      .replace(/int\(\d+\)/, 'int')
      .toUpperCase(),
    collation?.startsWith('ascii') === true && 'CHARACTER SET ascii',
    nullable === 'NO' && 'NOT NULL',
    value !== null && `DEFAULT ${defaultOf(value)}`,
    extra === 'auto_increment' && 'AUTO_INCREMENT',
  ];
  return parts.filter(Boolean).join(' ');
};

const indexOf = ([name, parts]: [unknown, Row[]]): string => {
  const columns = parts.map(({ part, prefix }) => (prefix === null ? part : `${part}(${prefix})`)).join(', ');
  if (name === 'PRIMARY') return `PRIMARY KEY (${columns})`;
  return `${Number(parts[0]?.['repeats']) === 0 ? 'UNIQUE ' : ''}KEY ${String(name)} (${columns})`;
};

const byName = ([left]: [unknown, unknown], [right]: [unknown, unknown]): number =>
  String(left) < String(right) ? -1 : 1;

const withoutComments = (text: string): string => text.replace(/^ *--.*\n/gm, '');

it('schema.sql shows the schema that the migrations leave', async () => {
  const columns = Map.groupBy(await readRows<Row>(spool, selectColumns), ({ tableName }) => tableName);
  const indexes = Map.groupBy(await readRows<Row>(spool, selectIndexes), ({ tableName }) => tableName);
  const wanted = [...columns].map(([table, ofTable]) => {
    const keys = [...Map.groupBy(indexes.get(table) ?? [], ({ name }) => name)].sort(byName).map(indexOf);
    return `CREATE TABLE ${table} (\n  ${[...ofTable.map(columnOf), ...keys].join(',\n  ')}\n);`;
  });
  const { kind } = serverTypeOf(spool.database.dataSource);
  const text = withoutComments(await readFile(file, 'utf8'));
  // OceanBase has no character set ascii, and its `tasks_ready` has no limit key.
  const ofOceanBase = text.replaceAll(' CHARACTER SET ascii', '').replace('attempt, limit_key)', 'attempt)');
  const shown = (kind === 'oceanbase' ? ofOceanBase : text)
    .split(/(?<=;)$/m)
    .map((statement) => statement.trim())
    .filter((statement) => statement !== '');

  // The failure prints each wanted statement whole, which a diff of the two texts would cut short.
  const differences = [
    ...wanted.filter((table) => !shown.includes(table)).map((table) => `schema.sql needs:\n${table}`),
    ...shown.filter((table) => !wanted.includes(table)).map((table) => `No migration leaves:\n${table}`),
  ];
  expect(differences.join('\n\n')).toBe('');
  expect(shown).toHaveLength(wanted.length);
});

it('schema.sql has a comment directly above each table', async () => {
  const text = await readFile(file, 'utf8');
  // A heading starts with `-- ==`, and explains no table.
  expect(text.match(/(?<!^-- [^=\n].*\n)^CREATE TABLE \w+/gm) ?? []).toEqual([]);
});
