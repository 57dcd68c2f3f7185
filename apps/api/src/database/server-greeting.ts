import type { Socket } from 'node:net';

const headerBytes = 4;
const protocolVersion = 10;
/** Between the end of the server's version and its capabilities: a NUL, the connection's id, a salt and a filler. */
const bytesBeforeCapabilities = 14;
const tlsCapability = 0x800;

/** Whether the first packet of a server offers TLS. True for a packet that is no greeting, which the driver reports. */
const offersTls = (packet: Buffer): boolean => {
  const offset = packet.indexOf(0, headerBytes) + bytesBeforeCapabilities;
  if (packet[headerBytes] !== protocolVersion || offset + 2 > packet.length) return true;
  return (packet.readUInt16LE(offset) & tlsCapability) !== 0;
};

/**
 * Calls back if the server's greeting offers no TLS, before the driver reads that greeting. The driver itself would give
 * up the connection, and the server blocks a host after many such handshakes.
 */
export const whenServerOffersNoTls = (socket: Socket, listener: () => void): void => {
  let received = Buffer.alloc(0);
  const read = (chunk: Buffer): void => {
    received = Buffer.concat([received, chunk]);
    if (received.length < headerBytes || received.length < headerBytes + received.readUIntLE(0, 3)) return;
    socket.off('data', read);
    if (!offersTls(received)) listener();
  };
  socket.on('data', read);
};
