import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { AccessControl } from '../auth/access-control.js';
import { type Call, type ResponseOf, Serves } from '../http/serves.js';
import { onlyResult, toLeasedTaskResponse } from '../http/task-presenter.js';
import { type Claimant, DequeueService, ExchangeService } from './dequeue.service.js';
import { KeepaliveService, LeaseCheckService } from './keepalive.service.js';
import { SettleService, TakeBackService } from './settle.service.js';

/** The calls about tasks that workers hold. */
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
    return onlyResult(
      await this.takeBacks.takeBack({ items: [{ ...params, leaseStartedAt }], ...options }, audit),
    );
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

/** The calls of workers that claim tasks. */
@Controller()
export class ClaimController {
  constructor(
    private readonly dequeues: DequeueService,
    private readonly exchanges: ExchangeService,
    private readonly access: AccessControl,
  ) {}

  @Serves(routes.dequeue)
  async dequeue(call: Call<typeof routes.dequeue>): Promise<ResponseOf<typeof routes.dequeue>> {
    const { params, body, caller } = call;
    const tasks = await this.dequeues.dequeue(params.queue, body, this.claimantOf(call));
    return { tasks: tasks.map((task) => toLeasedTaskResponse(params.queue, task, caller)) };
  }

  @Serves(routes.exchange)
  async exchange(call: Call<typeof routes.exchange>): Promise<ResponseOf<typeof routes.exchange>> {
    const { params, body, caller } = call;
    const exchanged = await this.exchanges.exchange(params.queue, body, this.claimantOf(call));
    const { complete, fail, tasks } = exchanged;
    return { complete, fail, tasks: tasks.map((task) => toLeasedTaskResponse(params.queue, task, caller)) };
  }

  /** A failed query does not revoke the caller's authentication. */
  private claimantOf({
    audit,
    disconnected,
    request,
  }: Pick<Call<typeof routes.dequeue>, 'audit' | 'disconnected' | 'request'>): Claimant {
    const isStillKnown = async (): Promise<boolean> =>
      (await this.access.authenticateAgain(request).catch(() => audit.caller)) !== null;
    return { audit, disconnected, isStillKnown };
  }
}
