import { Button, Menu } from '@mantine/core';
import {
  actionTraits,
  compileFilter,
  enqueueTimesOf,
  filterNames,
  type OperationAction,
  type TaskFilter,
} from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton } from '../../components/buttons.js';
import { PlanRetryAction } from '../../components/retry-now.js';
import { isoTime } from '../../format.js';
import type { BulkActionSearch } from '../../routes/search.js';
import { actionTitle } from './operation-text.js';

interface BulkMenuProps {
  readonly actions: readonly OperationAction[];
  /** Returns the filter at the time of the click. */
  readonly filter: () => BulkActionSearch;
  readonly disabledReason?: string | null;
}

const label = 'Change all';

/** A menu of actions on everything that a list matches. Each opens its plan. */
export const BulkMenu = ({ actions, filter, disabledReason = null }: BulkMenuProps) => {
  const navigate = useNavigate();
  const reason = useMissingPermission('operate') ?? disabledReason;
  if (reason !== null)
    return <ActionButton label={label} disabledReason={reason} onClick={() => undefined} />;
  return (
    <Menu position="bottom-end" withInitialFocusPlaceholder={false}>
      <Menu.Target>
        <Button variant="default" size="xs">
          {label}
        </Button>
      </Menu.Target>
      <Menu.Dropdown>
        {actions.map((action) => (
          <Menu.Item
            key={action}
            onClick={() => void navigate({ to: '/operations/plan', search: { action, ...filter() } })}
          >
            {actionTitle(action)}…
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
  );
};

const timeOf = (ms: number | undefined): string | undefined => (ms === undefined ? undefined : isoTime(ms));

const timesAsOfNow = ({ values }: TaskFilter) => {
  const { from, to } = enqueueTimesOf(values, Date.now());
  return { from: timeOf(from), to: timeOf(to) };
};

const onEnqueued = ['retry-now', 'reschedule', 'prioritize', 'move', 'hold', 'cancel', 'purge'] as const;

/** An erasure takes every state, so only a list of every state offers it. */
const actionsOn = (state: TaskFilter['values']['state']): readonly OperationAction[] => {
  if (state === undefined) return [...onEnqueued, 'erase'];
  if (state === 'ENQUEUED') return onEnqueued;
  if (state === 'DEAD') return ['restart', 'delete'];
  return state === 'CANCELLED' ? ['restore'] : [];
};

/** An operation must not select more than the list shows, so a filter that it does not have disables the menu. */
const bulkDisabledReason = ({ values, texts, issues }: TaskFilter): string | null => {
  const { state = 'ENQUEUED', minAgeMs, maxAgeMs, from, to, ...others } = values;
  if (issues.length > 0) return 'Correct the filter first.';
  if (texts.length > 0)
    return 'A bulk change needs exact filters: no words, wildcards, workers, errors or payloads.';
  const [action] = actionsOn(state);
  if (action === undefined) return 'Only enqueued, dead and cancelled tasks can be changed by their state.';
  const { subject } = actionTraits[action];
  const unknown = Object.keys(others).find((name) => !filterNames[subject].includes(name));
  if (unknown !== undefined) return `A bulk change cannot select these tasks by “${unknown}”.`;
  if (state === 'ENQUEUED' || (minAgeMs ?? maxAgeMs ?? from ?? to) === undefined) return null;
  return `A bulk change cannot select ${subject}s by ${(from ?? to) === undefined ? 'age' : 'the time of their enqueue'}.`;
};

interface TaskBulkActionsProps {
  readonly text: string;
  /** Why the text is not the whole filter that the operator sees; null if it is. */
  readonly issue: string | null;
  /** Whether the list shows a task that waits for a retry. */
  readonly hasBackoff: boolean;
}

/** The bulk actions on the tasks that the text of a filter matches. */
export const TaskBulkActions = ({ text, issue, hasBackoff }: TaskBulkActionsProps) => {
  const compiled = compileFilter(text);
  const { state, threadId, priority, minAgeMs: _min, maxAgeMs: _max, ...others } = compiled.values;
  const selection = {
    disabledReason: issue ?? bulkDisabledReason(compiled),
    filter: () => ({
      ...others,
      thread: threadId,
      priority: priority?.toString(),
      ...timesAsOfNow(compiled),
    }),
  };
  return (
    <>
      {((hasBackoff && selection.disabledReason === null) || others.phase === 'backoff') && (
        <PlanRetryAction {...selection} variant="filled" />
      )}
      <BulkMenu {...selection} actions={actionsOn(state)} />
    </>
  );
};

/** Opens the plan of a queue's purge. */
export const PurgeAction = ({ queue }: { readonly queue: string }) => {
  const navigate = useNavigate();
  return (
    <ActionButton
      label="Purge"
      isDestructive
      disabledReason={useMissingPermission('operate')}
      onClick={() => void navigate({ to: '/operations/plan', search: { action: 'purge', queue } })}
    />
  );
};
