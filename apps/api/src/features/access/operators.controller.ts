import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { OperatorsService } from './operators.service.js';

@Controller()
export class OperatorsController {
  constructor(private readonly operators: OperatorsService) {}

  @Serves(routes.listOperators)
  list({ query, caller }: Call<typeof routes.listOperators>) {
    return this.operators.list(query, caller);
  }

  @Serves(routes.createOperator)
  create({ body, audit }: Call<typeof routes.createOperator>) {
    return this.operators.create(body, audit);
  }

  @Serves(routes.getOperator)
  get({ params, caller }: Call<typeof routes.getOperator>) {
    return this.operators.get(params.id, caller);
  }

  @Serves(routes.updateOperator)
  update({ params, body, audit }: Call<typeof routes.updateOperator>) {
    return this.operators.update(params.id, body, audit);
  }

  @Serves(routes.deleteOperator)
  delete({ params, audit }: Call<typeof routes.deleteOperator>) {
    return this.operators.delete(params.id, audit);
  }
}
