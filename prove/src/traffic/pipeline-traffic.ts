import { z } from 'zod';
import { checkPipelines } from '../checker/pipeline-checks.js';
import type { Finding } from '../history.js';
import { patientQueue, StepTraffic } from './step-traffic.js';
import type { Handout } from './step-workers.js';

const position = z.object({ pipeline: z.int(), step: z.int() });
const batchSize = 25;
const maxOpen = 300;
const threads = 80;

/** The second step stays in the thread of the first, the third has no thread, and the last is in another thread. */
const steps = [
  (pipeline: number) => ({ threadId: `order-${pipeline % threads}` }),
  (pipeline: number) => ({ threadId: `order-${pipeline % threads}` }),
  () => ({ queue: 'receipts' }),
  (pipeline: number) => ({ queue: 'orders', threadId: `order-${(pipeline * 7 + 1) % threads}` }),
];

const taskOf = (pipeline: number, step: number): object => ({
  ...steps[step]?.(pipeline),
  payload: { pipeline, step },
});

/** Pipelines in which each step enqueues the next as a follow-up, without a `dedupKey` (F1 to F3). */
export class PipelineTraffic extends StepTraffic {
  begun = 0;
  protected readonly queues = { orders: patientQueue, receipts: patientQueue };
  protected readonly workerQueues = ['orders', 'orders', 'orders', 'receipts'];
  private readonly atLastStep = new Set<number>();

  get summary(): string {
    const { deaths, stalls, refusals } = this.workers.troubles;
    return (
      `${this.begun} pipelines of ${steps.length} steps took ${this.workers.handouts.length} runs. ` +
      `Their workers died ${deaths} times and stalled ${stalls} times, and ${refusals} completions were refused.`
    );
  }

  protected async produce(): Promise<void> {
    const { begun } = this;
    if (begun - this.atLastStep.size >= maxOpen) return;
    const tasks = Array.from({ length: batchSize }, (_, index) => taskOf(begun + index, 0));
    await this.rest.insist(
      '/v1/queues/orders/tasks/batch',
      { tasks },
      { idempotencyKey: `pipelines-${begun}` },
    );
    this.begun += batchSize;
  }

  protected handle({ payload }: Handout['task']): object[] {
    const { pipeline, step } = position.parse(payload);
    if (step + 1 < steps.length) return [taskOf(pipeline, step + 1)];
    this.atLastStep.add(pipeline);
    return [];
  }

  protected hasSeenAll(): boolean {
    return this.atLastStep.size === this.begun;
  }

  protected findViolations(): Finding[] {
    const { handouts, followUpIds } = this.workers;
    const seen = handouts.map(({ task: { id, followsFrom, payload } }) => ({
      id,
      followsFrom,
      ...position.parse(payload),
    }));
    const findings = checkPipelines({ pipelines: this.begun, steps: steps.length, seen, followUpIds });
    const wanted = this.begun * steps.length;
    if (this.tasks.length !== wanted)
      findings.push({
        rule: 'F1',
        text: `the pipelines have ${this.tasks.length} tasks instead of ${wanted}`,
      });
    return findings;
  }
}
