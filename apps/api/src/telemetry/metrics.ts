import { Injectable } from '@nestjs/common';
import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';
import { spoolVersion } from '../config/version.js';
import { declaredMetrics, type LabelOf, type MetricName } from './declared-metrics.js';
import {
  type DatabaseObserver,
  transactionKinds,
  type TransactionPurpose,
  transientErrorKinds,
} from './transaction-kinds.js';

const secondsBuckets = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30];
const callersBuckets = [1, 2, 4, 8, 16, 32, 64, 128, 256, 512];

const optionsOf = <Name extends MetricName>(name: Name, registry: Registry) => {
  const labelNames: readonly LabelOf<Name>[] = declaredMetrics[name].labels;
  return { name, help: declaredMetrics[name].help, labelNames: [...labelNames], registers: [registry] };
};

export interface Sample<Label extends string> {
  readonly labels: Readonly<Partial<Record<Label, string>>>;
  readonly value: number;
}

/**
 * Holds this replica's metrics, apart from the per-queue metrics. To add a metric, a feature declares it in
 * `declared-metrics.ts` and passes its name to a method of this class. Reading these metrics never waits for the
 * database.
 */
@Injectable()
export class Metrics implements DatabaseObserver {
  readonly registry = new Registry();
  private readonly requests = this.seconds('spool_request_duration_seconds');
  private readonly transactions = this.seconds('spool_transaction_duration_seconds');
  private readonly callers = this.histogram('spool_transaction_callers', callersBuckets);
  private readonly retries = this.counter('spool_transaction_retries_total');
  private readonly givenUp = this.counter('spool_transactions_given_up_total');

  constructor() {
    for (const kind of transactionKinds) this.transactions.zero({ kind });
    // Start each series at 0, because Prometheus sees an increase only in a series that already existed.
    for (const trouble of transientErrorKinds) {
      this.retries.inc({ trouble }, 0);
      this.givenUp.inc({ trouble }, 0);
    }
    this.givenUp.inc({ trouble: 'refused' }, 0);
  }

  /** Adds the metrics of the process: versions, memory, event loop, garbage collection. */
  collectProcessMetrics(): void {
    collectDefaultMetrics({ register: this.registry });
    const labels = { version: spoolVersion, node: process.versions.node };
    this.gauge('spool_build_info', () => [{ labels, value: 1 }]);
  }

  counter<Name extends MetricName<'counter'>>(name: Name): Counter<LabelOf<Name>> {
    return new Counter(optionsOf(name, this.registry));
  }

  histogram<Name extends MetricName<'histogram'>>(
    name: Name,
    buckets: readonly number[],
  ): Histogram<LabelOf<Name>> {
    return new Histogram({ ...optionsOf(name, this.registry), buckets: [...buckets] });
  }

  /** A histogram of durations, from a millisecond to half a minute. */
  seconds<Name extends MetricName<'histogram'>>(name: Name): Histogram<LabelOf<Name>> {
    return this.histogram(name, secondsBuckets);
  }

  /** A gauge whose values are read from memory at each scrape. */
  gauge<Name extends MetricName<'gauge'>>(
    name: Name,
    read: () => readonly Sample<LabelOf<Name>>[],
  ): Gauge<LabelOf<Name>> {
    return new Gauge<LabelOf<Name>>({
      ...optionsOf(name, this.registry),
      collect() {
        this.reset();
        for (const { labels, value } of read()) this.set(labels, value);
      },
    });
  }

  requestEnded(labels: { method: string; route: string; status: string }, seconds: number): void {
    this.requests.observe(labels, seconds);
  }

  transactionEnded({ kind, callers = 1 }: TransactionPurpose, seconds: number): void {
    this.transactions.observe({ kind }, seconds);
    this.callers.observe({ kind }, callers);
  }

  transactionRetried(trouble: string): void {
    this.retries.inc({ trouble });
  }

  transactionGivenUp(trouble: string): void {
    this.givenUp.inc({ trouble });
  }
}
