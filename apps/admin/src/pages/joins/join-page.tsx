import { Box } from '@mantine/core';
import { counted, formatCount, type Join } from '@spool/contracts';
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { useCloseJoin, useDeleteJoin, useJoin, useJoinEndings } from '../../api/joins.js';
import { useMissingPermission } from '../../api/session.js';
import { QueueLink, TaskLink, ThreadLink } from '../../features/addresses/links.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { BulkMenu } from '../../features/operations/bulk-menu.js';
import { FactSkeletons, PartResult, QueryResult } from '../../features/reads/query-result.js';
import { ActionButton, ConfirmedAction } from '../../ui/buttons/buttons.js';
import { Facts, Page, PageActions, Section } from '../../ui/page/page.js';
import { UntrustedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { JoinCauses } from './join-causes.js';
import { JoinBadge, JoinBar, type JoinProps } from './join-progress.js';

const describeWait = ({ state, counts, waitForDead, blocked, abandoned, forced }: Join): string => {
  if (forced === true || (state === 'closed' && waitForDead && counts.dead > 0))
    return `This join was forced: an operator ran the final task, although ${counted(counts.dead + counts.removed, 'task')} had not completed.`;
  if (state === 'closed') return 'Its tasks have ended, and the final task was enqueued.';
  if (abandoned !== undefined)
    return `${counted(abandoned, 'task')} ended without completing, so this join does not close by itself. You can delete the join, or run the final task anyway${counts.live > 0 ? ' once no task is live' : ''}.`;
  if (blocked === true)
    return 'Only dead tasks keep this join open. Spool enqueues the final task once they are deleted, or restarted and completed.';
  if (counts.live === 0) return 'Its tasks have ended, and the final task is about to be enqueued.';
  const dead = waitForDead && counts.dead > 0 ? ', and for its dead tasks' : '';
  return `The final task waits for ${counted(counts.live, 'live task')}${dead}.`;
};

interface MembersLinkProps extends JoinProps {
  readonly state?: string;
  readonly children: string;
}

const MembersLink = ({ join: { id }, state, children }: MembersLinkProps) => (
  <Link to="/tasks" search={{ q: state === undefined ? `join:${id}` : `join:${id} state:${state}` }}>
    {children}
  </Link>
);

const Endings = ({ join }: JoinProps) => (
  <PartResult name="Tasks that did not complete" query={useJoinEndings(join.id)}>
    {(endings) =>
      endings.map(({ state, text }) => (
        <div key={text}>
          {state === null ? (
            text
          ) : (
            <MembersLink join={join} state={state.toLowerCase()}>
              {text}
            </MembersLink>
          )}
        </div>
      ))
    }
  </PartResult>
);

const Members = ({ join }: JoinProps) => {
  const { live, completed, dead, removed } = join.counts;
  return (
    <Section title="Tasks" aside={<MembersLink join={join}>All tasks of this join</MembersLink>}>
      <Box mb="sm">
        <JoinBar join={join} />
      </Box>
      <Facts
        facts={{
          Live: formatCount(live),
          Completed:
            completed === 0 ? (
              0
            ) : (
              <MembersLink join={join} state="completed">
                {counted(completed, 'completed task')}
              </MembersLink>
            ),
          'Did not complete': dead + removed === 0 ? 0 : <Endings join={join} />,
        }}
      />
    </Section>
  );
};

const FinalTask = ({ join: { state, finalTask, taskId } }: JoinProps) => (
  <Section title="Final task">
    <Facts
      facts={{
        Task:
          taskId !== undefined ? (
            <TaskLink id={taskId} />
          ) : state === 'open' ? (
            'not enqueued yet'
          ) : (
            'in a queue that you cannot read'
          ),
        Queue: finalTask.queue !== null && <QueueLink queue={finalTask.queue} />,
        Type: finalTask.type !== null && <UntrustedText text={finalTask.type} />,
        Thread: finalTask.threadId !== null && (
          <ThreadLink threadId={finalTask.threadId} queue={finalTask.queue} />
        ),
      }}
    />
  </Section>
);

const JoinView = ({ join }: JoinProps) => {
  const hasDead = useJoinEndings(join.id).data?.some(({ state }) => state === 'DEAD') === true;
  return (
    <>
      <p className="page-text">{describeWait(join)}</p>
      <Facts
        facts={{
          Id: join.id,
          Queue: <QueueLink queue={join.queue} />,
          'A dead task': join.waitForDead ? 'keeps the join open' : 'counts as ended',
          Created: <RelativeTime at={join.createdAt} />,
          Closed: join.closedAt !== undefined && <RelativeTime at={join.closedAt} />,
        }}
      />
      {(join.counts.live > 0 || (join.blocked === true && hasDead)) && <JoinCauses join={join} />}
      <Members join={join} />
      <FinalTask join={join} />
    </>
  );
};

const BulkActions = ({ join }: JoinProps) => {
  const { id: joinId, counts, state } = join;
  const kept = new Set(useJoinEndings(join.id).data?.map((ending) => ending.state));
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const actions = [
    ...(counts.live > 0 ? (['retry-now', 'reschedule', 'prioritize', 'move', 'cancel'] as const) : []),
    ...(kept.has('DEAD') ? (['delete'] as const) : []),
  ];
  return (
    <>
      {kept.has('DEAD') && (
        <ActionButton
          label="Restart dead tasks"
          disabledReason={missing}
          onClick={() => void navigate({ to: '/operations/plan', search: { action: 'restart', joinId } })}
        />
      )}
      {state === 'open' && kept.has('CANCELLED') && (
        <ActionButton
          label="Restore cancelled tasks"
          disabledReason={missing}
          onClick={() => void navigate({ to: '/operations/plan', search: { action: 'restore', joinId } })}
        />
      )}
      {actions.length > 0 && <BulkMenu actions={actions} filter={() => ({ joinId })} />}
    </>
  );
};

const CloseJoinAction = ({ join: { id, blocked, counts } }: JoinProps) => {
  const closing = useCloseJoin(id);
  return (
    <ConfirmedAction
      label="Run the final task anyway"
      title={`Run the final task of join ${id}`}
      confirmLabel="Run the final task"
      isHidden={blocked !== true}
      isBusy={closing.isPending}
      disabledReason={useMissingPermission('operate')}
      onConfirm={(close) =>
        closing.run(undefined, {
          onSuccess: close,
          onError: close,
          notify: () => showSuccess(`Enqueued the final task of join ${id}`),
          notifyFailure: (error) => showFailure('The final task was not enqueued', error),
        })
      }
    >
      <p className="dialog-text">
        {counted(counts.dead + counts.removed, 'task')} of this join did not complete. The join closes without
        that work, and never opens again.
      </p>
    </ConfirmedAction>
  );
};

const DeleteJoinAction = ({ join: { id, state } }: JoinProps) => {
  const navigate = useNavigate();
  const deletion = useDeleteJoin(id);
  return (
    <ConfirmedAction
      label="Delete"
      title={`Delete join ${id}`}
      confirmLabel="Delete join"
      isDestructive
      isHidden={state === 'closed'}
      isBusy={deletion.isPending}
      disabledReason={useMissingPermission('operate')}
      onConfirm={(close) =>
        deletion.run(undefined, {
          onSuccess: () => void navigate({ to: '/joins' }),
          onError: close,
          notify: () => showSuccess(`Deleted join ${id}`),
          notifyFailure: (error) => showFailure('The join was not deleted', error),
        })
      }
    >
      <p className="dialog-text">
        Its final task will never be enqueued. Its other tasks stay and run. This cannot be undone.
      </p>
    </ConfirmedAction>
  );
};

const route = getRouteApi('/console/joins/$joinId');

export const JoinPage = () => {
  const { joinId } = route.useParams();
  const query = useJoin(joinId);
  // The endings decide which buttons and sections there are, so the page would jump if it came before them.
  const isLoading = useJoinEndings(joinId).isPending;
  return (
    <Page
      title={query.data?.name ?? `Join ${joinId}`}
      parent={<Link to="/joins">Joins</Link>}
      aside={
        query.data !== undefined &&
        !isLoading && (
          <>
            <JoinBadge join={query.data} />
            <PageActions>
              <BulkActions join={query.data} />
              <CloseJoinAction join={query.data} />
              <DeleteJoinAction join={query.data} />
            </PageActions>
          </>
        )
      }
    >
      <QueryResult query={query}>
        {(join) => (isLoading ? <FactSkeletons /> : <JoinView join={join} />)}
      </QueryResult>
    </Page>
  );
};
