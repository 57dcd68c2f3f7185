import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

/** Resets a connection. A socket that has started to end cannot be reset and would stay open, so it is destroyed. */
const resetSocket = (socket: Socket): void => {
  if (socket.destroyed) return;
  if (socket.writableEnded || socket.connecting) socket.destroy();
  else socket.resetAndDestroy();
};

/** Limits on the bytes in either direction. */
export interface Throughput {
  /** The delay of each piece. */
  readonly delayMs: number;
  /** The maximal size of a piece; the next piece follows `delayMs` after it. */
  readonly pieceBytes: number;
}

const unlimited: Throughput = { delayMs: 0, pieceBytes: Number.POSITIVE_INFINITY };

export interface Connection {
  readonly client: Socket;
  readonly server: Socket;
}

/** Gets the bytes on their way, and decides which bytes `pass`. */
type Hook = (bytes: Buffer, pass: (bytes: Buffer) => void) => void;

/** Makes the hooks of a new connection. */
export type HooksOf = (connection: Connection) => { toServer?: Hook; toClient?: Hook };

const passAll: Hook = (bytes, pass) => pass(bytes);

/** Relays the data of one socket to another, piece by piece, in order. */
const relay = (from: Socket, to: Socket, throughput: () => Throughput, hook = passAll): void => {
  let sent = Promise.resolve();
  const send = async (chunk: Buffer): Promise<void> => {
    for (let rest = chunk; rest.length > 0;) {
      const { delayMs, pieceBytes } = throughput();
      if (delayMs > 0) await pause(delayMs);
      const piece = rest.subarray(0, pieceBytes);
      rest = rest.subarray(piece.length);
      if (!to.destroyed) to.write(piece);
    }
  };
  const pass = (chunk: Buffer): void => void (sent = sent.then(() => send(chunk)));
  from.on('data', (chunk: Buffer) => hook(chunk, pass));
};

/**
 * A proxy between the service and its database that can be slow, silent or broken. While it is frozen it relays
 * nothing and refuses nothing, as when the server is stopped or the network drops packets.
 */
export class NetworkProxy {
  /** The number of connections that it has accepted. */
  connections = 0;
  readonly open = new Set<Connection>();
  private readonly listener = createServer({ noDelay: true }, (client) => this.accept(client));
  private throughput = unlimited;
  private isFrozen = false;
  private readonly address: URL;

  private constructor(
    private target: URL,
    public hooksOf: HooksOf,
  ) {
    this.address = Object.assign(new URL(target), { hostname: '127.0.0.1' });
  }

  /** Starts a proxy in front of a database. Close it after the service that uses it has ended. */
  static async start(databaseUrl: string, hooksOf: HooksOf = () => ({}), port = 0): Promise<NetworkProxy> {
    const proxy = new NetworkProxy(new URL(databaseUrl), hooksOf);
    await proxy.listen(port);
    return proxy;
  }

  /** The address of the database through the proxy. */
  get url(): string {
    return this.address.href;
  }

  /** Accepts connections, also after {@link close}. */
  async listen(port = Number(this.address.port)): Promise<void> {
    await once(this.listener.listen(port, '127.0.0.1'), 'listening');
    const address = this.listener.address();
    if (address === null || typeof address === 'string') throw new Error('The proxy has no port.');
    this.address.port = String(address.port);
  }

  /** Leads new connections to another server. The open ones stay where they are. */
  moveTo(databaseUrl: string): void {
    this.target = new URL(databaseUrl);
  }

  /** Stops relaying, on new connections as well, which are still accepted. */
  freeze(): void {
    this.isFrozen = true;
    this.freezeOpen();
  }

  /** Stops relaying on the open connections only. */
  freezeOpen(): void {
    for (const connection of this.open) this.pauseSockets(connection);
  }

  /** Relays again, starting with the data that was held back. */
  thaw(): void {
    this.isFrozen = false;
    for (const { client, server } of this.open) for (const socket of [client, server]) socket.resume();
  }

  /** Limits the throughput until {@link heal}. */
  slowDown(throughput: Throughput): void {
    this.throughput = throughput;
  }

  /** Resets every connection. */
  reset(): void {
    for (const { client, server } of this.open) {
      resetSocket(client);
      resetSocket(server);
    }
  }

