import type { Sql } from '../../database/pipelined-session.js';
import { type QueueNow, readQueuesNow } from '../../store/queues.js';
import type { ReadyTask } from '../../store/ready-index.js';
import {
  type LockedStep,
  lockReadyOfQueues,
  type LockStep,
  lockSteps,
  type ReadyIds,
  type Searched,
  type SearchStep,
  searchSteps,
} from '../../store/ready-steps.js';

/** The result of a step, and its queue as it was after the step; null if the queue was gone. */
type WithQueue<Result> = readonly [Result, QueueNow | null];

interface Asked<Step, Result> {
  readonly step: Step;
  readonly resolve: (result: WithQueue<Result>) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * Lets walks along the ready indexes of several queues take their steps together. Each walk asks for one step at a time.
 * When the last has asked, one packet takes all steps, with a statement for each kind of step.
 */
export class StepRounds {
  private readonly locking: Asked<LockStep, LockedStep>[] = [];
  private readonly searching: Asked<SearchStep, Searched>[] = [];
  private readonly lockingIds: Asked<ReadyIds, ReadyTask[]>[] = [];

  constructor(
    readonly sql: Sql,
    private walks: number,
  ) {}

  lock(step: LockStep): Promise<WithQueue<LockedStep>> {
    return this.ask(this.locking, step);
  }

  search(step: SearchStep): Promise<WithQueue<Searched>> {
    return this.ask(this.searching, step);
  }

  lockIds(step: ReadyIds): Promise<WithQueue<ReadyTask[]>> {
    return this.ask(this.lockingIds, step);
  }

  /** Each walk has to call this once it asks for no more steps. */
  endWalk(): void {
    this.walks -= 1;
    this.sendIfComplete();
  }

  private ask<Step, Result>(list: Asked<Step, Result>[], step: Step): Promise<WithQueue<Result>> {
    return new Promise((resolve, reject) => {
      list.push({ step, resolve, reject });
      this.sendIfComplete();
    });
  }

  private sendIfComplete(): void {
    const all = this.locking.length + this.searching.length + this.lockingIds.length;
    if (all > 0 && all === this.walks) void this.send();
  }

  private async send(): Promise<void> {
    const { sql } = this;
    const [locking, searching, lockingIds] = [
      this.locking.splice(0),
      this.searching.splice(0),
      this.lockingIds.splice(0),
    ];
    const all = [...locking, ...searching, ...lockingIds];
    try {
      const [locked, searched, lockedIds, { queues, nowMs }] = await Promise.all([
        lockSteps(sql, stepsOf(locking)),
        searchSteps(sql, stepsOf(searching)),
        lockReadyOfQueues(sql, stepsOf(lockingIds)),
        readQueuesNow(
          sql,
          all.map(({ step }) => step.queueId),
        ),
      ]);
      const respond = <Result>(
        asked: readonly Asked<{ readonly queueId: number }, Result>[],
        results: readonly Result[],
      ): void => {
        for (const [index, result] of results.entries()) {
          const queue = queues.get(asked[index]?.step.queueId ?? 0);
          asked[index]?.resolve([result, queue === undefined ? null : { queue, nowMs }]);
        }
      };
      respond(locking, locked);
      respond(searching, searched);
      respond(lockingIds, lockedIds);
    } catch (error) {
      for (const { reject } of all) reject(error);
    }
  }
}

const stepsOf = <Step>(asked: readonly { readonly step: Step }[]): Step[] => asked.map(({ step }) => step);
