import { useMantineColorScheme } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { type SpotlightActionData, type SpotlightActionGroupData } from '@mantine/spotlight';
import {
  describeAuthor,
  formatFilterPart,
  type FoundTask,
  type KeyOverride,
  limitKey,
  limits,
  parseFilter,
  type SuggestedThread,
  type TaskSummary,
} from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { useLive } from '../../api/live/live-updates.js';
import { useAllOverrides } from '../../api/overrides.js';
import { useMissingPermission } from '../../api/session.js';
import { filterOf, useFirstMatches, useSuggestions } from '../../api/tasks.js';
import { useMayOpen } from '../../features/addresses/page-access.js';
import type { LimitKeysSearch } from '../../features/addresses/search.js';
import { errorLine } from '../../features/errors/error-text.js';
import { useKeyResumption } from '../../features/overrides/resume-key.js';
import { describeError } from '../../features/reads/query-result.js';
import { taskName } from '../../features/tasks/task-name.js';
import { taskStatusLabel } from '../../features/tasks/task-status.js';
import { openKeyHelp } from '../../ui/keys.js';
import { usePageCommands } from '../../ui/page/page.js';
import { showMarks } from '../../ui/text/direction-marks.js';
import { IsolatedText } from '../../ui/text/text.js';
import { setZone, useZone, zoneName } from '../../ui/time/time.js';
import { useNavigationItems } from '../layout/navigation.js';
import { offerReload } from '../layout/reload.js';
import {
  isNamedBy,
  isSpelledBy,
  type OfferedThread,
  useStuckThreads,
  useThreadStates,
} from './palette-threads.js';

const taskIdPattern = /^[1-9][0-9]{0,18}$/;
const typingPauseMs = 150;

type Action = SpotlightActionData;
type Group = SpotlightActionGroupData;

/** Spotlight takes only plain texts as a label and a description, so one with direction marks draws itself. */
const contentOf = (label: string, description = ''): Partial<Action> => {
  if (showMarks(label + description) === label + description) return {};
  return {
    children: (
      <span className="palette-action">
        <IsolatedText text={label} />
        {description !== '' && <IsolatedText className="palette-description" text={description} />}
      </span>
    ),
  };
};

const action = (label: string, onClick: () => void, description?: string): Action => ({
  ...contentOf(label, description),
  id: `${label} ${description ?? ''}`,
  label,
  onClick,
  ...(description === undefined ? {} : { description }),
});

const useOpenActions = () => {
  const navigate = useNavigate();
  return {
    task: (id: string) => () => void navigate({ to: '/tasks/$taskId', params: { taskId: id } }),
    queue: (queue: string) => () => void navigate({ to: '/queues/$queue', params: { queue } }),
    thread: (threadId: string, queue?: string) => () =>
      void navigate({ to: '/threads/line', search: { threadId, queue } }),
    tasks: (q: string) => () => void navigate({ to: '/tasks', search: { q } }),
    limitKeys: (search: LimitKeysSearch) => () => void navigate({ to: '/limit-keys', search }),
    threads: (prefix: string) => () => void navigate({ to: '/threads', search: { prefix } }),
  };
};

/** The dialog is loaded on demand, because the palette is part of every page. */
const pauseKeyAction = (text: string, queues: readonly string[]): Action => ({
  ...action(
    `Pause limit key ${text}`,
    () =>
      void import('../../features/overrides/override-dialogs.js').then(
        ({ askToPauseKey }) => askToPauseKey(text, queues),
        () => offerReload('The dialog'),
      ),
    queues.length === 0 ? undefined : `In ${queues.join(', ')}`,
  ),
  id: `Pause limit key ${text}`,
});

/** Resume ends these pauses, so the offer says whose they are. */
const describePlace = ({ queue, pause }: KeyOverride): string =>
  pause === null ? queue : `${queue} ${describeAuthor(pause)}`;

const keyLabel = (text: string): string => `Limit key ${text}`;

/** The offers for a text that is a limit key in these queues. */
const useKeyActions = (text: string, queues: readonly string[] = []): Action[] => {
  const opening = useOpenActions();
  const { data, isLoading } = useAllOverrides(queues.length === 0 ? '' : text);
  const mayChange = useMissingPermission('operate') === null && !isLoading;
  const paused = (data?.items ?? []).filter(({ pause }) => pause !== null);
  const unpaused = queues.filter((queue) => paused.every((one) => one.queue !== queue));
  const { resume } = useKeyResumption(text, paused);
  if (queues.length === 0) return [];
  const filter = formatFilterPart({ key: 'key', value: text });
  return [
    action(keyLabel(text), opening.limitKeys({ key: text }), 'Its counts in each queue'),
    action(`Tasks with limit key ${text}`, opening.tasks(filter), `In ${queues.join(', ')}`),
    ...(mayChange && paused.length > 0
      ? [action(`Resume limit key ${text}`, resume, `Paused in ${paused.map(describePlace).join(', ')}`)]
      : []),
    ...(mayChange && unpaused.length > 0 ? [pauseKeyAction(text, unpaused)] : []),
  ];
};

