/** Finds the SQL in the source of `store/`, so that the plan tests know what they have to cover. */
import { hash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from '@swc/core';

/** A string or a template of the source that holds a statement, or a part of a statement. */
export interface StoreText {
  /** Changes with the SQL, but not with its layout or its file. */
  readonly id: string;
  readonly file: string;
  /** What stands between the `${…}` of a template. */
  readonly pieces: readonly string[];
  readonly isStatement: boolean;
}

const store = fileURLToPath(new URL('../../src/store', import.meta.url));
const statementStart = /^\(? ?(SELECT|WITH|UPDATE|DELETE|INSERT|REPLACE)\b/;
const signOfSql = /\b(FROM|JOIN|STRAIGHT_JOIN|INDEX|WHERE|AND|OR|IN|IS|LIKE|BY|LIMIT|FOR)\b|[=<>] \?/;
/** A short text, or a text that names no table or column, also occurs in statements that do not use it. */
const shortestPart = 25;
const hasName = /[a-z]/;

/** Whether the server has a query plan for a statement. */
export const isPlanned = (text: string): boolean => statementStart.test(text);

const literalsOf = (node): string[][] => {
  if (typeof node !== 'object' || node === null) return [];
  if (node.type === 'StringLiteral') return [[node.value]];
  const own = node.type === 'TemplateLiteral' ? [node.quasis.map(({ cooked }) => cooked ?? '')] : [];
  return [...own, ...Object.values(node).flatMap(literalsOf)];
};

export const textsOf = (file: string, source: string): StoreText[] =>
  literalsOf(parseSync(source, { syntax: 'typescript', decorators: true })).flatMap((written) => {
    const pieces = written.map((piece) => piece.replaceAll(/\s+/g, ' ').trim());
    const whole = pieces.join(' … ');
    const isStatement = isPlanned(whole);
    const isPart = signOfSql.test(whole) && whole.length >= shortestPart;
    if (!hasName.test(whole) || !(isStatement || isPart)) return [];
    return [{ id: hash('sha256', whole).slice(0, 8), file, pieces, isStatement }];
  });

export const readStoreTexts = (): StoreText[] =>
  readdirSync(store, { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.spec)\.ts$/.test(file))
    .sort()
    .flatMap((file) => textsOf(file, readFileSync(path.join(store, file), 'utf8')));

/** Whether a statement that was sent has all pieces of a text, in their order. */
export const isPartOf = ({ pieces }: StoreText, statement: string): boolean => {
  let end = 0;
  return pieces.every((piece) => {
    const start = statement.indexOf(piece, end);
    end = start + piece.length;
    return start >= 0;
  });
};
