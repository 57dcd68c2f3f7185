import { Link } from '@tanstack/react-router';
import { useLimitKeys } from '../../api/limit-keys.js';
import { openDialog } from '../../ui/page/dialogs.js';
import { Facts } from '../../ui/page/page.js';
import { RelativeTime } from '../../ui/time/time.js';
import { QueueLink } from '../addresses/links.js';
import { KeyCount, keyCounts, searchOf, type KeyRow } from './key-counts.js';
import { KeyLimits, KeyPause } from './key-overrides.js';

const noTasks = {
  ready: 0,
  waiting: 0,
  scheduled: 0,
  backoff: 0,
  paused: 0,
  running: 0,
  failing: 0,
  dead: 0,
};

/** A row as it is now. It is read by itself, because a change can take it out of the list behind the dialog. */
const usePresentRow = (row: KeyRow): KeyRow => {
  const { queue, limitKey } = row;
  const { data, isFetchedAfterMount } = useLimitKeys({ queue, limitKey });
  if (data === undefined || !isFetchedAfterMount) return row;
  const listed = data.items.find((one) => one.limitKey === limitKey);
  const idle = {
    ...row,
    counts: noTasks,
    pause: null,
    limits: null,
    oldestReadyAt: null,
    maxInProgress: null,
  };
  return { ...(listed ?? idle), isLowerBound: data.incompleteQueues.includes(queue) };
};

const KeyDetails = ({ opened }: { readonly opened: KeyRow }) => {
  const row = usePresentRow(opened);
  const { queue, pause, limits, oldestReadyAt } = row;
  return (
    <div className="key-details">
      <p className="dialog-text">
        In <QueueLink queue={queue} />
      </p>
      {pause !== null && (
        <p className="dialog-text">
          <KeyPause pause={pause} />
        </p>
      )}
      {limits !== null && (
        <p className="dialog-text">
          <KeyLimits queue={queue} limits={limits} />
        </p>
      )}
      <Facts
        facts={{
          ...Object.fromEntries(
            keyCounts.map(({ name, label }) => [label, <KeyCount key={name} row={row} name={name} />]),
          ),
          'Oldest ready': <RelativeTime at={oldestReadyAt} />,
        }}
      />
      <Link to="/tasks" search={searchOf(row)}>
        All its tasks in this queue
      </Link>
    </div>
  );
};

/** Shows a row whole. A narrow table leaves out some counts, and cuts a long name or reason. */
export const showKeyDetails = (row: KeyRow): void =>
  openDialog({ title: `Key ${row.limitKey}`, render: () => <KeyDetails opened={row} /> });
