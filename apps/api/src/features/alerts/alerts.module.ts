import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { AlertChannelsService } from './alert-channels.service.js';
import { AlertSilencesService } from './alert-silences.service.js';
import { AlertsController } from './alerts.controller.js';
import { AlertSender } from './sender.js';

/**
 * Sends the problems of the installation to the channels that operators set up, unless a silence covers them.
 */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [AlertsController],
  providers: [AlertChannelsService, AlertSender, AlertSilencesService],
  exports: [AlertSender],
})
export class AlertsModule {}
