import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';

/** Resets a connection. A socket that has started to end cannot be reset and would stay open, so it is destroyed. */
const resetSocket = (socket: Socket): void => {
  if (socket.destroyed) return;
  if (socket.writableEnded || socket.connecting) socket.destroy();
  else socket.resetAndDestroy();
};

/** Listens on a free port. Returns the server, and the database URL with its address replaced. */
const listenFor = async (databaseUrl: string): Promise<{ server: Server; url: string }> => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The proxy has no port.');
  const url = new URL(databaseUrl);
  url.hostname = '127.0.0.1';
  url.port = String(address.port);
  return { server, url: url.href };
};

const connectTo = (target: URL): Socket =>
  connect({ host: target.hostname, port: Number(target.port || 3306) });

const headerBytes = 4;
const queryCommand = 0x03;
/** The prefix of the text on servers with query attributes: no attribute, one set. */
const noAttributes = Buffer.from([0, 1]);

const textOf = (command: Buffer): string => {
  const rest = command.subarray(1);
  const hasAttributes = rest.subarray(0, noAttributes.length).equals(noAttributes);
  return rest.subarray(hasAttributes ? noAttributes.length : 0).toString('utf8');
};

/** Extracts the statements (COM_QUERY packets) from the bytes that a client sends to a MySQL server. */
class StatementReader {
  private rest: Buffer = Buffer.alloc(0);

  /** Adds the next bytes and returns the statements that they complete. */
  read(chunk: Buffer): string[] {
    this.rest = Buffer.concat([this.rest, chunk]);
    const statements: string[] = [];
    for (;;) {
      if (this.rest.length < headerBytes) return statements;
      const end = headerBytes + this.rest.readUIntLE(0, 3);
      if (this.rest.length < end) return statements;
      const isFirstOfCommand = this.rest.readUInt8(3) === 0;
      if (isFirstOfCommand && this.rest[headerBytes] === queryCommand)
        statements.push(textOf(this.rest.subarray(headerBytes, end)));
      this.rest = this.rest.subarray(end);
    }
  }
}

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

interface CountedConnection {
  readonly fromClient: Socket;
  readonly toServer: Socket;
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

/** A proxy between the service and its database that cuts a connection before or after a chosen statement. */
export class StatementProxy {
  private readonly connections = new Set<CountedConnection>();
  private armed: Arming | null = null;
  private isRefusing = false;
  private delayMs = 0;
  private readonly port: number;

  private constructor(
    private readonly server: Server,
    private readonly target: URL,
    /** The address of the database through the proxy. */
    readonly url: string,
  ) {
    this.port = Number(new URL(url).port);
    server.on('connection', (socket) => this.accept(socket));
  }

  /** Starts a proxy in front of a database. Close it after the service that uses it has ended. */
  static async start(databaseUrl: string): Promise<StatementProxy> {
    const { server, url } = await listenFor(databaseUrl);
    return new StatementProxy(server, new URL(databaseUrl), url);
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
    this.server.listen(this.port, '127.0.0.1');
    await once(this.server, 'listening');
  }

  /** Disconnects, because data that is still delayed must not be overtaken. */
  private endDelay(): void {
    if (this.delayMs === 0) return;
    this.delayMs = 0;
    for (const connection of this.connections) this.disconnect(connection);
  }

  /** Ends every connection and refuses new ones until {@link heal}. */
  refuse(): void {
    if (this.isRefusing) return;
    this.isRefusing = true;
    this.server.close();
    for (const connection of this.connections) this.disconnect(connection);
  }

  /** Ends every connection and stops. */
  close(): void {
    this.refuse();
  }

  private accept(fromClient: Socket): void {
    const toServer = connectTo(this.target);
    const connection: CountedConnection = {
      fromClient,
      toServer,
      statements: 0,
      isReadOnly: false,
      isBrief: false,
      dropsResponse: false,
    };
    this.connections.add(connection);
    for (const socket of [fromClient, toServer]) {
      socket.setNoDelay(true);
      socket.on('error', () => undefined);
      socket.once('close', () => this.disconnect(connection));
    }
    this.relay(connection);
  }

