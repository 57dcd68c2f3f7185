import type { ButtonProps } from '@mantine/core';
import {
  limits,
  taskId,
  type DeadTaskGroup,
  type HealthProblemKind,
  type Page as ListPage,
  type Queue,
  type QueueDetail,
  type Worker,
} from '@spool/contracts';
import type { UseQueryResult } from '@tanstack/react-query';
import { getRouteApi, Link, useNavigate } from '@tanstack/react-router';
import { useState } from 'react';
import { useActivity } from '../../api/access.js';
import { useTopErrorGroups } from '../../api/dead-tasks.js';
import { useFirstKeys } from '../../api/limit-keys.js';
import { useFirstWorkers, useProblems, useRecentErrors } from '../../api/monitoring.js';
import { useHasOverrides } from '../../api/overrides.js';
import { usePushResponses } from '../../api/push.js';
import { useDeleteQueue, useQueue, pauseOfQueue, useSetBreaker, useSetPaused } from '../../api/queues.js';
import { useMissingPermission } from '../../api/session.js';
import { ActivitySection, initialActivity } from '../../features/activity/activity-section.js';
import type { QueueSearch } from '../../features/addresses/search.js';
import { PauseButton } from '../../features/changes/pause-button.js';
import { showFailure, showSuccess } from '../../features/changes/toasts.js';
import { ErrorGroupTable } from '../../features/error-lists/error-groups.js';
import { PurgeAction } from '../../features/operations/bulk-menu.js';
import { AnyKeyActions } from '../../features/overrides/override-actions.js';
import { SubjectProblems } from '../../features/problems/subject-problems.js';
import { FactSkeletons, PartResult, QueryResult } from '../../features/reads/query-result.js';
import { oldestReadyOf } from '../../features/statistics/oldest-ready.js';
import { QueueStatistics, TaskCountTiles } from '../../features/statistics/statistics.js';
import { NextTasksAction } from '../../features/task-actions/forecast.js';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { WorkerTable } from '../../features/workers/worker-table.js';
import { ActionMenu } from '../../ui/buttons/action-menu.js';
import { ActionButton, ConfirmedAction } from '../../ui/buttons/buttons.js';
import { Page, PageActions, Section } from '../../ui/page/page.js';
import { IsolatedText } from '../../ui/text/text.js';
import { RelativeTime } from '../../ui/time/time.js';
import { EnqueuePanel } from './enqueue-panel.js';
import { FailedAttemptsSection } from './failed-attempts-section.js';
import { KeysSection } from './keys-section.js';
import { PushPanel } from './push-form.js';
import { PushSection, RefusedPushBanner } from './push-section.js';
import { Configuration, Limits, liveCountOf } from './queue-facts.js';
import { ConfigurePanel } from './queue-form.js';

interface QueueProps {
  readonly queue: Queue;
}

/** Shown while the breaker of a queue is open. */
const BreakerBanner = ({ queue }: QueueProps) => {
  const { breaker, breakerStatus } = queue;
  if (!breakerStatus?.since || !breakerStatus.nextProbeAt) return null;
  const { since, reason, nextProbeAt } = breakerStatus;
  return (
    <section className="banner" aria-label="Open breaker">
      <span>
        <strong>The breaker is open.</strong> It opened <RelativeTime at={since} />
        {reason !== null && (
          <>
            : <IsolatedText text={reason} />
          </>
        )}
        . Workers get only single tasks as probes, until a probe completes
        {breaker?.refundAttempts === true && '. Failed attempts do not count against the tasks'}.
      </span>
      <span>
        Next probe due <RelativeTime at={nextProbeAt} />
      </span>
      <BreakerControl queue={queue} />
    </section>
  );
};

const breakerCommands = {
  closed: {
    verb: 'Open',
    done: 'Opened',
    effect:
      'Workers get only single tasks as probes, until a probe completes. To hand out nothing at all, pause the queue.',
  },
  open: {
    verb: 'Close',
    done: 'Closed',
    effect:
      'Workers get the waiting tasks. If the outage lasts, tasks lose attempts until the breaker opens again.',
  },
} as const;

/** Opens or closes the breaker of a queue that has one. */
const BreakerControl = ({ queue: { name, breakerStatus } }: QueueProps) => {
  const { run, isPending } = useSetBreaker(name);
  const disabledReason = useMissingPermission('operate');
  if (breakerStatus === undefined) return null;
  const { state, since, reason } = breakerStatus;
  const { verb, done, effect } = breakerCommands[state];
  return (
    // The key ends the dialog when the state changes, so that its button never turns into the opposite command.
    <ConfirmedAction
      key={JSON.stringify([state, since, reason])}
      label={`${verb} breaker`}
      disabledReason={disabledReason}
      title={`${verb} the breaker of ${name}?`}
      confirmLabel={`${verb} it`}
      isBusy={isPending}
      onConfirm={(close) =>
        run(breakerStatus, {
          notify: () => showSuccess(`${done} the breaker of ${name}`),
          notifyFailure: (error) => showFailure(`The breaker of ${name} was not changed`, error),
          onSettled: close,
        })
      }
    >
      {effect}
    </ConfirmedAction>
  );
};

