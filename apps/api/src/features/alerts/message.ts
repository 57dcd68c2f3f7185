/** Builds the alert message that a webhook receives. The Slack and e-mail texts are derived from this message. */
import {
  formatFilterPart,
  harmOf,
  harmWords,
  type HealthProblem,
  type HealthProblemKind,
  type HealthProblemSeverity,
  lastErrorWords,
  mostFrequentErrorWords,
  limits,
} from '@spool/contracts';
import { isoTime } from '../../shared/time.js';
import type { News, NewsItem } from './news.js';

export interface MessageItem {
  readonly kind: HealthProblemKind;
  readonly queue: string;
  readonly severity: HealthProblemSeverity;
  readonly title: string;
  readonly beganAt: string;
  readonly url: string;
  /** The alert's most urgent problems. For an alert that has ended, these are the problems that remain. */
  readonly problems: readonly HealthProblem[];
  readonly moreProblems: number;
}

export interface AlertMessage {
  readonly type: 'spool.alerts' | 'spool.test';
  readonly timestamp: string;
  readonly data: {
    readonly channel: string;
    /** Contains only Spool's own words and a queue's name, never text from a worker or a producer. */
    readonly summary: string;
    readonly url: string;
    readonly began: readonly MessageItem[];
    readonly ended: readonly MessageItem[];
    /** Set if `began` and `ended` were emptied because the receiver refused the full message. */
    readonly shortened?: true;
  };
}

/**
 * The context of an alert message: the channel's name, the console's address for links (`baseUrl`), and the timestamp.
 */
export interface Envelope {
  readonly channel: string;
  readonly baseUrl: string;
  readonly nowMs: number;
}

const titles: Readonly<Record<HealthProblemKind, string>> = {
  'no-workers': 'Tasks have no worker',
  'refused-push': 'Pushes are refused',
  'open-breaker': 'The breaker is open',
  'failing-attempts': 'Attempts are failing',
  'failing-worker': 'A worker is failing',
  'full-queue': 'Room for tasks is running out',
  'expired-tasks': 'Tasks are expiring',
  'blocked-join': 'A join is blocked',
  'lost-commits': 'The database has lost confirmed changes',
  'old-snapshot': 'The database keeps an old snapshot',
  'silent-worker': 'A worker is silent',
  'blocked-thread': 'A thread is blocked',
  'held-threads': 'Threads are held',
  'rising-error': 'An error is rising',
  'stopped-operation': 'An operation is stopped',
  'late-schedule': 'A schedule is late',
  'invalid-schedule': 'A schedule is invalid',
  'falling-behind': 'Work is falling behind',
  'long-wait': 'Tasks are waiting a long time',
  'long-lease': 'Tasks are running longer than usual',
  'regressed-error': 'An error has recurred',
  'dead-tasks': 'Tasks are dying',
  'paused-queue': 'Work is paused',
};

/**
 * Turns untrusted text into one short line, so that it cannot fake further lines or change the direction of writing.
 */
export const oneLine = (text: string): string => {
  const characters = Array.from(
    text.toWellFormed().replaceAll(/[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]+/gu, ' '),
  );
  return characters.length > limits.alertTextCharacters
    ? `${characters.slice(0, limits.alertTextCharacters - 1).join('')}…`
    : characters.join('');
};

const withQuery = (path: string, query: Record<string, string>): string =>
  `${path}?${new URLSearchParams(query).toString()}`;

/** The page of the console that shows an alert. */
const pathOf = ({ kind, queue, problems }: NewsItem): string => {
  const [first] = problems;
  const loneDeadId = problems.find((problem) => problem.kind === 'dead-tasks')?.deadTaskId;
  if (loneDeadId !== undefined) return `/tasks/${loneDeadId}`;
  if (kind === 'dead-tasks' && first?.numbers['deadTasks'] !== 0)
    return withQuery('/dlq', { queue, view: 'tasks' });
  if (kind === 'held-threads') return withQuery('/threads', { queue, show: 'held' });
  if (first === undefined) return `/queues/${queue}`;
  const { type, id, scope } = first.subject;
  if (type === 'schedule') return `/schedules/${id}`;
  if (type === 'join') return `/joins/${id}`;
  if (type === 'operation') return `/operations/${id}`;
  if (type === 'thread')
    return withQuery('/threads/line', { threadId: id, ...(scope === null ? {} : { queue: scope }) });
  if (kind === 'silent-worker')
    return withQuery('/tasks', { q: `state:running ${formatFilterPart({ key: 'worker', value: id })}` });
  return `/queues/${queue}`;
};

