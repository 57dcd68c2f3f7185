import { formatCount, formatFilter, type LimitKeyCounts, type LimitKeySummary } from '@spool/contracts';
import { Link } from '@tanstack/react-router';
import { phaseMeanings } from '../tasks/task-status.js';

export interface KeyRow extends LimitKeySummary {
  /** Whether its queue has too many tasks to count them all. */
  readonly isLowerBound: boolean;
}

export type CountName = keyof LimitKeyCounts;

/** The counts of a key, in the order in which the console shows them. */
export const keyCounts: readonly { name: CountName; label: string; meaning: string }[] = [
  { name: 'ready', label: 'Ready', meaning: 'Due. A pause or a limit of the key may keep them.' },
  { name: 'running', label: 'Running', meaning: 'In progress, and how many may be at once.' },
  { name: 'waiting', label: 'Waiting', meaning: phaseMeanings.waiting },
  { name: 'scheduled', label: 'Scheduled', meaning: phaseMeanings.scheduled },
  { name: 'backoff', label: 'Backoff', meaning: phaseMeanings.backoff },
  { name: 'paused', label: 'Paused', meaning: phaseMeanings.paused },
  { name: 'failing', label: 'Failing', meaning: 'Enqueued or running, and has failed an attempt.' },
  { name: 'dead', label: 'Dead', meaning: 'In the dead letter queue.' },
];

/** The search for the tasks of a key in a queue: those of one count, or all. */
export const searchOf = ({ queue, limitKey }: LimitKeySummary, state?: CountName) => ({
  q: formatFilter([
    { key: 'queue', value: queue },
    { key: 'key', value: limitKey },
    ...(state === undefined ? [] : [{ key: 'state', value: state }]),
  ]),
});

const numberOf = ({ counts, isLowerBound }: KeyRow, name: CountName): string =>
  `${formatCount(counts[name])}${isLowerBound ? '+' : ''}`;

const limitOf = ({ maxInProgress }: KeyRow, name: CountName): string =>
  name === 'running' && maxInProgress !== null ? ` of ${formatCount(maxInProgress)}` : '';

/** The text of a {@link KeyCount}. */
export const countText = (row: KeyRow, name: CountName): string => numberOf(row, name) + limitOf(row, name);

/** A count that leads to its tasks. */
export const KeyCount = ({ row, name }: { readonly row: KeyRow; readonly name: CountName }) => {
  if (row.counts[name] === 0 && !row.isLowerBound)
    return <span className="faint">{countText(row, name)}</span>;
  return (
    <Link
      to="/tasks"
      search={searchOf(row, name)}
      className={`key-count ${name === 'dead' ? 'dead-count' : ''}`}
      aria-label={`${countText(row, name)} ${name}`}
    >
      {numberOf(row, name)}
      <span className="faint">{limitOf(row, name)}</span>
    </Link>
  );
};
