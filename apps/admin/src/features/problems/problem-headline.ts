import {
  counted,
  describeErrorKeys,
  formatCount,
  type HealthProblem,
  type HealthProblemKind,
} from '@spool/contracts';
import { formatDuration } from '../../ui/format.js';
import { namesOfError, shortTypeOf } from '../errors/error-text.js';

/** What is wrong in a few words, and its most telling facts. Together they have one figure. */
type Headline = readonly [title: string, facts: string];

type Writer = (number: (name: string) => number, problem: HealthProblem) => Headline;

const tasks = (count: number): string => counted(count, 'task');
const waiting = (count: number): string => counted(count, 'task waits', 'tasks wait');

/** The headline of the error that a problem is about; empty for none. */
const errorOf = ({ headline, sharedText, numbers }: HealthProblem): string => {
  if (headline === undefined) return '';
  const isOfOneTask = Math.max(numbers['deadTasks'] ?? 0, numbers['recentDeaths'] ?? 0) === 1;
  return namesOfError(headline, isOfOneTask ? undefined : sharedText).join(' · ');
};

const atLeast = ({ isAtLeast }: HealthProblem): string => (isAtLeast === true ? 'at least ' : '');

const backlogText = (...[n, problem]: Parameters<Writer>): string => {
  // In a large backlog, the service has counted the keys of only some tasks.
  const share = n('keyBacklog') * 2 > n('backlog') && problem.isAtLeast !== true ? 'most' : 'many';
  const key =
    problem.limitKey === undefined
      ? ''
      : `, ${n('backlog') === 1 ? '' : `${share} `}with the key ${problem.limitKey}`;
  return `${problem.isEstimate === true ? 'about ' : atLeast(problem)}${waiting(n('backlog'))}${key}`;
};

const writers: Readonly<Record<HealthProblemKind, Writer>> = {
  'no-workers': (n) =>
    n('ready') === 0
      ? // Only the message names the types.
        ['No worker for a type', '']
      : ['No worker', `${tasks(n('ready'))} ready`],
  'refused-push': (n) => ['Push is refused', waiting(n('ready'))],
  'open-breaker': (n) => ['Breaker is open', `for ${formatDuration(n('openMs'))}`],
  'full-queue': (n, { severity }) => [
    severity === 'critical' ? 'Refuses new tasks' : 'Nearly full',
    `holds ${formatCount(n('live'))} of ${tasks(n('maxLive'))}`,
  ],
  'failing-worker': (n, { subject }) => [
    'A worker fails',
    `${formatCount(n('failedAttempts'))} of ${counted(n('attempts'), 'attempt')} on ${subject.id}`,
  ],
  'failing-attempts': (n, { severity }) =>
    severity === 'critical'
      ? ['Every attempt fails', `for ${formatDuration(n('failingForMs'))}`]
      : [`${counted(n('failedAttempts'), 'attempt')} failed`, ''],
  'silent-worker': (n, { subject }) => ['A worker is silent', `${subject.id} holds ${tasks(n('leases'))}`],
  'blocked-thread': (n, problem) => {
    const isOfSeveral = n('threads') > 1;
    const thread = isOfSeveral ? '' : ` in ${problem.subject.id}`;
    const cause = problem.blockedBy === undefined ? '' : ` behind ${problem.blockedBy}`;
    return [
      isOfSeveral ? 'Threads are blocked' : 'A thread is blocked',
      `${atLeast(problem)}${waiting(n('waiting'))}${thread}${cause}`,
    ];
  },
  'held-threads': (n) => {
    const title = counted(n('threads'), 'thread is held', 'threads are held');
    if (n('deaths') === 0) return [title, 'on purpose'];
    const dead = n('deaths') === 1 ? 'by a dead task' : 'by dead tasks';
    return [title, n('deaths') < n('threads') ? `on purpose or ${dead}` : dead];
  },
  'blocked-join': (n) => [
    'A join is blocked',
    n('abandonedTasks') > 0
      ? `by ${counted(n('deadTasks') + n('abandonedTasks'), 'task')} that did not complete`
      : `by ${counted(n('deadTasks'), 'dead task')}`,
  ],
  'rising-error': (n, problem) => [
    'An error is rising',
    // Only the message names an error without a type.
    errorOf(problem) === '' ? '' : counted(n('deadTasks'), 'dead task'),
  ],
  'stopped-operation': (n, problem) => [
    'An operation has stopped',
    `${atLeast(problem)}${formatCount(n('pendingInQueue') || n('pending'))} left`,
  ],
  'late-schedule': (n, { subject }) => [
    'A schedule is late',
    `${subject.id}, by ${formatDuration(n('lateMs'))}`,
  ],
  'invalid-schedule': (_, { subject }) => ['A schedule is invalid', subject.id],
  'falling-behind': (n, problem) => ['Falls behind', backlogText(n, problem)],
  'long-wait': (n, problem) => {
    const title = n('suspects') > 0 ? 'Suspects run one at a time' : 'Tasks start late';
    return [n('lockedMs') > 0 ? 'Limits are locked' : title, backlogText(n, problem)];
  },
  'expired-tasks': (n) => [`${tasks(n('expired'))} expired`, 'in the last hour'],
  'long-lease': (n) =>
    n('expiredForMs') > 0
      ? ['Expired leases stay', `for ${formatDuration(n('expiredForMs'))}`]
      : [
          n('leases') === 1 ? 'A task runs long' : 'Tasks run long',
          `for up to ${formatDuration(n('longestMs'))}`,
        ],
  'lost-commits': (n) => ['The database lost changes', `of up to ${formatDuration(n('lostMs'))}`],
  'old-snapshot': (n) => ['An old snapshot slows reads', `to ${formatDuration(n('readMs'))}`],
  'regressed-error': () => ['A resolved error came back', ''],
  'dead-tasks': (n, { severity }) => {
    const deaths =
      n('deadTasks') === 0
        ? `${tasks(n('recentDeaths'))} died in the last ten minutes`
        : counted(n('deadTasks'), 'dead task');
    if (severity !== 'critical') return [deaths, ''];
    if (n('failedAttempts') > 0) return ['The last attempts all failed', deaths];
    return [n('recentCompletions') === 0 ? 'Every task dies' : 'Nearly every task dies', deaths];
  },
  'paused-queue': (n) => {
    if (n('pausedKeys') > 0) return [counted(n('pausedKeys'), 'key is paused', 'keys are paused'), ''];
    if (n('limitedKeys') > 0) return [counted(n('limitedKeys'), 'key is limited', 'keys are limited'), ''];
    return ['Paused', `for ${formatDuration(n('pausedMs'))}`];
  },
};

/** A problem in few words. `detail` is what follows the title in a single line, beside the name of the queue. */
export const headlineOf = (problem: HealthProblem) => {
  // A newer replica can report a kind that this console does not know.
  if (!Object.hasOwn(writers, problem.kind))
    return { title: 'Problem', facts: '', error: '', keys: '', detail: problem.message };
  const [title, facts] = writers[problem.kind]((name) => problem.numbers[name] ?? 0, problem);
  const error = errorOf(problem);
  const type = shortTypeOf(problem.errorType ?? '');
  const keys = problem.limitKeys === undefined ? '' : describeErrorKeys(problem.limitKeys);
  const detail = [facts, error, keys, error === '' || error === type ? '' : type]
    .filter((part) => part !== '')
    .join(' · ');
  return { title, facts, error, keys, detail: detail || problem.message };
};
