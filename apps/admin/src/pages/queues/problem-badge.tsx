import { hasDeadTasks, type HealthProblem, type HealthProblemKind, linesOf } from '@spool/contracts';
import { sortLines } from '../../features/problems/problem-order.js';
import { IconAlertTriangle } from '@tabler/icons-react';
import { showMarks } from '../../ui/text/direction-marks.js';
import '../../features/problems/problem-list.css';

/** Null for what the row of a queue shows anyway. It also shows the dead tasks that the queue keeps. */
const labels: Readonly<Record<HealthProblemKind, string | null>> = {
  'no-workers': 'no worker',
  'refused-push': 'push refused',
  'open-breaker': null,
  'failing-attempts': 'attempts failed',
  'failing-worker': 'worker fails',
  'full-queue': 'nearly full',
  'expired-tasks': 'tasks expired',
  'blocked-join': 'join waits',
  'lost-commits': 'lost changes',
  'old-snapshot': 'old snapshot',
  'silent-worker': 'silent worker',
  'blocked-thread': 'blocked',
  'held-threads': 'held threads',
  'rising-error': 'rising error',
  'stopped-operation': 'operation stopped',
  'late-schedule': 'late schedule',
  'invalid-schedule': 'invalid schedule',
  'falling-behind': 'falls behind',
  'long-wait': 'long wait',
  'long-lease': 'long run',
  'regressed-error': 'error recurred',
  'dead-tasks': 'tasks died',
  'paused-queue': null,
};

/** The worst problem of a queue in a word or two, with the number of the others. */
export const ProblemBadge = ({ problems }: { readonly problems: readonly HealthProblem[] }) => {
  const shown = sortLines(linesOf(problems))
    .map(({ problem, severity }) => ({ ...problem, severity }))
    .filter(
      (problem) =>
        problem.severity !== 'info' &&
        labels[problem.kind] !== null &&
        (problem.severity === 'critical' || !hasDeadTasks(problem)),
    );
  const [worst] = shown;
  if (worst === undefined) return null;
  return (
    <span
      className="problem-badge"
      data-severity={worst.severity}
      title={showMarks(shown.map(({ message }) => message).join('\n'))}
    >
      <IconAlertTriangle size={14} aria-hidden />
      <span>
        {worst.kind === 'full-queue' && worst.severity === 'critical' ? 'full' : labels[worst.kind]}
        {shown.length > 1 && ` +${shown.length - 1}`}
      </span>
    </span>
  );
};
