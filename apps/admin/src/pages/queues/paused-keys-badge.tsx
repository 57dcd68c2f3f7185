import { counted, type KeyOverride } from '@spool/contracts';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { showMarks } from '../../ui/text/direction-marks.js';
import { NameList, Neighbours } from '../../ui/text/name.js';
import { cutAmong } from '../../ui/text/short-names.js';
import './paused-keys-badge.css';

export interface ReadOverrides {
  readonly items: readonly KeyOverride[];
  readonly isWhole: boolean;
}

const namedKeys = 5;

/** The paused keys of a queue, which explain ready tasks beside idle workers. */
export const PausedKeysBadge = ({ queue, items, isWhole }: ReadOverrides & { readonly queue: string }) => {
  const keys = items.flatMap((one) => (one.queue === queue && one.pause !== null ? one.limitKey : []));
  if (keys.length === 0) return null;
  // Overrides are listed queue by queue, so only the last queue can have more.
  const bound = !isWhole && items.at(-1)?.queue === queue ? 'at least ' : '';
  const names = `${keys.slice(0, namedKeys).join(', ')}${keys.length > namedKeys ? ', …' : ''}`;
  return (
    <span className="paused-keys" title={showMarks(`Paused keys: ${names}`)}>
      <StatusBadge status="paused" label={`${bound}${counted(keys.length, 'key')} paused`} />
      <span className="faint">
        <Neighbours value={cutAmong(keys)}>
          <NameList names={keys.slice(0, namedKeys)} />
        </Neighbours>
        {keys.length > namedKeys && ', …'}
      </span>
    </span>
  );
};
