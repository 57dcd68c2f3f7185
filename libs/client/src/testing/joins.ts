import { isLive, type Join, type JoinCounts, type NewJoin, type NewTask } from '@spool/contracts';
import { countAbandoned, isJoinBlocked, isJoinOver, type JoinProgress } from '@spool/thread-engine';
import { pageOf, Refusal, type RouteHandlers } from './router.js';
import { isInDlq, isoTime, type JoinRecord, type QueueRecord, type Store, type TaskRecord } from './store.js';
import { checkEnqueue, checkTasks, enqueue, insert, newestFirst } from './tasks.js';

/** Which join counter a task belongs to. Null for a restarted task, because its replacement is counted instead (J3). */
const countedAs = (store: Store, { id, state }: TaskRecord): keyof JoinCounts | null => {
  if (state === 'RESTARTED') return null;
  if (state === 'COMPLETED') return 'completed';
  if (state === 'FORWARDED') return 'dead';
  if (state === 'CANCELLED' || !store.tasks.has(id)) return 'removed';
  return isLive(state) ? 'live' : 'dead';
};

const countsOf = (store: Store, { members }: JoinRecord): JoinCounts => {
  const counts = { live: 0, completed: 0, dead: 0, removed: 0 };
  for (const task of members) {
    const name = countedAs(store, task);
    if (name !== null) counts[name] += 1;
  }
  return counts;
};

const progressOf = (store: Store, join: JoinRecord): JoinProgress => {
  const { members, waitsForDead } = join;
  const everInDlq = members.filter(isInDlq);
  const inDlq = everInDlq.filter(({ id }) => store.tasks.has(id)).length;
  const deletedDead = everInDlq.length - inDlq;
  return { ...countsOf(store, join), inDlq, deletedDead, waitsForDead, needsCompletion: waitsForDead };
};

const close = (store: Store, join: JoinRecord): void => {
  const { id, name } = join;
  const counts = countsOf(store, join);
  const wasForced = isJoinBlocked(progressOf(store, join));
  const task = insert(store, join.finalQueue, join.finalTask, { join: { id, name, counts } });
  join.end = { atMs: store.nowMs, taskId: task.id, counts, wasForced, latestTask: task, keptFromMs: null };
};

const watchFinalTask = (store: Store, end: NonNullable<JoinRecord['end']>): void => {
  end.latestTask = store.tasks.get(end.latestTask.links.restartedAs ?? '') ?? end.latestTask;
  const task = store.find(end.latestTask.id);
  const isInUse = task !== undefined && (isLive(task.state) || isInDlq(task));
  end.keptFromMs = isInUse ? null : (end.keptFromMs ?? store.nowMs);
};

/** Enqueues the final task of each join whose work is done (J2), and follows it to its end (J5). */
export const closeJoins = (store: Store): void => {
  for (const join of store.joins.values())
    if (join.end !== null) watchFinalTask(store, join.end);
    else if (isJoinOver(progressOf(store, join))) close(store, join);
};

const openJoin = (store: Store, queue: QueueRecord, tasks: readonly NewTask[], given: NewJoin) => {
  const { queue: finalName = queue.name, ...finalTask } = given.task;
  const finalQueue = store.queue(finalName);
  checkTasks(store, finalQueue, [finalTask]);
  const repeated = checkTasks(store, queue, tasks).find(({ kind }) => kind !== 'new');
  if (repeated !== undefined)
    throw new Refusal('dedup_conflict', 'A batch with a join takes only new tasks. Nothing was stored.', {
      taskId: repeated.kind === 'known' ? repeated.taskId : undefined,
    });
  checkEnqueue(store, queue, tasks);
  const id = store.nextJoinId();
  store.joins.set(id, {
    id,
    name: given.name ?? null,
    queue,
    waitsForDead: given.waitForDead,
    finalQueue,
    finalTask,
    createdAtMs: store.nowMs,
    members: [],
    end: null,
  });
  return { tasks: tasks.map((task) => enqueue(store, queue, task, { joinId: id })), join: { id } };
};

const toJoin = (store: Store, join: JoinRecord): Join => {
  const { id, name, finalTask, end } = join;
  const progress = end === null ? progressOf(store, join) : undefined;
  return {
    id,
    name,
    queue: join.queue.name,
    state: end === null ? 'open' : 'closed',
    waitForDead: join.waitsForDead,
    counts: end?.counts ?? countsOf(store, join),
    blocked: (progress && isJoinBlocked(progress)) || undefined,
    abandoned: (progress && countAbandoned(progress)) || undefined,
    forced: end?.wasForced === true || undefined,
    finalTask: {
      queue: join.finalQueue.name,
      type: finalTask.type ?? null,
      threadId: finalTask.threadId ?? null,
    },
    createdAt: isoTime(join.createdAtMs),
    closedAt: end === null ? undefined : isoTime(end.atMs),
    taskId: end?.taskId,
  };
};

const isKept = ({ nowMs }: Store, { queue, end }: JoinRecord): boolean =>
  (end?.keptFromMs ?? Infinity) + queue.configuration.retention.completedMs > nowMs;

const joinOf = (store: Store, id: string): JoinRecord => {
  const join = store.joins.get(id);
  if (join === undefined || !isKept(store, join))
    throw new Refusal('join_not_found', `There is no join ${id}.`);
  return join;
};

/** The routes of batches and their joins. */
export const batchHandlers = (store: Store): RouteHandlers => ({
  enqueueBatch: ({ params, body: { tasks, join } }) => {
    const queue = store.queue(params.queue);
    if (join !== undefined) return openJoin(store, queue, tasks, join);
    checkEnqueue(store, queue, tasks);
    return { tasks: tasks.map((task) => enqueue(store, queue, task)) };
  },
  getJoin: ({ params }) => toJoin(store, joinOf(store, params.id)),
  listJoins: ({ query }) => {
    const kept = [...store.joins.values()].filter((join) => isKept(store, join)).reverse();
    return pageOf(
      kept.map((join) => toJoin(store, join)),
      query,
      ['queue', 'state'],
      newestFirst,
    );
  },
  closeJoin: ({ params: { id } }) => {
    const join = joinOf(store, id);
    if (join.end !== null) return toJoin(store, join);
    if (countsOf(store, join).live > 0) throw new Refusal('conflict', `Join ${id} still has live tasks.`);
    close(store, join);
    return toJoin(store, join);
  },
  deleteJoin: ({ params: { id } }) => {
    if (joinOf(store, id).end !== null)
      throw new Refusal('conflict', `Join ${id} is closed: its final task has been enqueued.`);
    store.joins.delete(id);
  },
});
