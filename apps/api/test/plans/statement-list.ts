/**
 * `statements.jsonl` lists the statements whose plans every run checks. Timing decides which statements the other tests
 * send, so their recording only renews the list.
 */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { shapeOf } from '@spool/test-bed/support/statement-recorder.js';
import type { Sample } from '@spool/test-bed/support/statement-samples.js';
import { traitsOf } from '../../src/database/server/kinds.js';
import type { RecordedStatement } from '../support/query-plan.js';
import { isPartOf, isPlanned, type StoreText } from './store-texts.js';

export interface ListedSample extends Sample {
  /** The ids of the texts of `store/` that the statement contains. A change of such a text outdates the sample. */
  readonly textIds: readonly string[];
}

const file = fileURLToPath(new URL('statements.jsonl', import.meta.url));

export const readList = (): ListedSample[] =>
  readFileSync(file, 'utf8')
    .split('\n')
    .flatMap((line) => (line === '' ? [] : [JSON.parse(line) as ListedSample]));

/** The plan tests of another server may read the file meanwhile, so it is replaced in one step. */
export const writeList = (list: readonly ListedSample[]): void => {
  const draft = `${file}.${process.pid}`;
  writeFileSync(draft, list.map((sample) => `${JSON.stringify(sample)}\n`).join(''));
  renameSync(draft, file);
};

/** Each kind of server names itself by other variables. */
const textFor = (kind: 'mariadb' | 'mysql', text: string): string =>
  text.replaceAll(traitsOf[kind === 'mysql' ? 'mariadb' : 'mysql'].identity, traitsOf[kind].identity);

const keyOf = ({ text }: Sample): string => shapeOf(textFor('mysql', text));

/** The samples of statements that the list lacks, one for each statement. */
export const findUnlisted = (list: readonly Sample[], sent: readonly Sample[]): Sample[] => {
  const unlisted = new Map(sent.filter(({ text }) => isPlanned(text)).map((one) => [keyOf(one), one]));
  for (const sample of list) unlisted.delete(keyOf(sample));
  return [...unlisted.values()];
};

export const findOutdated = (list: readonly ListedSample[], texts: readonly StoreText[]): ListedSample[] => {
  const current = new Set(texts.map(({ id }) => id));
  return list.filter(({ textIds }) => textIds.some((id) => !current.has(id)));
};

/** The statements of `store/` that no sample contains. */
export const findUnplanned = (list: readonly ListedSample[], texts: readonly StoreText[]): StoreText[] => {
  const planned = new Set(list.flatMap(({ textIds }) => textIds));
  return texts.filter(({ id, isStatement }) => isStatement && !planned.has(id));
};

/** A statement that may read a whole table or index names the reason in a comment. */
export const mayScan = ({ text }: Sample): boolean => text.includes('/* scan:');

/** No test explains a statement that may scan. Its sample only shows that a text of `store/` was sent. */
const withoutSpareScans = (list: readonly ListedSample[]): ListedSample[] => {
  const kept = list.filter((sample) => !mayScan(sample));
  const covered = new Set(kept.flatMap(({ textIds }) => textIds));
  for (const sample of list) {
    if (sample.textIds.every((id) => covered.has(id))) continue;
    kept.push(sample);
    for (const id of sample.textIds) covered.add(id);
  }
  return kept;
};

/** Drops the outdated samples, and adds those of new statements. A listed sample is preferred to a new one. */
export const renewList = (
  list: readonly ListedSample[],
  sent: readonly Sample[],
  texts: readonly StoreText[],
): ListedSample[] => {
  const outdated = new Set(findOutdated(list, texts));
  const kept = list.filter((sample) => !outdated.has(sample));
  const idsIn = (statement: string) => texts.filter((text) => isPartOf(text, statement)).map(({ id }) => id);
  const all = [...kept, ...findUnlisted(kept, sent)].map((sample) => ({
    ...sample,
    textIds: [...new Set(idsIn(sample.text))].sort(),
  }));
  return withoutSpareScans(all).sort((left, right) => (left.text < right.text ? -1 : 1));
};

const sqlTime = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(\.\d{3})?/g;
/** A time that is further from the sending is a constant, such as the first or the last time that a column can hold. */
const nearMs = 10 * 365 * 86_400_000;

/** The statement as if it were sent at `nowMs`. Without that, an old sample would select no recent rows. */
export const statementOf = (sample: Sample, kind: 'mariadb' | 'mysql', nowMs: number): RecordedStatement => {
  const move = (ms: number) =>
    new Date(Math.abs(ms - sample.sentAtMs) < nearMs ? ms - sample.sentAtMs + nowMs : ms);
  const moveText = (time: string) =>
    move(Date.parse(`${time.replace(' ', 'T')}Z`))
      .toISOString()
      .replace('T', ' ')
      .slice(0, time.length);
  const decode = (value): unknown => {
    if (Array.isArray(value)) return value.map(decode);
    if (typeof value === 'string') return value.replaceAll(sqlTime, moveText);
    if (typeof value?.bytes === 'string') return Buffer.from(value.bytes, 'hex');
    return typeof value?.time === 'number' ? move(value.time) : value;
  };
  return { text: textFor(kind, sample.text), parameters: sample.parameters.map(decode) };
};
