import {
  auditedTaskOf,
  actionTraits,
  type AuditAction,
  type AuditEntry,
  counted,
  hiddenValue,
  type OperationAction,
  operationAction,
} from '@spool/contracts';
import { formatExactDuration } from '../../ui/format.js';
import { changesSettings, describeChange, diffStates, type Change } from './audit-text.js';

type Phrase = string | ((entry: AuditEntry) => string);

const countOf = ({ after }: AuditEntry): number | null => {
  const count = after?.['tasks'] ?? after?.['total'];
  return typeof count === 'number' ? count : null;
};

/** One task by its id, or several by their number. */
const onTasks =
  (verb: string, noun = 'task') =>
  (entry: AuditEntry): string => {
    if (entry.target.type === 'task' && entry.target.id !== null) return `${verb} ${noun} {target} {in}`;
    const count = countOf(entry);
    return `${verb} ${count === null ? `${noun}s` : counted(count, noun)} {in}`;
  };

const createdOrChanged =
  (rest: string) =>
  ({ before }: AuditEntry): string =>
    `${before === null ? 'created' : 'changed'} ${rest}`;

const resolutions: Readonly<Record<string, string>> = {
  retry: 'restarted',
  skip: 'skipped',
  drop: 'dropped',
};

const describeGroup = ({ before, after }: AuditEntry): string => {
  if (before?.['status'] === after?.['status']) return 'changed the note of an error {in}';
  return `${after?.['status'] === 'resolved' ? 'resolved' : 'reopened'} an error {in}`;
};

const phrases: Readonly<Partial<Record<AuditAction, Phrase>>> = {
  'queue.put': createdOrChanged('queue {target}'),
  'queue.patch': 'changed queue {target}',
  'queue.pause': 'paused {target}',
  'queue.resume': 'resumed {target}',
  'limit-key.pause': 'paused key {key} in {target}',
  'limit-key.resume': 'resumed key {key} in {target}',
  'limit-key.set-limits': 'set the limits of key {key} in {target}',
  'limit-key.remove-limits': 'removed the limits of key {key} in {target}',
  'queue.open-breaker': 'opened the breaker of {target}',
  'queue.close-breaker': 'closed the breaker of {target}',
  'queue.delete': 'deleted queue {target}',
  'task.enqueue': onTasks('enqueued'),
  'task.reschedule': (entry) => {
    const isPriority = entry.before?.['priority'] !== entry.after?.['priority'];
    return onTasks(isPriority ? 'changed the priority of' : 'rescheduled')(entry);
  },
  'task.delete': onTasks('deleted'),
  'task.cancel': onTasks('cancelled'),
  'task.restore': onTasks('restored'),
  'task.move': onTasks('moved'),
  'task.complete': onTasks('completed'),
  'task.fail': onTasks('failed'),
  'task.take-back': onTasks('took back'),
  'thread.hold': 'held {target} {in}',
  'thread.release': 'released {target} {in}',
  'thread.resolve': ({ after }) =>
    `${resolutions[String(after?.['action'])] ?? 'decided about'} the dead task that held {target} {in}`,
  'dead-task.restart': (entry) =>
    onTasks('restarted', 'dead task')(entry) +
    (entry.after?.['payloadChanged'] === true ? ' with an edited payload' : ''),
  'dead-task.delete': onTasks('deleted', 'dead task'),
  'dead-task.export': onTasks('started an export of', 'dead task'),
  'dead-task-group.update': describeGroup,
  'schedule.put': createdOrChanged('{target} {in}'),
  'schedule.patch': 'changed {target} {in}',
  'schedule.pause': 'paused {target} {in}',
  'schedule.resume': 'resumed {target} {in}',
  'schedule.trigger': 'triggered {target} {in}',
  'schedule.backfill': 'backfilled {target} {in}',
  'join.close': 'ran the final task of {target} anyway {in}',
  'join.delete': 'deleted {target} {in}',
  'schedule.delete': 'deleted {target} {in}',
  'operation.pause': 'paused {target} {in}',
  'operation.resume': 'resumed {target} {in}',
  'operation.cancel': 'cancelled {target} {in}',
  'operation.undo': 'undid {target} {in}',
  'deploy.create': 'noted a deploy {in}',
};

const bulkVerbs: Readonly<Partial<Record<OperationAction, string>>> = {
  purge: 'delete',
  retry: 'restart the dead tasks of',
  skip: 'skip the dead tasks of',
  drop: 'drop the dead tasks of',
};

/** The log has the creation of an operation under the action of a single call. */
const bulkPhraseOf = (entry: AuditEntry): string | null => {
  const action = operationAction.safeParse(entry.after?.['action']).data;
  if (entry.target.type !== 'operation' || action === undefined) return null;
  const noun = actionTraits[action].subject.replace('failed', 'held');
  const subjects =
    auditedTaskOf(entry) !== null && countOf(entry) === 1 ? '{task}' : counted(countOf(entry) ?? 0, noun);
  return `started {target} to ${bulkVerbs[action] ?? action} ${subjects} {in}`;
};

/**
 * What the actor of an entry did. It has only the console's own words: `{target}` stands for the target, `{key}` for a limit
 * key, `{task}` for the only task of an operation, and `{queue}` for the queue, which is left out unless `namesQueue`.
 */
export const phraseOf = (entry: AuditEntry, namesQueue: boolean): string => {
  const phrase = bulkPhraseOf(entry) ?? phrases[entry.action] ?? `did ${entry.action} on {target} {in}`;
  const text = typeof phrase === 'string' ? phrase : phrase(entry);
  return text.replace(' {in}', namesQueue && entry.queue !== null ? ' in {queue}' : '');
};

const durationOf = (text: string | null): string | null =>
  text !== null && /^[0-9]+$/.test(text) ? formatExactDuration(Number(text)) : text;

const inPlainWords = ({ path, before, after }: Change): Change =>
  path.endsWith('Ms')
    ? { path: path.slice(0, -2), before: durationOf(before), after: durationOf(after) }
    : { path, before: before || null, after: after || null };

const maxChanges = 3;

/** The reason of an entry, or the settings that it changed; null for neither. */
export const detailOf = ({ action, reason, before, after }: AuditEntry): string | null => {
  const note = action === 'deploy.create' || action === 'dead-task-group.update' ? after?.['note'] : null;
  const said = reason ?? (action === 'thread.hold' ? after?.['reason'] : note);
  if (typeof said === 'string' && said !== '') return `“${said}”`;
  if (!changesSettings(action) || before === null) return null;
  // The entry hides all earlier settings of a schedule that came from a foreign queue, so none can be compared.
  if (before['queue'] === hiddenValue) return 'moved here from a queue that you cannot read';
  const changes = diffStates(before, after, action).map(inPlainWords).map(describeChange);
  const rest = changes.length > maxChanges ? [`and ${changes.length - maxChanges} more`] : [];
  return [...changes.slice(0, maxChanges), ...rest].join('; ') || null;
};
