import { Readable } from 'node:stream';
import { Injectable } from '@nestjs/common';
import { batchesWithin, type DeadTaskExportQuery, limits } from '@spool/contracts';
import type { FastifyRequest } from 'fastify';
import { Database } from '../../database/database.js';
import type { Reads } from '../../database/long-reads.js';
import { StreamCallers } from '../../http/stream-callers.js';
import { Redaction } from '../../http/redaction.js';
import type { AuditContext, Caller } from '../../shared/caller.js';
import { idsOf } from '../../shared/collections.js';
import { Shutdown } from '../../shared/shutdown.js';
import { SpoolError, unavailable } from '../../shared/spool-error.js';
import { isoTime } from '../../shared/time.js';
import { recordAudit } from '../../store/access/audit-log.js';
import {
  type ExportedRange,
  type ExportWindow,
  readExportWindow,
  readWholeDeadTasks,
} from '../../store/dead-tasks/dead-task-export.js';
import { deadSelectionOf } from '../../store/dead-tasks/dead-task-filter.js';
import { type DeadTaskSelection, narrowToIds } from '../../store/dead-tasks/dead-task-search.js';
import { readClock } from '../../store/sql/clock.js';
import { type ExportWriter, exportWriters, toExported, withOpenEnds } from './export-formats.js';
import { ExportOrder } from './export-order.js';

/** How many bytes of payloads and errors one read fetches. */
const partBytes = 1024 * 1024;
const callerCheckMs = 1_000;

interface Export {
  readonly selection: Omit<DeadTaskSelection, 'rows'>;
  readonly writer: ExportWriter;
  readonly reads: Reads;
  /** Runs before each read, and throws if the export must end. */
  readonly check: () => Promise<void>;
}

/**
 * Streams dead tasks as a file. Each part is read when the previous part has been sent, and no transaction stays open
 * in between.
 */
@Injectable()
export class DeadTaskExportService {
  /** A map from each open export stream to its caller's name. */
  private readonly streams = new Map<Readable, string>();

  constructor(
    private readonly database: Database,
    private readonly redaction: Redaction,
    private readonly callers: StreamCallers,
    shutdown: Shutdown,
  ) {
    shutdown.signal.addEventListener('abort', () => {
      for (const stream of this.streams.keys())
        stream.destroy(unavailable('This replica is stopping: try again.'));
    });
  }

  /**
   * Opens a stream of the tasks that are dead now, and records the export in the audit log. Throws `queue_not_found`,
   * `rate_limited`.
   */
  async open(
    query: DeadTaskExportQuery,
    audit: AuditContext,
    {
      request,
      disconnected,
      reads,
    }: { readonly request: FastifyRequest; readonly disconnected: AbortSignal; readonly reads: Reads },
  ): Promise<Readable> {
    const { format, ...filter } = query;
    const { caller } = audit;
    this.redaction.checkSearch(filter.q);
    const selection = await reads.read(async (sql) => {
      const to = Math.min(filter.to ?? Infinity, (await readClock(sql)) + 1);
      return await narrowToIds(sql, await deadSelectionOf(sql, { ...filter, to }, caller));
    });
    this.checkRoomFor(caller);
    const check = this.checkOf(request, caller, disconnected);
    const parts = withOpenEnds(this.partsOf({ selection, writer: exportWriters[format], reads, check }));
    const stream = Readable.from(parts, { objectMode: false });
    this.streams.set(stream, caller.name);
    // The stream may fail before the HTTP response has attached its own error listener.
    stream.on('error', () => undefined).once('close', () => this.streams.delete(stream));
    try {
      await this.record(query, audit);
    } catch (error) {
      stream.destroy();
      throw error;
    }
    if (disconnected.aborted) stream.destroy();
    else disconnected.addEventListener('abort', () => stream.destroy());
    return stream;
  }

  private checkRoomFor({ name }: Caller): void {
    if ([...this.streams.values()].filter((other) => other === name).length < limits.exportsPerCaller) return;
    const message = `A caller may have ${limits.exportsPerCaller} open exports: wait for one to end.`;
    throw new SpoolError('rate_limited', message, { retryAfterSeconds: 5 });
  }

  private record(
    { format, ids, from, to, ...filter }: DeadTaskExportQuery,
    audit: AuditContext,
  ): Promise<void> {
    const [id = null] = ids?.length === 1 ? ids : [];
    const times = {
      from: from === undefined ? undefined : isoTime(from),
      to: to === undefined ? undefined : isoTime(to),
    };
    return this.database.write(async (sql) =>
      recordAudit(sql, audit, {
        target: { type: 'task', id },
        queue: filter.queue ?? null,
        after: {
          format,
          filter: { ...filter, ...times },
          tasks: ids?.length,
          ids: ids?.slice(0, limits.auditIds),
        },
      }),
    );
  }

  /**
   * Checks the caller's access again during the export. A slow download can take hours, and must end when its key or
   * session ends.
   */
  private checkOf(request: FastifyRequest, caller: Caller, disconnected: AbortSignal): Export['check'] {
    let checkedAtMs = performance.now();
    return async () => {
      disconnected.throwIfAborted();
      if (performance.now() - checkedAtMs < callerCheckMs) return;
      const [present] = await this.callers.of([request]);
      checkedAtMs = performance.now();
      if (
        present?.permissions.has('read') !== true ||
        String(present.queuePatterns) !== String(caller.queuePatterns)
      )
        throw new SpoolError('forbidden', 'The access of the caller has changed during its export.');
    };
  }

  private async *partsOf({ selection, writer, reads, check }: Export): AsyncGenerator<string> {
    yield writer.head;
    const order = new ExportOrder();
    let after: ExportWindow['end'] = null;
    do {
      await check();
      const range: ExportedRange = { selection, after };
      const { window, threads } = await reads.readSnapshot(async (sql) => {
        const found = await readExportWindow(sql, selection, range.after);
        return { window: found, threads: await order.readNewThreads(sql, range, found) };
      });
      for (const batch of batchesWithin(order.linesOf(window, threads), partBytes, ({ bytes }) => bytes)) {
        await check();
        const whole = await reads.readSnapshot((sql) => readWholeDeadTasks(sql, idsOf(batch)));
        yield whole.map((task) => writer.lineOf(toExported(task, this.redaction))).join('');
      }
      after = window.end;
    } while (after !== null);
  }
}
