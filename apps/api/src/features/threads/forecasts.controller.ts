import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { ForecastsService } from './forecasts.service.js';

@Controller()
export class ForecastsController {
  constructor(private readonly forecasts: ForecastsService) {}

  @Serves(routes.getNextTasks)
  next({ params, query, caller, reads }: Call<typeof routes.getNextTasks>) {
    return this.forecasts.next(params.queue, query.limit, caller, reads);
  }

  @Serves(routes.forecast)
  forecast({ body, caller, reads }: Call<typeof routes.forecast>) {
    return this.forecasts.forecast(body, caller, reads);
  }
}
