import type { Join } from '@spool/contracts';
import { StatusBadge } from '../../features/tasks/task-status.js';
import { OutcomeBar } from '../../ui/charts/outcome-bar.js';

export interface JoinProps {
  readonly join: Join;
}

export const JoinBadge = ({ join }: JoinProps) => {
  if (join.state === 'closed')
    return <StatusBadge status="done" label={join.forced === true ? 'forced' : 'closed'} />;
  return join.blocked === true ? (
    <StatusBadge status="backoff" label="blocked" />
  ) : (
    <StatusBadge status="running" label="open" />
  );
};

export const JoinBar = ({ join: { counts }, isSlim = false }: JoinProps & { readonly isSlim?: boolean }) => (
  <OutcomeBar
    isSlim={isSlim}
    outcomes={[
      { name: 'completed', tone: 'done', count: counts.completed },
      { name: 'dead', tone: 'dead', count: counts.dead },
      { name: 'removed', tone: 'returned', count: counts.removed },
      { name: 'live', tone: 'waiting', count: counts.live },
    ]}
  />
);