const itemOf = (item: NewsItem, baseUrl: string): MessageItem => ({
  kind: item.kind,
  queue: item.queue,
  severity: item.severity,
  title: `${titles[item.kind]} in ${item.queue}`,
  beganAt: isoTime(item.beganAtMs),
  url: `${baseUrl}${pathOf(item)}`,
  problems: item.problems
    .slice(0, limits.problemsPerAlert)
    .map((problem) => ({ ...problem, message: oneLine(problem.message) })),
  moreProblems: Math.max(0, item.problems.length - limits.problemsPerAlert),
});

const errorWords = new RegExp(
  ` The (?:most frequent )?error affects |${lastErrorWords}|${mostFrequentErrorWords}`,
);

/**
 * Removes task error texts and their keys from an item. For an error group, the problem's message begins with the error
 * text, so that message is replaced entirely.
 */
export const withoutErrors = (item: MessageItem): MessageItem => ({
  ...item,
  problems: item.problems.map(({ limitKeys: _limitKeys, ...problem }) => ({
    ...problem,
    message:
      problem.subject.type === 'dead-task-group'
        ? `${titles[problem.kind]} in ${problem.queue}.`
        : (problem.message.split(errorWords, 1)[0] ?? ''),
  })),
});

const harmsOfSeverities = { critical: 'degraded', warning: 'review', info: 'note' } as const;

/** The word that says how serious an alert is. The console's Overview page uses the same word for these problems. */
const harmWordOf = ({ severity, problems: [problem, ...related] }: MessageItem): string =>
  harmWords[problem === undefined ? harmsOfSeverities[severity] : harmOf({ problem, related, severity })];

/** An alert as human-readable text. */
export interface Paragraph {
  readonly heading: string;
  readonly lines: readonly string[];
  readonly url: string;
}

const paragraphOf = (word: string, { title, problems, moreProblems, url }: MessageItem): Paragraph => ({
  heading: `${word}: ${title}`,
  lines: [
    ...problems.map(({ message }) => message),
    ...(moreProblems > 0 ? [`And ${moreProblems} more.`] : []),
  ],
  url,
});

export const paragraphsOf = ({
  began,
  ended,
}: Pick<AlertMessage['data'], 'began' | 'ended'>): Paragraph[] => [
  ...began.map((item) => paragraphOf(harmWordOf(item), item)),
  ...ended.map((item) => paragraphOf('Over', item)),
];

export const alertMessageOf = (news: News, { channel, baseUrl, nowMs }: Envelope): AlertMessage => {
  const began = news.began.map((item) => itemOf(item, baseUrl));
  const ended = news.ended.map((item) => itemOf(item, baseUrl));
  const [first, ...others] = paragraphsOf({ began, ended });
  const counts = [
    ...(began.length > 1 ? [`${began.length - 1} more began`] : []),
    ...(ended.length > 0
      ? [`${began.length > 0 ? `${ended.length} other` : `${others.length} more`} ended`]
      : []),
  ];
  const summary = `${first?.heading ?? ''}${others.length > 0 ? ` (${counts.join(', ')})` : ''}`;
  return {
    type: 'spool.alerts',
    timestamp: isoTime(nowMs),
    data: { channel, summary, url: `${baseUrl}/`, began, ended },
  };
};

export const testMessageOf = ({ channel, baseUrl, nowMs }: Envelope): AlertMessage => ({
  type: 'spool.test',
  timestamp: isoTime(nowMs),
  data: { channel, summary: `Test of the channel ${channel}`, url: `${baseUrl}/`, began: [], ended: [] },
});