  /** Closes the sending side towards the database on every connection; its responses still arrive. */
  halfClose(): void {
    for (const { server } of this.open) server.end();
  }

  /** Removes all limits. */
  heal(): void {
    this.throughput = unlimited;
    this.thaw();
  }

  /** Refuses new connections. The open ones stay. */
  stopListening(): void {
    this.listener.close();
  }

  /** Ends every connection and stops. */
  close(): void {
    this.stopListening();
    this.reset();
  }

  private accept(client: Socket): void {
    const server = connect({
      host: this.target.hostname,
      port: Number(this.target.port || 3306),
      noDelay: true,
    });
    const connection = { client, server };
    this.connections += 1;
    this.open.add(connection);
    const { toServer, toClient } = this.hooksOf(connection);
    relay(client, server, () => this.throughput, toServer);
    relay(server, client, () => this.throughput, toClient);
    for (const [socket, other] of [[client, server] as const, [server, client] as const]) {
      socket.on('error', () => undefined);
      socket.once('close', () => {
        this.open.delete(connection);
        other.destroy();
      });
    }
    if (this.isFrozen) this.pauseSockets(connection);
  }

  private pauseSockets({ client, server }: Connection): void {
    client.pause();
    server.pause();
  }
}

const headerBytes = 4;
const queryCommand = 0x03;
/** The prefix of the text on servers with query attributes: no attribute, one set. */
const noAttributes = Buffer.from([0, 1]);

const textOf = (packet: Buffer): string => {
  const rest = packet.subarray(headerBytes + 1);
  const hasAttributes = rest.subarray(0, noAttributes.length).equals(noAttributes);
  return rest.subarray(hasAttributes ? noAttributes.length : 0).toString('utf8');
};

/** Returns a function that takes the next bytes of a client, and returns the packets that they complete. */
export const makePacketReader = (): ((chunk: Buffer) => Buffer[]) => {
  let rest = Buffer.alloc(0);
  return (chunk) => {
    rest = Buffer.concat([rest, chunk]);
    const packets: Buffer[] = [];
    while (rest.length >= headerBytes) {
      const end = headerBytes + rest.readUIntLE(0, 3);
      if (rest.length < end) break;
      packets.push(rest.subarray(0, end));
      rest = rest.subarray(end);
    }
    return packets;
  };
};

/** Whether a packet is a statement (COM_QUERY). Only a command has the sequence number 0. */
export const isStatement = (packet: Buffer): boolean =>
  packet[3] === 0 && packet[headerBytes] === queryCommand;

/** The point at which a transaction loses its connection. */
export interface Cut {
  /** A statement of the next transaction, where START TRANSACTION is 1; or the next COMMIT of any transaction that may write. */
  readonly atStatement: number | 'COMMIT';
  /** `before` the database receives the statement, or `after` it has run it, so that only the response is lost. */
  readonly side: 'before' | 'after';
  /** Whether the proxy refuses connections from then on until {@link StatementProxy.heal}. */
  readonly keepsRefusing: boolean;
}

/** A cut that has been armed. */
export interface ArmedCut {
  /** The statements of the first transaction since, up to the one that was cut. */
  readonly statements: readonly string[];
  readonly happened: boolean;
}

interface Arming extends Cut {
  readonly statements: string[];
  happened: boolean;
  connection: CountedConnection | null;
}

interface CountedConnection extends Connection {
  /** The number of statements in the open transaction; 0 outside a transaction. */
  statements: number;
  isReadOnly: boolean;
  isBrief: boolean;
  /** Whether the next response is dropped. */
  dropsResponse: boolean;
}

const starts = /^\s*START TRANSACTION/i;
/** A packet may hold several statements; these two end one. */
const ends = /(^|;\s*)(COMMIT|ROLLBACK)\s*$/i;
const startsReading = /START TRANSACTION.*READ ONLY/i;
/** The service checks the server of each new connection in a transaction, which is not the one that a test means. */
const checksServer = / AS read_only, /;
/** Nor does a test mean the brief connections over which the service ends or checks its other connections. */
const isBrief = /^SET SESSION lock_wait_timeout = 1, wait_timeout/;
const commits = /(^|;\s*)COMMIT\s*$/i;

