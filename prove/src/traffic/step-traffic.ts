import { setTimeout as pause } from 'node:timers/promises';
import { pageOf, type TaskSummary, taskSummary } from '@spool/contracts';
import { ApiReader } from './clients.js';
import type { Finding } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { RestCaller } from '../rest-caller.js';
import { type Handler, StepWorkers } from './step-workers.js';

/** Only a handler lets a task die, however often its workers do. */
export const patientQueue = { maxAttempts: 1_000, backoff: { type: 'fixed', initialMs: 0 }, lookahead: 8 };

const shownFindings = 20;
const pollMs = 100;

/** What the traffic of pipelines, joins and expiry has in common: a producer, an operator, workers, and a drain. */
export abstract class StepTraffic {
  readonly rest: RestCaller;
  readonly workers: StepWorkers;
  /** The tasks of its queues after the drain. */
  tasks: readonly TaskSummary[] = [];
  protected readonly reader: ApiReader;
  /** The configuration of each queue, by its name. */
  protected abstract readonly queues: Readonly<Record<string, object>>;
  /** The queue of each worker. */
  protected abstract readonly workerQueues: readonly string[];

  constructor(
    installation: Installation,
    protected readonly random: Random,
  ) {
    this.reader = new ApiReader(installation);
    this.rest = new RestCaller(installation, random.fork());
    this.workers = new StepWorkers(this.rest, random.fork(), (task) => this.handle(task));
  }

  /** The measurements, for the report. */
  abstract get summary(): string;

  async prepare(): Promise<void> {
    for (const [name, configuration] of Object.entries(this.queues))
      await this.reader.putQueue(name, configuration);
  }

  async runWhile(condition: () => boolean): Promise<void> {
    await this.workDuring(async () => {
      for (; condition(); await pause(pollMs)) await Promise.all([this.produce(), this.operate()]);
    });
  }

  /** Works until nothing is left or nothing was handed out for so long, and checks the records. */
  async check(drainMs: number): Promise<Finding[]> {
    const { workers } = this;
    const fromMs = performance.now();
    const quietMs = (): number =>
      performance.now() - Math.max(fromMs, workers.handouts.at(-1)?.receivedAtMs ?? 0);
    workers.isTroubled = false;
    await this.workDuring(async () => {
      for (; quietMs() < drainMs; await pause(pollMs)) {
        await this.operate();
        if (await this.isDrained()) return;
      }
    });
    this.tasks = (
      await Promise.all(Object.keys(this.queues).map((queue) => this.reader.tasks(queue)))
    ).flat();
    const stuck = this.tasks
      .filter(({ state }) => state === 'ENQUEUED' || state === 'IN_PROGRESS')
      .map(({ id, queue, state }) => ({ rule: 'stuck', text: `task ${id} of ${queue} stays ${state}` }));
    return [await this.findViolations(), workers.findings, stuck, this.rest.internalErrors].flatMap(
      (findings) => findings.slice(0, shownFindings),
    );
  }

  /** Enqueues more work, unless enough is open. */
  protected abstract produce(): Promise<void>;
  protected abstract handle(...task: Parameters<Handler>): ReturnType<Handler>;
  /** Whether the workers have received the last task of everything that was begun. */
  protected abstract hasSeenAll(): boolean;
  protected abstract findViolations(): Promise<Finding[]> | Finding[];

  /** Does what an operator must do so that the work ends. */
  protected async operate(): Promise<void> {}

  /** The first page of the tasks of a queue in a state. */
  protected async list(queue: string, state: TaskSummary['state']): Promise<TaskSummary[]> {
    return pageOf(taskSummary).parse(await this.rest.get(`/v1/tasks?queue=${queue}&state=${state}`)).items;
  }

  private async isDrained(): Promise<boolean> {
    const { length } = this.workers.handouts;
    if (!this.hasSeenAll()) return false;
    // A task can go from either state to the other between two reads.
    for (const state of ['ENQUEUED', 'IN_PROGRESS', 'ENQUEUED'] as const)
      for (const queue of Object.keys(this.queues))
        if ((await this.list(queue, state)).length > 0) return false;
    return this.workers.handouts.length === length;
  }

  private async workDuring(conduct: () => Promise<void>): Promise<void> {
    let isOver = false;
    await Promise.all([
      conduct().finally(() => (isOver = true)),
      this.workers.runWhile(this.workerQueues, () => !isOver),
    ]);
  }
}
