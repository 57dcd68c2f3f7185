/** Environment variables by their names. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** Decides which traces are recorded. */
export interface Sampling {
  /** The fraction (0 to 1) of traces that are recorded when no parent span decides. */
  readonly ratio: number;
  /** Whether to follow the sampled flag in a caller's `traceparent` instead of `ratio`. */
  readonly followsParent: boolean;
}

/** The destination, the sampling and the limits of spans. */
export interface TracingSettings {
  /** The whole address to which spans are posted. */
  readonly url: string;
  readonly encoding: 'json' | 'protobuf';
  readonly sampling: Sampling;
  readonly batches: Readonly<
    Record<'scheduledDelayMillis' | 'exportTimeoutMillis' | 'maxQueueSize' | 'maxExportBatchSize', number>
  >;
  readonly limits: Readonly<
    Record<'attributeValueLengthLimit' | 'attributeCountLimit' | 'linkCountLimit', number>
  >;
}

const largestNumber = 2 ** 31 - 1;
const decimalNumber = /^\+?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i;

/** Reads `OTEL_` variables as their specification says: an invalid value counts as not set, and causes a warning. */
class VariableReader {
  readonly warnings: string[] = [];

  constructor(private readonly variables: Variables) {}

  /** Reads one of the choices, ignoring case. */
  choice<const Choice extends string>(name: string, choices: readonly Choice[]): Choice | null {
    return this.read(name, `one of ${choices.join(', ')}`, (text) =>
      choices.find((choice) => choice === text.toLowerCase()),
    );
  }

  wholeNumber(name: string, minimum: number): number | null {
    return this.read(name, `a whole number from ${minimum} to ${largestNumber}`, (text) =>
      /^\d+$/.test(text) && Number(text) >= minimum && Number(text) <= largestNumber
        ? Number(text)
        : undefined,
    );
  }

  fraction(name: string): number | null {
    return this.read(name, 'a number from 0 to 1', (text) =>
      decimalNumber.test(text) && Number(text) <= 1 ? Number(text) : undefined,
    );
  }

  url(name: string): URL | null {
    return this.read(name, 'an http or https address, such as http://collector.example:4318', (text) =>
      /^https?:/i.test(text) ? URL.parse(text) : undefined,
    );
  }

  /**
   * Parses a variable. Returns null if it is unset or invalid. The warning about an invalid value does not quote that
   * value, which may contain a secret.
   */
  read<Value>(name: string, range: string, parse: (text: string) => Value | null | undefined): Value | null {
    const text = this.variables[name]?.trim() ?? '';
    if (text === '') return null;
    const value = parse(text) ?? null;
    if (value === null) this.warnings.push(`${name} is ignored: it must be ${range}.`);
    return value;
  }
}

const isSwitchedOff = (reader: VariableReader): boolean => {
  if (reader.choice('OTEL_SDK_DISABLED', ['true', 'false']) === 'true') return true;
  const exporter = reader.read('OTEL_TRACES_EXPORTER', 'otlp or none', (text) => {
    const listed = new Set(text.split(',').map((entry) => entry.trim().toLowerCase()));
    return ['otlp', 'none'].find((known) => listed.has(known));
  });
  return exporter === 'none';
};

const urlOf = (reader: VariableReader): string | null => {
  const own = reader.url('OTEL_EXPORTER_OTLP_TRACES_ENDPOINT');
  if (own !== null) return own.href;
  const base = reader.url('OTEL_EXPORTER_OTLP_ENDPOINT');
  if (base === null) return null;
  base.pathname = `${base.pathname.replace(/\/+$/, '')}/v1/traces`;
  return base.href;
};

const encodingOf = (reader: VariableReader): TracingSettings['encoding'] => {
  const protocols = ['http/json', 'http/protobuf'] as const;
  const protocol =
    reader.choice('OTEL_EXPORTER_OTLP_TRACES_PROTOCOL', protocols) ??
    reader.choice('OTEL_EXPORTER_OTLP_PROTOCOL', protocols);
  return protocol === 'http/protobuf' ? 'protobuf' : 'json';
};

const samplers = ['always_on', 'always_off', 'traceidratio'].flatMap((name) => [name, `parentbased_${name}`]);

/** Reads the sampling settings. The defaults behave like OpenTelemetry's default sampler, `parentbased_always_on`. */
const samplingOf = (reader: VariableReader): Sampling => {
  const sampler = reader.choice('OTEL_TRACES_SAMPLER', samplers) ?? 'parentbased_traceidratio';
  const followsParent = sampler.startsWith('parentbased_');
  if (sampler.endsWith('traceidratio'))
    return { followsParent, ratio: reader.fraction('OTEL_TRACES_SAMPLER_ARG') ?? 1 };
  return { followsParent, ratio: sampler.endsWith('always_on') ? 1 : 0 };
};

const batchesOf = (reader: VariableReader): TracingSettings['batches'] => {
  const timeoutMs = reader.wholeNumber('OTEL_BSP_EXPORT_TIMEOUT', 0) ?? 30_000;
  return {
    scheduledDelayMillis: reader.wholeNumber('OTEL_BSP_SCHEDULE_DELAY', 0) ?? 5_000,
    // A timeout of 0 means no limit.
    exportTimeoutMillis: timeoutMs === 0 ? largestNumber : timeoutMs,
    maxQueueSize: reader.wholeNumber('OTEL_BSP_MAX_QUEUE_SIZE', 1) ?? 2_048,
    maxExportBatchSize: reader.wholeNumber('OTEL_BSP_MAX_EXPORT_BATCH_SIZE', 1) ?? 512,
  };
};

const limitsOf = (reader: VariableReader): TracingSettings['limits'] => {
  const ofAttributes = (limit: string, minimum: number): number | null =>
    reader.wholeNumber(`OTEL_SPAN_ATTRIBUTE_${limit}`, minimum) ??
    reader.wholeNumber(`OTEL_ATTRIBUTE_${limit}`, minimum);
  return {
    attributeValueLengthLimit: ofAttributes('VALUE_LENGTH_LIMIT', 1) ?? Infinity,
    attributeCountLimit: ofAttributes('COUNT_LIMIT', 0) ?? 128,
    linkCountLimit: reader.wholeNumber('OTEL_SPAN_LINK_COUNT_LIMIT', 0) ?? 128,
  };
};

/**
 * Reads the tracing settings. They are null if tracing is turned off or no collector address is set, since there is no
 * default address. `warnings` has a sentence for each ignored variable.
 */
export const readTracingSettings = (
  variables: Variables,
): { readonly settings: TracingSettings | null; readonly warnings: readonly string[] } => {
  const reader = new VariableReader(variables);
  const url = isSwitchedOff(reader) ? null : urlOf(reader);
  if (url === null) return { settings: null, warnings: reader.warnings };
  const settings = {
    url,
    encoding: encodingOf(reader),
    sampling: samplingOf(reader),
    batches: batchesOf(reader),
    limits: limitsOf(reader),
  };
  return { settings, warnings: reader.warnings };
};
