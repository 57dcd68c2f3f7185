import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { type SecureContextOptions, TLSSocket } from 'node:tls';

const headerBytes = 4;
const flags = { ssl: 0x800, connectAttributes: 0x10_00_00 };
/** The flags, the packet size, the character set and a filler. A request for TLS has nothing else. */
const fixedBytes = 32;
const switchRequest = 0xfe;

export const packetOf = (sequence: number, body: Buffer): Buffer => {
  const header = Buffer.from([0, 0, 0, sequence]);
  header.writeUIntLE(body.length, 0, 3);
  return Buffer.concat([header, body]);
};

export const errorOf = (number: number, message: string): Buffer =>
  Buffer.concat([
    Buffer.from([0xff, number % 256, Math.floor(number / 256)]),
    Buffer.from(`#HY000${message}`),
  ]);

/** Reads no more than it needs, because TLS may follow. */
const readBytes = async (socket: Socket, count: number): Promise<Buffer> => {
  if (count === 0) return Buffer.alloc(0);
  for (;;) {
    const bytes: unknown = socket.read(count);
    if (Buffer.isBuffer(bytes)) return bytes;
    await once(socket, 'readable');
  }
};

const readPacket = async (socket: Socket) => {
  const header = await readBytes(socket, headerBytes);
  return { next: header.readUInt8(3) + 1, body: await readBytes(socket, header.readUIntLE(0, 3)) };
};

export interface StandInOptions {
  /** Without it, the stand-in offers no TLS. */
  readonly certificate?: SecureContextOptions;
  /** Without it, the stand-in listens on a port. */
  readonly socketPath?: string;
}

/** Asks for the password in clear text, as a server with sign-in by token does, and then leads to a server without one. */
export class SignInStandIn {
  token = '';
  /** Every password that a client has sent. */
  readonly received: string[] = [];
  private readonly sockets = new Set<Socket>();
  private readonly server = createServer(
    { noDelay: true },
    (client) => void this.serve(client).catch(() => client.destroy()),
  );

  private constructor(
    private readonly target: URL,
    private readonly options: StandInOptions,
  ) {}

  static async start(databaseUrl: string, options: StandInOptions = {}): Promise<SignInStandIn> {
    const standIn = new SignInStandIn(new URL(databaseUrl), options);
    const { socketPath: path } = options;
    await once(
      standIn.server.listen(path === undefined ? { port: 0, host: '127.0.0.1' } : { path }),
      'listening',
    );
    return standIn;
  }

  get url(): string {
    const { socketPath } = this.options;
    const address = socketPath === undefined ? `:${(this.server.address() as AddressInfo).port}` : '';
    return `mysql://spool@localhost${address}${this.target.pathname}${socketPath === undefined ? '' : `?socket=${socketPath}`}`;
  }

  close(): void {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }

  private async serve(plain: Socket): Promise<void> {
    const server = connect({ host: this.target.hostname, port: Number(this.target.port), noDelay: true });
    for (const [socket, other] of [[plain, server] as const, [server, plain] as const]) {
      this.sockets.add(socket);
      socket.on('error', () => undefined).once('close', () => other.destroy());
    }
    plain.write(packetOf(0, this.withTlsFlag((await readPacket(server)).body)));
    let client = plain;
    let response = await readPacket(client);
    if (response.body.length === fixedBytes) {
      client = new TLSSocket(plain, { isServer: true, ...this.options.certificate }).on(
        'error',
        () => undefined,
      );
      response = await readPacket(client);
    }
    client.write(packetOf(response.next, Buffer.from('\u00FEmysql_clear_password\0', 'latin1')));
    const { body, next } = await readPacket(client);
    const password = body.toString().replace(/\0$/, '');
    this.received.push(password);
    if (password !== this.token) return void client.end(packetOf(next, errorOf(1045, 'Access denied')));
    client.write(packetOf(next, await this.signIn(server, response.body)));
    client.pipe(server).pipe(client);
  }

  private withTlsFlag(greeting: Buffer): Buffer {
    // The version, the connection's id, eight bytes of the scramble and a filler come first.
    const at = greeting.indexOf(0, 1) + 14;
    const others = greeting.readUInt16LE(at) & ~flags.ssl;
    greeting.writeUInt16LE(this.options.certificate === undefined ? others : others | flags.ssl, at);
    return greeting;
  }

  /** Returns the server's verdict. */
  private async signIn(server: Socket, response: Buffer): Promise<Buffer> {
    const fixed = Buffer.from(response.subarray(0, fixedBytes));
    fixed.writeInt32LE(fixed.readInt32LE(0) & ~(flags.ssl | flags.connectAttributes));
    const { username, pathname } = this.target;
    const names = Buffer.from(`${username}\0\0${pathname.slice(1)}\0mysql_native_password\0`);
    server.write(packetOf(1, Buffer.concat([fixed, names])));
    const { body, next } = await readPacket(server);
    if (body[0] !== switchRequest) return body;
    server.write(packetOf(next, Buffer.alloc(0)));
    return (await readPacket(server)).body;
  }
}
