import { Button, Menu } from '@mantine/core';
import { compileFilter, type OperationAction } from '@spool/contracts';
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

const agoOf = (ageMs: number | undefined): string | undefined =>
  ageMs === undefined ? undefined : isoTime(Date.now() - ageMs);

/** An operation must not select more than the list shows, so a filter that it does not have disables the menu. */
const bulkDisabledReason = ({ values, texts, issues }: ReturnType<typeof compileFilter>): string | null => {
  const { state = 'ENQUEUED', minAgeMs, maxAgeMs } = values;
  if (issues.length > 0) return 'Correct the filter first.';
  if (texts.length > 0)
    return 'A bulk change needs exact filters: no words, wildcards, workers, errors or payloads.';
  if (values.joinId !== undefined) return 'A bulk change cannot select the tasks of a join.';
  if (state === 'ENQUEUED') return null;
  if (state !== 'CANCELLED') return 'Only enqueued and cancelled tasks can be changed here.';
  return (minAgeMs ?? maxAgeMs) === undefined ? null : 'Cancelled tasks cannot be selected by age.';
};

interface TaskBulkActionsProps {
  readonly text: string;
  /** Whether the list shows a task that waits for a retry. */
  readonly hasBackoff: boolean;
}

/** The bulk actions on the tasks that the text of a filter matches. */
export const TaskBulkActions = ({ text, hasBackoff }: TaskBulkActionsProps) => {
  const compiled = compileFilter(text);
  const { state, threadId, priority, minAgeMs, maxAgeMs, ...others } = compiled.values;
  const selection = {
    disabledReason: bulkDisabledReason(compiled),
    filter: () => ({
      ...others,
      thread: threadId,
      priority: priority?.toString(),
      from: agoOf(maxAgeMs),
      to: agoOf(minAgeMs),
    }),
  };
  return (
    <>
      {((hasBackoff && selection.disabledReason === null) || others.phase === 'backoff') && (
        <PlanRetryAction {...selection} variant="filled" />
      )}
      <BulkMenu
        {...selection}
        actions={
          state === 'CANCELLED'
            ? ['restore']
            : ['retry-now', 'reschedule', 'prioritize', 'move', 'hold', 'cancel', 'purge']
        }
      />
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
