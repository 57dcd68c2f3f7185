import type { Call } from '@spool/test-bed/caller.js';
import { lapseAtOnce } from '@spool/test-bed/support/eventually.js';
import { workOff } from '@spool/test-bed/support/operation-calls.js';
import { freshName } from '@spool/test-bed/support/spool.js';
import { leasesOf, TaskCalls, type TaskLease } from '@spool/test-bed/support/task-calls.js';
import type { Database } from '../../src/database/database.js';

/** A replica for an operation. */
export interface Via {
  readonly call: Call;
  /** Runs one sweep; returns the number of expired leases. */
  readonly expire: () => Promise<number>;
}

/** A thread of A and B and a task C without a thread. */
export interface Scene {
  readonly queue: string;
  /** Its thread, and the suffix of its types: `A-scene-17`. */
  readonly mark: string;
  readonly ids: Readonly<Record<'A' | 'B' | 'C', string>>;
  /** The leases of A and C, where the operation begins with them. */
  readonly held: readonly TaskLease[];
}

/** An operation that changes tasks in one transaction, which a test interrupts at each statement. */
export interface Operation {
  readonly name: string;
  /** The state of A and C at its beginning. */
  readonly begins: 'enqueued' | 'in progress' | 'lapsed' | 'dead';
  /** Whether its queue forwards dead tasks. */
  readonly forwards?: true;
  /** Whether a repetition claims further tasks. */
  readonly takesMoreWhenRepeated?: true;
  /** Runs it; returns the parts of the response that do not vary from run to run. */
  act(via: Via, scene: Scene): Promise<string>;
}

const error = { type: 'Broken', message: 'The receiver returned 503' };
const longAgo = '2001-01-01T00:00:00.000Z';

interface Result {
  readonly status: string;
  readonly code?: string | undefined;
  readonly outcome?: string | undefined;
}

const reportOf = async (results: Promise<readonly Result[]> | readonly Result[]): Promise<string> =>
  (await results).map(({ status, code, outcome }) => [code ?? status, outcome].join(' ').trim()).join(', ');

const enqueue: Operation = {
  name: 'enqueue',
  begins: 'enqueued',
  act: async ({ call }, { queue, mark }) => {
    const displacing = { type: `D-${mark}`, threadId: mark, scheduledAt: longAgo, dedupKey: `D-${mark}` };
    const free = { type: `E-${mark}`, dedupKey: `E-${mark}` };
    const tasks = await new TaskCalls(call).enqueueBatch(queue, [displacing, free]);
    return tasks.map(({ state }) => state).join(', ');
  },
};

const enqueueWithoutKeys: Operation = {
  name: 'enqueue without keys',
  begins: 'enqueued',
  takesMoreWhenRepeated: true,
  act: async ({ call }, { queue, mark }) => {
    const displacing = { type: `D-${mark}`, threadId: mark, scheduledAt: longAgo };
    const tasks = await new TaskCalls(call).enqueueBatch(queue, [displacing, { type: `E-${mark}` }]);
    return tasks.map(({ state }) => state).join(', ');
  },
};

const dequeue: Operation = {
  name: 'dequeue',
  begins: 'enqueued',
  takesMoreWhenRepeated: true,
  act: async ({ call }, { queue }) => {
    const calls = new TaskCalls(call);
    const taken = await calls.dequeue(queue, { max: 2 });
    const extended = await reportOf(calls.keepalive(taken));
    return `${taken.map(({ type, attempt }) => `${type?.charAt(0)} ${attempt}`).join(', ')}: ${extended}`;
  },
};

const exchange: Operation = {
  name: 'exchange',
  begins: 'in progress',
  takesMoreWhenRepeated: true,
  act: async ({ call }, { queue, held }) => {
    const request = { complete: leasesOf(held), dequeue: { workerId: 'worker-1', max: 1 } };
    const { complete: settled, tasks } = await new TaskCalls(call).exchange(queue, request);
    const extended = await reportOf(new TaskCalls(call).keepalive(tasks));
    return `${await reportOf(settled)}; ${tasks.map(({ type }) => type?.charAt(0)).join()}: ${extended}`;
  },
};

