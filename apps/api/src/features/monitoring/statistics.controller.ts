import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { StatisticsService } from './statistics.service.js';

@Controller()
export class StatisticsController {
  constructor(private readonly statistics: StatisticsService) {}

  @Serves(routes.getStatistics)
  get({ query, caller, reads }: Call<typeof routes.getStatistics>) {
    return this.statistics.get(query, caller, reads);
  }

  @Serves(routes.createDeploy)
  noteDeploy({ body, audit }: Call<typeof routes.createDeploy>) {
    return this.statistics.noteDeploy(body, audit);
  }

  @Serves(routes.listQueueActivity)
  listActivity({ query, caller, reads }: Call<typeof routes.listQueueActivity>) {
    return this.statistics.listActivity(query, caller, reads);
  }
}
