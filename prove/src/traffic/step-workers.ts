import { setTimeout as pause } from 'node:timers/promises';
import { dequeueResponse, exchangeResponse, type LeasedTask } from '@spool/contracts';
import type { Finding } from '../history.js';
import type { Random } from '../random.js';
import type { RestCaller } from '../rest-caller.js';

export const leaseMs = 1_000;
/** A stalled worker reports at about the time of the lapse, or after it. */
const stallMs = [leaseMs - 100, leaseMs + 700] as const;
const lookahead = 8;

/** A task as a worker received it. */
export interface Handout {
  readonly task: Omit<LeasedTask, 'reservation'>;
  readonly isReserved: boolean;
  /** When its dequeue was sent and answered, by `performance.now()`. */
  readonly askedAtMs: number;
  readonly receivedAtMs: number;
}

/** A handler completes its task with these follow-ups, fails the attempt, or lets the task die. */
export type Handler = (task: Handout['task']) => readonly object[] | 'fails' | 'dies';

interface Completion {
  readonly id: string;
  readonly leaseToken: string;
  readonly followUps?: readonly object[];
}

interface Report {
  readonly complete: Completion[];
  readonly fail: object[];
}

/** Its thread must not stay behind either (R10). */
const strayFollowUp = { queue: 'no-such-queue', threadId: 'stray', payload: null };

/** Workers that fail attempts, stall beyond their leases, repeat reports, and die before or during a report. */
export class StepWorkers {
  readonly handouts: Handout[] = [];
  /** The ids that accepted completions returned, by the id of the origin. */
  readonly followUpIds = new Map<string, readonly string[]>();
  readonly findings: Finding[] = [];
  readonly troubles = { deaths: 0, stalls: 0, refusals: 0 };
  /** While it is false, the workers cause no trouble. */
  isTroubled = true;
  private readonly stalled: Promise<unknown>[] = [];

  constructor(
    private readonly rest: RestCaller,
    private readonly random: Random,
    private readonly handle: Handler,
  ) {}

  /** Runs a worker for each entry of `queues`. */
  async runWhile(queues: readonly string[], condition: () => boolean): Promise<void> {
    await Promise.all(
      queues.map(async (queue, index) => {
        while (condition()) await this.work(queue, `${queue}-${index}`);
      }),
    );
    await Promise.all(this.stalled);
  }

  private happens(percent: number): boolean {
    return this.isTroubled && this.random.happens(percent);
  }

  private async work(queue: string, workerId: string): Promise<void> {
    const askedAtMs = performance.now();
    const max = this.random.between(1, 30);
    const request = { workerId, max, waitMs: 300, keepaliveTimeoutMs: leaseMs, lookahead };
    const body = await this.rest.post(`/v1/queues/${queue}/dequeue`, request);
    if (body === undefined) return;
    const receivedAtMs = performance.now();
    const lines = dequeueResponse
      .parse(body)
      .tasks.map(({ reservation = [], ...task }) => [task, ...reservation]);
    if (lines.length === 0) return;
    for (const line of lines)
      this.handouts.push(
        ...line.map((task, place) => ({ task, isReserved: place > 0, askedAtMs, receivedAtMs })),
      );
    const report = this.run(lines);
    const fate = this.happens(9) ? this.random.pick(['dies', 'hangs-up', 'stalls']) : 'reports';
    if (fate === 'dies') {
      this.troubles.deaths += 1;
    } else if (fate === 'hangs-up') {
      this.troubles.deaths += 1;
      await this.rest.post(`/v1/queues/${queue}/exchange`, report, { timeoutMs: this.random.between(1, 30) });
    } else if (fate === 'stalls') {
      this.troubles.stalls += 1;
      const late = pause(this.random.between(...stallMs)).then(() => this.send(queue, report));
      this.stalled.push(
        late.catch((error: unknown) => void this.findings.push({ rule: 'error', text: String(error) })),
      );
    } else {
      if (this.happens(10)) await this.sendWithStray(queue, report);
      await Promise.all([this.send(queue, report), this.happens(10) && this.send(queue, report)]);
    }
  }

  private run(lines: readonly (readonly Handout['task'][])[]): Report {
    const report: Report = { complete: [], fail: [] };
    for (const line of lines)
      for (const task of line) {
        const lease = { id: task.id, leaseToken: task.leaseToken };
        const outcome = this.happens(3) ? 'fails' : this.handle(task);
        if (typeof outcome === 'string') {
          report.fail.push({ ...lease, retryable: outcome === 'fails', error: { message: 'On purpose.' } });
          break;
        }
        report.complete.push(outcome.length === 0 ? lease : { ...lease, followUps: outcome });
      }
    return report;
  }

  /** F3: one completion has a follow-up for an unknown queue behind its own. */
  private async sendWithStray(queue: string, { complete, fail }: Report): Promise<void> {
    const chosen = this.random.pick(complete);
    if (chosen === undefined) return;
    const spoilt = { ...chosen, followUps: [...(chosen.followUps ?? []), strayFollowUp] };
    const results = await this.send(queue, {
      complete: complete.with(complete.indexOf(chosen), spoilt),
      fail,
    });
    const result = results.find(({ id }) => id === chosen.id);
    if (result?.status === 'ok')
      this.findings.push({ rule: 'F3', text: `task ${chosen.id} completed with a follow-up for no queue` });
    else if (result?.code === 'queue_not_found') this.troubles.refusals += 1;
  }

  private async send(queue: string, report: Report) {
    const { complete } = exchangeResponse.parse(
      await this.rest.insist(`/v1/queues/${queue}/exchange`, report),
    );
    for (const result of complete) {
      if (result.status !== 'ok') continue;
      if (this.followUpIds.has(result.id))
        this.findings.push({ rule: 'F1', text: `two completions of task ${result.id} were accepted` });
      this.followUpIds.set(result.id, result.followUpIds ?? []);
    }
    return complete;
  }
}
