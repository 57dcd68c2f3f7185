import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { PushController } from './push.controller.js';
import { PushService } from './push.service.js';

/**
 * Delivers tasks to an HTTP endpoint. `app.module.ts` provides its job, which needs the exchange of another
 * feature.
 *
 * Each replica delivers the tasks of a push queue with a number of slots (`features/push`). A slot is a
 * worker inside the service that calls the exchange directly, so slots share transactions and obey every
 * rule. A slot's lease is long enough for a whole delivery, so the slot sends no keepalives.
 *
 * Sometimes the endpoint's handler may still run after its request has failed, for example behind a gateway.
 * The slot then delays its report, and the lease keeps the thread waiting.
 *
 * The queue's configuration holds the push settings, but the secrets are stored in `push_targets`. With an
 * encryption key, `shared/keyring.ts` encrypts those secrets, and a replica decrypts them once per version of
 * the queue.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [PushController],
  providers: [PushService],
})
export class PushModule {}
