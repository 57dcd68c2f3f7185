import type { ItemRefusal, RunningResult } from '@spool/contracts';
import type { HeldTask } from '../held-task.js';
import type { BatchParts } from '../resending.js';
import { SettlementBatch, settlingOptions } from '../settlement-batch.js';
import type { DequeueSizer } from './dequeue-sizer.js';
import type { Report } from './reservation.js';
import type { Reservations } from './reservations.js';

export interface ReporterParts extends BatchParts {
  readonly sizer: DequeueSizer;
  readonly reservations: Reservations;
}

/** A report that names one of the reservation's tasks as running, so that the lease continues. */
export type RunningReport = Report & { readonly running: HeldTask };

export const namesRunning = (report: Report): report is RunningReport => report.running !== null;

/**
 * Sends the reports for reservations that are still running. Each response confirms the reserved tasks, which may then
 * start only for a short time (A4). These requests do not dequeue, because a slower response would use up that time.
 */
export class Reporter {
  #inFlight = 0;

  constructor(private readonly parts: ReporterParts) {}

  get inFlight(): number {
    return this.#inFlight;
  }

  async report(reports: readonly RunningReport[], keepaliveTimeoutMs: number): Promise<void> {
    const { settings, events, sizer, reservations, ended, schedule } = this.parts;
    const batch = new SettlementBatch(reservations.beginReports(reports), this.parts);
    const running = reports.map(({ running: { task }, handBack }) => ({
      id: task.id,
      leaseToken: task.leaseToken,
      handBack,
    }));
    const options = settlingOptions(ended, keepaliveTimeoutMs);
    const sentAtMs = performance.now();
    this.#inFlight += 1;
    try {
      const body = { ...batch.items, running };
      const response = await settings.client.tasks.exchange(settings.queue, body, options);
      // Resend completions that got a conflict. If the task that a report names as running is gone, Spool refuses the
      // whole report, including its valid completions (A3).
      batch.applyExchange(response, { keepsConflicts: true });
      const results = response.running ?? [];
      const nowMs = performance.now();
      for (const [index, report] of reports.entries()) this.#apply(report, results[index], sentAtMs, nowMs);
      sizer.noteReport(results, sentAtMs, performance.now());
      const counts = { settled: batch.itemCount, asked: 0, taken: 0 };
      events.measure({ name: 'exchange', ...counts, durationMs: performance.now() - sentAtMs });
    } catch (error) {
      await reservations.failReports(reports, error, batch);
    } finally {
      reservations.endReports(reports);
      this.#inFlight -= 1;
      schedule();
    }
  }

  #apply(
    { reservation, running, handBack }: RunningReport,
    result: RunningResult | ItemRefusal | undefined,
    sentAtMs: number,
    nowMs: number,
  ): void {
    const { leases, reservations } = this.parts;
    if (result?.status !== 'ok' || result.id !== running.task.id) {
      reservation.refuse(running);
      // If the task has already finished, the response to its settlement decides whether its lease is lost.
      if (running.stage === 'running') leases.lose(running, 'refused');
      return;
    }
    reservation.confirm(result, sentAtMs, nowMs);
    running.limit?.follow(result.leaseMs, running.timeoutMs, sentAtMs);
    leases.watchRun(reservation.current ?? running);
    if (!handBack || (reservation.current ?? running) !== running) return;
    const hasFinished = running.stage === 'unreported';
    reservations.dissolve(reservation, running);
    if (!hasFinished && running.progress !== null) leases.progress.send();
  }
}
