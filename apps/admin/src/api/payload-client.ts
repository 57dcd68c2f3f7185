import type { Logger, SpoolClient } from '@spool/client';
import { showFailure } from '../components/toasts.js';
import { client } from './client.js';

const ignore = (): void => undefined;
const logger: Logger = {
  debug: ignore,
  info: ignore,
  warn: (_fields, message) => showFailure('Check what Spool has stored', new Error(message)),
  error: ignore,
};

/** The client for one call that sends a payload. A client warns only once that a replica may have changed its numbers. */
export const payloadClient = (): SpoolClient => client.child({ logger });
