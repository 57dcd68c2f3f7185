import { counted, formatCount, type OperationPreview } from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { groupFilterOf, type BulkActionSearch } from '../../features/addresses/search.js';
import { describeWaiting, HeldThreadText, HoldNotice } from '../../features/task-actions/death-hold.js';
import { ActionButton } from '../../ui/buttons/buttons.js';

interface HeldThreadsWarningProps {
  readonly held: NonNullable<OperationPreview['heldThreads']>;
  readonly search: BulkActionSearch;
}

/** A drop has no such filters, so it would select more than the deletion. */
const isDroppable = ({ type, tag, limitKey, joinId, error, q, group }: BulkActionSearch): boolean =>
  (type ?? tag ?? limitKey ?? joinId ?? error ?? q ?? groupFilterOf(group).groups) === undefined;

/** Warns that a bulk deletion leaves threads held, and leads to the plan that drops their dead tasks. */
export const HeldThreadsWarning = ({ held: { count, waiting, sample }, search }: HeldThreadsWarningProps) => {
  const navigate = useNavigate();
  const plan = () => void navigate({ to: '/operations/plan', search: { ...search, action: 'drop' } });
  return (
    <HoldNotice
      label="Held threads"
      actions={
        isDroppable(search) ? (
          <ActionButton label={count === 1 ? 'Drop it first…' : 'Drop them first…'} onClick={plan} />
        ) : (
          <Link to="/threads" search={{ show: 'held', queue: search.queue }}>
            Drop them in the list of held threads
          </Link>
        )
      }
    >
      <p>
        <strong>
          The deletion leaves {counted(count, 'thread')} held, in which {describeWaiting(waiting)}.
        </strong>{' '}
        Drop deletes a dead task and lets its thread go on.
      </p>
      {sample.map((hold) => (
        <p key={`${hold.queue ?? ''} ${hold.threadId}`}>
          A dead task holds <HeldThreadText hold={hold} />.
        </p>
      ))}
      {count > sample.length && <p>And {formatCount(count - sample.length)} more.</p>}
    </HoldNotice>
  );
};
