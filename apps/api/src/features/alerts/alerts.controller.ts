import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { auditedRead } from '../../shared/caller.js';
import { AlertChannelsService } from './alert-channels.service.js';
import { AlertSilencesService } from './alert-silences.service.js';

@Controller()
export class AlertsController {
  constructor(
    private readonly channels: AlertChannelsService,
    private readonly silences: AlertSilencesService,
  ) {}

  @Serves(routes.listAlertChannels)
  async listChannels({ caller }: Call<typeof routes.listAlertChannels>) {
    return { items: await this.channels.list(caller) };
  }

  @Serves(routes.getAlertChannel)
  getChannel({ params, caller }: Call<typeof routes.getAlertChannel>) {
    return this.channels.get(params.name, caller);
  }

  @Serves(routes.putAlertChannel)
  async putChannel(call: Call<typeof routes.putAlertChannel>) {
    const { channel, isNew } = await this.channels.put(call.params.name, call.body, call.audit);
    if (isNew) call.setStatus(201);
    return channel;
  }

  @Serves(routes.deleteAlertChannel)
  deleteChannel({ params, audit }: Call<typeof routes.deleteAlertChannel>) {
    return this.channels.delete(params.name, audit);
  }

  @Serves(routes.getAlertChannelSecret)
  getSecret({ params, caller, request }: Call<typeof routes.getAlertChannelSecret>) {
    const audit = auditedRead('alert-channel.read-secret', caller, request);
    return this.channels.readSecret(params.name, audit);
  }

  @Serves(routes.rotateAlertChannelSecret)
  rotateSecret({ params, audit }: Call<typeof routes.rotateAlertChannelSecret>) {
    return this.channels.rotateSecret(params.name, audit);
  }

  @Serves(routes.testAlertChannel)
  testChannel({ params, audit }: Call<typeof routes.testAlertChannel>) {
    return this.channels.test(params.name, audit);
  }

  @Serves(routes.listAlertSilences)
  async listSilences({ caller }: Call<typeof routes.listAlertSilences>) {
    return { items: await this.silences.list(caller) };
  }

  @Serves(routes.createAlertSilence)
  createSilence({ body, audit }: Call<typeof routes.createAlertSilence>) {
    return this.silences.create(body, audit);
  }

  @Serves(routes.deleteAlertSilence)
  deleteSilence({ params, audit }: Call<typeof routes.deleteAlertSilence>) {
    return this.silences.delete(params.id, audit);
  }
}
