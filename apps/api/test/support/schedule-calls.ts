import {
  backfillResponse,
  type Problem,
  schedule,
  type scheduleConfiguration,
  scheduleRun,
  pageOf,
} from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import type { z } from 'zod';
import { freshName } from '@spool/test-bed/support/spool.js';
import { parseResponse } from '@spool/test-bed/support/task-calls.js';
import type { Database } from '../../src/database/database.js';

export const minuteMs = 60_000;

/** A time each minute, the last a few seconds ago: no test takes so long that the next one comes. */
export const eachMinute = (): { everyMs: number; anchor: string }[] => [
  { everyMs: minuteMs, anchor: new Date(Date.now() - 5_000).toISOString() },
];

/** The calls on schedules; each response is parsed by the contract. */
export class ScheduleCalls {
  constructor(readonly call: Call) {}

  /** Creates a schedule with a unique name, by default with a time each minute; returns the name. */
  async make(given: Partial<z.input<typeof scheduleConfiguration>> & { queue: string }): Promise<string> {
    const name = freshName('schedule');
    await this.put(name, given);
    return name;
  }

  async put(name: string, given: Partial<z.input<typeof scheduleConfiguration>> & { queue: string }) {
    const configuration = { task: { payload: { report: name } }, specs: eachMinute(), ...given };
    const response = await this.call('PUT', `/v1/schedules/${name}`, configuration);
    return parseResponse(schedule, response.status === 200 ? 200 : 201, response);
  }

  async get(name: string) {
    return parseResponse(schedule, 200, await this.call('GET', `/v1/schedules/${name}`));
  }

  async command(name: string, command: 'pause' | 'resume', body: unknown = {}) {
    return parseResponse(schedule, 200, await this.call('POST', `/v1/schedules/${name}/${command}`, body));
  }

  async trigger(name: string) {
    return parseResponse(scheduleRun, 200, await this.call('POST', `/v1/schedules/${name}/trigger`));
  }

  async backfill(name: string, request: { from: string; to: string; dryRun?: boolean }) {
    const response = await this.call('POST', `/v1/schedules/${name}/backfill`, request);
    return parseResponse(backfillResponse, 200, response).runs;
  }

  /** Up to 200 runs, newest first. */
  async runs(name: string) {
    const response = await this.call('GET', `/v1/schedules/${name}/runs?limit=200`);
    return parseResponse(pageOf(scheduleRun), 200, response).items;
  }

  /** The outcomes of the runs, oldest first. */
  async outcomes(name: string): Promise<string[]> {
    return (await this.runs(name)).map(({ outcome }) => outcome).toReversed();
  }

  /** The code and the messages of a refusal. */
  async refusal(method: 'PUT' | 'PATCH' | 'POST' | 'GET' | 'DELETE', path: string, body?: unknown) {
    const response = await this.call<Problem>(method, path, body);
    return [response.body.code, ...(response.body.errors ?? []).map(({ path: at }) => at)].join(' ');
  }
}

const moveTick = 'UPDATE schedules SET tick_at = ?, run_at = ? WHERE name = ?';

/** Makes the latest time of a schedule its first undecided one, or a time so many intervals before it; returns it. */
export const makeDue = async (
  { database }: { readonly database: Database },
  schedules: ScheduleCalls,
  name: string,
  intervalsBefore = 0,
): Promise<number> => {
  const [spec] = (await schedules.get(name)).specs;
  if (spec === undefined || !('everyMs' in spec)) throw new Error(`${name} has no interval.`);
  const { everyMs } = spec;
  const anchorMs = Date.parse(spec.anchor);
  const latestMs = anchorMs + Math.floor((Date.now() - anchorMs) / everyMs) * everyMs;
  const tick = new Date(latestMs - intervalsBefore * everyMs);
  await database.write((sql) => sql.change(moveTick, [tick, tick, name]));
  return tick.getTime();
};
