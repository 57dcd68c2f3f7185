import {
  actionTraits,
  counted,
  describeAllClear,
  describeCaller,
  describeUndoEffects,
  formatCount,
  type OperationDetail,
  type OperationFailureCode,
  type RepeatedFailure,
  unitOf,
} from '@spool/contracts';
import { getRouteApi, Link } from '@tanstack/react-router';
import { useOperation, useOperationCommand, type OperationCommand } from '../../api/operations.js';
import { useMissingPermission } from '../../api/session.js';
import { QueueLink, TaskLink } from '../../features/addresses/links.js';
import { showFailure } from '../../features/changes/toasts.js';
import { ErrorCause, errorColumnOf } from '../../features/errors/error-cause.js';
import { errorOfGroup } from '../../features/errors/error-text.js';
import {
  awaitsDecision,
  awaitsEnds,
  describeOperation,
  doneWord,
  isFinished,
  operationTitle,
  pendingCount,
  undoCountsOf,
} from '../../features/operations/operation-text.js';
import { PendingNotice } from '../../features/operations/pending-operations.js';
import { SideEffectsWarning } from '../../features/operations/side-effects.js';
import { QueryResult } from '../../features/reads/query-result.js';
import { ActionButton, ConfirmedAction, CopyLink } from '../../ui/buttons/buttons.js';
import { Facts, Page, PageActions, Section } from '../../ui/page/page.js';
import { countColumn, type Column } from '../../ui/tables/columns.js';
import { DataTable } from '../../ui/tables/data-table.js';
import { IsolatedText } from '../../ui/text/text.js';
import { AbsoluteTime, RelativeTime } from '../../ui/time/time.js';
import { CanaryWaits } from './canary-waits.js';
import { describeUnfixed } from './error-progress-text.js';
import { ErrorProgressList } from './error-progress.js';
import { GoOnAction, resumesOutOfOrder } from './go-on-action.js';
import { OperationFilter } from './operation-filter.js';
import { OperationBadge, ProgressBar, StatusAnnouncement } from './operation-progress.js';
import { OperationTasks } from './operation-tasks.js';
import { PausedKeysNotice } from './paused-keys.js';
import { RetryingNotice, RetryingTasks } from './retrying-tasks.js';
import { StillDead } from './still-dead.js';
import './operations.css';

const route = getRouteApi('/console/operations/$operationId');

const commandFailures: Readonly<Record<OperationCommand, string>> = {
  pause: 'The operation was not paused',
  resume: 'The operation was not resumed',
  cancel: 'The operation was not cancelled',
  undo: 'The undo failed',
};

const undoDisabledReason = (operation: OperationDetail): string | null => {
  const { done, undo, current } = operation;
  const { isRunning, waiting, hasPendingCanaries } = undoCountsOf(operation);
  if (isRunning) return 'The undo is in progress.';
  if (!awaitsEnds(operation)) return done === 0 ? 'There is nothing to undo.' : null;
  if (waiting > 0 || hasPendingCanaries) return null;
  if (current !== undefined && current.waiting > 0)
    return 'The tasks that still wait were restarted once more, outside of this operation. Undo that restart instead.';
  if (undo === 'completed') return 'The undo is complete: tasks that had started are unchanged.';
  return done === 0
    ? 'No task has been restarted yet.'
    : 'Every restarted task has finished, so there is nothing to undo.';
};

interface OperationProps {
  readonly operation: OperationDetail;
}

const undoTextsOf = (operation: OperationDetail) =>
  awaitsEnds(operation)
    ? {
        title: 'Undo the restart of tasks that have not started?',
        confirmLabel: 'Undo the restart',
        text: `Of ${counted(undoCountsOf(operation).waiting, 'task')} still waiting, those that no worker has taken become dead tasks again, under their old ids. Tasks that have started are unchanged.`,
      }
    : {
        title: 'Undo the operation?',
        confirmLabel: 'Undo the operation',
        text: `Of ${counted(operation.done, unitOf(operation.action))}, those that have not changed in the meantime return to their previous state.`,
      };

const UndoAction = ({ operation }: OperationProps) => {
  const missing = useMissingPermission('operate');
  const command = useOperationCommand(operation.id);
  const pending = pendingCount(operation);
  const { action } = operation;
  const { text, ...labels } = undoTextsOf(operation);
  return (
    <ConfirmedAction
      label="Undo"
      disabledReason={missing ?? undoDisabledReason(operation)}
      {...labels}
      isBusy={command.isPending}
      onConfirm={(close) =>
        command.run('undo', {
          onSuccess: close,
          notifyFailure: (error) => showFailure(commandFailures.undo, error),
        })
      }
    >
      {text}
      {!isFinished(operation) &&
        pending > 0 &&
        ` ${counted(pending, `pending ${unitOf(action)}`)} will not be ${doneWord(action)}.`}
      <SideEffectsWarning sentences={describeUndoEffects(operation)} />
    </ConfirmedAction>
  );
};

