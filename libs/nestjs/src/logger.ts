import { Logger as NestLogger } from '@nestjs/common';
import { type LogFields, type Logger, printableError } from '@spool/client';

/** Writes to Nest's log. */
export const loggerOf = (context: string): Logger => {
  const logger = new NestLogger(context);
  const at = (level: 'debug' | 'log' | 'warn' | 'error') => (fields: LogFields, message: string) =>
    logger[level]({ message, ...fields, ...('err' in fields && { err: printableError(fields['err']) }) });
  return { debug: at('debug'), info: at('log'), warn: at('warn'), error: at('error') };
};
