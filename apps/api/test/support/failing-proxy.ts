import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { errorOf, packetOf } from '@spool/test-bed/support/sign-in-stand-in.js';

export interface ProxyError {
  readonly number: number;
  readonly message: string;
  /** `commitOf`: the server gets the COMMIT that follows this text, and the error takes the place of its response. */
  readonly at: 'greeting' | 'statement' | { readonly commitOf: string };
}

const queryCommand = 3;

/** A proxy that answers with an error of its own, as it does while it has no server. */
export class FailingProxy {
  error: ProxyError | null = null;
  errorsSent = 0;
  connections = 0;
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer({ noDelay: true }, (client) => this.relay(client));

  private constructor(private readonly target: URL) {}

  static async start(databaseUrl: string): Promise<FailingProxy> {
    const proxy = new FailingProxy(new URL(databaseUrl));
    await once(proxy.server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  get url(): string {
    const url = new URL(this.target);
    url.port = String((this.server.address() as AddressInfo).port);
    return url.href;
  }

  /** New connections go to this server. */
  moveTo(serverUrl: string): void {
    this.target.port = new URL(serverUrl).port;
  }

  /** Ends the open connections. */
  cut(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  close(): void {
    this.server.close();
    this.cut();
  }

  private fail(client: Socket, sequence: number, { number, message }: ProxyError): void {
    this.errorsSent += 1;
    client.write(packetOf(sequence, errorOf(number, message)));
  }

  private relay(client: Socket): void {
    this.connections += 1;
    const server = connect({ host: this.target.hostname, port: Number(this.target.port), noDelay: true });
    for (const [socket, other] of [[client, server] as const, [server, client] as const]) {
      this.sockets.add(socket);
      socket.on('error', () => undefined).once('close', () => other.destroy());
    }
    if (this.error?.at === 'greeting') {
      this.fail(client, 0, this.error);
      return void client.resume().end();
    }
    server.pipe(client);
    let sent = '';
    client.on('data', (bytes: Buffer) => {
      const { error } = this;
      if (error === null || bytes[3] !== 0 || bytes[4] !== queryCommand) return void server.write(bytes);
      if (typeof error.at === 'string') return this.fail(client, 1, error);
      sent += bytes.toString();
      server.write(bytes);
      if (!sent.includes(error.at.commitOf) || !sent.endsWith('COMMIT')) return;
      server.unpipe(client);
      server.once('data', () => this.fail(client, 1, error)).resume();
    });
  }
}
