import { Module } from '@nestjs/common';
import { CoreModule } from '../../core/core.module.js';
import { HttpModule } from '../../http/http.module.js';
import { ChangeFeed } from './change-feed.js';
import { EventsController } from './events.controller.js';
import { EventsService } from './events.service.js';

/** Streams change notifications, so that the console knows when to reload its data (ADR 18). */
@Module({
  imports: [CoreModule, HttpModule],
  controllers: [EventsController],
  providers: [ChangeFeed, EventsService],
})
export class EventsModule {}
