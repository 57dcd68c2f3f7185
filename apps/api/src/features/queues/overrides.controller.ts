import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { onlyResult } from '../../http/task-presenter.js';
import { OverridesService } from './overrides.service.js';
import { WorkerPausesService } from './worker-pauses.service.js';

@Controller()
export class OverridesController {
  constructor(
    private readonly overrides: OverridesService,
    private readonly workerPauses: WorkerPausesService,
  ) {}

  @Serves(routes.pauseLimitKey)
  pause({ params, body, audit }: Call<typeof routes.pauseLimitKey>) {
    return this.overrides.pause(params.queue, body, audit);
  }

  @Serves(routes.pauseLimitKeyOfTask)
  async pauseOfTask({ params, body, audit }: Call<typeof routes.pauseLimitKeyOfTask>) {
    return onlyResult([await this.workerPauses.pause(params.id, body, audit)]);
  }

  @Serves(routes.resumeLimitKey)
  resume({ params, body, audit }: Call<typeof routes.resumeLimitKey>) {
    return this.overrides.resume(params.queue, body, audit);
  }

  @Serves(routes.setKeyLimits)
  setLimits({ params, body, audit }: Call<typeof routes.setKeyLimits>) {
    return this.overrides.setLimits(params.queue, body, audit);
  }

  @Serves(routes.removeKeyLimits)
  removeLimits({ params, body, audit }: Call<typeof routes.removeKeyLimits>) {
    return this.overrides.removeLimits(params.queue, body, audit);
  }

  @Serves(routes.listOverrides)
  list({ query, caller }: Call<typeof routes.listOverrides>) {
    return this.overrides.list(query, caller);
  }
}
