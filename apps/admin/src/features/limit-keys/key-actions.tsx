import { useNavigate } from '@tanstack/react-router';
import { formatFilterPart } from '@spool/contracts';
import { useMissingPermission } from '../../api/session.js';
import { ActionMenu } from '../../ui/buttons/action-menu.js';
import { ActionButton } from '../../ui/buttons/buttons.js';
import { LimitKeyAction, PauseKeyAction, RemoveLimitsAction } from '../overrides/override-actions.js';
import { PlanRetryAction } from '../task-actions/retry-now.js';
import type { KeyRow } from './key-counts.js';
import { showKeyDetails } from './key-details.js';

/** What an operator can do about a key in a queue. A retry and a restart open their previews. */
export const KeyActions = ({ row }: { readonly row: KeyRow }) => {
  const { queue, limitKey, pause, limits, counts, isLowerBound } = row;
  const navigate = useNavigate();
  const missing = useMissingPermission('operate');
  const q = formatFilterPart({ key: 'key', value: limitKey });
  return (
    <>
      <PauseKeyAction queue={queue} limitKey={limitKey} pause={pause} />
      <ActionMenu name={`Actions for key ${limitKey} in ${queue}`} isInRow>
        <LimitKeyAction queue={queue} limitKey={limitKey} limits={limits} />
        <RemoveLimitsAction queue={queue} limitKey={limitKey} limits={limits} />
        <PlanRetryAction
          filter={() => ({ queue, limitKey })}
          disabledReason={counts.failing > 0 || isLowerBound ? null : 'None of its tasks is failing.'}
        />
        <ActionButton
          label="Restart…"
          disabledReason={missing ?? (counts.dead > 0 || isLowerBound ? null : 'None of its tasks is dead.')}
          onClick={() => void navigate({ to: '/dlq/plan', search: { action: 'restart', queue, q } })}
        />
        <ActionButton label="Details" onClick={() => showKeyDetails(row)} />
      </ActionMenu>
    </>
  );
};
