import { type DeadTaskGroup, limits } from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useMissingPermission } from '../../api/session.js';
import { groupFilterOf } from '../../features/addresses/search.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { formatCounted } from '../../ui/format.js';
import { ExportMenu } from './export-menu.js';

interface ErrorSelectionBarProps {
  readonly errors: readonly DeadTaskGroup[];
  readonly onClear: () => void;
}

/** The actions on all dead tasks of the ticked errors. */
export const ErrorSelectionBar = ({ errors, onClear }: ErrorSelectionBarProps) => {
  const navigate = useNavigate();
  const tooMany =
    errors.length > limits.filterValues ? `Select ${limits.filterValues} errors at most.` : null;
  const disabledReason = useMissingPermission('operate') ?? tooMany;
  if (errors.length === 0) return null;
  const group = errors.map((error) => error.group).join(',');
  const tasks = errors.reduce((sum, { count }) => sum + count, 0);
  const plan = (action: 'restart' | 'delete') => ({
    disabledReason,
    onClick: () => void navigate({ to: '/dlq/plan', search: { action, group } }),
  });
  return (
    <div className="selection-bar" role="toolbar" aria-label="Selected errors">
      <span>
        {formatCounted(errors.length, 'error')}, {formatCounted(tasks, 'task')}
      </span>
      <ActionButton label="Restart…" variant="filled" {...plan('restart')} />
      {tooMany === null ? (
        <ExportMenu filter={groupFilterOf(group)} />
      ) : (
        <ActionButton label="Export" disabledReason={tooMany} onClick={() => undefined} />
      )}
      <ActionButton label="Delete…" isDestructive {...plan('delete')} />
      <ActionButton label="Clear" variant="subtle" onClick={onClear} />
    </div>
  );
};
