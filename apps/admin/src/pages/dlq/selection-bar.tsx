import { counted, type DeadTask, formatCount } from '@spool/contracts';
import { Link, useNavigate } from '@tanstack/react-router';
import { useDeathHistogram, useDeleteDeadTasks } from '../../api/dead-tasks.js';
import type { LiveList } from '../../api/live/live-list.js';
import { defaultCanary } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { deadTaskFilterOf, deadTaskQueryOf, type DlqSearch } from '../../features/addresses/search.js';
import { showFailure, showRefusals, showSuccess } from '../../features/changes/toasts.js';
import { DeadDeletionNotice } from '../../features/operations/side-effects.js';
import { DeletionWarning } from '../../features/task-actions/death-hold.js';
import { RestartButton } from '../../features/task-actions/task-restart.js';
import { ActionButton, ConfirmedAction } from '../../ui/buttons/buttons.js';
import { useReason } from '../../ui/forms/reason-field.js';
import { useSelectionAnnouncement } from '../../ui/selection-announcement.js';
import type { Selection } from '../../ui/tables/selection.js';
import { ExportMenu } from './export-menu.js';

/** More tasks than this are deleted by a plan. A restart needs one as soon as it is larger than a canary. */
const maxWithoutPreview = 10;

/** The address of the plan of selected tasks. */
const planOf = (action: 'restart' | 'delete', ids: readonly string[]) =>
  ({ to: '/dlq/plan', search: { action, ids: ids.join(',') } }) as const;

const DeleteSelected = ({ selection, list }: Pick<SelectionBarProps, 'selection' | 'list'>) => {
  const deletion = useDeleteDeadTasks();
  const reason = useReason();
  const navigate = useNavigate();
  const disabledReason = useMissingPermission('operate');
  const { keys } = selection;
  if (keys.length > maxWithoutPreview)
    return (
      <ActionButton
        label="Plan the deletion"
        isDestructive
        disabledReason={disabledReason}
        onClick={() => void navigate(planOf('delete', keys))}
      />
    );
  const tasks = counted(selection.keys.length, 'task');
  return (
    <ConfirmedAction
      label="Delete selected"
      isDestructive
      disabledReason={disabledReason}
      title={`Delete ${tasks}?`}
      confirmLabel={`Delete ${tasks}`}
      isBusy={deletion.isPending}
      onConfirm={(close) =>
        deletion.run(
          { ids: keys, ...reason.members },
          {
            onSuccess: () => {
              close();
              selection.clear();
            },
            notify: ({ deletedCount, refused }) => {
              if (deletedCount > 0) showSuccess(`Deleted ${counted(deletedCount, 'task')}`);
              showRefusals('not deleted', refused);
            },
            notifyFailure: (error) => showFailure('Not all tasks were deleted', error),
          },
        )
      }
    >
      The deletion is permanent.
      <DeadDeletionNotice ids={keys} />
      <DeletionWarning
        reason={reason.members}
        tasks={list.rows.flatMap(({ id, holds }) =>
          holds !== undefined && selection.has(id) ? { id, holds } : [],
        )}
      />
      {reason.field}
    </ConfirmedAction>
  );
};

/** Opens the bulk action on all tasks that match the filter, rather than on their ids. */
const AllMatchingLinks = ({ search }: { readonly search: DlqSearch }) => {
  const { data, isPlaceholderData } = useDeathHistogram(deadTaskQueryOf(search));
  const count = data?.isExact === true && !isPlaceholderData ? `${formatCount(data.total)} ` : '';
  return (
    <>
      <Link to="/dlq/plan" search={{ action: 'restart', ...deadTaskFilterOf(search) }}>
        Restart all {count}matching…
      </Link>
      <Link to="/dlq/plan" search={{ action: 'delete', ...deadTaskFilterOf(search) }}>
        Delete all {count}matching…
      </Link>
    </>
  );
};

interface SelectionBarProps {
  readonly selection: Selection;
  readonly list: LiveList<DeadTask>;
  readonly search: DlqSearch;
  /** Why no action may use the filter; null when they may. */
  readonly filterIssue: string | null;
}

/** The actions on the ticked dead tasks. */
export const SelectionBar = ({ selection, list, search, filterIssue }: SelectionBarProps) => {
  const disabledReason = useMissingPermission('operate');
  const navigate = useNavigate();
  const { keys } = selection;
  useSelectionAnnouncement(keys.length, counted(keys.length, 'task'));
  if (keys.length === 0) return null;
  const areAllLoadedSelected = list.rows.every(({ id }) => selection.has(id) || list.removed.has(id));
  return (
    <div className="selection-bar" role="toolbar" aria-label="Selected tasks">
      <span>{counted(keys.length, 'task')} selected</span>
      {list.hasMore && areAllLoadedSelected && (disabledReason ?? filterIssue) === null && (
        <AllMatchingLinks search={search} />
      )}
      {keys.length > defaultCanary ? (
        <ActionButton
          label="Plan the restart"
          variant="filled"
          disabledReason={disabledReason}
          onClick={() => void navigate(planOf('restart', keys))}
        />
      ) : (
        <RestartButton ids={keys} label="Restart selected" variant="filled" onRestarted={selection.clear} />
      )}
      <ExportMenu search={search} ids={keys} />
      <DeleteSelected selection={selection} list={list} />
      <ActionButton label="Clear" variant="subtle" onClick={selection.clear} />
    </div>
  );
};
