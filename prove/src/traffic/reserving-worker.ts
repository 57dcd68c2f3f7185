import { setTimeout as pause } from 'node:timers/promises';
import type { HandlerRun, ReservationHistory, WorkedLease } from '../checker/reservation-checks.js';
import type { RecordingClient } from './clients.js';
import { type ClaimedTask, type Item, nowMs } from '../history.js';
import type { Random } from '../random.js';

/** A4. */
const freshMs = 100;
const maxSettleTries = 20;

/** The records that all workers of a stage add to. */
export interface WorkerRecords {
  readonly leases: WorkedLease[];
  readonly skips: ReservationHistory['skips'][number][];
}

/** Sends a command that concerns the reservation of a task, and calls `meanwhile` while it is in effect. */
export type Interference = (task: ClaimedTask, meanwhile: () => Promise<void>) => Promise<void>;

/** The state of a worker within a lease. */
interface Progress {
  readonly lease: WorkedLease;
  /** The items that no response has acknowledged. */
  unsettled: Item[];
  readonly sentIds: Set<number>;
  startableIds: readonly number[];
  confirmedAtMs: number;
}

/** A worker that keeps to A4. When it is troubled it also fails, loses responses, sends wrong reports and crashes. */
export class ReservingWorker {
  isTroubled = true;
  private dequeues = 0;

  constructor(
    private readonly client: RecordingClient,
    private readonly random: Random,
    private readonly records: WorkerRecords,
    private readonly interfere: Interference,
  ) {}

  /** Takes a lease and works it off. Returns whether it got one. */
  async work(queue: string): Promise<boolean> {
    this.dequeues += 1;
    const workerId = `${this.client.name}-${this.dequeues}`;
    const lookahead = this.random.pick([0, 2, 6, 250, 250]) ?? 0;
    const { response, endedAtMs } = await this.client.dequeue(queue, {
      max: 1,
      waitMs: 100,
      workerId,
      lookahead,
    });
    const [task] = response?.claimed ?? [];
    if (task === undefined) return false;
    await this.runLease(workerId, task, endedAtMs);
    return true;
  }

  private async runLease(workerId: string, task: ClaimedTask, receivedAtMs: number): Promise<void> {
    const { token, queue, leaseExpiresAtMs: expiresAtMs, reservation = [] } = task;
    const start = { runs: [], namedIds: [task.id], hasHandedBack: false, finishedAtMs: null };
    const lease: WorkedLease = { workerId, task, receivedAtMs, expiresAtMs, ...start };
    this.records.leases.push(lease);
    const startableIds = reservation.map(({ id }) => id);
    const progress: Progress = {
      lease,
      unsettled: [],
      sentIds: new Set(),
      startableIds,
      confirmedAtMs: receivedAtMs,
    };
    for (const { id } of [task, ...reservation]) {
      const isFresh = progress.startableIds.includes(id) && nowMs() - progress.confirmedAtMs < freshMs;
      if (id !== task.id && !isFresh) break;
      const run: HandlerRun = { id, startedAtMs: nowMs(), hasSucceeded: false };
      lease.runs.push(run);
      // On a busy machine, commands at random times rarely take effect before a report.
      if (id === task.id && reservation.length > 0 && this.suffers(25))
        await this.interfere(task, () => this.reportRunning(progress, id));
      else if (this.random.happens(35)) await this.reportRunning(progress, id);
      await pause(this.random.happens(10) ? this.random.between(20, 80) : 1);
      if (reservation.length > 0 && this.suffers(3)) return;
      if (this.suffers(6)) {
        progress.unsettled.push({ verb: 'fail', id, token, retryable: true });
        break;
      }
      run.hasSucceeded = true;
      progress.unsettled.push({ verb: 'complete', id, token });
    }
    lease.finishedAtMs = nowMs();
    if (this.suffers(50)) await this.skipOne(progress);
    for (let tries = 0; tries < maxSettleTries; tries += 1) {
      const { status } = await this.client.exchange(queue, progress.unsettled, null);
      if (status === 'answered' && !this.suffers(5)) return;
    }
  }

  private suffers(percent: number): boolean {
    return this.isTroubled && this.random.happens(percent);
  }

  private async reportRunning(progress: Progress, id: number): Promise<void> {
    const { lease, unsettled, sentIds } = progress;
    const { queue, token } = lease.task;
    const handBack = this.random.happens(5);
    lease.namedIds.push(id);
    for (const item of unsettled) sentIds.add(item.id);
    const entry = await this.client.exchange(
      queue,
      [...unsettled, { verb: 'running', id, token, handBack }],
      null,
    );
    const result = entry.response?.results.at(-1);
    lease.expiresAtMs = result?.leaseExpiresAtMs ?? lease.expiresAtMs;
    if (result !== undefined && !this.suffers(10)) {
      if (result.status === 'ok') progress.unsettled = [];
      progress.startableIds = result.reservedIds ?? [];
      progress.confirmedAtMs = entry.startedAtMs;
    }
    if (handBack) {
      lease.hasHandedBack = true;
      progress.startableIds = [];
    }
  }

  /** Sends the report without its last item but one, which the service must refuse (A3). */
  private async skipOne({ lease, unsettled, sentIds }: Progress): Promise<void> {
    const skipped = unsettled.at(-2);
    if (skipped === undefined || sentIds.has(skipped.id)) return;
    const entry = await this.client.exchange(lease.task.queue, unsettled.toSpliced(-2, 1), null);
    this.records.skips.push({ skippedId: skipped.id, lastId: unsettled.at(-1)?.id, entry });
  }
}
