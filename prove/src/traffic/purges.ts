import { setTimeout as pause } from 'node:timers/promises';
import { ApiReader } from './clients.js';
import type { Finding } from '../history.js';
import type { Installation } from '../installation.js';
import type { StageResult } from '../stage.js';

const queue = 'purged';
/** A purge of so many takes several steps, between which the later tasks arrive. */
const backlog = 600;
const laterCount = 20;
const callsPerRound = 3;
const purgeTimeoutMs = 60_000;

/** Most are members of a few threads. Some have a time in the past, so no order by time separates earlier from later. */
const tasksOf = (count: number): object[] =>
  Array.from({ length: count }, (_, index) => ({
    payload: null,
    threadId: index % 3 === 0 ? null : `${queue}-${index % 7}`,
    ...(index % 4 === 0 && { scheduledAt: '2001-01-01T00:00:00Z' }),
  }));

const purgeOnce = async (reader: ApiReader): Promise<string[]> => {
  const earlier = await reader.enqueue(queue, tasksOf(backlog));
  const { id } = await reader.purge(queue);
  const later = await reader.enqueue(queue, tasksOf(laterCount));
  const deadlineMs = performance.now() + purgeTimeoutMs;
  while ((await reader.operation(id)).finishedAt === null) {
    if (performance.now() > deadlineMs) return [`purge ${id} does not end`];
    await pause(100);
  }
  const left = new Set((await reader.tasks(queue)).map((task) => task.id));
  return [
    ...later
      .filter((task) => !left.has(task))
      .map((task) => `purge ${id} took task ${task}, which arrived later`),
    ...earlier.filter((task) => left.has(task)).map((task) => `purge ${id} left task ${task}`),
  ];
};

/** Purges a queue while tasks arrive, until a finding or as long as the condition holds after so many calls (R25). */
export const purgeWhile = async (
  installation: Installation,
  condition: (calls: number) => boolean,
): Promise<StageResult> => {
  const reader = new ApiReader(installation);
  await reader.putQueue(queue, {});
  const findings: Finding[] = [];
  let rounds = 0;
  for (; findings.length === 0 && condition(rounds * callsPerRound); rounds += 1)
    findings.push(...(await purgeOnce(reader)).map((text) => ({ rule: 'R25', text })));
  const operations = rounds * callsPerRound;
  return {
    findings,
    counts: { operations, acknowledged: operations, tasks: rounds * (backlog + laterCount) },
  };
};
