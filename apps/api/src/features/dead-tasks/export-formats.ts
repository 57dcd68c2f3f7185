import {
  escapeFormulasInJson,
  type ExportColumn,
  exportColumns,
  type ExportedTask,
  type ExportFormat,
  markedCsvLine,
  redactionMark,
} from '@spool/contracts';
import { RawJson, writeJson } from '../../http/json.js';
import type { Redaction } from '../../http/redaction.js';
import { toAttemptResponses, toDeadTaskResponse } from '../../http/task-presenter.js';
import type { WholeDeadTask } from '../../store/dead-tasks/dead-task-export.js';

type Exported = ExportedTask & { readonly payload: RawJson | undefined };

/** Converts a dead task into its exported form, with a redacted payload and its attempts. A lost payload is left out. */
export const toExported = ({ task, payload, attempts }: WholeDeadTask, redaction: Redaction): Exported => {
  const shown = payload === null ? null : redaction.redact(payload);
  return Object.assign(toDeadTaskResponse(task), {
    redacted: shown !== payload && shown?.includes(redactionMark) === true,
    payload: shown === null ? undefined : new RawJson(shown),
    history: toAttemptResponses(task, attempts),
  });
};

const cellsOf = (task: Exported): Record<ExportColumn, string | number | null | undefined> => ({
  id: task.id,
  queue: task.queue,
  threadId: task.threadId,
  type: task.type,
  priority: task.priority,
  limitKey: task.limitKey,
  tags: task.tags && escapeFormulasInJson(JSON.stringify(task.tags)),
  attempt: task.attempt,
  maxAttempts: task.maxAttempts,
  scheduledAt: task.scheduledAt,
  enqueuedAt: task.enqueuedAt,
  diedAt: task.diedAt,
  group: task.group,
  errorType: task.error.type,
  errorMessage: task.error.message,
  redacted: task.redacted ? 'yes' : 'no',
  payload: task.payload && escapeFormulasInJson(task.payload.text),
  history: escapeFormulasInJson(JSON.stringify(task.history)),
});

/** Formats an export file: a header, then one line per task. */
export interface ExportWriter {
  readonly head: string;
  lineOf(task: Exported): string;
}

/** The writer for each format. CSV starts with a byte order mark, which Excel needs to read the file as UTF-8. */
export const exportWriters: Readonly<Record<ExportFormat, ExportWriter>> = {
  jsonl: { head: '', lineOf: (task) => `${writeJson(task)}\n` },
  csv: {
    head: `\ufeff${markedCsvLine(exportColumns)}`,
    lineOf: (task) => {
      const cells = cellsOf(task);
      return markedCsvLine(exportColumns.map((name) => cells[name]));
    },
  },
};

/** Enough characters to cover a line's closing quote or bracket and its line break. */
const closingCharacters = 3;

/**
 * Holds back the last characters of each chunk until the next chunk is sent. An interrupted download then ends in
 * mid-line and fails to parse, as CSV or as JSON Lines. The reader notices the interruption even if a proxy ends the
 * response normally.
 */
export async function* withOpenEnds(parts: AsyncIterable<string>): AsyncGenerator<string> {
  let closing = '';
  for await (const part of parts) {
    if (part === '') continue;
    yield `${closing}${part.slice(0, -closingCharacters)}`;
    closing = part.slice(-closingCharacters);
  }
  if (closing !== '') yield closing;
}
