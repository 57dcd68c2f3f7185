import { declaredMetrics, type MetricName } from '../../telemetry/declared-metrics.js';

/** One sample of a metric. No label's value contains a quote, a backslash or a line break. */
export interface Sample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
  readonly suffix?: '_bucket' | '_sum' | '_count';
}

/** A metric in the text format of Prometheus. */
export const metricText = (name: MetricName, samples: readonly Sample[]): string => {
  const { type, help } = declaredMetrics[name];
  const lines = samples.map(({ suffix = '', labels, value }) => {
    const pairs = Object.entries(labels).map(([label, text]) => `${label}="${text}"`);
    return `${name}${suffix}${pairs.length === 0 ? '' : `{${pairs.join(',')}}`} ${value}`;
  });
  return [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...lines, ''].join('\n');
};
