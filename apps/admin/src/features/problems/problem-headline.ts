import { lastErrorWords, type HealthProblem, type HealthProblemKind, withoutPackage } from '@spool/contracts';
import { formatCount, formatCounted, formatDuration } from '../../ui/format.js';

/** What is wrong in a few words, and its most telling facts. */
type Headline = readonly [title: string, facts: string];

type Writer = (number: (name: string) => number, problem: HealthProblem) => Headline;

const tasks = (count: number): string => formatCounted(count, 'task');
const waiting = (count: number): string => formatCounted(count, 'task waits', 'tasks wait');

const writers: Readonly<Record<HealthProblemKind, Writer>> = {
  'no-workers': (n) =>
    n('ready') === 0
      ? ['No worker for a type', waiting(n('unhandledTasks'))]
      : ['No worker', `${tasks(n('ready'))} ready, for up to ${formatDuration(n('oldestReadyAgeMs'))}`],
  'refused-push': (n) => ['Push is refused', waiting(n('ready'))],
  'open-breaker': (n) => ['Breaker is open', `for ${formatDuration(n('openMs'))}`],
  'full-queue': (n, { severity }) => [
    severity === 'critical' ? 'Refuses new tasks' : 'Nearly full',
    `holds ${formatCount(n('live'))} of ${tasks(n('maxLive'))}`,
  ],
  'failing-worker': (n, { subject }) => [
    'A worker fails',
    `${formatCount(n('failedAttempts'))} of ${formatCounted(n('attempts'), 'attempt')} on ${subject.id}`,
  ],
  'failing-attempts': (n, { severity }) => [
    severity === 'critical' ? 'Every attempt fails' : 'Attempts fail',
    `${formatCount(n('failedAttempts'))} in ${formatDuration(n('failingForMs'))}`,
  ],
  'silent-worker': (n, { subject }) => ['A worker is silent', `${subject.id} holds ${tasks(n('leases'))}`],
  'blocked-thread': (n, { subject }) =>
    n('threads') > 1
      ? [`${formatCount(n('threads'))} threads are blocked`, waiting(n('waiting'))]
      : ['A thread is blocked', `${waiting(n('waiting'))} in ${subject.id}`],
  'held-threads': (n) => [
    formatCounted(n('threads'), 'thread is held', 'threads are held'),
    n('deaths') === 0 ? '' : `${formatCount(n('deaths'))} by a dead task`,
  ],
  'blocked-join': (n) => ['A join is blocked', `by ${formatCounted(n('deadTasks'), 'dead task')}`],
  'rising-error': (n) => [`${tasks(n('recentDeaths'))} died of one error`, ''],
  'stopped-operation': (n) => ['An operation has stopped', `${formatCount(n('pending'))} left`],
  'late-schedule': (n, { subject }) => [
    'A schedule is late',
    `${subject.id}, by ${formatDuration(n('lateMs'))}`,
  ],
  'invalid-schedule': (_, { subject }) => ['A schedule is invalid', subject.id],
  'falling-behind': (n) => [
    'Falls behind',
    n('drainMs') === 0 ? waiting(n('backlog')) : `the backlog takes ${formatDuration(n('drainMs'))}`,
  ],
  'long-wait': (n) => {
    const title = n('suspects') > 0 ? 'Suspects run one at a time' : 'Tasks start late';
    return [n('lockedMs') > 0 ? 'Limits are locked' : title, waiting(n('backlog'))];
  },
  'expired-tasks': (n) => [`${tasks(n('expired'))} expired`, 'in the last hour'],
  'long-lease': (n) =>
    n('expiredForMs') > 0
      ? [
          formatCounted(n('leases'), 'expired lease stays', 'expired leases stay'),
          `for ${formatDuration(n('expiredForMs'))}`,
        ]
      : [
          formatCounted(n('leases'), 'task runs long', 'tasks run long'),
          `for up to ${formatDuration(n('longestMs'))}`,
        ],
  'lost-commits': (n) => ['The database lost changes', `of up to ${formatDuration(n('lostMs'))}`],
  'old-snapshot': (n) => ['An old snapshot slows reads', `to ${formatDuration(n('readMs'))}`],
  'regressed-error': () => ['A resolved error is back', ''],
  'dead-tasks': (n, { severity }) =>
    severity === 'critical'
      ? [
          n('recentCompletions') === 0 ? 'Every task dies' : 'Nearly every task dies',
          `${formatCount(n('recentDeaths'))} in ten minutes`,
        ]
      : [
          n('deadTasks') === 0
            ? `${tasks(n('recentDeaths'))} died`
            : formatCounted(n('deadTasks'), 'dead task'),
          '',
        ],
  'paused-queue': (n) => {
    if (n('pausedKeys') > 0) return [formatCounted(n('pausedKeys'), 'key is paused', 'keys are paused'), ''];
    if (n('limitedKeys') > 0)
      return [formatCounted(n('limitedKeys'), 'key is limited', 'keys are limited'), ''];
    return ['Paused', `for ${formatDuration(n('pausedMs'))}`];
  },
};

const lastErrorOf = ({ message }: HealthProblem): string =>
  message.split(lastErrorWords).slice(1).join(lastErrorWords);

/** A problem in one line, beside the name of its queue. */
export const headlineOf = (problem: HealthProblem) => {
  // A newer replica can report a kind that this console does not know.
  if (!Object.hasOwn(writers, problem.kind)) return { title: 'Problem', detail: problem.message };
  const [title, facts] = writers[problem.kind]((name) => problem.numbers[name] ?? 0, problem);
  const detail = [facts, withoutPackage(lastErrorOf(problem))].filter((part) => part !== '').join(' · ');
  return { title, detail: detail || problem.message };
};
