import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { StripsService } from './strips.service.js';
import { ThreadHoldsService } from './thread-holds.service.js';
import { ThreadHistoryService } from './thread-history.service.js';
import { ThreadsService } from './threads.service.js';

@Controller()
export class ThreadsController {
  constructor(
    private readonly threads: ThreadsService,
    private readonly history: ThreadHistoryService,
    private readonly holds: ThreadHoldsService,
    private readonly strips: StripsService,
  ) {}

  @Serves(routes.listThreadStrips)
  listStrips({ query, caller, reads }: Call<typeof routes.listThreadStrips>) {
    return this.strips.list(query, caller, reads);
  }

  @Serves(routes.getThreadStrip)
  getStrip({ query, caller, reads }: Call<typeof routes.getThreadStrip>) {
    return this.strips.get(query, caller, reads);
  }

  @Serves(routes.listThreads)
  list({ query, caller, reads }: Call<typeof routes.listThreads>) {
    return this.threads.list(query, caller, reads);
  }

  @Serves(routes.getThread)
  get({ params, query, caller, reads }: Call<typeof routes.getThread>) {
    return this.threads.get(params.threadId, query.queue, caller, reads);
  }

  @Serves(routes.listMembers)
  listMembers({ params, query, caller, reads }: Call<typeof routes.listMembers>) {
    return this.threads.listMembers({ ...query, ...params }, caller, reads);
  }

  @Serves(routes.listMembersByQuery)
  listMembersByQuery({ query, caller, reads }: Call<typeof routes.listMembersByQuery>) {
    return this.threads.listMembers(query, caller, reads);
  }

  @Serves(routes.listThreadHistory)
  listHistory({ params, query, caller, reads }: Call<typeof routes.listThreadHistory>) {
    return this.history.list({ ...query, ...params }, caller, reads);
  }

  @Serves(routes.listThreadHistoryByQuery)
  listHistoryByQuery({ query, caller, reads }: Call<typeof routes.listThreadHistoryByQuery>) {
    return this.history.list(query, caller, reads);
  }

  @Serves(routes.listThreadHolds)
  listHolds({ query, caller, reads }: Call<typeof routes.listThreadHolds>) {
    return this.holds.list(query, caller, reads);
  }

  @Serves(routes.holdThread)
  hold({ params, query, body, audit }: Call<typeof routes.holdThread>) {
    return this.holds.hold({ ...params, ...query, ...body }, audit);
  }

  @Serves(routes.holdThreadByBody)
  holdByBody({ query, body, audit }: Call<typeof routes.holdThreadByBody>) {
    return this.holds.hold({ ...query, ...body }, audit);
  }

  @Serves(routes.releaseThread)
  release({ params, query, body, audit }: Call<typeof routes.releaseThread>) {
    return this.holds.release({ ...params, ...query, ...body }, audit);
  }

  @Serves(routes.releaseThreadByBody)
  releaseByBody({ query, body, audit }: Call<typeof routes.releaseThreadByBody>) {
    return this.holds.release({ ...query, ...body }, audit);
  }

  @Serves(routes.resolveThread)
  resolve({ params, query, body, audit }: Call<typeof routes.resolveThread>) {
    return this.holds.resolve({ ...params, ...query, ...body }, audit);
  }

  @Serves(routes.resolveThreadByBody)
  resolveByBody({ query, body, audit }: Call<typeof routes.resolveThreadByBody>) {
    return this.holds.resolve({ ...query, ...body }, audit);
  }
}
