import { compareTaskIds, limits, type DeadTask, type TaskSummary } from '@spool/contracts';
import { Option, type Command } from 'commander';
import { subcommand } from '../arguments.js';
import { whenAllowed, withContext, type CommandContext } from '../context.js';
import { escapeText, formatError, styled, truncate, type Output, type Style } from '../terminal.js';
import { DeathWatch } from './death-watch.js';

const tailEventKinds = [
  'enqueued',
  'started',
  'retrying',
  'released',
  'completed',
  'restarted',
  'forwarded',
  'cancelled',
  'died',
] as const;
/** The kind of a change of a task. */
type TailEventKind = (typeof tailEventKinds)[number];

/** A change of a task. */
interface TailEvent {
  readonly at: string;
  readonly what: TailEventKind;
  readonly task: TaskSummary;
}

const ends = {
  COMPLETED: 'completed',
  RESTARTED: 'restarted',
  FORWARDED: 'forwarded',
  CANCELLED: 'cancelled',
} as const;

const changeOf = (now: TaskSummary, before: TaskSummary | undefined): TailEventKind | null => {
  if (before?.state === now.state && before.attempt === now.attempt) return null;
  switch (now.state) {
    case 'ENQUEUED':
      if (before === undefined) return 'enqueued';
      // A released attempt is not counted (R11).
      return now.attempt < before.attempt ? 'released' : 'retrying';
    case 'IN_PROGRESS':
      return 'started';
    case 'COMPLETED':
    case 'RESTARTED':
    case 'FORWARDED':
    case 'CANCELLED':
      return ends[now.state];
    case 'DEAD':
      // Deaths come from the list of dead tasks, which has tasks of any age.
      return null;
    default:
      // A state of a later release.
      now.state satisfies never;
      return null;
  }
};

const timeOf = (what: TailEventKind, task: TaskSummary, seenAt: string): string => {
  if (what === 'enqueued') return task.enqueuedAt;
  if (what === 'started') return task.lease?.startedAt ?? seenAt;
  return task.finishedAt ?? seenAt;
};

/** Compares the newest tasks with those of the previous reading. */
export class TaskComparison {
  private tasks: ReadonlyMap<string, TaskSummary> | null = null;

  /** Returns the new deaths and the changes since the previous reading, if there was one, in order of time. */
  compare(tasks: readonly TaskSummary[], newDeaths: readonly DeadTask[], seenAt: string): TailEvent[] {
    const deaths = newDeaths.map((task): TailEvent => ({ at: task.diedAt, what: 'died', task }));
    const events = [...this.compareTasks(tasks, seenAt), ...deaths];
    return events.sort((left, right) => (left.at < right.at ? -1 : left.at > right.at ? 1 : 0));
  }

  private compareTasks(tasks: readonly TaskSummary[], seenAt: string): TailEvent[] {
    const before = this.tasks;
    this.tasks = new Map(tasks.map((task) => [task.id, task]));
    if (before === null) return [];
    const oldest = [...before.keys()].at(-1);
    return tasks.flatMap((task) => {
      const known = before.get(task.id);
      // An older task is no arrival: it is listed because newer ones were deleted.
      if (known === undefined && oldest !== undefined && compareTaskIds(task.id, oldest) < 0) return [];
      const what = changeOf(task, known);
      return what === null ? [] : [{ at: timeOf(what, task, seenAt), what, task }];
    });
  }
}

interface TailOptions {
  readonly thread?: string;
  readonly type?: string;
  readonly only?: TailEventKind[];
}

const styles: Readonly<Partial<Record<TailEventKind, Style>>> = {
  died: 'red',
  retrying: 'yellow',
  completed: 'green',
};
const kindWidth = Math.max(...tailEventKinds.map(({ length }) => length));

const lineOf = ({ at, what, task }: TailEvent, { columns, terminal }: Output): string => {
  const { id, queue, threadId, type, lease, error } = task;
  const parts = [
    `task ${id} of ${queue}`,
    threadId === null ? '' : `thread ${threadId}`,
    type ?? '',
    lease === undefined ? '' : `at ${lease.workerId}`,
    error === undefined ? '' : formatError(error.type, error.message),
  ].filter((part) => part !== '');
  const head = `${at.slice(11, 23)}  ${what.padEnd(kindWidth)}  `;
  const rest = escapeText(parts.join(', '));
  const cut = columns === null ? rest : truncate(rest, Math.max(1, columns - head.length));
  return `${styled(terminal.stdout, styles[what] ?? 'reset', head)}${cut}`;
};

const follow = async (
  context: CommandContext,
  queue: string | undefined,
  options: TailOptions,
): Promise<void> => {
  const { client, output, signal } = context;
  const filter = { queue, threadId: options.thread };
  const comparison = new TaskComparison();
  const watch = new DeathWatch(
    (query) => whenAllowed(context, () => client.deadTasks.list({ ...filter, ...query }, { signal })),
    options.type,
  );
  for await (const event of client.events.follow({ signal })) {
    const [tasks, deaths] = await Promise.all([
      whenAllowed(context, () =>
        client.tasks.list({ ...filter, type: options.type, limit: limits.listItems }, { signal }),
      ),
      options.only?.includes('died') === false ? [] : watch.read(),
    ]);
    const changes = comparison.compare(tasks.items, deaths, new Date().toISOString());
    if (event.kind === 'ready') output.note('Following. Ctrl-C ends it.');
    for (const change of changes) {
      if (options.only?.includes(change.what) === false) continue;
      if (output.isJson) await output.jsonLine(change);
      else await output.line(lineOf(change, output));
    }
    if (output.isLost) return;
  }
};

/** `spool tail` */
export const addTail = (program: Command): void => {
  subcommand(
    program,
    'tail [queue]',
    'Print live events: every task that dies, and every change of the newest 200 tasks',
  )
    .option('--thread <id>', 'only in this thread')
    .option('--type <type>', 'only tasks of this type')
    .addOption(new Option('--only <kinds...>', 'only these changes').choices(tailEventKinds))
    .addHelpText(
      'after',
      '\nExample:\n  spool tail orders --only died retrying\n\nTwo changes of a task within a second may be printed as one. --json prints one JSON document a line.',
    )
    .action(
      withContext(async (context, queue: string | undefined, options: TailOptions) => {
        try {
          await follow(context, queue, options);
        } catch (error) {
          if (!context.signal.aborted) throw error;
        }
      }),
    );
};