const describeTask = (task: FoundTask): string =>
  [
    `Task ${task.id}`,
    `${taskStatusLabel(task)} in ${task.queue}`,
    task.error && errorLine({ error: task.error, rootCause: task.rootCause, headline: task.headline }),
    ...(task.tags ?? []),
  ]
    .filter(Boolean)
    .join(' · ');

const isMeantTag = (tag: string, text: string): boolean =>
  [text, text.replace(' ', ':')].includes(tag) || tag.endsWith(`:${text}`);

const useWhenPaused = (text: string): string => {
  const [paused] = useDebouncedValue(text, typingPauseMs);
  return paused === text ? text : '';
};

/** A thread without members is suggested only for its complete id, but a part of the id finds its tasks. */
const threadsOf = (tasks: readonly TaskSummary[], text: string): OfferedThread[] =>
  tasks.flatMap(({ threadId, queue }) =>
    threadId?.toLowerCase().includes(text.toLowerCase()) === true ? { threadId, queue } : [],
  );

const withoutIdsOf = (known: readonly OfferedThread[], threads: readonly OfferedThread[]): OfferedThread[] =>
  threads.filter(
    ({ threadId }, index) =>
      ![...known, ...threads.slice(0, index)].some((other) => other.threadId === threadId),
  );

/** The threads for a text, in the order of the palette. Stuck threads that the text names come first. */
const useThreadActions = (
  text: string,
  suggested: readonly SuggestedThread[],
  tasks: readonly TaskSummary[],
) => {
  const opening = useOpenActions();
  const { threads: stuck, isPending } = useStuckThreads(text);
  const exact = suggested.filter(({ threadId }) => isSpelledBy(threadId, text));
  const urgent = stuck
    .filter(({ threadId }) => !exact.some((one) => one.threadId === threadId) && isNamedBy(threadId, text))
    .slice(0, limits.suggestions);
  const others = suggested.filter(
    (one) =>
      !exact.includes(one) &&
      !urgent.some(({ threadId, queue }) => threadId === one.threadId && queue === one.queue),
  );
  const listed = [...exact, ...urgent, ...others];
  const threads = text === '' ? [] : [...listed, ...withoutIdsOf(listed, threadsOf(tasks, text))];
  const states = useThreadStates(threads);
  const offers = threads.map(({ threadId, queue }, index) => ({
    isNamed: isNamedBy(threadId, text) || isSpelledBy(threadId, text),
    isExact: isSpelledBy(threadId, text),
    isPrefixed: threadId.startsWith(text),
    // The state comes later. It is no part of the id, so that the selection stays where it is.
    action: {
      ...action(`Thread ${threadId}`, opening.thread(threadId, queue ?? undefined), states[index]),
      id: JSON.stringify([threadId, queue]),
    },
  }));
  return { isPending, offers };
};

/**
 * The results of the service for a text: those that it names, threads that it may mean, and tasks that match it. The
 * text is ambiguous if it names both a task and a thread.
 */
export const useFoundActions = (text: string) => {
  const opening = useOpenActions();
  const searched = useWhenPaused(text);
  const { data: suggested, isPending: isSuggesting } = useSuggestions(searched, true);
  const { data: matches, isPending: isMatching } = useFirstMatches(
    searched === '' ? null : filterOf(searched),
  );
  const threads = useThreadActions(searched, suggested?.threads ?? [], matches?.items ?? []);
  const ofKey = useKeyActions(searched, suggested?.limitKeyQueues);
  const isPending = isSuggesting || isMatching || threads.isPending;
  if (suggested === undefined)
    return { isPending, hasTask: false, isAmbiguous: false, found: [], meant: [], matching: [] };
  const ofTask = (task: FoundTask) => ({
    ...action(taskName(task), opening.task(task.id), describeTask(task)),
    id: `Task ${task.id}`,
  });
  const { task, tagged, queues } = suggested;
  const named = [...(task === null ? [] : [task]), ...tagged.filter(({ id }) => id !== task?.id)];
  const tags = new Set(tagged.flatMap((one) => one.tags ?? []).filter((tag) => isMeantTag(tag, text)));
  const ofTag = (value: string) =>
    action(`Tasks with tag ${value}`, opening.tasks(formatFilterPart({ key: 'tag', value })));
  const hasTask = named.length > 0;
  const rivals = threads.offers.filter(({ isNamed }) => hasTask && isNamed);
  const others = threads.offers.filter((offer) => !rivals.includes(offer));
  return {
    isPending,
    hasTask,
    isAmbiguous: rivals.length > 0,
    found: [
      ...rivals.map((offer) => offer.action),
      ...named.map(ofTask),
      ...[...tags].map(ofTag),
      ...queues.map((name) => action(`Queue ${name}`, opening.queue(name))),
      ...others.filter(({ isExact }) => isExact).map((offer) => offer.action),
      ...ofKey,
      ...others.filter(({ isPrefixed, isExact }) => isPrefixed && !isExact).map((offer) => offer.action),
    ],
    meant: others.filter(({ isPrefixed, isExact }) => !isPrefixed && !isExact).map((offer) => offer.action),
    matching: (matches?.items ?? []).filter(({ id }) => named.every((one) => one.id !== id)).map(ofTask),
  };
};

