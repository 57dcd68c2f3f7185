import type {
  Command,
  Completion,
  Failure,
  ItemResult,
  LeaseProof,
  NewTask,
  ReportItem,
} from './commands.js';
import { type Installation, newInstallation, type Queue, type QueueSettings } from './installation.js';
import { brokenByStep, brokenInvariants, type LiveTask, type Observation, observe } from './invariants.js';
import { perform } from './model.js';

/** The model, whose every step is checked against the invariants. */
class CheckedModel {
  readonly installation: Installation;

  constructor(queues: readonly QueueSettings[]) {
    this.installation = newInstallation(queues);
  }

  perform(command: Command, nowMs: number): ItemResult[] {
    const before = this.observe();
    const results = perform(this.installation, command, nowMs);
    const after = this.observe();
    const broken = [...brokenInvariants(after), ...brokenByStep({ before, command, nowMs, results, after })];
    if (broken.length > 0) throw new Error(broken.join('\n'));
    return results;
  }

  observe(): Observation {
    return observe(this.installation);
  }
}

const second = { type: 'fixed', initialMs: 1_000, factor: 1, maxMs: 1_000 } as const;

/** A model with the queue `q`: fixed backoff of 1 s, keepalive timeout of 10 s, three attempts. */
export function modelWith(
  settings: Partial<Queue> = {},
  others: readonly QueueSettings[] = [],
): CheckedModel {
  const queue = { name: 'q', maxAttempts: 3, backoff: second, keepaliveTimeoutMs: 10_000, ...settings };
  return new CheckedModel([queue, ...others]);
}

const defaultQueue = 'q';

/** The value after a word: `at 5` in `enqueue T at 5`. */
function valueAfter(text: string, word: string): string | undefined {
  return new RegExp(`\\b${word} (\\S+)`).exec(text)?.[1];
}

function numberAfter<Name extends string>(
  text: string,
  word: string,
  name: Name,
): { [Key in Name]?: number } {
  const value = valueAfter(text, word);
  const named: { [Key in Name]?: number } = {};
  return value === undefined ? named : { ...named, [name]: Number(value) };
}

function proofs(text: string): LeaseProof[] {
  return [...text.matchAll(/(\d+)#(\d+)/g)].map((found) => ({
    id: Number(found[1]),
    token: Number(found[2]),
  }));
}

function ids(text: string): number[] {
  return [...text.replace(/\bat \d+/, '').matchAll(/\d+/g)].map((found) => Number(found[0]));
}

function newTasks(text: string): NewTask[] {
  const queue = valueAfter(text, 'into') ?? defaultQueue;
  const times = numberAfter(text, 'at', 'scheduledAtMs');
  const attempts = numberAfter(text, 'attempts', 'maxAttempts');
  const dedupKey = valueAfter(text, 'key');
  const keys = dedupKey === undefined ? {} : { dedupKey };
  const type = valueAfter(text, 'type');
  const types = type === undefined ? {} : { type };
  const [, threads = ''] = /^enqueue (\S+)/.exec(text) ?? [];
  return threads.split(',').map((name) => ({
    queue,
    threadId: name === '-' ? null : name,
    ...times,
    ...numberAfter(text, 'ttl', 'ttlMs'),
    ...numberAfter(text, 'until', 'expiresAtMs'),
    ...attempts,
    ...keys,
    ...types,
  }));
}

/** The completions of `complete 1#1 2#2 then T,- into r`. The last one carries the follow-ups. */
function completions(text: string): Completion[] {
  const [own = '', tasks] = text.split(' then ');
  const items = proofs(own);
  if (tasks === undefined) return items;
  const followUps = newTasks(`enqueue ${tasks}`).map(({ queue, ...task }) => ({
    ...task,
    ...(tasks.includes('into') && { queue }),
    isCompared: true,
  }));
  return items.map((item) => (item === items.at(-1) ? { ...item, followUps } : item));
}

function failures(text: string): Failure[] {
  const after = numberAfter(text, 'after', 'retryAfterMs');
  return proofs(text).map((proof) => ({ ...proof, ...after, retryable: !text.includes('for good') }));
}

/** The items of `report complete 1#1 2#1, fail 3#1 for good, running 4#1 alone`. */
function reportItems(text: string): ReportItem[] {
  return text.split(', ').flatMap((part): ReportItem[] => {
    if (part.includes('fail')) return failures(part).map((failure) => ({ ...failure, verb: 'fail' }));
    if (part.includes('complete')) return completions(part).map((item) => ({ ...item, verb: 'complete' }));
    return proofs(part).map((proof) => ({ ...proof, verb: 'running', handBack: part.includes('alone') }));
  });
}

/**
 * Reads one command of a scenario table, for the queue `q` unless it names another:
 * `enqueue T,T,- at 5 attempts 3 key k type mail into r`, `dequeue 10 of mail,- ahead 5 from r`, `complete 1#1 2#2`, `fail 1#1 after 60000`,
 * `fail 1#1 for good`, `release 1#1 after 5`, `undo 1#1`, `keepalive 1#1`, `lapse`, `delete 1 2`,
 * `delete-dead 1 2`, `reschedule 1 to 5`, `restart 1 at 9`, `revert 3`, `prune`, `pause r`, `resume r`. A proof is `id#token`.
 * `enqueue T ttl 5`, `enqueue T until 9`, `expire`, `retry-now 1 2`.
 * `open-join T,- waiting`, `close-join` and `delete-join` are about one join, whose final task is in the thread `F`.
 */
