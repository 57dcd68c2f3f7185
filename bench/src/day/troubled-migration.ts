import { setTimeout as pause } from 'node:timers/promises';
import type { Endpoint } from '../sides/side.js';
import { readNumber, withConnection } from './connection.js';
import type { Findings } from './day-workload.js';
import { startProgram } from './programs.js';

/** When the long transaction begins. An index build needs the table to itself at its start, and again at its end. */
export const moments = ['before', 'during'] as const;
export type Moment = (typeof moments)[number];

const pollMs = 20;
const countBuilds = `
  SELECT COUNT(*) FROM information_schema.processlist
  WHERE state = 'altering table' AND info REGEXP 'finished_tasks.+ADD (KEY|INDEX)'`;

/** False if the migration ends first. */
const untilIndexBuild = (url: string, isRunning: () => boolean): Promise<boolean> =>
  withConnection(url, async (connection) => {
    for (; isRunning(); await pause(pollMs)) if ((await readNumber(connection, countBuilds)) > 0) return true;
    return false;
  });

/** Migrates beside a transaction that stays open. Kills the migration during an index build, and runs it again. */
export const migrateWithTroubles = (endpoint: Endpoint, moment: Moment, openMs: number): Promise<Findings> =>
  withConnection(endpoint.url, async (connection) => {
    let committed: Promise<unknown> = Promise.resolve();
    const leaveOpen = async (): Promise<void> => {
      await connection.beginTransaction();
      await connection.query('SELECT id FROM finished_tasks LIMIT 1');
      committed = pause(openMs).then(() => connection.commit());
    };
    if (moment === 'before') await leaveOpen();
    const startedAtMs = performance.now();
    const first = startProgram(endpoint, 'migrate', 'up');
    if (!(await untilIndexBuild(endpoint.url, first.isRunning))) {
      await committed;
      return {
        readings: [],
        violations: ['The migration was not seen to build an index.', ...(await first.violations)],
      };
    }
    if (moment === 'during') await leaveOpen();
    first.kill();
    await first.violations;
    const killedAfterMs = performance.now() - startedAtMs;
    const violations = await startProgram(endpoint, 'migrate', 'up').violations;
    const elapsedMs = performance.now() - startedAtMs;
    await committed;
    return {
      readings: [
        { metric: 'migration, until it is killed', unit: 'ms', value: killedAfterMs },
        { metric: 'migration, in all', unit: 'ms', value: elapsedMs },
      ],
      violations,
    };
  });
