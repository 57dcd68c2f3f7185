import type { Logger } from 'pino';
import type { Config } from '../config/config.js';
import { spoolVersion } from '../config/version.js';
import { noTracing, type Tracing } from './tracing.js';

/** Starts tracing when a collector is configured. Otherwise OpenTelemetry is not loaded. */
export const startTracing = async (config: Config, logger: Logger): Promise<Tracing> => {
  const { settings, warnings } = config.tracing;
  for (const sentence of warnings) logger.warn(sentence);
  if (settings === null) return noTracing;
  // oxlint-disable-next-line no-restricted-imports -- the one place that loads it
  const { OpenTelemetry } = await import('./open-telemetry.js');
  return new OpenTelemetry({ ...settings, version: spoolVersion, logger });
};
