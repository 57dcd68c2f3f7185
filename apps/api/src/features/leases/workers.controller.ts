import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { WorkersService } from './workers.service.js';

@Controller()
export class WorkersController {
  constructor(private readonly workers: WorkersService) {}

  @Serves(routes.listWorkers)
  list({ query, caller }: Call<typeof routes.listWorkers>) {
    return this.workers.list(query, caller);
  }
}
