import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { entityTagOf, readPrecondition } from '../../http/responses.js';
import { type Call, Serves } from '../../http/serves.js';
import { QueueCheckService } from './queue-check.service.js';
import { QueuesService } from './queues.service.js';

@Controller()
export class QueuesController {
  constructor(
    private readonly queues: QueuesService,
    private readonly checks: QueueCheckService,
  ) {}

  @Serves(routes.putQueue)
  async put(call: Call<typeof routes.putQueue>) {
    const { params, body, headers, reply, audit } = call;
    const precondition = readPrecondition(headers);
    const { queue, isNew } = await this.queues.put(params.queue, body, precondition, audit);
    call.setStatus(isNew ? 201 : 200);
    reply.header('etag', entityTagOf(queue.version));
    return queue;
  }

  @Serves(routes.patchQueue)
  async patch({ params, body, headers, reply, audit }: Call<typeof routes.patchQueue>) {
    const queue = await this.queues.patch(params.queue, body, readPrecondition(headers), audit);
    reply.header('etag', entityTagOf(queue.version));
    return queue;
  }

  @Serves(routes.declareQueue)
  declare({ params, body, query, audit }: Call<typeof routes.declareQueue>) {
    return this.queues.declare(params.queue, body, query, audit);
  }

  @Serves(routes.checkQueue)
  check({ params, body, caller }: Call<typeof routes.checkQueue>) {
    return this.checks.check(params.queue, body, caller);
  }

  @Serves(routes.listQueues)
  list({ query, caller }: Call<typeof routes.listQueues>) {
    return this.queues.list(query, caller);
  }

  @Serves(routes.listQueueNames)
  listNames({ caller }: Call<typeof routes.listQueueNames>) {
    return this.queues.listNames(caller);
  }

  @Serves(routes.getQueue)
  async get({ params, reply, caller }: Call<typeof routes.getQueue>) {
    const queue = await this.queues.get(params.queue, caller);
    reply.header('etag', entityTagOf(queue.version));
    return queue;
  }

  @Serves(routes.pauseQueue)
  pause({ params, body, audit }: Call<typeof routes.pauseQueue>) {
    return this.queues.pause(params.queue, body.reason ?? null, audit, body.seen);
  }

  @Serves(routes.resumeQueue)
  resume({ params, body, audit }: Call<typeof routes.resumeQueue>) {
    return this.queues.resume(params.queue, audit, body.seen);
  }

  @Serves(routes.openBreaker)
  openBreaker({ params, body, audit }: Call<typeof routes.openBreaker>) {
    return this.queues.setBreaker(params.queue, { state: 'open', ...body }, audit);
  }

  @Serves(routes.closeBreaker)
  closeBreaker({ params, body, audit }: Call<typeof routes.closeBreaker>) {
    return this.queues.setBreaker(params.queue, { state: 'closed', ...body }, audit);
  }

  @Serves(routes.deleteQueue)
  delete({ params, audit }: Call<typeof routes.deleteQueue>) {
    return this.queues.delete(params.queue, audit);
  }
}
