/**
 * The dead tasks that a restart leaves, its own and similar ones, with the buttons that restart them.
 *
 * If similar tasks are dead too, the first button restarts only those, because tasks that have died twice may have bad
 * data. A restart from here keeps the rate and the canary of the first.
 */
import {
  counted,
  describeOtherDead,
  describeUnoffered,
  limits,
  type OperationDetail,
  type OtherDeadTasks,
} from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useRestartRest } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { showFailure, showSuccess, showUnasked } from '../../features/changes/toasts.js';
import { isFinished } from '../../features/operations/operation-text.js';
import { PendingNotice } from '../../features/operations/pending-operations.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { RelativeTime } from '../../ui/time/time.js';
import { PreviewedErrors } from './previewed-errors.js';

interface OperationProps {
  readonly operation: OperationDetail;
}

interface RestartRestProps extends OperationProps {
  readonly label: string;
  readonly ids: readonly string[];
  readonly isSecondChoice?: boolean;
}

/** Restarts exactly the tasks that the page has counted. Only a warning leads to the preview first. */
const RestartRest = ({ operation, label, ids, isSecondChoice = false }: RestartRestProps) => {
  const navigate = useNavigate();
  const { run, isPending } = useRestartRest(operation);
  const restart = () =>
    run(ids, {
      onSuccess: (created) =>
        void (created === null
          ? navigate({ to: '/dlq/plan', search: { action: 'restart', ids: ids.join(',') } })
          : navigate({ to: '/operations/$operationId', params: { operationId: created.id } })),
      notifyUnseen: (created) =>
        created === null
          ? showUnasked('The tasks were not restarted')
          : showSuccess(`Started operation ${created.id}`),
      notifyFailure: (error) => showFailure('The tasks were not restarted', error),
    });
  return (
    <ActionButton
      label={label}
      variant={isSecondChoice ? 'default' : 'filled'}
      disabledReason={useMissingPermission('operate')}
      isBusy={isPending}
      onClick={restart}
    />
  );
};

/** The ids of the restart's own dead tasks and of the similar ones, if there are both and one restart can take all. */
const allDeadIdsOf = (operation: OperationDetail): string[] | null => {
  const { current, deadIds = [], otherDead, undo } = operation;
  if (!isFinished(operation) || undo === 'running' || current === undefined || otherDead === undefined)
    return null;
  const ids = [...deadIds, ...otherDead.ids];
  const isWhole =
    !otherDead.isLowerBound && ids.length === current.dead + current.unchecked + otherDead.count;
  return isWhole && deadIds.length > 0 && otherDead.count > 0 && ids.length <= limits.batchItems ? ids : null;
};

interface DeadListProps extends OperationProps {
  /** If set, the restart's own dead tasks are offered only together with the similar ones. */
  readonly allIds: readonly string[] | null;
}

/** While the restart can go on, each error has its own button instead. */
const OwnDead = ({ operation, allIds }: DeadListProps) => {
  const { current, deadIds = [], groups, state, undo } = operation;
  const isAtRest = isFinished(operation) ? undo !== 'running' : state === 'paused' && groups === undefined;
  if (current === undefined || deadIds.length === 0 || !isAtRest) return null;
  const { dead, unchecked } = current;
  const tasks = counted(deadIds.length, 'task');
  return (
    <div className="still-dead">
      <strong>
        {unchecked > 0 && 'At least '}
        {counted(dead, 'task is', 'tasks are')} still dead.
      </strong>
      {allIds === null && (
        <RestartRest
          operation={operation}
          label={`Restart ${deadIds.length < dead + unchecked ? 'the first ' : ''}${tasks}`}
          ids={deadIds}
        />
      )}
    </div>
  );
};

const similarities: Readonly<Record<OtherDeadTasks['matchedBy'], string>> = {
  filter: 'Similar tasks match the filter, have the same error, or hold a thread of this restart.',
  errors: 'Similar tasks have the same queue and error, or hold a thread of this restart.',
};

const OtherDead = ({ operation, allIds }: DeadListProps) => {
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const { otherDead, filter } = operation;
  if (otherDead === undefined || otherDead.count === 0) return null;
  const { count, heldThreads, ids, groups, matchedBy, oldestDiedAt, isLowerBound } = otherDead;
  const search = {
    action: heldThreads === count ? 'retry' : 'restart',
    group: groups.map(({ group }) => group).join(','),
    from: (isLowerBound ? filter.from : oldestDiedAt) ?? undefined,
  } as const;
  return (
    <section className="other-dead" aria-label="Similar dead tasks">
      <div className="still-dead">
        <strong aria-live="polite">{describeOtherDead(otherDead)}</strong>
        {/* While this restart is stopped, its error may not be fixed, and a second restart would stop too. */}
        {ids.length === count && isFinished(operation) ? (
          <RestartRest operation={operation} label={`Restart ${counted(count, 'similar task')}`} ids={ids} />
        ) : (
          <ActionButton
            label="Preview their restart"
            disabledReason={missing}
            onClick={() => void navigate({ to: '/operations/plan', search })}
          />
        )}
        {/* Tasks that have died twice may have bad data. As the canary, they would stop the restart of the others. */}
        {allIds !== null && (
          <RestartRest
            operation={operation}
            label={`Restart all ${counted(allIds.length, 'task')}`}
            ids={allIds}
            isSecondChoice
          />
        )}
      </div>
      <p className="section-text faint">
        {similarities[matchedBy]}{' '}
        {isLowerBound ? (
          'There are too many to count them all.'
        ) : (
          <>
            The oldest died <RelativeTime at={oldestDiedAt} />.
          </>
        )}
      </p>
      <PreviewedErrors groups={groups} />
    </section>
  );
};

export const StillDead = ({ operation }: OperationProps) => {
  const unoffered = describeUnoffered(operation);
  const others = operation.otherDead?.pendingIn;
  // The page already names the operations that came before this one.
  const isNamed = operation.pendingIn?.some(({ id }) => id === others?.[0]?.id) === true;
  const allIds = allDeadIdsOf(operation);
  return (
    <>
      <OwnDead operation={operation} allIds={allIds} />
      {unoffered !== null && <p className="still-dead">{unoffered}</p>}
      {unoffered !== null && !isNamed && <PendingNotice lead="See" operations={others} />}
      <OtherDead operation={operation} allIds={allIds} />
    </>
  );
};
