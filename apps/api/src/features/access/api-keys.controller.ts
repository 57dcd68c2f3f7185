import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { ApiKeysService } from './api-keys.service.js';

@Controller()
export class ApiKeysController {
  constructor(private readonly apiKeys: ApiKeysService) {}

  @Serves(routes.listApiKeys)
  list({ query, caller }: Call<typeof routes.listApiKeys>) {
    return this.apiKeys.list(query, caller);
  }

  @Serves(routes.createApiKey)
  create({ body, audit }: Call<typeof routes.createApiKey>) {
    return this.apiKeys.create(body, audit);
  }

  @Serves(routes.rotateApiKey)
  rotate({ params, body, audit }: Call<typeof routes.rotateApiKey>) {
    return this.apiKeys.rotate(params.id, body.overlapMs, audit);
  }

  @Serves(routes.deleteApiKey)
  revoke({ params, audit }: Call<typeof routes.deleteApiKey>) {
    return this.apiKeys.revoke(params.id, audit);
  }
}
