import type { Accepted, Command, ItemResult, NewTask } from '@spool/oracle/commands.js';
import { newInstallation, type QueueSettings } from '@spool/oracle/installation.js';
import type { Observation } from '@spool/oracle/invariants.js';
import * as threadEngine from '../src/index.js';
import {
  type EndedRow,
  type Engine,
  realEngine,
  Tables,
  type TaskInsert,
  Transaction,
} from './memory-transaction.js';

type CommandOf<Kind extends Command['kind']> = Extract<Command, { kind: Kind }>;

function enqueue(transaction: Transaction, tasks: readonly NewTask[]): ItemResult[] {
  const inserts = tasks.map((task): TaskInsert => {
    const queue = transaction.tables.queueNamed(task.queue);
    const scope = queue.threadScope === 'queue' ? task.queue : '';
    const thread = task.threadId === null ? null : `${scope}/${task.threadId}`;
    const { maxAttempts = queue.maxAttempts, backoff = queue.backoff, type = null, limitKey = null } = task;
    return { queue: task.queue, thread, type, limitKey, maxAttempts, backoff: { jitter: 0, ...backoff } };
  });
  for (const { thread } of inserts) transaction.lock(thread);
  const times = inserts.map((insert, index) =>
    transaction.arrive(insert, tasks[index]?.scheduledAtMs ?? null),
  );
  const { arrivedIds } = transaction.commit();
  return arrivedIds.map((id, index) => ({ id, status: 'ok', scheduledAtMs: times[index] ?? 0 }));
}

/** Deals the ready tasks that a dequeue takes. All keys have the place 0, as in the main lane. */
function choose({ tables, engine, nowMs }: Transaction, command: CommandOf<'dequeue'>) {
  const ready = [...tables.tasks.values()].flatMap((task) => {
    const { id, limitKey, eligibleAtMs } = task;
    const isReady = task.queue === command.queue && eligibleAtMs !== null && eligibleAtMs <= nowMs;
    return isReady && command.types?.includes(task.type) !== false
      ? [{ task, limitKey, id: String(id), rank: eligibleAtMs }]
      : [];
  });
  const name = JSON.stringify([command.queue, command.types?.toSorted()]);
  const cursor = new Map(tables.cursors.get(name));
  const inOrder = engine
    .dealAll(ready, cursor, () => 0)
    .map((dealt) => {
      const { task } = dealt.task;
      return { dealt, task, lapses: task.lapses, attempt: task.attempt, maxAttempts: task.maxAttempts };
    });
  const { max: wanted, workerId: holder } = command;
  const held = [...tables.tasks.values()].filter(
    ({ token, workerId }) => token !== null && workerId === holder,
  );
  const rooms = new Map([[holder, engine.roomBeside(held)]]);
  const [all = []] = engine.shareOut(inOrder, [{ max: inOrder.length, holder }], rooms);
  const taken = all.slice(0, wanted);
  const started = taken.map(({ dealt }) => dealt);
  engine.advance(cursor, started, 0);
  tables.cursors.set(name, cursor);
  return taken;
}

/** Claims ready tasks without a change of their threads. */
function dequeue(transaction: Transaction, command: CommandOf<'dequeue'>): ItemResult[] {
  const { tables, engine, nowMs } = transaction;
  const queue = tables.queueNamed(command.queue);
  if (queue.paused) return [];
  const taken = choose(transaction, command);
  const lookahead = { ofQueue: queue.lookahead, ofRequest: command.lookahead ?? 0 };
  const tasks = taken.filter(({ task }) => task.thread !== null).length;
  const max = engine.reservationSize(lookahead, { tasks, total: 1_000 });
  const types = command.types === undefined ? undefined : new Set(command.types);
  return taken.map(({ task }): ItemResult => {
    const extendMs = command.keepaliveTimeoutMs ?? queue.keepaliveTimeoutMs;
    const term = { startedAtMs: nowMs, nowMs, extendMs, maxRunMs: queue.maxRunMs };
    const leaseExpiresAtMs = engine.leaseExpiryMs(term);
    const token = tables.insertLease(task, leaseExpiresAtMs, nowMs);
    const others = max === 0 ? [] : tables.othersOf(task).map((other) => tables.toReservable(other));
    const reserved = engine.decideReservation(tables.toReservable(task), others, { max, nowMs, types });
    const reservedIds = reserved.map(({ id }) => Number(id));
    const reservedUntilMs = nowMs + threadEngine.reservationMs;
    tables.updateTask(task.id, {
      leaseTimeoutMs: extendMs,
      reservedIds,
      reservedUntilMs,
      workerId: command.workerId,
    });
    const result: Accepted = {
      id: task.id,
      status: 'ok',
      token,
      attempt: task.attempt + 1,
      leaseExpiresAtMs,
    };
    return reservedIds.length === 0 ? result : { ...result, reservedIds };
  });
}

