import { Controller, type OnApplicationShutdown } from '@nestjs/common';
import { dequeueId, dequeueIdHeader, routes } from '@spool/contracts';
import type { ClaimedTask } from '../../core/claim/lease-tasks.js';
import { TaskTransactions } from '../../core/transaction/task-transactions.js';
import { AccessControl } from '../../http/access-control.js';
import { type Call, type ResponseOf, Serves } from '../../http/serves.js';
import {
  type DequeueCall,
  onlyResult,
  toLeasedTaskResponse,
  toRunningResponse,
} from '../../http/task-presenter.js';
import { validationFailed } from '../../shared/spool-error.js';
import { type Claimant, DequeueService } from './dequeue.service.js';
import { ExchangeService } from './exchange.service.js';
import { KeepaliveService } from './keepalive.service.js';
import { LeaseCheckService } from './lease-check.service.js';
import { leaseTermsOf } from './lease-terms.js';
import { dequeueDigestOf, NamedDequeues } from './named-dequeues.js';
import { asksForQueueTimeout } from './queue-timeout.js';
import { SettleService } from './settle.service.js';
import { TakeBackService } from './take-back.service.js';

/** The routes that extend, check and end leases. */
@Controller()
export class LeasesController {
  constructor(
    private readonly keepalives: KeepaliveService,
    private readonly checks: LeaseCheckService,
    private readonly settling: SettleService,
    private readonly takeBacks: TakeBackService,
  ) {}

  @Serves(routes.keepaliveTasks)
  async keepaliveTasks({ body, audit }: Call<typeof routes.keepaliveTasks>) {
    return { results: await this.keepalives.keepalive(body.items, audit) };
  }

  @Serves(routes.checkLeases)
  async checkLeases({ body, caller }: Call<typeof routes.checkLeases>) {
    return { lost: await this.checks.findLost(body, caller) };
  }

  @Serves(routes.completeTasks)
  async completeTasks({ body, audit }: Call<typeof routes.completeTasks>) {
    return { results: await this.settling.complete(body.items, audit) };
  }

  @Serves(routes.failTasks)
  async failTasks({ body, audit }: Call<typeof routes.failTasks>) {
    return { results: await this.settling.fail(body.items, audit) };
  }

  @Serves(routes.releaseTasks)
  async releaseTasks({ body, audit }: Call<typeof routes.releaseTasks>) {
    return { results: await this.settling.release(body.items, audit) };
  }

  @Serves(routes.takeBackTasks)
  async takeBackTasks({ body, audit }: Call<typeof routes.takeBackTasks>) {
    return { results: await this.takeBacks.takeBack(body, audit) };
  }

  @Serves(routes.takeBackTask)
  async takeBackTask({ params, body, audit }: Call<typeof routes.takeBackTask>) {
    const { leaseStartedAt, ...options } = body;
    const batch = { items: [{ ...params, leaseStartedAt }], ...options };
    return onlyResult(await this.takeBacks.takeBack(batch, audit, onlyResult));
  }

  @Serves(routes.keepaliveTask)
  async keepaliveTask({ params, body, audit }: Call<typeof routes.keepaliveTask>) {
    return onlyResult(await this.keepalives.keepalive([{ ...body, ...params }], audit));
  }

  @Serves(routes.completeTask)
  async completeTask({ params, body, audit }: Call<typeof routes.completeTask>) {
    return onlyResult(await this.settling.complete([{ ...body, ...params }], audit));
  }

  @Serves(routes.failTask)
  async failTask({ params, body, audit }: Call<typeof routes.failTask>) {
    return onlyResult(await this.settling.fail([{ ...body, ...params }], audit));
  }

  @Serves(routes.releaseTask)
  async releaseTask({ params, body, audit }: Call<typeof routes.releaseTask>) {
    return onlyResult(await this.settling.release([{ ...body, ...params }], audit));
  }
}

type ClaimingCall = Pick<
  Call<typeof routes.dequeue>,
  'params' | 'headers' | 'audit' | 'disconnected' | 'request'
>;

const toResponses = (tasks: readonly ClaimedTask[], dequeue: DequeueCall, { headers }: ClaimingCall) => {
  const timeoutMs = asksForQueueTimeout(headers) ? tasks[0]?.timeoutMs : undefined;
  return tasks.map((task) => toLeasedTaskResponse(task, dequeue, timeoutMs));
};

/** The routes through which workers claim tasks. */
@Controller()
export class ClaimController implements OnApplicationShutdown {
  private readonly named: NamedDequeues;

  constructor(
    private readonly dequeues: DequeueService,
    private readonly exchanges: ExchangeService,
    private readonly access: AccessControl,
    transactions: TaskTransactions,
  ) {
    this.named = new NamedDequeues(transactions);
  }

  @Serves(routes.dequeue)
  async dequeue(call: Call<typeof routes.dequeue>): Promise<ResponseOf<typeof routes.dequeue>> {
    const { params, body, caller } = call;
    const dequeue = { queue: params.queue, caller, arrivedAtMs: performance.now() };
    const tasks = await this.claim(call, (claimant) => this.dequeues.dequeue(params.queue, body, claimant));
    return { tasks: toResponses(tasks, dequeue, call), ...leaseTermsOf(tasks, dequeue.arrivedAtMs) };
  }

  @Serves(routes.exchange)
  async exchange(call: Call<typeof routes.exchange>): Promise<ResponseOf<typeof routes.exchange>> {
    const { params, body, caller } = call;
    const dequeue = { queue: params.queue, caller, arrivedAtMs: performance.now() };
    const { complete, fail, running, tasks } = await this.claim(call, (claimant) =>
      this.exchanges.exchange(params.queue, body, claimant),
    );
    return {
      complete,
      fail,
      running: running?.map((result) => toRunningResponse(result, dequeue)),
      tasks: toResponses(tasks, dequeue, call),
      ...leaseTermsOf(tasks, dequeue.arrivedAtMs),
    };
  }

  @Serves(routes.cancelDequeues)
  async cancelDequeues({ params, body, audit }: Call<typeof routes.cancelDequeues>) {
    return { releasedIds: await this.named.cancel(params.queue, body.dequeueIds, audit) };
  }

  onApplicationShutdown(): void {
    this.named.stop();
  }

  /**
   * Runs a dequeue or an exchange, which is cancellable if it has a dequeue id. Throws `validation_failed` for a
   * malformed id.
   */
  private claim<Result>(call: ClaimingCall, run: (claimant: Claimant) => Promise<Result>): Promise<Result> {
    const claimant = this.claimantOf(call);
    const header = call.headers[dequeueIdHeader];
    if (header === undefined) return run(claimant);
    const id = dequeueId.safeParse(header);
    if (!id.success)
      throw validationFailed(
        id.error.issues.map(({ message }) => ({ path: `/headers/${dequeueIdHeader}`, message })),
      );
    const dequeueDigest = dequeueDigestOf(call.params.queue, id.data);
    return this.named.run(dequeueDigest, claimant.disconnected, (disconnected) =>
      run({ ...claimant, dequeueDigest, disconnected }),
    );
  }

  /** Describes the caller of a claim. If the query that rechecks the credentials fails, they count as still valid. */
  private claimantOf({ audit, disconnected, request, headers }: ClaimingCall): Claimant {
    const isStillKnown = async (): Promise<boolean> =>
      (await this.access.authenticateAgain(request).catch(() => audit.caller)) !== null;
    return { audit, disconnected, isStillKnown, usesQueueTimeout: asksForQueueTimeout(headers) };
  }
}
