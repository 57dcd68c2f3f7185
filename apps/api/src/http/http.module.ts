import { Module, type Provider } from '@nestjs/common';
import { type Config, CONFIG } from '../config/config.js';
import { CoreModule } from '../core/core.module.js';
import { AccessControl } from './access-control.js';
import { ApiKeyAccess } from './api-key-access.js';
import { LoadShedder } from './load-shedder.js';
import { OpenApiController } from './openapi.js';
import { RateLimits } from './rate-limits.js';
import { Redaction } from './redaction.js';
import { SessionTouches } from './session-touches.js';
import { StoredApiKeys } from './stored-api-keys.js';
import { StreamCallers } from './stream-callers.js';
import { UnknownRoutes } from './unknown-routes.js';

const providers: Provider[] = [
  AccessControl,
  ApiKeyAccess,
  RateLimits,
  SessionTouches,
  StoredApiKeys,
  StreamCallers,
  UnknownRoutes,
  { provide: LoadShedder, useFactory: () => new LoadShedder() },
  {
    provide: Redaction,
    inject: [CONFIG],
    useFactory: ({ redactedPaths }: Config) => new Redaction(redactedPaths),
  },
];

/** Provides the services that all requests share, such as authentication, rate limits and load shedding. */
@Module({ imports: [CoreModule], controllers: [OpenApiController], providers, exports: providers })
export class HttpModule {}