function keepalive(transaction: Transaction, { items }: CommandOf<'keepalive'>): ItemResult[] {
  const { tables, engine, nowMs } = transaction;
  return items.map((item): ItemResult => {
    const task = transaction.checkLease(item);
    if ('status' in task) return task;
    const { keepaliveTimeoutMs, maxRunMs } = tables.queueNamed(task.queue);
    const extendMs = item.extendMs ?? task.leaseTimeoutMs ?? keepaliveTimeoutMs;
    const startedAtMs = task.leaseStartedAtMs ?? nowMs;
    const leaseExpiresAtMs = engine.leaseExpiryMs({ startedAtMs, nowMs, extendMs, maxRunMs });
    tables.updateTask(task.id, { leaseExpiresAtMs });
    return { id: item.id, status: 'ok', leaseExpiresAtMs };
  });
}

/** Fails the attempts whose leases have lapsed (R7). */
function lapse(transaction: Transaction): ItemResult[] {
  const lapsed = [...transaction.tables.tasks.values()].flatMap(({ id, token, leaseExpiresAtMs }) =>
    token !== null && leaseExpiresAtMs !== null && leaseExpiresAtMs <= transaction.nowMs
      ? [{ id, token, leaseExpiresAtMs }]
      : [],
  );
  lapsed.sort((left, right) => left.leaseExpiresAtMs - right.leaseExpiresAtMs || left.id - right.id);
  return transaction.report(
    lapsed.map((proof) => ({ ...proof, verb: 'fail' })),
    true,
  );
}

/** Restarts dead tasks (R9). Only a request that finds the row dead restarts it. */
function restart(transaction: Transaction, command: CommandOf<'restart'>): ItemResult[] {
  const { tables, engine, nowMs } = transaction;
  const dead = [...new Set(command.ids)].flatMap((id) => {
    const row = tables.ended.get(id);
    return row?.state === 'DEAD' ? [row] : [];
  });
  const firstRunOf = ({ id, task }: EndedRow) => ({ id: String(id), firstToken: task.firstToken });
  dead.sort((left, right) => engine.compareFirstRuns(firstRunOf(left), firstRunOf(right)));
  for (const { task } of dead) {
    transaction.lock(task.thread);
    transaction.arrive(task, engine.scheduleRestart(command.scheduledAtMs ?? null, nowMs));
  }
  const { arrivedIds } = transaction.commit();
  const newIds = new Map(dead.map(({ id }, index) => [id, arrivedIds[index] ?? 0]));
  return command.ids.map((id): ItemResult => {
    const row = tables.ended.get(id);
    const newId = newIds.get(id);
    if (row?.state === 'DEAD' && newId !== undefined) {
      tables.ended.set(id, { ...row, state: 'RESTARTED', replacedBy: newId });
      return { id, status: 'ok', newId };
    }
    if (row?.state !== 'RESTARTED' || row.replacedBy === null)
      return { id, status: 'error', code: 'task_not_found' };
    return { id, status: 'error', code: 'already_restarted', newId: row.replacedBy };
  });
}

/** Deletes tasks in any state (R8). */
function deleteTasks(transaction: Transaction, ids: readonly number[]): ItemResult[] {
  const { tables } = transaction;
  const items = ids.map((id) => ({ id }));
  return transaction.commitItems(items, ({ id }) => {
    const live = tables.tasks.get(id);
    const ended = tables.visibleEnded(id);
    if (live !== undefined) {
      if (live.token !== null) tables.deleteLease(live);
      transaction.end(live, 'DELETED');
    } else if (ended !== undefined) {
      tables.ended.set(id, { ...ended, state: 'DELETED' });
    } else {
      return { id, status: 'error', code: 'task_not_found' };
    }
    return { id, status: 'ok' };
  });
}

