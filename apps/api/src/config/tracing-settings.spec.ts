import { describe, expect, it } from '@jest/globals';
import { readTracingSettings, type Variables } from './tracing-settings.js';

const read = (variables: Variables) =>
  readTracingSettings({ OTEL_EXPORTER_OTLP_ENDPOINT: 'http://collector.example:4318', ...variables });

describe('The variables of OpenTelemetry', () => {
  it.each<Variables>([
    { OTEL_EXPORTER_OTLP_ENDPOINT: '' },
    {
      OTEL_EXPORTER_OTLP_ENDPOINT: undefined,
      OTEL_TRACES_EXPORTER: 'otlp',
      OTEL_TRACES_SAMPLER: 'always_on',
    },
    { OTEL_SDK_DISABLED: 'true' },
    { OTEL_SDK_DISABLED: 'TRUE', OTEL_EXPORTER_OTLP_ENDPOINT: 'nonsense' },
    { OTEL_TRACES_EXPORTER: 'none' },
    { OTEL_TRACES_EXPORTER: ' None ' },
  ])('leave tracing off: %j', (variables) => {
    expect(read(variables)).toEqual({ settings: null, warnings: [] });
  });

  it.each<[Variables, string]>([
    [
      { OTEL_SDK_DISABLED: 'False', OTEL_TRACES_EXPORTER: 'console, otlp' },
      'http://collector.example:4318/v1/traces',
    ],
    [{ OTEL_EXPORTER_OTLP_ENDPOINT: 'https://a.example/otlp/' }, 'https://a.example/otlp/v1/traces'],
    [{ OTEL_EXPORTER_OTLP_ENDPOINT: 'https://a.example?team=1' }, 'https://a.example/v1/traces?team=1'],
    [{ OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'https://b.example/spans' }, 'https://b.example/spans'],
    [
      { OTEL_EXPORTER_OTLP_TRACES_ENDPOINT: 'https://b.example', OTEL_EXPORTER_OTLP_ENDPOINT: '' },
      'https://b.example/',
    ],
  ])('name the collector: %j', (variables, url) => {
    expect(read(variables)).toMatchObject({ settings: { url }, warnings: [] });
  });

  it.each([
    ['', '', 1, true],
    ['', '1e-3', 0.001, true],
    ['parentbased_traceidratio', '.5', 0.5, true],
    ['TraceIdRatio', '0', 0, false],
    ['always_on', 'endpoint=elsewhere', 1, false],
    ['always_off', '1', 0, false],
    ['parentbased_always_on', '0.1', 1, true],
    ['parentbased_always_off', '', 0, true],
  ])('choose the sampler %j with the argument %j', (sampler, argument, ratio, followsParent) => {
    expect(read({ OTEL_TRACES_SAMPLER: sampler, OTEL_TRACES_SAMPLER_ARG: argument })).toMatchObject({
      settings: { sampling: { ratio, followsParent } },
      warnings: [],
    });
  });

  it('of traces and spans precede the general ones', () => {
    const { settings } = read({
      OTEL_EXPORTER_OTLP_PROTOCOL: 'http/json',
      OTEL_EXPORTER_OTLP_TRACES_PROTOCOL: 'http/protobuf',
      OTEL_ATTRIBUTE_COUNT_LIMIT: '9',
      OTEL_SPAN_ATTRIBUTE_COUNT_LIMIT: '7',
      OTEL_ATTRIBUTE_VALUE_LENGTH_LIMIT: '20',
    });
    expect(settings).toMatchObject({
      encoding: 'protobuf',
      limits: { attributeCountLimit: 7, attributeValueLengthLimit: 20 },
    });
  });

  it('take a timeout of 0 as no limit', () => {
    expect(read({ OTEL_BSP_EXPORT_TIMEOUT: '0' }).settings?.batches.exportTimeoutMillis).toBe(2 ** 31 - 1);
  });

  it.each([
    ['OTEL_SDK_DISABLED', '1'],
    ['OTEL_TRACES_EXPORTER', 'zipkin'],
    ['OTEL_TRACES_SAMPLER', 'jaeger_remote'],
    ['OTEL_TRACES_SAMPLER_ARG', '1.5'],
    ['OTEL_TRACES_SAMPLER_ARG', '-0.1'],
    ['OTEL_TRACES_SAMPLER_ARG', '0x0'],
    ['OTEL_EXPORTER_OTLP_TRACES_ENDPOINT', 'collector:4317'],
    ['OTEL_EXPORTER_OTLP_PROTOCOL', 'grpc'],
    ['OTEL_BSP_MAX_EXPORT_BATCH_SIZE', '0'],
    ['OTEL_BSP_SCHEDULE_DELAY', '2147483648'],
  ])('count as not set, with a warning: %s=%s', (name, text) => {
    expect(read({ [name]: text })).toEqual({
      settings: read({}).settings,
      warnings: [expect.stringContaining(`${name} is ignored: it must be`)],
    });
  });
});
