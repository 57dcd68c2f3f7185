import { Button, Menu } from '@mantine/core';
import type { OperationAction } from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useMissingPermission } from '../../api/session.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import type { BulkActionSearch } from '../addresses/search.js';
import { actionTitle } from './operation-text.js';

interface BulkMenuProps {
  readonly actions: readonly OperationAction[];
  /** Returns the filter at the time of the click. */
  readonly filter: (action: OperationAction) => BulkActionSearch;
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
            onClick={() => void navigate({ to: '/operations/plan', search: { action, ...filter(action) } })}
          >
            {actionTitle(action)}…
          </Menu.Item>
        ))}
      </Menu.Dropdown>
    </Menu>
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
