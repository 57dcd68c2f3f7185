/**
 * The numbers of docs/reference/limits.md. A comment after each number names the constant that enforces the limit, as in
 * `256 KiB<!-- payloadBytes -->`. The end of the name gives the unit.
 */
import { limits, maxCancelledDequeues } from '@spool/contracts';
import { importFromService } from '../build/built-service.ts';

const { defaultLimits } = (await importFromService('http/load-shedder.js')) as {
  defaultLimits: { requests: number; bodyBytes: number };
};
const { mostPipelined } = (await importFromService('http/server.js')) as { mostPipelined: number };
const { mostValues } = (await importFromService('http/json-scan.js')) as { mostValues: number };
const { arrival } = (await importFromService('http/request-body.js')) as {
  arrival: { bytes: number; everyMs: number };
};
const { concurrency } = (await importFromService('features/access/sign-in-throttle.js')) as {
  concurrency: { waiting: number; waitingOfAddress: number };
};

const constants: Record<string, number> = {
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

const unitsBySuffix: Record<string, Record<string, number>> = {
  Bytes: { MiB: 1024 * 1024, KiB: 1024, bytes: 1 },
  Ms: { days: 86_400_000, hours: 3_600_000, minutes: 60_000, s: 1_000, ms: 1 },
  Characters: { characters: 1 },
};

const textOf = (name: string): string => {
  const value = constants[name];
  if (value === undefined) throw new Error(`limits.md names the unknown limit "${name}".`);
  const units = Object.entries(unitsBySuffix).find(([suffix]) => name.endsWith(suffix))?.[1] ?? {};
  const [unit, size] = Object.entries(units).find(([, one]) => value % one === 0) ?? ['', 1];
  const shownUnit = value === size ? unit.replace(/(?<=\w{3})s$/, '') : unit;
  return `${(value / size).toLocaleString('en')} ${shownUnit}`.trim();
};

export const withCurrentLimits = (page: string): string => {
  const place = /\d[\d,]*(?: \w+)?<!-- (\w+) -->/g;
  const named = new Set([...page.matchAll(place)].map(([, name]) => name));
  const missing = Object.keys(constants).find((name) => !named.has(name));
  if (missing !== undefined) throw new Error(`Add a row with 0<!-- ${missing} --> to limits.md.`);
  return page.replaceAll(place, (_, name: string) => `${textOf(name)}<!-- ${name} -->`);
};