const CancelAction = ({ operation }: OperationProps) => {
  const { id, action } = operation;
  const command = useOperationCommand(id);
  const pending = counted(pendingCount(operation), `pending ${unitOf(action)}`);
  return (
    <ConfirmedAction
      label="Cancel"
      title={`Cancel operation ${id}?`}
      confirmLabel="Cancel the operation"
      dismissLabel="Keep the operation"
      disabledReason={useMissingPermission('operate')}
      isHidden={isFinished(operation)}
      isBusy={command.isPending}
      onConfirm={(close) =>
        command.run('cancel', {
          onSettled: close,
          notifyFailure: (error) => showFailure(commandFailures.cancel, error),
        })
      }
    >
      {`${pending} will not be ${doneWord(action)}. The changes so far are kept, and you cannot resume a cancelled operation.`}
    </ConfirmedAction>
  );
};

const OperationActions = ({ operation }: OperationProps) => {
  const { id, state, action } = operation;
  const disabledReason = useMissingPermission('operate');
  const { run, isPending } = useOperationCommand(id);
  const button = (command: OperationCommand) => ({
    disabledReason,
    isBusy: isPending,
    onClick: () => run(command, { notifyFailure: (error) => showFailure(commandFailures[command], error) }),
  });
  const isPaused = state === 'paused';
  return (
    <>
      {/* Pause and Resume are one button, which keeps the focus. */}
      <ActionButton
        label={isPaused ? 'Resume' : 'Pause'}
        variant={isPaused ? 'filled' : 'default'}
        isHidden={
          isFinished(operation) || (isPaused && awaitsDecision(operation)) || resumesOutOfOrder(operation)
        }
        {...button(isPaused ? 'resume' : 'pause')}
      />
      <GoOnAction operation={operation} />
      <CancelAction operation={operation} />
      {actionTraits[action].isFinal !== true && <UndoAction operation={operation} />}
    </>
  );
};

const CanaryRestarts = ({ operation: { canaryRestarts } }: OperationProps) =>
  canaryRestarts !== undefined && (
    <p className="section-text">
      Canary tasks that died were restarted in{' '}
      {canaryRestarts.map(({ id }, index) => (
        <span key={id}>
          {index > 0 && ', '}
          <Link to="/operations/$operationId" params={{ operationId: id }}>
            operation {id}
          </Link>
        </span>
      ))}
      . Undo includes them.
    </p>
  );

const maxQueues = 5;

const QueueLinks = ({ names }: { readonly names: readonly string[] }) => (
  <>
    {names.slice(0, maxQueues).map((name, index) => (
      <span key={name}>
        {index > 0 && ', '}
        <QueueLink queue={name} />
      </span>
    ))}
    {names.length > maxQueues && ` and ${names.length - maxQueues} more`}
  </>
);

const OperationFacts = ({ operation }: OperationProps) => {
  const { filter, queues, reason, createdBy, createdAt, finishedAt, verifiedAt } = operation;
  const { ratePerSecond, canary, canaryPerGroup, scheduledAt, priority, toQueue, until } = operation;
  const hasOtherQueues = queues.some((name) => name !== filter.queue && name !== toQueue);
  return (
    // A restart is described by its errors. Any other action has only these facts.
    <details className="operation-facts" open={!awaitsEnds(operation)}>
      <summary>Details</summary>
      <Facts
        facts={{
          Filter: (
            <OperationFilter
              action={operation.action}
              filter={filter}
              first={operation.first}
              isErrorListed={(operation.groups ?? []).length > 0}
            />
          ),
          'New time': scheduledAt !== undefined && <AbsoluteTime at={scheduledAt} />,
          'New priority': priority !== undefined && String(priority),
          'New queue': toQueue !== undefined && <QueueLink queue={toQueue} />,
          Until: until !== undefined && <AbsoluteTime at={until} />,
          Queues: hasOtherQueues && <QueueLinks names={queues} />,
          Reason: reason !== null && <IsolatedText text={reason} />,
          By: <IsolatedText text={describeCaller(createdBy, operation.createdByName)} />,
          Started: <RelativeTime at={createdAt} />,
          Finished: finishedAt !== null && <RelativeTime at={finishedAt} />,
          'Last task ended': awaitsEnds(operation) && verifiedAt !== null && <RelativeTime at={verifiedAt} />,
          Rate: ratePerSecond === null ? 'no limit' : `${formatCount(ratePerSecond)} per second`,
          Canary: canary !== null && counted(canary, 'task'),
          'Canary for each error': canaryPerGroup !== undefined && counted(canaryPerGroup, 'task'),
        }}
      />
    </details>
  );
};

