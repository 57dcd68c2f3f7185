import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { LimitKeysService } from './limit-keys.service.js';

@Controller()
export class LimitKeysController {
  constructor(private readonly limitKeys: LimitKeysService) {}

  @Serves(routes.listLimitKeys)
  list({ query, caller }: Call<typeof routes.listLimitKeys>) {
    return this.limitKeys.list(query, caller);
  }

  @Serves(routes.getQueueBacklog)
  backlog({ params, caller }: Call<typeof routes.getQueueBacklog>) {
    return this.limitKeys.backlog(params.queue, caller);
  }
}
