import type { Readable } from 'node:stream';
import { Controller } from '@nestjs/common';
import { routes } from '@spool/contracts';
import { type Call, Serves } from '../../http/serves.js';
import { Metrics } from '../../telemetry/metrics.js';
import { EventsService } from './events.service.js';

/** Headers that keep proxies from buffering, compressing or caching the stream. */
const streamHeaders = {
  'content-type': 'text/event-stream; charset=utf-8',
  'cache-control': 'no-store, no-transform',
  'x-accel-buffering': 'no',
};

@Controller()
export class EventsController {
  constructor(
    private readonly events: EventsService,
    metrics: Metrics,
  ) {
    metrics.gauge('spool_event_streams', () => [{ labels: {}, value: events.openStreams }]);
  }

  @Serves(routes.streamEvents)
  async stream({
    request,
    reply,
    caller,
    disconnected,
  }: Call<typeof routes.streamEvents>): Promise<string | Readable> {
    reply.headers(streamHeaders);
    if (request.method === 'HEAD') return '';
    const stream = await this.events.open(request, caller);
    // Destroy the response as soon as the client disconnects. Otherwise the stream would count against the limit on
    // open streams for two more heartbeats, until a write fails.
    if (disconnected.aborted) reply.raw.destroy();
    else disconnected.addEventListener('abort', () => reply.raw.destroy());
    return stream;
  }
}