const failureColumns: readonly Column<RepeatedFailure>[] = [
  errorColumnOf(({ message, ...row }) => (
    <Link to="/dlq" search={{ group: row.group }} className="plain-link">
      <ErrorCause
        inline
        {...errorOfGroup({ message: message ?? 'message no longer kept', ...row }, row.count)}
      />
    </Link>
  )),
  {
    name: 'Kind',
    width: 120,
    cell: ({ isNew }) => (
      <span className="failure-kind" data-new={isNew}>
        {isNew ? 'new error' : 'same error'}
      </span>
    ),
  },
  countColumn('Tasks', ({ count }) => count, { width: 72 }),
  {
    name: 'Example',
    width: 110,
    align: 'end',
    showsOnPhone: false,
    idOf: ({ sampleTaskId }) => sampleTaskId,
    cell: ({ sampleTaskId }) => <TaskLink id={sampleTaskId} />,
  },
];

const failureReasons: Readonly<Record<OperationFailureCode, string>> = {
  already_restarted: 'they were already restarted',
  task_not_found: 'they were deleted, or their retention had ended',
  task_not_enqueued: 'they had started, ended or left their queue',
  task_cancelled: 'they were cancelled',
  queue_not_found: 'the new queue was deleted',
  thread_bound_to_queue: 'the two queues do not share their threads',
  hold_changed: 'their hold had changed',
  superseded: 'newer tasks had superseded them',
  internal_error: 'Spool had an internal error, which you find in its log',
};

const Unfixed = ({ operation }: OperationProps) => {
  const text = describeUnfixed(operation.groups);
  return text !== null && <strong>{text} </strong>;
};

const OperationFailures = ({ operation }: OperationProps) => {
  const { failures, groups, current, total } = operation;
  if (current?.completed === total) return null;
  // The row of each error already counts the tasks that died of it again.
  const failedAgain = operation.failedAgain.filter(({ isNew }) => isNew || groups === undefined);
  if (failedAgain.length === 0 && failures.length === 0) return null;
  return (
    <Section title="Failures">
      {failures.map(({ code, count }) => (
        <p className="section-text" key={code}>
          {formatCount(count)} not processed: {failureReasons[code]}.
        </p>
      ))}
      {failedAgain.length > 0 && (
        <DataTable
          label="Failed again"
          columns={failureColumns}
          rows={failedAgain}
          rowKey={({ group, isNew }) => `${group} ${isNew}`}
        />
      )}
    </Section>
  );
};

/** An operation: its progress, its results, and the commands on it. */
export const OperationPage = () => {
  const { operationId } = route.useParams();
  const query = useOperation(operationId);
  return (
    <Page
      title={query.data === undefined ? `Operation ${operationId}` : operationTitle(query.data)}
      parent={<Link to="/operations">Operations</Link>}
      aside={
        query.data !== undefined && (
          <>
            <OperationBadge operation={query.data} />
            <PageActions>
              <CopyLink />
              <OperationActions operation={query.data} />
            </PageActions>
          </>
        )
      }
    >
      <QueryResult query={query}>
        {(operation) => (
          <>
            <div className="operation-summary">
              <output className="operation-sentence" aria-label="Operation status" aria-live="off">
                <Unfixed operation={operation} />
                <RetryingNotice operation={operation} />
                {describeOperation(operation)} {describeAllClear(operation)}
              </output>
              <StatusAnnouncement operation={operation} />
              <ProgressBar operation={operation} />
              <CanaryWaits operation={operation} />
              <PausedKeysNotice operation={operation} />
              <CanaryRestarts operation={operation} />
              <StillDead operation={operation} />
              <PendingNotice
                lead="This operation left out the tasks that were waiting in"
                operations={operation.pendingIn}
              />
            </div>
            <ErrorProgressList operation={operation} />
            <RetryingTasks operation={operation} />
            <OperationFailures operation={operation} />
            <OperationFacts operation={operation} />
            <OperationTasks operation={operation} />
          </>
        )}
      </QueryResult>
    </Page>
  );
};
