/**
 * The numbers of docs/reference/limits.md. A comment after each number names the constant that enforces the limit, as in
 * `256 KiB<!-- payloadBytes -->`. The end of the name gives the unit.
 */
import { limits, maxCancelledDequeues } from '@spool/contracts';
import { importFromService } from '../build/built-service.ts';

const { defaultLimits } = /** @type {{ defaultLimits: { requests: number, bodyBytes: number } }} */ (
  await importFromService('http/load-shedder.js')
);
const { mostPipelined } = /** @type {{ mostPipelined: number }} */ (
  await importFromService('http/server.js')
);
const { mostValues } = /** @type {{ mostValues: number }} */ (await importFromService('http/json-scan.js'));
const { arrival } = /** @type {{ arrival: { bytes: number, everyMs: number } }} */ (
  await importFromService('http/request-body.js')
);
const { concurrency } = /** @type {{ concurrency: { waiting: number, waitingOfAddress: number } }} */ (
  await importFromService('features/access/sign-in-throttle.js')
);

/** @type {Record<string, number>} */
const constants = {
  ...limits,
  maxCancelledDequeues,
  mostValues,
  mostPipelined,
  openRequests: defaultLimits.requests,
  openRequestsOfOneCaller: defaultLimits.requests / 2,
  openBodyBytes: defaultLimits.bodyBytes,
  arrivalBytes: arrival.bytes,
  arrivalMs: arrival.everyMs,
  waitingSignIns: concurrency.waiting,
  waitingSignInsOfAddress: concurrency.waitingOfAddress,
};

/** @type {Record<string, Record<string, number>>} */
const unitsBySuffix = {
  Bytes: { MiB: 1024 * 1024, KiB: 1024, bytes: 1 },
  Ms: { days: 86_400_000, hours: 3_600_000, minutes: 60_000, s: 1_000, ms: 1 },
  Characters: { characters: 1 },
};

/** @type {(name: string) => string} */
const textOf = (name) => {
  const value = constants[name];
  if (value === undefined) throw new Error(`limits.md names the unknown limit "${name}".`);
  const units = Object.entries(unitsBySuffix).find(([suffix]) => name.endsWith(suffix))?.[1] ?? {};
  const [unit, size] = Object.entries(units).find(([, one]) => value % one === 0) ?? ['', 1];
  const shownUnit = value === size ? unit.replace(/(?<=\w{3})s$/, '') : unit;
  return `${(value / size).toLocaleString('en')} ${shownUnit}`.trim();
};

/** @type {(page: string) => string} */
export const withCurrentLimits = (page) => {
  const place = /\d[\d,]*(?: \w+)?<!-- (\w+) -->/g;
  const named = new Set([...page.matchAll(place)].map(([, name]) => name));
  const missing = Object.keys(constants).find((name) => !named.has(name));
  if (missing !== undefined) throw new Error(`Add a row with 0<!-- ${missing} --> to limits.md.`);
  return page.replaceAll(place, (_, /** @type {string} */ name) => `${textOf(name)}<!-- ${name} -->`);
};
