import { limits } from '@spool/contracts';
import { NotSerializableError } from './errors.js';
import { isDataName } from './json-tokens.js';
import { LoggableTask } from './loggable-task.js';

type NeverJson =
  | bigint
  | symbol
  | undefined
  | ((...parameters: never[]) => unknown)
  | ReadonlyMap<unknown, unknown>
  | ReadonlySet<unknown>
  | PromiseLike<unknown>
  | RegExp
  | ArrayBuffer
  | ArrayBufferView;

/** Replaces each part of a type that JSON cannot represent with `never`. `unknown` is checked only at run time. */
export type Serializable<Value> = unknown extends Value
  ? unknown
  : Value extends NeverJson
    ? never
    : Value extends string | number | boolean | null | { toJSON(): unknown }
      ? Value
      : Value extends readonly (infer Item)[]
        ? readonly Serializable<Item>[]
        : { readonly [Name in keyof Value]: Serializable<Value[Name]> | Extract<Value[Name], undefined> };

/** Whether a value can have members. Unlike `isObject` of the contracts, it accepts an array. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

/** The name of a value's built-in class, such as `Map`, even across realms. User-defined classes give `Object`. */
export const builtInClassOf = (value: unknown): string => Object.prototype.toString.call(value).slice(8, -1);

/** A part of a value that JSON cannot represent. */
interface Loss {
  readonly path: string;
  readonly reason: string;
}

const lost = (reason: string): Loss => ({ path: '', reason });

const findLossInMembers = (value: object, ancestors: object[]): Loss | null => {
  if (ancestors.includes(value)) return lost('contains itself: send an id instead');
  if (ancestors.length >= limits.payloadLevels)
    return lost(`is nested more than ${limits.payloadLevels} levels deep: flatten the value`);
  const isArray = Array.isArray(value);
  const members: unknown[] = isArray ? value : Object.values(value);
  ancestors.push(value);
  for (let index = 0; index < members.length; index += 1) {
    // An undefined property is no loss: JSON leaves it out, and the reader gets undefined again.
    const loss = !isArray && members[index] === undefined ? null : findLoss(members[index], ancestors);
    if (loss !== null)
      return { ...loss, path: `/${isArray ? index : Object.keys(value)[index]}${loss.path}` };
  }
  ancestors.pop();
  return null;
};

const findLoss = (value: unknown, ancestors: object[]): Loss | null => {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return null;
  if (value === undefined) return lost('is undefined: send null');
  if (typeof value === 'number')
    return Number.isFinite(value) ? null : lost(`is ${value}: send null or a string`);
  if (!isRecord(value)) return lost(`is a ${typeof value}: send a string, or leave it out`);
  if (ArrayBuffer.isView(value)) return lost('is binary: send it as base64');
  const name = builtInClassOf(value);
  if (name === 'Date' && Number.isNaN(Number(value)))
    return lost('is an invalid Date: send a valid one, or null');
  // A task has its JSON for logs. As data, it would store its lease token, and make a lazy result look finished.
  if (value instanceof LoggableTask) return lost('is the task of a handler: send its id or its payload');
  if (typeof value['toJSON'] === 'function') return null;
  if (name === 'Object' || name === 'Array') return findLossInMembers(value, ancestors);
  return lost(`is an instance of ${name}: send a plain object or an array`);
};

/** Throws a NotSerializableError if JSON cannot represent part of a value. Objects with `toJSON` are not inspected. */
export const assertSerializable = (value: unknown, path: string): void => {
  const loss = findLoss(value, []);
  if (loss !== null) throw new NotSerializableError(`${path}${loss.path}`, loss.reason);
};

/**
 * The maximum of each duration field, which is sent in place of Infinity. JSON would turn Infinity into null, and Spool
 * would then use a much shorter default.
 */
const longestDurations: ReadonlyMap<string, number> = new Map([
  ['dedupWindowMs', limits.dedupWindowMs],
  ['maxMs', limits.backoffMaxMs],
  ['retryAfterMs', limits.delayMs],
  ['keepaliveTimeoutMs', limits.keepaliveTimeoutMs],
  ['extendMs', limits.keepaliveTimeoutMs],
  ['waitMs', limits.waitMs],
  ['completedMs', limits.retentionMs],
  ['deadMs', limits.retentionMs],
  ['cancelledMs', limits.retentionMs],
]);

