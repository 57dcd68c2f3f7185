import { createReadStream, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { FollowUpRefusedError, type FollowUp, type WorkerTask } from '@spool/client';
import { followUp } from '@spool/contracts';
import { findLineEndIssue, InputError, readLines } from '../commands/enqueue/enqueue-input.js';
import { messageOf } from '../errors.js';
import type { KeepsNumber } from '../exact-numbers.js';
import { parseTaskText } from '../input/task-text.js';

/** A command without follow-ups must also run where no temporary folder is writable. */
const makeFolder = (): string | undefined => {
  try {
    return mkdtempSync(path.resolve(tmpdir(), 'spool-task-'));
  } catch {
    return undefined;
  }
};

/** The file into which one run of a command writes its follow-ups, one per line. Only its user can read it. */
export class FollowUpFile {
  readonly #folder = makeFolder();
  readonly path = this.#folder === undefined ? undefined : path.join(this.#folder, 'follow-ups.ndjson');

  /** Gives the follow-ups to the task. Throws a FollowUpRefusedError that names the first invalid line. */
  async addTo(task: WorkerTask, keeps: KeepsNumber): Promise<void> {
    if (this.path === undefined || !existsSync(this.path)) return;
    let line: number | undefined;
    try {
      for await (const { number, text } of readLines(createReadStream(this.path))) {
        line = number;
        const parsed = parseTaskText(followUp, text, keeps);
        if ('issue' in parsed) throw new InputError(number, findLineEndIssue(text) ?? parsed.issue);
        // The service takes a null as a member that is not set.
        task.followUp(parsed.task as FollowUp);
        line = undefined;
      }
    } catch (error) {
      const number = error instanceof InputError ? error.number : line;
      throw new FollowUpRefusedError(
        'validation_failed',
        `${number === undefined ? 'The file of follow-ups cannot be read' : `Line ${number} of the follow-ups`}: ${messageOf(error)}`,
      );
    }
  }

  remove(): void {
    try {
      if (this.#folder !== undefined) rmSync(this.#folder, { recursive: true, force: true });
    } catch {
      // A folder that stays behind must not make a command run again.
    }
  }
}