function parseCommand(text: string): Command {
  const [kind = '', argument = defaultQueue] = text.split(' ');
  switch (kind) {
    case 'enqueue':
      return { kind, tasks: newTasks(text) };
    case 'open-join': {
      const finalTask = { queue: defaultQueue, threadId: 'F' };
      const join = { id: 1, waitsForDead: text.includes('waiting'), finalTask };
      return { kind, tasks: newTasks(text.replace(kind, 'enqueue')), join };
    }
    case 'close-join':
    case 'delete-join':
      return { kind, id: 1 };
    case 'dequeue': {
      const max = Number(/^dequeue (\d+)/.exec(text)?.[1] ?? 1);
      const types = valueAfter(text, 'of')
        ?.split(',')
        .map((type) => (type === '-' ? null : type));
      return {
        kind,
        queue: valueAfter(text, 'from') ?? defaultQueue,
        max,
        workerId: 'worker',
        ...numberAfter(text, 'ahead', 'lookahead'),
        ...(types === undefined ? {} : { types }),
      };
    }
    case 'complete':
      return { kind, items: completions(text) };
    case 'undo':
    case 'keepalive':
      return { kind, items: proofs(text) };
    case 'report':
      return { kind, items: reportItems(text) };
    case 'fail':
      return { kind, items: failures(text) };
    case 'release':
      return {
        kind,
        items: proofs(text).map((proof) => ({ ...proof, ...numberAfter(text, 'after', 'delayMs') })),
      };
    case 'lapse':
    case 'expire':
    case 'prune':
      return { kind };
    case 'delete':
    case 'delete-dead':
    case 'retry-now':
    case 'revert':
      return { kind, ids: ids(text) };
    case 'restart':
      return { kind, ids: ids(text), ...numberAfter(text, 'at', 'scheduledAtMs') };
    case 'reschedule':
      return { kind, id: Number(argument), scheduledAtMs: Number(valueAfter(text, 'to')) };
    case 'pause':
    case 'resume':
      return { kind, queue: argument };
    default:
      throw new Error(`Not a command: ${text}`);
  }
}

function showResult(result: ItemResult): string {
  if (result.status === 'error') {
    const detail = result.outcome ?? result.newId;
    return detail === undefined ? `${result.id} ${result.code}` : `${result.id} ${result.code} ${detail}`;
  }
  const added = [
    result.token === undefined ? '' : `#${result.token}`,
    result.newId === undefined ? '' : ` as ${result.newId}`,
    result.deduplicated === undefined ? '' : ' deduplicated',
    result.outcome === undefined ? '' : ` ${result.outcome}`,
    result.scheduledAtMs === undefined ? '' : `@${result.scheduledAtMs}`,
    result.leaseExpiresAtMs === undefined || result.token !== undefined
      ? ''
      : ` until ${result.leaseExpiresAtMs}`,
    result.reservedIds === undefined ? '' : ` (${result.reservedIds.join(' ')})`,
    result.followUpIds === undefined ? '' : ` then ${result.followUpIds.join(' ')}`,
    result.promoted === undefined ? '' : ` > ${result.promoted}`,
  ].join('');
  return `${result.id}${added === '' ? ' ok' : added}`;
}

function showMember(task: LiveTask): string {
  if (task.state === 'IN_PROGRESS') return `[${task.id}]`;
  return `${task.id}@${task.scheduledAtMs}${task.isPossiblyRun ? '?' : ''}`;
}

function runsBefore(left: LiveTask, right: LiveTask): number {
  if (left.state !== right.state) return left.state === 'IN_PROGRESS' ? -1 : 1;
  return left.scheduledAtMs - right.scheduledAtMs || left.id - right.id;
}

/** All threads, free tasks (`-`) and dead tasks, in running order: `T [1] 2@0; - 3@5; dead 4`. `?` is possibly run. */
function showState(seen: Observation): string {
  const names = [...seen.threads.map((known) => known.thread), null];
  const lines = names.map((name) => {
    const members = seen.live.filter((task) => task.thread === name).sort(runsBefore);
    return [name?.replace(/^\//, '') ?? '-', ...members.map(showMember)];
  });
  const dead = seen.ended.filter((task) => task.state === 'DEAD').map((task) => `${task.id}`);
  const shown = [...lines, ['dead', ...dead]].filter((line) => line.length > 1).map((line) => line.join(' '));
  return shown.length === 0 ? 'nothing' : shown.join('; ');
}

/**
 * Plays a table with the columns `time in ms | command | results | state after it` and returns the resulting table,
 * which a test compares with the given one.
 */
export function play(model: CheckedModel, table: string): string[] {
  return rowsOf(table).map((row) => {
    const [time = '', text = ''] = row.split('|').map((cell) => cell.trim());
    const results = model.perform(parseCommand(text), Number(time));
    const shown = results.length === 0 ? 'nothing' : results.map(showResult).join(', ');
    return [time, text, shown, showState(model.observe())].join(' | ');
  });
}

/** The rows of a table, with the padding of its columns removed. */
export function rowsOf(table: string): string[] {
  const rows = table.split('\n').filter((row) => row.trim() !== '');
  return rows.map((row) =>
    row
      .split('|')
      .map((cell) => cell.trim())
      .join(' | '),
  );
}