/** For these settings, null means no limit. Infinity therefore keeps its meaning when JSON turns it into null. */
const optionalLimits: ReadonlySet<string> = new Set(['ttlMs', 'maxRunMs', 'maxInProgress', 'maxLive']);

/**
 * Why JSON would change the meaning of a field; null if it would not. JSON writes NaN, Infinity and invalid Dates as
 * null, which Spool reads as "not set". A task's infinite `ttlMs` would thus become the `ttlMs` of its queue.
 */
const findLostMeaning = (name: string, value: unknown, isOfTask: boolean): string | null => {
  if (typeof value === 'number') {
    const isUnlimited = value === Infinity && optionalLimits.has(name) && !isOfTask;
    return Number.isFinite(value) || isUnlimited ? null : 'Pass a finite number, or leave it out.';
  }
  const isInvalidDate = isRecord(value) && builtInClassOf(value) === 'Date' && Number.isNaN(Number(value));
  return isInvalidDate ? 'Pass a valid time, or leave it out.' : null;
};

/**
 * Checks that a request body survives conversion to JSON. Every payload, result and progress must pass {@link
 * assertSerializable}.
 *
 * Throws a RangeError for NaN, an invalid Date, and an Infinity that does not mean "no limit". An infinite duration is
 * replaced by Spool's maximum where that is known. Returns the body, or a copy if anything was replaced.
 */
export function sendableBody<Body>(body: Body, needsPayload: boolean, path?: string): Body;
export function sendableBody(body: unknown, needsPayload: boolean, path = ''): unknown {
  if (!isRecord(body)) return body;
  // The patch of a schedule can have a task without a payload.
  const isTask = 'payload' in body || path.endsWith('/task');
  let copy: object | undefined;
  for (const name of Object.keys(body)) {
    const member = body[name];
    let sent = member;
    if (isDataName(name)) {
      if (member !== undefined || needsPayload) assertSerializable(member, `${path}/${name}`);
    } else if (member === Infinity && longestDurations.has(name)) {
      sent = longestDurations.get(name);
    } else {
      const remedy = findLostMeaning(name, member, isTask);
      if (remedy !== null) throw new RangeError(`${path}/${name} cannot be ${String(member)}. ${remedy}`);
      if (isRecord(member)) sent = sendableBody(member, needsPayload, `${path}/${name}`);
    }
    if (!Object.is(sent, member))
      Reflect.set((copy ??= Array.isArray(body) ? [...body] : { ...body }), name, sent);
  }
  return copy ?? body;
}

/** The members of requests and responses that hold times. */
type TimeName = `${string}At` | 'at' | 'from' | 'to' | 'since' | 'until' | 'anchor' | 'lookedBackTo';
const timeName = /At$|^(at|from|to|since|until|anchor|lookedBackTo)$/;

/** A request as callers write it: arrays may be readonly, and times may be Dates. */
export type Input<Value, Name = ''> = Value extends string
  ? Value | (Name extends TimeName ? Date : never)
  : Value extends readonly (infer Item)[]
    ? readonly Input<Item>[]
    : Value extends object
      ? { [Member in keyof Value]: Input<Value[Member], Member> }
      : Value;

const undatedNames = ['payload', 'result', 'progress', 'tags', 'signal', 'logger'] as const;

/** A response whose times are Dates. */
export type WithDates<Value, Name = ''> = Name extends (typeof undatedNames)[number]
  ? Value
  : Value extends string
    ? Name extends TimeName
      ? Date
      : Value
    : Value extends (...parameters: never[]) => unknown
      ? Value
      : { [Member in keyof Value]: WithDates<Value[Member], Member> };

const datedMember = (value: unknown, name: string): unknown => {
  if (undatedNames.some((undated) => undated === name)) return value;
  if (typeof value === 'string') return timeName.test(name) ? new Date(value) : value;
  if (Array.isArray(value)) return value.map((item) => datedMember(item, ''));
  if (!isRecord(value) || builtInClassOf(value) === 'Date') return value;
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, datedMember(member, key)]));
};

/** A copy of a response, or of a handler's task, with Dates for its times. Payloads and results stay as they are. */
export function withDates<Value>(response: Value): WithDates<Value>;
export function withDates(response: unknown): unknown {
  return datedMember(response, '');
}