interface PauseControlProps extends Pick<ButtonProps, 'variant' | 'size'> {
  readonly queue: Queue;
}

/** Pauses a queue, with a reason, or resumes it. */
export const PauseControl = ({ queue, ...look }: PauseControlProps) => (
  <PauseButton
    name={queue.name}
    state={pauseOfQueue(queue)}
    action={useSetPaused(queue.name)}
    texts={{
      effect: (
        <>
          Workers get no tasks of <bdi>{queue.name}</bdi> until it is resumed. Running tasks continue.
        </>
      ),
      reasonLabel: 'Reason',
      reasonCharacters: limits.reasonCharacters,
      submitLabel: 'Pause queue',
    }}
    {...look}
  />
);

const route = getRouteApi('/console/queues/$queue');

/** Completed tasks are deleted with their queue; live and dead tasks prevent it. */
const hasTasks = (queue: Queue): boolean => liveCountOf(queue) + queue.counts.dead > 0;

const DeleteAction = ({ queue }: QueueProps) => {
  const { name } = queue;
  const missing = useMissingPermission('admin');
  const navigate = useNavigate();
  const deletion = useDeleteQueue(name);
  return (
    <ConfirmedAction
      label="Delete"
      isDestructive
      disabledReason={missing ?? (hasTasks(queue) ? 'The queue still has live or dead tasks.' : null)}
      title={`Delete queue ${name}?`}
      confirmLabel="Delete queue"
      isBusy={deletion.isPending}
      onConfirm={(close) =>
        deletion.run(undefined, {
          onSuccess: () => void navigate({ to: '/queues' }),
          notify: () => showSuccess(`Deleted ${name}`),
          notifyFailure: (error) => showFailure(`${name} was not deleted`, error),
          onSettled: close,
        })
      }
    >
      The configuration, the completed and cancelled tasks, and any holds of the queue’s own threads are
      deleted permanently. Afterwards, Spool refuses new tasks for this queue.
    </ConfirmedAction>
  );
};

interface HeadingProps extends QueueProps {
  readonly onEnqueue: () => void;
  readonly onConfigure: () => void;
}

const Heading = ({ queue, onEnqueue, onConfigure }: HeadingProps) => (
  <>
    {queue.paused && <StatusBadge status="paused" />}
    {queue.pauseReason !== null && <IsolatedText className="faint" text={queue.pauseReason} />}
    <PageActions>
      <ActionButton label="Enqueue" disabledReason={useMissingPermission('enqueue')} onClick={onEnqueue} />
      <PauseControl queue={queue} variant="default" size="xs" />
      <ActionButton label="Configure" disabledReason={useMissingPermission('admin')} onClick={onConfigure} />
      <ActionMenu>
        <NextTasksAction queue={queue.name} />
        <AnyKeyActions queue={queue.name} />
        <BreakerControl queue={queue} />
        <PurgeAction queue={queue.name} />
        <DeleteAction queue={queue} />
      </ActionMenu>
    </PageActions>
  </>
);

const shownCounts = ['ready', 'inProgress', 'waiting', 'scheduled', 'backoff', 'dead', 'completed'] as const;
const shownGroups = 6;
/** Counting the keys of a larger queue takes too long for the page to wait. */
const quicklyCountedTasks = 100_000;

interface WorkersProps {
  readonly queue: string;
  readonly query: UseQueryResult<ListPage<Worker>>;
  readonly isPushed: boolean;
}

const Workers = ({ queue, query, isPushed }: WorkersProps) => (
  <PartResult query={query} name="Workers">
    {({ items, nextCursor }) =>
      items.length > 0 ? (
        <>
          {nextCursor !== null && (
            <p className="faint section-text">
              These are the first {items.length} workers by name.{' '}
              <Link to="/workers" search={{ queue }}>
                All workers of this queue
              </Link>
            </p>
          )}
          <WorkerTable workers={items} />
        </>
      ) : (
        <p className="faint section-text">
          {isPushed
            ? 'This queue needs no worker, because Spool pushes its tasks.'
            : 'No worker has asked for tasks of this queue in the last five minutes.'}
        </p>
      )
    }
  </PartResult>
);

interface ErrorsProps {
  readonly queue: string;
  readonly query: UseQueryResult<ListPage<DeadTaskGroup>>;
}

const Errors = ({ queue, query }: ErrorsProps) => (
  <Section
    title="Errors of dead tasks"
    aside={
      <Link to="/dlq" search={{ queue }}>
        Dead tasks
      </Link>
    }
  >
    <PartResult query={query} name="Errors">
      {({ items }) =>
        items.length > 0 ? (
          <ErrorGroupTable groups={items} />
        ) : (
          <p className="faint section-text">None of its tasks is dead.</p>
        )
      }
    </PartResult>
  </Section>
);

