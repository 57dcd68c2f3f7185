import { terminated } from './dispatcher.js';

type Decoder = (bytes: Uint8Array, done: (error: Error | null, decoded: Uint8Array) => void) => void;

const maxCodings = 5;

const decoderOf = (coding: string): Decoder | undefined => {
  const zlib = process.getBuiltinModule('node:zlib');
  // Like `fetch`, accept a stream that lacks its trailer.
  const lenient = { finishFlush: zlib.constants.Z_SYNC_FLUSH };
  switch (coding) {
    case 'gzip':
    case 'x-gzip':
      return (bytes, done) => zlib.gunzip(bytes, lenient, done);
    case 'deflate':
      // Some servers send raw deflate data without the zlib header. If the header is there, the low four bits of its
      // first byte are 8.
      return (bytes, done) =>
        ((bytes[0] ?? 0) % 16 === 8 ? zlib.inflate : zlib.inflateRaw)(bytes, lenient, done);
    case 'br':
      return (bytes, done) =>
        zlib.brotliDecompress(bytes, { finishFlush: zlib.constants.BROTLI_OPERATION_FLUSH }, done);
    case 'zstd':
      return Reflect.get(zlib, 'zstdDecompress') as Decoder | undefined;
    default:
      return undefined;
  }
};

/** Decompresses a body according to its `Content-Encoding`. A body with an unknown encoding is returned unchanged. */
export const decompress = async (body: Uint8Array, contentEncoding: string): Promise<Uint8Array> => {
  const codings = contentEncoding.toLowerCase().split(',');
  if (codings.length > maxCodings)
    throw terminated(new Error(`The response has more than ${maxCodings} content encodings.`));
  const decoders = codings.map((coding) => decoderOf(coding.trim())).toReversed();
  if (!decoders.every((decoder) => decoder !== undefined)) return body;
  let bytes = body;
  for (const decoder of decoders) {
    const encoded = bytes;
    bytes = await new Promise<Uint8Array>((resolve, reject) => {
      decoder(encoded, (error, decoded) => (error === null ? resolve(decoded) : reject(terminated(error))));
    });
  }
  return bytes;
};
