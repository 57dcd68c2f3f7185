import { routes } from '@spool/contracts';
import type { BodyOf, CallOptions, Transport } from './transport.js';

/** Manages alert channels and silences. Every call needs `admin` access to all queues. */
export class Alerts {
  constructor(private readonly transport: Transport) {}

  /** Lists the channels by name, without their addresses. */
  listChannels(options?: CallOptions) {
    return this.transport.call(routes.listAlertChannels, {}, options);
  }

  getChannel(name: string, options?: CallOptions) {
    return this.transport.call(routes.getAlertChannel, { params: { name } }, options);
  }

  /** Creates a channel, or replaces its settings. If you omit `url`, the channel keeps its current address. */
  putChannel(name: string, channel: BodyOf<typeof routes.putAlertChannel>, options?: CallOptions) {
    return this.transport.call(routes.putAlertChannel, { params: { name }, body: channel }, options);
  }

  /** Deletes a channel. If a message is still waiting to be delivered to it, the message is dropped. */
  deleteChannel(name: string, options?: CallOptions) {
    return this.transport.call(routes.deleteAlertChannel, { params: { name } }, options);
  }

  /** The secret with which a webhook channel signs its messages. */
  channelSecret(name: string, options?: CallOptions) {
    return this.transport.call(routes.getAlertChannelSecret, { params: { name } }, options);
  }

  /** Creates a new secret for a webhook channel. Spool also signs with the old secret for a day. */
  rotateChannelSecret(name: string, options?: CallOptions) {
    return this.transport.call(routes.rotateAlertChannelSecret, { params: { name }, body: {} }, options);
  }

  /** Sends a test message. The call resolves even if the delivery fails, so check `delivered`. */
  testChannel(name: string, options?: CallOptions) {
    return this.transport.call(routes.testAlertChannel, { params: { name }, body: {} }, options);
  }

  /** Lists the active silences, ordered by end time, earliest first. */
  listSilences(options?: CallOptions) {
    return this.transport.call(routes.listAlertSilences, {}, options);
  }

  /** Silences alerts in the given queues, either for one kind of problem or for all kinds. */
  createSilence(silence: BodyOf<typeof routes.createAlertSilence>, options?: CallOptions) {
    return this.transport.call(routes.createAlertSilence, { body: silence }, options);
  }

  deleteSilence(id: string, options?: CallOptions) {
    return this.transport.call(routes.deleteAlertSilence, { params: { id } }, options);
  }
}
