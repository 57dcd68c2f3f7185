import { childLogger, type LogFields, type Logger } from './logger.js';
import { attempt, isError, memberOf, printableError } from './printable-error.js';

/** A serializer can throw, for example if it expects a field that the copy lacks. The stack then goes into the message. */
const write = (fields: LogFields, message: string, log: Logger['error']): void => {
  const entries = Object.entries({ ...fields });
  const thrown = entries.filter(([name, value]) => name === 'err' || attempt(() => isError(value)));
  const others = Object.fromEntries(entries.filter((entry) => !thrown.includes(entry)));
  const errors = thrown.map(([name, error]) => [name, printableError(error)] as const);
  try {
    log({ ...others, ...Object.fromEntries(errors) }, message);
  } catch (refusal) {
    if (errors.length === 0) throw refusal;
    log(others, [message, ...errors.map(([, error]) => memberOf(error, 'stack'))].join('\n'));
  }
};

/** A logger whose lines, and those of its children, show errors as {@link printableError} copies them. */
export const guardedLogger = (logger: Logger): Logger => {
  const at = (level: Exclude<keyof Logger, 'child'>) => (fields: LogFields, message: string) =>
    write(fields, message, (...line) => logger[level](...line));
  const child = (context: LogFields): Logger => guardedLogger(childLogger(logger, context));
  return { debug: at('debug'), info: at('info'), warn: at('warn'), error: at('error'), child };
};
