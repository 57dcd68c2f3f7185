/** Gives the traffic payloads of both sizes, because Spool stores a large payload apart from its task. */
import { crc32 } from 'node:zlib';
import { limits } from '@spool/contracts';

export const padding = '.'.repeat(limits.inlinePayloadBytes);

/** The payload that carries a marker. About every third one is large. */
export const payloadOf = (marker: string): string =>
  crc32(marker) % 3 === 0 ? `${marker}${padding}` : marker;

/** The marker in a payload. A payload that was cut or changed gives a marker that no task has. */
export const markerIn = (payload: unknown): string => String(payload).replace(padding, '');
