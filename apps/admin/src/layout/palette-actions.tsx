import { useMantineColorScheme } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { type SpotlightActionData, type SpotlightActionGroupData } from '@mantine/spotlight';
import {
  formatFilterPart,
  parseFilter,
  type FoundTask,
  type SuggestedThread,
  type TaskSummary,
} from '@spool/contracts';
import { useNavigate } from '@tanstack/react-router';
import { filterOf, useFirstMatches, useSuggestions } from '../api/tasks.js';
import { usePageCommands } from '../components/page.js';
import { describeError } from '../components/query-result.js';
import { taskStatusLabel } from '../components/task-status.js';
import { IsolatedText, showMarks } from '../components/text.js';
import { setZone, useZone, zoneName } from '../components/time.js';
import { formatCounted } from '../format.js';
import { openKeyHelp } from '../keys.js';
import { useLive } from '../live/live-updates.js';
import { navigationItems } from './navigation.js';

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
    threads: (prefix: string) => () => void navigate({ to: '/threads', search: { prefix } }),
  };
};

const describeTask = (task: TaskSummary): string =>
  [
    `${taskStatusLabel(task)} in ${task.queue}`,
    task.type,
    task.threadId,
    task.error?.type,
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
const threadsOf = (tasks: readonly TaskSummary[], text: string): Map<string, string> =>
  new Map(
    tasks.flatMap(({ threadId, queue }) =>
      threadId?.toLowerCase().includes(text.toLowerCase()) === true ? [[threadId, queue] as const] : [],
    ),
  );

/** The results of the service for a text: those that it names, threads that it may mean, and tasks that match it. */
export const useFoundActions = (text: string) => {
  const opening = useOpenActions();
  const searched = useWhenPaused(text);
  const { data: suggested, isPending: isSuggesting } = useSuggestions(searched);
  const { data: matches, isPending: isMatching } = useFirstMatches(
    searched === '' ? null : filterOf(searched),
  );
  const isPending = isSuggesting || isMatching;
  if (suggested === undefined) return { isPending, found: [], meant: [], matching: [] };
  const ofTask = (task: TaskSummary) => action(`Task ${task.id}`, opening.task(task.id), describeTask(task));
  const ofThread = ({ threadId, queue, size }: SuggestedThread) =>
    action(
      `Thread ${threadId}`,
      opening.thread(threadId, queue ?? undefined),
      `${size === 0 ? 'finished' : formatCounted(size, 'task')}${queue === null ? '' : ` in ${queue}`}`,
    );
  const { task, tagged, queues, threads } = suggested;
  const named = [...(task === null ? [] : [task]), ...tagged.filter(({ id }) => id !== task?.id)];
  const tags = new Set(tagged.flatMap((one) => one.tags ?? []).filter((tag) => isMeantTag(tag, text)));
  const ofTag = (value: string) =>
    action(`Tasks with tag ${value}`, opening.tasks(formatFilterPart({ key: 'tag', value })));
  const ofMatches = [...threadsOf(matches?.items ?? [], text)]
    .filter(([id]) => threads.every(({ threadId }) => threadId !== id))
    .map(([id, queue]) => action(`Thread ${id}`, opening.thread(id, queue)));
  return {
    isPending,
    found: [
      ...named.map(ofTask),
      ...[...tags].map(ofTag),
      ...queues.map((name) => action(`Queue ${name}`, opening.queue(name))),
      ...threads.filter(({ match }) => match === 'prefix').map(ofThread),
    ],
    meant: [...ofMatches, ...threads.filter(({ match }) => match !== 'prefix').map(ofThread)],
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
      `Task ${task.id}, ${taskStatusLabel(task)} in ${task.queue}`,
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
  if (text === '') return [];
  const all = [
    // The search comes first, because its page always exists.
    action(`Search tasks for ${filterOf(text)}`, opening.tasks(filterOf(text))),
    ...(taskIdPattern.test(text) ? [action(`Task ${text}`, opening.task(text))] : []),
    action(`Thread ${text}`, opening.thread(text)),
    action(`Tasks of thread ${text}`, opening.tasks(formatFilterPart({ key: 'thread', value: text }))),
    action(`Threads with prefix ${text}`, opening.threads(text)),
  ];
  return all.filter(({ label }) => found.every((other) => other.label !== label));
};

export const useCommandActions = (): Group[] => {
  const navigate = useNavigate();
  const { setColorScheme } = useMantineColorScheme();
  const { state, pause, resume } = useLive();
  const otherZone = useZone() === 'utc' ? 'local' : 'utc';
  const pages = navigationItems.map(({ to, label, icon: Icon }) => ({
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
        action('Create a queue', () => void navigate({ to: '/queues', search: { create: 'yes' } })),
        action(
          'Create an operator',
          () => void navigate({ to: '/settings', search: { part: 'operators', create: 'yes' } }),
        ),
        action(
          'Create an API key',
          () => void navigate({ to: '/settings', search: { part: 'keys', create: 'yes' } }),
        ),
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