/** The problems that have a banner, and a pause that has ended: the problems are a few seconds old. */
const toldOtherwise = ({ paused }: Queue, hasOverrides: boolean): HealthProblemKind[] => [
  'open-breaker',
  'refused-push',
  ...(paused || hasOverrides ? [] : (['paused-queue'] as const)),
];

interface QueueDetailsProps {
  readonly queue: QueueDetail;
  readonly search: QueueSearch;
  readonly onSearch: (search: QueueSearch) => void;
  readonly onConfigurePush: () => void;
}

const QueueDetails = ({ queue, search, onSearch, onConfigurePush }: QueueDetailsProps) => {
  const { name } = queue;
  const workers = useFirstWorkers(name);
  const groups = useTopErrorGroups({ queue: name, limit: shownGroups });
  const activity = useActivity(initialActivity, name);
  const problems = useProblems(name);
  const errors = useRecentErrors(name);
  const isPushed = queue.push !== null;
  const responses = usePushResponses(name, isPushed);
  const [wasPushed] = useState(isPushed);
  const keys = useFirstKeys(name);
  const hasOverrides = useHasOverrides(name);
  const [wasSmall] = useState(liveCountOf(queue) + queue.counts.dead <= quicklyCountedTasks);
  // They come first, and would move everything else.
  if (problems.isPending || errors.isPending || (wasPushed && responses.isLoading)) return <FactSkeletons />;
  if (hasOverrides.isPending || (wasSmall && keys.isPending)) return <FactSkeletons />;
  const pushSection = <PushSection queue={name} push={queue.push} onConfigure={onConfigurePush} />;
  return (
    <>
      <BreakerBanner queue={queue} />
      {isPushed && <RefusedPushBanner queue={name} />}
      <SubjectProblems
        subject={{ type: 'queue', id: name }}
        except={toldOtherwise(queue, hasOverrides.data === true)}
      />
      {queue.description !== '' && (
        <p className="page-text">
          <IsolatedText text={queue.description} />
        </p>
      )}
      <TaskCountTiles
        counts={queue.counts}
        shown={shownCounts}
        oldestReady={oldestReadyOf([queue], problems.data)}
        queue={name}
      />
      <FailedAttemptsSection query={errors} queue={queue} />
      {isPushed && pushSection}
      <Limits queue={queue} />
      <KeysSection queue={name} query={keys} />
      <QueueStatistics queue={name} isPaused={queue.paused} shown={search} onChange={onSearch} />
      <div className="section-columns">
        <Section title="Workers">
          <Workers queue={name} query={workers} isPushed={isPushed} />
        </Section>
        <Errors queue={name} query={groups} />
      </div>
      {/* Nothing is below these lists until they have their heights, so that nothing moves. */}
      {!workers.isPending && !groups.isPending && !activity.isPending && (
        <>
          <ActivitySection key={name} queue={name} />
          <Configuration queue={queue} />
          {!isPushed && pushSection}
        </>
      )}
    </>
  );
};

interface QueuePanelProps extends QueueProps {
  readonly search: QueueSearch;
  readonly onClose: () => void;
}

const QueuePanel = ({ queue, search: { edit, enqueue }, onClose }: QueuePanelProps) => {
  if (edit === 'push') return <PushPanel queue={queue} onClose={onClose} />;
  if (edit !== undefined) return <ConfigurePanel queue={queue} onClose={onClose} />;
  if (enqueue === undefined) return null;
  const copyOf = taskId.safeParse(enqueue).data ?? null;
  return <EnqueuePanel key={enqueue} queue={queue} copyOf={copyOf} onClose={onClose} />;
};

/** One queue: its counts, statistics, workers, errors and configuration. */
export const QueuePage = () => {
  const { queue: name } = route.useParams();
  const search = route.useSearch();
  const navigate = route.useNavigate();
  const query = useQueue(name);
  const queue = query.data;
  const open = (change: QueueSearch) => void navigate({ search: (before) => ({ ...before, ...change }) });
  const close = () => open({ edit: undefined, enqueue: undefined });
  return (
    <Page
      title={name}
      parent={<Link to="/queues">Queues</Link>}
      aside={
        queue !== undefined && (
          <Heading
            queue={queue}
            onEnqueue={() => open({ enqueue: 'yes', edit: undefined })}
            onConfigure={() => open({ edit: 'yes', enqueue: undefined })}
          />
        )
      }
      panel={queue !== undefined && <QueuePanel key={name} queue={queue} search={search} onClose={close} />}
    >
      <QueryResult query={query}>
        {(loaded) => (
          <QueueDetails
            queue={loaded}
            search={search}
            onSearch={(shown) => void navigate({ search: shown, resetScroll: false })}
            onConfigurePush={() => open({ edit: 'push', enqueue: undefined })}
          />
        )}
      </QueryResult>
    </Page>
  );
};
