import { deleteTasks, prune, reschedule, setPaused } from './administration.js';
import type { Command, ItemResult } from './commands.js';
import { deleteDead, restart, revert } from './dead-tasks.js';
import { enqueue } from './enqueue.js';
import { expire } from './expiry.js';
import type { Installation } from './installation.js';
import { closeJoin, deleteJoin, openJoin } from './joins.js';
import { dequeue, keepalive } from './leases.js';
import { lapse, report } from './reports.js';
import { retryNow } from './retry-now.js';

/**
 * Performs a command on the model, in place, at an instant of the database's clock, and returns the results that
 * Spool must return. The model is written from `guarantees.md` alone and shares no code with the engine that it tests.
 */
export function perform(installation: Installation, command: Command, nowMs: number): ItemResult[] {
  switch (command.kind) {
    case 'enqueue':
      return enqueue(installation, command.tasks, nowMs);
    case 'open-join':
      return openJoin(installation, command, nowMs);
    case 'close-join':
      return closeJoin(installation, command, nowMs);
    case 'delete-join':
      return deleteJoin(installation, command.id);
    case 'dequeue':
      return dequeue(installation, command, nowMs);
    case 'complete':
      return report(
        installation,
        command.items.map((item) => ({ ...item, verb: 'complete' })),
        nowMs,
      );
    case 'fail':
      return report(
        installation,
        command.items.map((item) => ({ ...item, verb: 'fail' })),
        nowMs,
      );
    case 'release':
      return report(
        installation,
        command.items.map((item) => ({ ...item, verb: 'release' })),
        nowMs,
      );
    case 'undo':
      return report(
        installation,
        command.items.map(({ id, token }) => ({ id, token, verb: 'release' })),
        nowMs,
      );
    case 'report':
      return report(installation, command.items, nowMs);
    case 'keepalive':
      return keepalive(installation, command.items, nowMs);
    case 'lapse':
      return lapse(installation, nowMs);
    case 'expire':
      return expire(installation, command.ids, nowMs);
    case 'delete':
      return deleteTasks(installation, command.ids, nowMs);
    case 'reschedule':
      return reschedule(installation, command, nowMs);
    case 'retry-now':
      return retryNow(installation, command.ids, nowMs);
    case 'delete-dead':
      return deleteDead(installation, command.ids, nowMs);
    case 'restart':
      return restart(installation, command, nowMs);
    case 'revert':
      return revert(installation, command.ids, nowMs);
    case 'prune':
      return prune(installation, nowMs);
    case 'pause':
      return setPaused(installation, command.queue, true);
    case 'resume':
      return setPaused(installation, command.queue, false);
  }
}