const disconnect = ({ client, server }: Connection): void => {
  resetSocket(client);
  server.destroy();
};

/** The hooks of a {@link NetworkProxy} that cut a connection before or after a chosen statement. */
export class StatementProxy {
  private armed: Arming | null = null;
  private isRefusing = false;
  private delayMs = 0;

  private constructor(private readonly network: NetworkProxy) {
    network.hooksOf = (connection) =>
      this.hooksOf({ ...connection, statements: 0, isReadOnly: false, isBrief: false, dropsResponse: false });
  }

  static async start(databaseUrl: string): Promise<StatementProxy> {
    return new StatementProxy(await NetworkProxy.start(databaseUrl));
  }

  get url(): string {
    return this.network.url;
  }

  /** Arms a cut for the next transaction, in place of an earlier cut that has not happened. */
  arm(cut: Cut): ArmedCut {
    const arming: Arming = { ...cut, statements: [], happened: false, connection: null };
    this.armed = arming;
    return arming;
  }

  /** Delays everything on its way to the database until {@link heal}. */
  delay(ms: number): void {
    this.delayMs = ms;
  }

  /** Accepts connections again and ends cuts and delays. */
  async heal(): Promise<void> {
    this.armed = null;
    this.endDelay();
    if (!this.isRefusing) return;
    this.isRefusing = false;
    await this.network.listen();
  }

  /** Disconnects, because data that is still delayed must not be overtaken. */
  private endDelay(): void {
    if (this.delayMs === 0) return;
    this.delayMs = 0;
    for (const connection of this.network.open) disconnect(connection);
  }

  /** Ends every connection and refuses new ones until {@link heal}. */
  refuse(): void {
    if (this.isRefusing) return;
    this.isRefusing = true;
    for (const connection of this.network.open) disconnect(connection);
    this.network.close();
  }

  /** Ends every connection and stops. */
  close(): void {
    this.refuse();
  }

  private hooksOf(connection: CountedConnection): ReturnType<HooksOf> {
    const { client, server } = connection;
    const read = makePacketReader();
    server.once('close', () => {
      if (connection.dropsResponse && !client.destroyed) this.cut(connection);
      else disconnect(connection);
    });
    return {
      toServer: (chunk, pass) => {
        for (const packet of read(chunk)) if (isStatement(packet)) this.count(connection, textOf(packet));
        if (client.destroyed) return;
        if (this.delayMs === 0) pass(chunk);
        else setTimeout(() => pass(chunk), this.delayMs).unref();
      },
      // The server may still run the rest of the packet. It closes its side after that.
      toClient: (chunk, pass) => (connection.dropsResponse ? void server.end() : pass(chunk)),
    };
  }

  private count(connection: CountedConnection, statement: string): void {
    connection.isBrief ||= isBrief.test(statement);
    if (connection.isBrief || (starts.test(statement) && checksServer.test(statement))) return;
    if (starts.test(statement)) connection.isReadOnly = startsReading.test(statement);
    if (starts.test(statement)) connection.statements = 1;
    else if (connection.statements > 0) connection.statements += 1;
    if (connection.statements === 0) return;
    this.cutIfArmed(connection, statement);
    if (ends.test(statement)) connection.statements = 0;
  }

  private cutIfArmed(connection: CountedConnection, statement: string): void {
    const { armed } = this;
    if (armed === null || armed.happened) return;
    const isCommit = commits.test(statement) && !connection.isReadOnly;
    if (armed.atStatement === 'COMMIT' ? !isCommit : !this.isNextOf(connection, armed)) return;
    armed.statements.push(statement);
    if (armed.atStatement !== 'COMMIT' && connection.statements !== armed.atStatement) return;
    armed.happened = true;
    if (armed.side === 'before') this.cut(connection);
    else connection.dropsResponse = true;
  }

  private isNextOf(connection: CountedConnection, armed: Arming): boolean {
    armed.connection ??= connection;
    return armed.connection === connection && connection.statements === armed.statements.length + 1;
  }

  private cut(connection: CountedConnection): void {
    if (this.armed?.keepsRefusing === true) this.refuse();
    else disconnect(connection);
  }
}
