import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { auditedRead } from '../../shared/caller.js';
import { PushService } from './push.service.js';

@Controller()
export class PushController {
  constructor(private readonly push: PushService) {}

  @Serves(routes.getPushSecret)
  getSecret({ params, caller, request }: Call<typeof routes.getPushSecret>) {
    return this.push.readSecret(params.queue, auditedRead('queue.read-push-secret', caller, request));
  }

  @Serves(routes.rotatePushSecret)
  rotateSecret({ params, audit }: Call<typeof routes.rotatePushSecret>) {
    return this.push.rotateSecret(params.queue, audit);
  }

  @Serves(routes.testPush)
  test({ params, body, audit }: Call<typeof routes.testPush>) {
    return this.push.test(params.queue, body.payload, audit);
  }
}
