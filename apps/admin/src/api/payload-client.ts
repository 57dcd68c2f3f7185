import type { Logger, SpoolClient } from '@spool/client';
import { client } from './client.js';

const ignore = (): void => undefined;
let warn: (message: string) => void = ignore;

/** Sets what shows the warning of such a client to the operator. */
export const onPayloadWarning = (listener: typeof warn): void => {
  warn = listener;
};

const logger: Logger = {
  debug: ignore,
  info: ignore,
  warn: (_fields, message) => warn(message),
  error: ignore,
};

/** The client for one call that sends a payload. A client warns only once that a replica may have changed its numbers. */
export const payloadClient = (): SpoolClient => client.child({ logger });
