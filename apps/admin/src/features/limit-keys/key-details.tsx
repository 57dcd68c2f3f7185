import { Link } from '@tanstack/react-router';
import { openDialog } from '../../ui/page/dialogs.js';
import { Facts } from '../../ui/page/page.js';
import { RelativeTime } from '../../ui/time/time.js';
import { QueueLink } from '../addresses/links.js';
import { KeyCount, keyCounts, searchOf, type KeyRow } from './key-counts.js';
import { KeyLimits, KeyPause } from './key-overrides.js';

const KeyDetails = ({ row }: { readonly row: KeyRow }) => {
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
  openDialog({ title: `Key ${row.limitKey}`, render: () => <KeyDetails row={row} /> });
