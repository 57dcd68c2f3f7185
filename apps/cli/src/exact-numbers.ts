/** In the command line a payload is a parsed value, with a JsonText for each number that parsing would change. */
import { randomUUID } from 'node:crypto';
import { JsonText, type CallMiddleware } from '@spool/client';
import { isObject, isPlainNumber, limits, PreparedJson, replaceNumbers } from '@spool/contracts';

/** Whether a number of the input keeps its characters. The others are read as doubles, so `1.0` becomes `1`. */
export type KeepsNumber = (number: string) => boolean;

export const everyNumber: KeepsNumber = () => true;
export const noNumber: KeepsNumber = () => false;

export interface NumberOptions {
  readonly exactNumbers?: true;
}

export const numbersKeptBy = ({ exactNumbers }: NumberOptions): KeepsNumber =>
  exactNumbers === true ? everyNumber : noNumber;

/** Compact JSON. `JSON.stringify` would change the exact numbers. */
export const jsonOf = (value: unknown): string => JsonText.from(value).text;

/** Replaces parts of a value in place. */
const replaceParts = (value: unknown, replace: (part: unknown) => unknown): unknown => {
  const root = [value];
  const containers: object[] = [root];
  for (const container of containers)
    for (const key of Array.isArray(container) ? container.keys() : Object.keys(container)) {
      const part: unknown = Reflect.get(container, key);
      const other = replace(part);
      if (other !== part) Reflect.set(container, key, other);
      else if (typeof part === 'object' && part !== null) containers.push(part);
    }
  return root[0];
};

/** An exact number passes the parser as a string with this prefix, because a reviver is slow and fails on a deep text. */
const mark = randomUUID();

/** Parses a valid JSON text. */
export const parseExact = (text: string, keeps = everyNumber): unknown => {
  const marked = replaceNumbers(text, (number) =>
    keeps(number) && !isPlainNumber(number) ? `"${mark}${number}"` : number,
  );
  const value: unknown = JSON.parse(marked);
  if (marked === text) return value;
  return replaceParts(value, (part) =>
    typeof part === 'string' && part.startsWith(mark) ? new JsonText(part.slice(mark.length)) : part,
  );
};

/** Parses the texts in the responses of a client with `json: 'text'`. */
export const parsingExactly: CallMiddleware = async <Result>(_: unknown, next: () => Promise<Result>) =>
  replaceParts(await next(), (part) => (part instanceof JsonText ? parseExact(part.text) : part)) as Result;

/** The numbers of a value that only an exact request keeps. */
export const exactNumbersIn = (value: unknown): Set<string> => {
  const numbers = new Set<string>();
  replaceNumbers(jsonOf(value), (number) => {
    if (!isPlainNumber(number)) numbers.add(number);
    return number;
  });
  return numbers;
};

const withoutTexts = (value: unknown, level = 0): unknown => {
  if (value instanceof JsonText) return 0;
  if (typeof value !== 'object' || value === null || level >= limits.payloadLevels) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, withoutTexts(part, level + 1)]));
};

/** A value as the schemas check it, with the size that it is sent with. */
export const prepare = (value: unknown): PreparedJson => {
  const prepared = new PreparedJson(value, jsonOf);
  // A JsonText is an object, but must not count as a level.
  return prepared.issue === null ? prepared : new PreparedJson(withoutTexts(value), () => jsonOf(value));
};

/** The text of a valid value. The constructor of a JsonText would parse it once more. */
export const textOfPrepared = ({ text }: PreparedJson): JsonText =>
  Object.assign(new JsonText('0'), { text });

/** Whether a value is a JSON object, and not an exact number. */
export const hasMembers = (value: unknown): value is Readonly<Record<string, unknown>> =>
  isObject(value) && !(value instanceof JsonText);

/** A task as its schema checks it. */
export const prepareTask = (task: unknown): unknown =>
  hasMembers(task) && task['payload'] !== undefined ? { ...task, payload: prepare(task['payload']) } : task;
