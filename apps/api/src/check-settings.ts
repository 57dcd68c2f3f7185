import { ConfigError, readConfig } from './config/config.js';

/**
 * `node dist/check-settings.js`: validates the settings without starting the service. The launcher runs this before it
 * starts a database.
 */
try {
  readConfig(process.env);
} catch (error) {
  if (!(error instanceof ConfigError)) throw error;
  process.stderr.write(`Spool cannot start. ${error.message}\n`);
  process.exitCode = 1;
}