  private relay(connection: CountedConnection): void {
    const { fromClient, toServer } = connection;
    const reader = new StatementReader();
    fromClient.on('data', (chunk: Buffer) => {
      const statements = reader.read(chunk);
      for (const statement of statements) this.count(connection, statement);
      if (fromClient.destroyed) return;
      if (this.delayMs === 0) toServer.write(chunk);
      else setTimeout(() => toServer.write(chunk), this.delayMs).unref();
    });
    toServer.on('data', (chunk: Buffer) => {
      if (!connection.dropsResponse) fromClient.write(chunk);
      // The server may still run the rest of the packet. It closes its side after that.
      else toServer.end();
    });
    toServer.prependOnceListener('close', () => {
      if (connection.dropsResponse && this.connections.has(connection)) this.cut(connection);
    });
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
    else this.disconnect(connection);
  }

  private disconnect(connection: CountedConnection): void {
    if (!this.connections.delete(connection)) return;
    resetSocket(connection.fromClient);
    connection.toServer.destroy();
  }
}

/** Limits on the bytes in either direction. */
export interface Throughput {
  /** The delay of each piece. */
  readonly delayMs: number;
  /** The maximal size of a piece; the next piece follows `delayMs` after it. */
  readonly pieceBytes: number;
}

const unlimited: Throughput = { delayMs: 0, pieceBytes: Number.POSITIVE_INFINITY };

interface SocketPair {
  readonly near: Socket;
  readonly far: Socket;
}

/** Relays the data of one socket to another, piece by piece, in order. */
const relay = (from: Socket, to: Socket, throughput: () => Throughput): void => {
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
  from.on('data', (chunk: Buffer) => {
    sent = sent.then(() => send(chunk));
  });
};

/**
 * A proxy between the service and its database that can be slow, silent or broken. While it is frozen it relays
 * nothing and refuses nothing, as when the server is stopped or the network drops packets.
 */
export class NetworkProxy {
  private readonly connections = new Set<SocketPair>();
  private throughput = unlimited;
  private isFrozen = false;

  private constructor(
    private readonly server: Server,
    private target: URL,
    /** The address of the database through the proxy. */
    readonly url: string,
  ) {
    server.on('connection', (socket) => this.accept(socket));
  }

  /** Starts a proxy in front of a database. Close it after the service that uses it has ended. */
  static async start(databaseUrl: string): Promise<NetworkProxy> {
    const { server, url } = await listenFor(databaseUrl);
    return new NetworkProxy(server, new URL(databaseUrl), url);
  }

  /** Leads new connections to another server. The open ones stay where they are. */
  moveTo(databaseUrl: string): void {
    this.target = new URL(databaseUrl);
  }

  /** Stops relaying, on new connections as well, which are still accepted. */
  freeze(): void {
    this.isFrozen = true;
    for (const connection of this.connections) this.pauseSockets(connection);
  }

  /** Stops relaying on the open connections only. */
  freezeOpen(): void {
    for (const connection of this.connections) this.pauseSockets(connection);
  }

  /** Relays again, starting with the data that was held back. */
  thaw(): void {
    this.isFrozen = false;
    for (const { near, far } of this.connections) for (const socket of [near, far]) socket.resume();
  }

  /** Limits the throughput until {@link heal}. */
  slowDown(throughput: Throughput): void {
    this.throughput = throughput;
  }

  /** Resets every connection. */
  reset(): void {
    for (const { near, far } of this.connections) {
      resetSocket(near);
      resetSocket(far);
    }
  }

  /** Closes the sending side towards the database on every connection; its responses still arrive. */
  halfClose(): void {
    for (const { far } of this.connections) far.end();
  }

  /** Removes all limits. */
  heal(): void {
    this.throughput = unlimited;
    this.thaw();
  }

  /** Ends every connection and stops. */
  close(): void {
    this.server.close();
    this.reset();
  }

  private accept(near: Socket): void {
    const far = connectTo(this.target);
    const connection: SocketPair = { near, far };
    this.connections.add(connection);
    const throughput = (): Throughput => this.throughput;
    relay(near, far, throughput);
    relay(far, near, throughput);
    for (const [socket, other] of [[near, far] as const, [far, near] as const]) {
      socket.setNoDelay(true);
      socket.on('error', () => undefined);
      socket.once('close', () => {
        this.connections.delete(connection);
        other.destroy();
      });
    }
    if (this.isFrozen) this.pauseSockets(connection);
  }

  private pauseSockets({ near, far }: SocketPair): void {
    near.pause();
    far.pause();
  }
}