/** A shorter text is in nearly every payload. */
const minPayloadText = 3;

const describeMatch = ({ payloadMatch }: FoundTask): string =>
  payloadMatch === undefined ? '' : payloadMatch.before + payloadMatch.text + payloadMatch.after;

/** The newest tasks with a text in their payloads, and the offer to search all. A filter with keys is no such text. */
export const usePayloadActions = (text: string) => {
  const opening = useOpenActions();
  const isText = text !== '' && parseFilter(filterOf(text)).every(({ key }) => key === '');
  const q = formatFilterPart({ key: 'payload', value: text });
  const isSearched = useWhenPaused(text).length >= minPayloadText && isText;
  const { data, error, isLoading } = useFirstMatches(isSearched ? q : null);
  const ofTask = (task: FoundTask) =>
    action(
      `${taskName(task)} (task ${task.id}), ${taskStatusLabel(task)} in ${task.queue}`,
      opening.task(task.id),
      describeMatch(task),
    );
  const refusal = error === null ? undefined : describeError(error);
  return {
    isLoading,
    tasks: (data?.items ?? []).map(ofTask),
    offer: isText ? [action(`Search payloads for ${text}`, opening.tasks(q), refusal)] : [],
  };
};

/** Pages for a text as an id, whether or not it exists: a deleted task and a finished thread have pages too. */
export const useIdActions = (text: string, found: readonly Action[]): Action[] => {
  const opening = useOpenActions();
  const mayBeKey = limitKey.safeParse(text).success;
  const mayPause = useMissingPermission('operate') === null && mayBeKey;
  if (text === '') return [];
  const isKnownKey = found.some(({ label }) => label === keyLabel(text));
  const all = [
    // The search comes first, because its page always exists.
    action(`Search tasks for ${filterOf(text)}`, opening.tasks(filterOf(text))),
    ...(taskIdPattern.test(text) ? [action(`Task ${text}`, opening.task(text))] : []),
    action(`Thread ${text}`, opening.thread(text)),
    action(`Tasks of thread ${text}`, opening.tasks(formatFilterPart({ key: 'thread', value: text }))),
    action(`Threads with prefix ${text}`, opening.threads(text)),
    ...(mayBeKey ? [action(`Limit keys with prefix ${text}`, opening.limitKeys({ prefix: text }))] : []),
    ...(mayPause && !isKnownKey ? [pauseKeyAction(text, [])] : []),
  ];
  return all.filter(({ label = '' }) => found.every((other) => other.label !== label && other.id !== label));
};

const settingsForms = [
  { label: 'Create an operator', part: 'operators' },
  { label: 'Create an API key', part: 'keys' },
] as const;

/** The forms of new things that the operator may create. */
const useCreateActions = (): Action[] => {
  const navigate = useNavigate();
  const mayOpen = useMayOpen();
  if (useMissingPermission('admin') !== null) return [];
  return [
    action('Create a queue', () => void navigate({ to: '/queues', search: { create: 'yes' } })),
    ...settingsForms
      .filter(({ part }) => mayOpen(`/settings?part=${part}`))
      .map(({ label, part }) =>
        action(label, () => void navigate({ to: '/settings', search: { part, create: 'yes' } })),
      ),
  ];
};

export const useCommandActions = (): Group[] => {
  const navigate = useNavigate();
  const { setColorScheme } = useMantineColorScheme();
  const { state, pause, resume } = useLive();
  const otherZone = useZone() === 'utc' ? 'local' : 'utc';
  const pages = useNavigationItems().map(({ to, label, icon: Icon }) => ({
    id: to,
    label,
    leftSection: <Icon size={16} stroke={1.5} />,
    onClick: () => void navigate({ to }),
  }));
  return [
    { group: 'This page', actions: usePageCommands().map(({ label, run }) => action(label, run)) },
    { group: 'Pages', actions: pages },
    {
      group: 'Commands',
      actions: [
        ...useCreateActions(),
        state === 'paused' ? action('Resume live updates', resume) : action('Pause live updates', pause),
        action(`Show times in ${zoneName(otherZone)}`, () => setZone(otherZone)),
        action('Light colours', () => setColorScheme('light')),
        action('Dark colours', () => setColorScheme('dark')),
        action('System colours', () => setColorScheme('auto')),
        action('Show keyboard shortcuts', openKeyHelp),
      ],
    },
  ];
};

export const filterCommands = (groups: readonly Group[], text: string): Group[] => {
  const query = text.toLowerCase();
  return groups.map(({ group, actions }) => ({
    group,
    actions: actions.filter(({ label = '' }) => label.toLowerCase().includes(query)),
  }));
};