const reschedule: Operation = {
  name: 'reschedule',
  begins: 'enqueued',
  act: async ({ call }, { ids }) => {
    const { status } = await call('PATCH', `/v1/tasks/${ids.B}`, { scheduledAt: longAgo });
    if (status >= 500) throw new Error(String(status));
    return String(status);
  },
};

/** Every operation that changes tasks. */
export const operations: readonly Operation[] = [
  enqueue,
  enqueueWithoutKeys,
  dequeue,
  exchange,
  reschedule,
  {
    name: 'keepalive',
    begins: 'in progress',
    act: ({ call }, { held }) => reportOf(new TaskCalls(call).keepalive(held)),
  },
  {
    name: 'complete',
    begins: 'in progress',
    act: ({ call }, { held }) => reportOf(new TaskCalls(call).complete(held)),
  },
  {
    name: 'fail with attempts left',
    begins: 'in progress',
    act: ({ call }, { held }) => reportOf(new TaskCalls(call).fail(held, { error, retryAfterMs: 0 })),
  },
  {
    name: 'fail for good',
    begins: 'in progress',
    act: ({ call }, { held }) => reportOf(new TaskCalls(call).fail(held, { error, retryable: false })),
  },
  {
    name: 'fail and forward',
    begins: 'in progress',
    forwards: true,
    act: ({ call }, { held }) => reportOf(new TaskCalls(call).fail(held, { error, retryable: false })),
  },
  {
    name: 'release',
    begins: 'in progress',
    act: ({ call }, { held }) => reportOf(new TaskCalls(call).release(held)),
  },
  {
    name: 'delete',
    begins: 'in progress',
    act: ({ call }, { ids }) => reportOf(new TaskCalls(call).delete([ids.A, ids.C])),
  },
  {
    name: 'delete of dead tasks',
    begins: 'dead',
    act: ({ call }, { ids }) => reportOf(new TaskCalls(call).deleteDead([ids.A, ids.C])),
  },
  {
    name: 'restart',
    begins: 'dead',
    act: ({ call }, { ids }) => reportOf(new TaskCalls(call).restart({ ids: [ids.A, ids.C] })),
  },
  { name: 'expire', begins: 'lapsed', act: async ({ expire }) => `${await expire()} expired` },
];

const longAgoMs = Date.parse('2026-01-01T00:00:00.000Z');
const sceneEveryMs = 60_000;
const mostAtOnce = 500;
const names = ['A', 'B', 'C'] as const;

const everywhere = `
  SELECT t.id, t.queue_id, t.type, t.attempt,
    CONCAT(IF(t.ready_at IS NULL, 'not offered', 'offered'), ' and ', IF(l.slot IS NULL, 'not held', 'held')) AS place
  FROM tasks t LEFT JOIN leases l ON l.task_id = t.id
  UNION ALL SELECT id, queue_id, type, attempt, CONCAT('dead of ', COALESCE(error_type, 'no type')) FROM dead_tasks
  UNION ALL SELECT id, queue_id, type, attempt, CONCAT('finished as ', state) FROM finished_tasks`;
const selectPicture = `
  SELECT SUBSTR(e.type, 1, 1) AS name, IF(q.name = ?, 'its queue', 'the target') AS queue, e.attempt, e.place,
    (SELECT COUNT(*) FROM failed_attempts f WHERE f.task_id = e.id) AS failures
  FROM (${everywhere}) e JOIN queues q ON q.id = e.queue_id WHERE e.type IN (?)`;
const selectThread = `
  SELECT h.size, t.type FROM threads h LEFT JOIN tasks t ON t.id = h.front_task_id WHERE h.thread_id = ?`;

interface PictureRow {
  readonly name: Buffer;
  readonly queue: string;
  readonly attempt: number;
  readonly place: string;
  readonly failures: number | string;
}

/** Scenes for one operation in its own queue, and their state in the tables. */
export class InterruptionStage {
  private scenes = 0;

  private constructor(
    private readonly database: Database,
    private readonly calls: TaskCalls,
    private readonly operation: Operation,
    readonly queues: readonly [queue: string, target: string],
  ) {}

