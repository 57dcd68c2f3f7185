import { countWithin } from '../shared/collections.js';

/** The connection over which a {@link StatementQueue} sends its packets. */
export interface PacketSender {
  /** Whether several statements may travel in one packet. */
  readonly isPipelined: boolean;
  query(statement: string, parameters?: readonly unknown[]): Promise<unknown>;
}

interface QueuedStatement {
  readonly statement: string;
  readonly parameters: readonly unknown[];
  /** Whether somebody waits for the result now. */
  isAwaited: boolean;
  /** Null for a deferred statement. */
  readonly caller: {
    readonly resolve: (response: unknown) => void;
    readonly reject: (error: unknown) => void;
  } | null;
}

/** The size limit of a packet. Servers accept 16 MiB by default, and escaping can double the size of a value. */
const packetBytes = 1024 * 1024;
/** The assumed size of a number, a time or a key. */
const bytesOfShortValue = 30;

const bytesOf = (parameter: unknown): number => {
  if (typeof parameter === 'string') return Buffer.byteLength(parameter);
  if (!Array.isArray(parameter))
    return parameter instanceof Uint8Array ? parameter.length : bytesOfShortValue;
  let bytes = 0;
  for (const one of parameter) bytes += bytesOf(one);
  return bytes;
};

const sizeOf = ({ statement, parameters }: QueuedStatement): number => statement.length + bytesOf(parameters);

/**
 * Sends statements in order, as many in a packet as fit. After the first failure, the server skips the rest of the
 * packet, and the queue sends nothing more. The failure may have ended the transaction, and no statement may run
 * outside it.
 */
export class StatementQueue {
  sentPackets = 0;
  private queue: QueuedStatement[] = [];
  private isSendScheduled = false;
  private isSending = false;
  private sent = Promise.resolve();
  private failure: { readonly error: unknown } | null = null;

  constructor(private readonly connection: PacketSender) {}

  /** Queues a statement whose response nobody needs. */
  defer(statement: string, parameters: readonly unknown[]): void {
    this.queue.push({ statement, parameters, isAwaited: false, caller: null });
  }

  /**
   * Queues a statement without sending it, and returns a function that waits for its response. Calling that function
   * also sends the statement if it is still queued. Otherwise the caller could wait for ever, and keep its locks,
   * because no later statement would come to send the packet.
   */
  sendLazily(statement: string, parameters: readonly unknown[]): () => Promise<unknown> {
    let queued: QueuedStatement;
    const response = new Promise((resolve, reject) => {
      queued = { statement, parameters, isAwaited: false, caller: { resolve, reject } };
      this.queue.push(queued);
    });
    // Avoid an unhandled rejection, because nothing awaits the response after a rollback.
    response.catch(() => undefined);
    return () => {
      queued.isAwaited = true;
      this.sendSoon();
      return response;
    };
  }

  /** The number of packets that have been answered; null while a packet waits for its response. */
  get answeredPackets(): number | null {
    return this.isSending ? null : this.sentPackets;
  }

  /** Whether every statement has been sent, even if the last packet failed. */
  get hasSentAll(): boolean {
    return this.queue.length === 0;
  }

  /** Sends the statements that are still queued. */
  async flush(): Promise<void> {
    // Wait for the packet under way. Even a statement that nobody awaits can fail, and then no COMMIT may follow.
    if (this.isSending) await this.sent;
    while (this.queue.length > 0 && this.failure === null) await this.sendPacket(this.nextPacket());
    if (this.failure !== null) throw this.failure.error;
  }

  /** Stops all sending. A statement that is awaited later fails with this error. */
  abort(error: unknown): void {
    this.failure ??= { error };
  }

  /** Queues a statement and waits for the driver's response to it. */
  send(statement: string, parameters: readonly unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.queue.push({ statement, parameters, isAwaited: true, caller: { resolve, reject } });
      this.sendSoon();
    });
  }

  private sendSoon(): void {
    if (this.isSendScheduled || this.isSending || this.queue.length === 0) return;
    this.isSendScheduled = true;
    queueMicrotask(() => {
      this.isSendScheduled = false;
      this.sent = this.sendQueue();
    });
  }

  private async sendQueue(): Promise<void> {
    this.isSending = true;
    while (this.queue.some(({ isAwaited }) => isAwaited)) await this.sendPacket(this.nextPacket());
    this.isSending = false;
  }

  private nextPacket(): QueuedStatement[] {
    return this.queue.splice(
      0,
      this.connection.isPipelined ? countWithin(this.queue, packetBytes, sizeOf) : 1,
    );
  }

  private async sendPacket(packet: readonly QueuedStatement[]): Promise<void> {
    try {
      if (this.failure !== null) throw this.failure.error;
      this.sentPackets += 1;
      const responses = await this.responsesTo(packet);
      for (const [index, { caller }] of packet.entries()) caller?.resolve(responses[index]);
    } catch (error) {
      this.abort(error);
      for (const { caller } of packet) caller?.reject(error);
    }
  }

  private async responsesTo(packet: readonly QueuedStatement[]): Promise<readonly unknown[]> {
    const text = packet.map(({ statement }) => statement).join(';\n');
    const parameters = packet.flatMap((queued) => queued.parameters);
    const response: unknown = await this.connection.query(text, parameters);
    return packet.length === 1 ? [response] : (response as readonly unknown[]);
  }
}
