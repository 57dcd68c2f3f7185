import { createInterface } from 'node:readline';
import { routes } from '@spool/contracts';
import { startHttpProxy } from '@spool/test-bed/support/http-servers.js';

/** Each value of an enumeration in a response, as `member:value`. */
const enumerated = new Set<string>();
const collect = (schema, name = ''): void => {
  const { type, entries, shape = {}, options = [], innerType, element, in: input } = schema.def;
  if (type === 'enum') for (const value of Object.values<string>(entries)) enumerated.add(`${name}:${value}`);
  for (const [key, member] of Object.entries(shape)) collect(member, key);
  for (const inner of [innerType, element, input, ...options]) if (inner !== undefined) collect(inner, name);
};
for (const { responses } of Object.values(routes))
  for (const schema of Object.values(responses)) if (schema !== null) collect(schema);

// The status of an item in a batch is `ok` or `error` for ever. Only the health has an enumeration with this value.
enumerated.delete('status:ok');

/** Their members are the user's. */
const freeMembers = new Set(['payload', 'result', 'progress', 'headers', 'numbers', 'before', 'after']);

const ofLaterRelease = (value, hasValues: boolean, name = '') => {
  if (freeMembers.has(name) || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => ofLaterRelease(item, hasValues, name));
  if (typeof value !== 'object') return hasValues && enumerated.has(`${name}:${value}`) ? 'later' : value;
  const members = Object.entries(value).map(([key, member]) => [key, ofLaterRelease(member, hasValues, key)]);
  return { addedLater: { list: [1, null] }, ...Object.fromEntries(members) };
};

/** A proxy that adds a member to each object of a response. With `hasValues`, each enumeration has an unknown value. */
export const startLaterSpool = async (url: string, hasValues: boolean) => {
  const change = (json) => JSON.stringify(ofLaterRelease(JSON.parse(json), hasValues));
  async function* linesOf(input) {
    for await (const line of createInterface({ input }))
      yield `${line.replace(/(?<=^|^data: )\{.*/, change)}\n`;
  }
  return await startHttpProxy(url, async ({ forward, send }) => {
    const reply = await forward();
    send(reply, linesOf(reply));
  });
};
