import { filterStates, type TaskSummary } from '@spool/contracts';
import { useWorkerIds } from '../../api/monitoring.js';
import { useQueueNames } from '../../api/queue-names.js';
import type { FilterField } from './task-filter.js';

const maxTypeRows = 500;

const typesOf = (tasks: readonly TaskSummary[]): string[] => {
  const types = tasks.slice(0, maxTypeRows).flatMap(({ type }) => type ?? []);
  return [...new Set(types)];
};

/** The keys that a search suggests. An age counts from `event`. */
export const useFilterFields = (tasks: readonly TaskSummary[], event: 'enqueue' | 'death'): FilterField[] => [
  { key: 'state', hint: 'status of the task', values: [...filterStates.keys()] },
  { key: 'queue', hint: 'a whole queue name, or a pattern with *', values: useQueueNames() },
  { key: 'type', hint: 'a whole task type, or a pattern with *', values: typesOf(tasks) },
  { key: 'thread', hint: 'a whole thread id, or a pattern with *', values: [] },
  { key: 'worker', hint: 'worker of any attempt', values: useWorkerIds() },
  { key: 'priority', hint: '0 (most urgent) to 9', values: [] },
  { key: 'key', hint: 'a whole limit key', values: [] },
  { key: 'tag', hint: 'a whole tag', values: [] },
  { key: 'join', hint: 'id of a join', values: [] },
  { key: 'error', hint: 'error type, message or cause', values: [] },
  { key: 'attempts', hint: 'number of attempts', values: ['1', '>1', '>5'] },
  { key: 'payload', hint: 'exact text; newest tasks first', values: [] },
  {
    key: 'age',
    hint: `time since the ${event}`,
    values: ['>10m', '>1h', '>2h', '>24h', '<10m', '<1h', '<24h'],
  },
  ...(event === 'death'
    ? []
    : [{ key: 'ended', hint: 'time since the task ended', values: ['<10m', '<1h', '<24h', '>24h'] }]),
];
