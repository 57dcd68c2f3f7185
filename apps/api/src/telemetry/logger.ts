import type { LoggerService } from '@nestjs/common';
import { type DestinationStream, type Logger, type LoggerOptions, pino } from 'pino';
import type { Config } from '../config/config.js';
import { currentTraces } from './tracing.js';

const messageCharacters = 1_000;

/** Picks the error fields to log. Other fields are left out, because database errors include query parameters. */
const errorFields = (error: unknown): unknown => {
  if (!(error instanceof Error)) return String(error).slice(0, messageCharacters);
  const code: unknown = Reflect.get(error, 'code');
  return {
    type: error.name,
    message: error.message.slice(0, messageCharacters),
    ...(typeof code === 'string' ? { code } : {}),
    stack: error.stack,
    ...(error.cause instanceof Error ? { cause: errorFields(error.cause) } : {}),
  };
};

/** The trace ids for a log line. If the work serves several merged calls, these are the ids of the first call. */
const traceFields = (): object => {
  const [current] = currentTraces();
  return current === undefined ? {} : { traceId: current.traceId, spanId: current.spanId };
};

/** The service's log: JSON lines on standard output, without secrets and payloads. */
export const createLogger = (level: Config['logLevel'], sink?: DestinationStream): Logger => {
  const options: LoggerOptions = {
    level,
    base: null,
    timestamp: pino.stdTimeFunctions.isoTime,
    formatters: { level: (label) => ({ level: label }) },
    serializers: { err: errorFields },
    mixin: traceFields,
    redact: { paths: ['req.headers', 'headers.authorization', 'headers.cookie'], remove: true },
  };
  return sink === undefined ? pino(options) : pino(options, sink);
};

/** The injection token of the service's log. */
export const LOGGER = Symbol('Logger');

type Level = 'fatal' | 'error' | 'warn' | 'info' | 'debug' | 'trace';

/**
 * Extracts the log fields from the arguments that Nest passes after a message. The last string is the context. If there
 * are several strings, the first is an error's stack trace.
 */
const fieldsOf = (more: readonly unknown[]): Record<string, unknown> => {
  const texts = more.filter((part) => typeof part === 'string');
  const context = texts.at(-1);
  const stack = texts.length > 1 ? texts[0] : undefined;
  return { ...(context === undefined ? {} : { context }), ...(stack === undefined ? {} : { stack }) };
};

/** Writes the log lines of Nest to the service's log. */
export class NestLogger implements LoggerService {
  constructor(private readonly logger: Logger) {}

  log(message: unknown, ...more: unknown[]): void {
    this.write('debug', message, more);
  }

  fatal(message: unknown, ...more: unknown[]): void {
    this.write('fatal', message, more);
  }

  error(message: unknown, ...more: unknown[]): void {
    this.write('error', message, more);
  }

  warn(message: unknown, ...more: unknown[]): void {
    this.write('warn', message, more);
  }

  debug(message: unknown, ...more: unknown[]): void {
    this.write('debug', message, more);
  }

  verbose(message: unknown, ...more: unknown[]): void {
    this.write('trace', message, more);
  }

  private write(level: Level, message: unknown, more: readonly unknown[]): void {
    if (message instanceof Error) this.logger[level]({ err: message, ...fieldsOf(more) }, message.message);
    else this.logger[level](fieldsOf(more), String(message));
  }
}
