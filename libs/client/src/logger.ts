/** The structured part of a log line. An error is under `err`, where pino and bunyan expect it. */
export type LogFields = Readonly<Record<string, unknown>>;

/** A logger in the style of pino and bunyan. `console` also fits this interface. */
export interface Logger {
  debug(fields: LogFields, message: string): void;
  info(fields: LogFields, message: string): void;
  warn(fields: LogFields, message: string): void;
  error(fields: LogFields, message: string): void;
  child?(fields: LogFields): Logger;
}

const ignore = (): void => undefined;

/** Writes nothing. */
export const silentLogger: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore };

/** A logger that adds fields to every line. */
export const childLogger = (parent: Logger, context: LogFields): Logger => {
  const at = (level: Exclude<keyof Logger, 'child'>) => (fields: LogFields, message: string) =>
    parent[level]({ ...context, ...fields }, message);
  return (
    parent.child?.(context) ?? { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error') }
  );
};

export type Warn = (fields: LogFields, message: string) => void;

const givenWithoutLogger = new Set<string>();

/**
 * Returns a function that emits each warning once. Without a logger, it uses process warnings or the browser's console.
 */
export const warningsTo = (logger: Logger | undefined): Warn => {
  const given = logger === undefined ? givenWithoutLogger : new Set<string>();
  return (fields, message) => {
    if (given.has(message)) return;
    given.add(message);
    if (logger !== undefined) logger.warn(fields, message);
    else if (typeof globalThis.process?.emitWarning === 'function')
      process.emitWarning(message, { type: 'SpoolClient' });
    else globalThis.console.warn(message);
  };
};