  /** Creates the queue of the operation, and one to forward to. */
  static async build(
    database: Database,
    calls: TaskCalls,
    operation: Operation,
    name: string,
  ): Promise<InterruptionStage> {
    const target = `${name}-target`;
    await calls.putQueue(target);
    await calls.putQueue(name, {
      backoff: { type: 'fixed', initialMs: 0 },
      keepaliveTimeoutMs: 3_600_000,
      deadLetter: operation.forwards === true ? { mode: 'forward', queue: target } : {},
    });
    return new InterruptionStage(database, calls, operation, [name, target]);
  }

  /** Creates scenes in the state in which the operation begins, each with earlier tasks than the next. */
  async set(count: number): Promise<readonly Scene[]> {
    const [queue] = this.queues;
    const marks = Array.from({ length: count }, () => freshName('scene'));
    const tasks = marks.flatMap((mark, index) =>
      names.map((name) => ({
        type: `${name}-${mark}`,
        ...(name === 'C' ? {} : { threadId: mark }),
        scheduledAt: new Date(longAgoMs + (this.scenes + index) * sceneEveryMs).toISOString(),
      })),
    );
    this.scenes += count;
    const enqueued = await this.calls.enqueueBatch(queue, tasks);
    const idOf = new Map(enqueued.map(({ type, id }) => [type, id]));
    const held = await this.claimStartingTasks();
    return marks.map((mark) => {
      const ids = {
        A: idOf.get(`A-${mark}`) ?? '',
        B: idOf.get(`B-${mark}`) ?? '',
        C: idOf.get(`C-${mark}`) ?? '',
      };
      const ofScene = held.filter(({ id }) => id === ids.A || id === ids.C);
      return { queue, mark, ids, held: ofScene };
    });
  }

  /** Prepares a scene right before the operation. */
  async begin({ ids }: Scene): Promise<void> {
    if (this.operation.begins === 'lapsed') await lapseAtOnce({ database: this.database }, [ids.A, ids.C]);
  }

  /** The rows of a scene without ids and times. */
  async pictureOf({ mark, queue }: Scene): Promise<readonly string[]> {
    const types = ['A', 'B', 'C', 'D', 'E'].map((name) => `${name}-${mark}`);
    return await this.database.read(async (sql) => {
      const rows = await sql.rows<PictureRow>(selectPicture, [queue, types]);
      const [line] = await sql.rows<{ size: number; type: Buffer | null }>(selectThread, [mark]);
      const front =
        line === undefined
          ? 'no thread'
          : `thread of ${line.size}, front ${line.type?.toString('utf8', 0, 1)}`;
      return [...rows.map(sentenceOf).toSorted(), front];
    });
  }

  /** Completes everything after one sweep; returns the tasks that are still live. */
  async drain(sweep: () => Promise<unknown>): Promise<string[]> {
    const [queue, target] = this.queues;
    const live = await this.calls.tasks({ queue, state: 'IN_PROGRESS', limit: '200' });
    if (live.length > 0)
      await lapseAtOnce(
        { database: this.database },
        live.map(({ id }) => id),
      );
    await sweep();
    for (const name of [queue, target]) await workOff(this.calls, name);
    const left = await Promise.all(
      ['ENQUEUED', 'IN_PROGRESS'].flatMap((state) =>
        [queue, target].map((name) => this.calls.tasks({ queue: name, state })),
      ),
    );
    return left.flat().map(({ id, state, type }) => `${type} ${state} ${id}`);
  }

  /** Claims the scenes' tasks, and heads of earlier scenes. */
  private async claimStartingTasks() {
    const [queue] = this.queues;
    if (this.operation.begins === 'enqueued') return [];
    const held = await this.calls.dequeue(queue, { max: mostAtOnce });
    if (this.operation.begins === 'dead') await this.calls.fail(held, { retryable: false });
    return held;
  }
}

const sentenceOf = ({ name, queue, attempt, place, failures }: PictureRow): string =>
  `${name.toString()} in ${queue} is ${place}, at attempt ${attempt}, with ${failures} failures`;
