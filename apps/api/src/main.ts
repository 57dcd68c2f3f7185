import { ConfigError, readConfig, serviceUrl } from './config/config.js';
import { unknownSettings } from './config/unknown-settings.js';
import { createApplication, type SpoolApplication } from './create-application.js';
import { weaknessOf } from './shared/credentials.js';

const print = (text: string): void => {
  process.stdout.write(`${text}\n`);
};

/**
 * On the first start, says how to sign in. The generated password and API key go only to a terminal, because any other
 * output ends up in a log. Values that came from the settings are never printed.
 */
const printFirstCredentials = async ({ firstCredentials, parts }: SpoolApplication): Promise<void> => {
  if (firstCredentials === null) return;
  const { username, password, apiKey } = firstCredentials;
  const { adminPassword, apiKey: givenKey, dataDirectory } = parts.config;
  const file = `${dataDirectory}/first-credentials.json`;
  print(
    process.stdout.isTTY
      ? `This is the first start. Sign in as "${username}" with the password ${adminPassword === null ? password : 'of SPOOL_ADMIN_PASSWORD'}\n` +
          `API key: ${givenKey === null ? apiKey : 'the one of SPOOL_API_KEY'}\n` +
          `Both are kept in ${file} and not shown again.`
      : `This is the first start. The password of "${username}" and an API key are in ${file}.\n` +
          'If that file is gone, "spool reset-admin" prints a new password.',
  );
  // A weak password only causes a warning, because a service that does not start helps nobody.
  const weakness = adminPassword === null ? null : await weaknessOf(adminPassword, username);
  if (weakness !== null)
    parts.logger.warn(`SPOOL_ADMIN_PASSWORD is weak, change it in Settings. ${weakness}`);
};

const stopOn = (signals: readonly NodeJS.Signals[], application: SpoolApplication): void => {
  const { config, logger } = application.parts;
  let isStopping = false;
  const stop = async (): Promise<void> => {
    if (isStopping) return;
    isStopping = true;
    const deadline = setTimeout(() => {
      logger.error(`The service did not stop within ${config.shutdownTimeoutMs} ms`);
      process.exit(1);
    }, config.drainDelayMs + config.shutdownTimeoutMs);
    deadline.unref();
    await application.close();
    process.exit(0);
  };
  for (const signal of signals) {
    process.on(signal, () => {
      stop().catch((error: unknown) => {
        logger.fatal({ err: error }, 'The service did not stop cleanly');
        process.exit(1);
      });
    });
  }
};

const start = async (): Promise<void> => {
  const config = readConfig(process.env);
  const application = await createApplication(config);
  for (const sentence of unknownSettings(process.env)) application.parts.logger.warn(sentence);
  stopOn(['SIGTERM', 'SIGINT'], application);
  // Print the credentials before anything else can fail, because no later start prints them.
  await printFirstCredentials(application);
  await application.listen();
  print(`Spool is ready at ${serviceUrl(config)}`);
};

try {
  await start();
} catch (error) {
  const text =
    error instanceof ConfigError ? error.message : String(error instanceof Error ? error.stack : error);
  process.stderr.write(`Spool cannot start. ${text}\n`);
  process.exit(1);
}
