import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { ProblemsService } from './problems.service.js';

/** The route of problems. */
@Controller()
export class ProblemsController {
  constructor(private readonly problems: ProblemsService) {}

  @Serves(routes.listProblems)
  list({ query, caller }: Call<typeof routes.listProblems>) {
    return this.problems.list(query, caller);
  }
}