/** Gives an ENQUEUED task another time (R3). */
function reschedule(transaction: Transaction, { id, scheduledAtMs }: CommandOf<'reschedule'>): ItemResult[] {
  const { tables } = transaction;
  const task = tables.tasks.get(id);
  if (task === undefined || task.token !== null) {
    const exists = task !== undefined || tables.visibleEnded(id) !== undefined;
    return [{ id, status: 'error', code: exists ? 'task_not_enqueued' : 'task_not_found' }];
  }
  transaction.lock(task.thread);
  transaction.reenqueue(task, task.attempt, scheduledAtMs);
  transaction.commit();
  return [{ id, status: 'ok', scheduledAtMs }];
}

const byId = (left: { id: number }, right: { id: number }): number => left.id - right.id;

/** The engine over rows in memory, which follows the steps of the SQL store. */
export class MemoryStore {
  private constructor(
    private readonly tables: Tables,
    private readonly engine: Engine,
  ) {}

  static withQueues(queues: readonly QueueSettings[], firstId = 1, engine = realEngine): MemoryStore {
    const tables = new Tables();
    tables.queues = newInstallation(queues).queues;
    tables.nextId = firstId;
    return new MemoryStore(tables, engine);
  }

  copy(): MemoryStore {
    return new MemoryStore(this.tables.copy(), this.engine);
  }

  perform(command: Command, nowMs: number): ItemResult[] {
    const transaction = new Transaction(this.tables, this.engine, nowMs);
    switch (command.kind) {
      case 'enqueue':
        return enqueue(transaction, command.tasks);
      case 'dequeue':
        return dequeue(transaction, command);
      case 'complete':
        return transaction.report(command.items.map((item) => ({ ...item, verb: 'complete' })));
      case 'fail':
        return transaction.report(command.items.map((item) => ({ ...item, verb: 'fail' })));
      case 'release':
      case 'undo':
        return transaction.report(command.items.map((item) => ({ ...item, verb: 'release' })));
      case 'report':
        return transaction.report(command.items);
      case 'keepalive':
        return keepalive(transaction, command);
      case 'lapse':
        return lapse(transaction);
      case 'delete':
        return deleteTasks(transaction, command.ids);
      case 'reschedule':
        return reschedule(transaction, command);
      case 'restart':
        return restart(transaction, command);
      case 'delete-dead':
      case 'revert':
      case 'prune':
        throw new Error(`The engine decides nothing about ${command.kind}.`);
      case 'open-join':
      case 'close-join':
      case 'delete-join':
      case 'expire':
      case 'retry-now':
        throw new Error(`The prover compares ${command.kind} with the oracle, through the service.`);
      case 'pause':
      case 'resume': {
        const paused = command.kind === 'pause';
        this.tables.queues = this.tables.queues.map((queue) =>
          queue.name === command.queue ? { ...queue, paused } : queue,
        );
        return [];
      }
    }
  }

  /** The phase of every ENQUEUED task, as `id phase`. */
  phases(nowMs: number): string[] {
    const enqueued = [...this.tables.tasks.values()].filter(({ token }) => token === null);
    return enqueued.sort(byId).map(({ id, queue, eligibleAtMs, attempt }) => {
      const isQueuePaused = this.tables.queueNamed(queue).paused;
      return `${id} ${this.engine.phaseOf({ isQueuePaused, eligibleAtMs, attempt, nowMs })}`;
    });
  }

  /** The visible state. Its rows have further columns, which no comparison reads. */
  observe(): Observation {
    const { queues, tasks, threads, ended } = this.tables;
    return {
      pausedQueues: queues.filter((queue) => queue.paused).map((queue) => queue.name),
      live: [...tasks.values()].sort(byId),
      threads: [...threads.values()].sort((left, right) => (left.thread < right.thread ? -1 : 1)),
      ended: [...ended.values()].sort(byId),
    };
  }
}
