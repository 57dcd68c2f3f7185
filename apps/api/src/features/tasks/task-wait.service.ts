import { setTimeout as pause } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { batchesWithin, limits, type routes, type TaskDetail } from '@spool/contracts';
import { Database } from '../../database/database.js';
import { AccessControl } from '../../http/access-control.js';
import type { Call } from '../../http/serves.js';
import { toAttemptResponses, toTaskResponse } from '../../http/task-presenter.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { Shutdown } from '../../shared/shutdown.js';
import { SpoolError } from '../../shared/spool-error.js';
import { markAwaited, readAwaitedMark, readAwaitedOutcome } from '../../store/tasks/awaited-outcomes.js';
import { readVisibleQueues } from '../../store/queues/queues.js';
import { locateTasks } from '../../store/tasks/tasks.js';
import { TasksService } from './tasks.service.js';

const pollEveryMs = 50;
const longestRestMs = 500;
/** The pause after a poll is the poll's duration times this factor, so polling slows down when many callers wait. */
const restPerSearchTime = 4;

interface EndWaiter {
  readonly id: string;
  readonly wake: () => void;
}

/**
 * Tracks the callers on this replica that are waiting for a task to end. They share one polling loop, which runs only
 * while someone is waiting.
 */
@Injectable()
export class EndWaiters {
  private readonly waiters = new Set<EndWaiter>();
  private isSearching = false;

  constructor(
    private readonly database: Database,
    private readonly shutdown: Shutdown,
  ) {
    shutdown.draining.addEventListener('abort', () => {
      for (const { wake } of this.waiters) wake();
    });
  }

  get size(): number {
    return this.waiters.size;
  }

  /** Resolves when the task ends, `waitMs` passes, the caller disconnects, or the replica starts to drain. */
  async wait(id: string, waitMs: number, disconnected: AbortSignal): Promise<void> {
    if (disconnected.aborted || this.shutdown.draining.aborted) return;
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        disconnected.removeEventListener('abort', wake);
        this.waiters.delete(waiter);
        resolve();
      };
      const waiter = { id, wake };
      const timer = setTimeout(wake, waitMs);
      disconnected.addEventListener('abort', wake);
      this.waiters.add(waiter);
      if (!this.isSearching) void this.searchWhileWaiting();
    });
  }

  private async searchWhileWaiting(): Promise<void> {
    this.isSearching = true;
    for (let restMs = pollEveryMs; this.waiters.size > 0;) {
      await pause(restMs);
      const startedAtMs = performance.now();
      try {
        await this.wakeEnded();
        const tookMs = performance.now() - startedAtMs;
        restMs = Math.min(longestRestMs, Math.max(pollEveryMs, restPerSearchTime * tookMs));
      } catch {
        // Ignore the error and poll again later. Each caller reads its task when its wait ends, and gets an error then
        // if the database is still down.
        restMs = longestRestMs;
      }
    }
    this.isSearching = false;
  }

  private async wakeEnded(): Promise<void> {
    for (const batch of batchesWithin([...this.waiters], limits.batchItems, () => 1)) {
      const live = new Set(idsOf(await this.database.read((sql) => locateTasks(sql, idsOf(batch)))));
      for (const { id, wake } of batch) if (!live.has(id)) wake();
    }
  }
}

/** Reads a task, optionally waiting until the task has ended. */
@Injectable()
export class TaskWaitService {
  constructor(
    private readonly database: Database,
    private readonly tasks: TasksService,
    private readonly waiters: EndWaiters,
    private readonly access: AccessControl,
  ) {}

  /**
   * Waits up to `waitMs` for a task to end, and returns the task. Throws `task_not_found` if the task is unknown or is
   * deleted during the wait, and `unauthenticated` if the caller's credentials become invalid during the wait.
   */
  async get(call: Call<typeof routes.getTask>): Promise<TaskDetail> {
    const { id } = call.params;
    const { waitMs = 0 } = call.query;
    if (waitMs === 0) return await this.tasks.get(id, call.caller);
    if (await this.prepareWait(id, call.caller)) await this.waiters.wait(id, waitMs, call.disconnected);
    const caller = await this.access.authenticateAgain(call.request);
    if (caller === null)
      throw new SpoolError(
        'unauthenticated',
        'The API key or session became invalid while the call was waiting.',
      );
    return await this.getEvenIfUnretained(id, caller);
  }

  /**
   * Marks a live task as awaited, so that its outcome can be read even if its queue does not retain ended tasks.
   * Returns false if the task is not live or the caller may not see it.
   */
  private async prepareWait(id: string, caller: Caller): Promise<boolean> {
    const mark = await this.database.read(async (sql) => {
      const found = await readAwaitedMark(sql, id);
      return found !== null && (await readVisibleQueues(sql, [found.queueId], caller)).size > 0
        ? found
        : null;
    });
    if (mark === null) return false;
    if (!mark.isAwaited) await this.database.writeWithoutWaking(async (sql) => markAwaited(sql, [id]));
    return true;
  }

  private async getEvenIfUnretained(id: string, caller: Caller): Promise<TaskDetail> {
    try {
      return await this.tasks.get(id, caller);
    } catch (error) {
      if (!(error instanceof SpoolError) || error.code !== 'task_not_found') throw error;
      const ended = await this.database.read((sql) => readAwaitedOutcome(sql, id));
      if (ended === null || !coversQueue(caller, ended.task.queue)) throw error;
      return { ...toTaskResponse(ended.task, ended.texts), history: toAttemptResponses(ended.task, []) };
    }
  }
}
