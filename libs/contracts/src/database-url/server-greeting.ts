/** The part of a socket that is needed here, because this library has no types of Node. */
interface Socket {
  on(event: 'data', listener: (chunk: Uint8Array) => void): unknown;
  off(event: 'data', listener: (chunk: Uint8Array) => void): unknown;
}

const headerBytes = 4;
const protocolVersion = 10;
/** Between the end of the server's version and its capabilities: a NUL, the connection's id, a salt and a filler. */
const bytesBeforeCapabilities = 14;
const tlsCapability = 0x800;

/** MySQL's protocol sends the lowest byte of a number first. */
const numberAt = (bytes: readonly number[], offset: number, length: number): number =>
  bytes.slice(offset, offset + length).reduceRight((number, byte) => number * 256 + byte, 0);

/** Whether the first packet of a server offers TLS. True for a packet that is no greeting, which the driver reports. */
const offersTls = (packet: readonly number[]): boolean => {
  const offset = packet.indexOf(0, headerBytes) + bytesBeforeCapabilities;
  if (packet[headerBytes] !== protocolVersion || offset + 2 > packet.length) return true;
  return (numberAt(packet, offset, 2) & tlsCapability) !== 0;
};

/**
 * Calls back if a MySQL server's greeting offers no TLS, before the driver reads that greeting. The driver itself would give
 * up the connection, and the server blocks a host after many such handshakes.
 */
export const whenServerOffersNoTls = (socket: Socket, listener: () => void): void => {
  const received: number[] = [];
  const read = (chunk: Uint8Array): void => {
    for (const byte of chunk) received.push(byte);
    if (received.length < headerBytes + numberAt(received, 0, 3)) return;
    socket.off('data', read);
    if (!offersTls(received)) listener();
  };
  socket.on('data', read);
};
