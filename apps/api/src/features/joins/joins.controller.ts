import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { JoinsService } from './joins.service.js';

@Controller()
export class JoinsController {
  constructor(private readonly joins: JoinsService) {}

  @Serves(routes.listJoins)
  list({ query, caller, reads }: Call<typeof routes.listJoins>) {
    return this.joins.list(query, caller, reads);
  }

  @Serves(routes.getJoin)
  get({ params, caller }: Call<typeof routes.getJoin>) {
    return this.joins.get(params.id, caller);
  }

  @Serves(routes.explainJoin)
  explain({ params, caller, reads }: Call<typeof routes.explainJoin>) {
    return this.joins.explain(params.id, caller, reads);
  }

  @Serves(routes.closeJoin)
  close({ params, audit }: Call<typeof routes.closeJoin>) {
    return this.joins.close(params.id, audit);
  }

  @Serves(routes.deleteJoin)
  delete({ params, audit }: Call<typeof routes.deleteJoin>) {
    return this.joins.delete(params.id, audit);
  }
}
