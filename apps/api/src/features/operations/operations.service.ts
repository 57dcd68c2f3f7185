import { Injectable } from '@nestjs/common';
import {
  actionTraits,
  describeExcess,
  describePending,
  isKnownAction,
  limits,
  type Operation,
  type OperationAfterCommand,
  type OperationDetail,
  type OperationFilter,
  type OperationFilterOut,
  type OperationGroupRequest,
  type OperationQuery,
  type OperationRequest,
  type OperationTask,
  type OperationTaskQuery,
  type Page,
} from '@spool/contracts';
import { countWaiting, decideCommand, hasEnded, type OperationCommand } from '@spool/thread-engine';
import { Notifier } from '../../core/transaction/notifier.js';
import { Database } from '../../database/database.js';
import type { Reads } from '../../database/long-reads.js';
import type { Sql } from '../../database/pipelined-session.js';
import { writeOnce } from '../../http/idempotency.js';
import { Redaction } from '../../http/redaction.js';
import {
  type AuditContext,
  type Caller,
  coversEveryQueue,
  coversQueue,
  requireSharedThreads,
} from '../../shared/caller.js';
import { Cursors, idValue, numberValue } from '../../shared/cursor.js';
import { SpoolError } from '../../shared/spool-error.js';
import { isoTime, isoTimeOrNull } from '../../shared/time.js';
import { groupsWithRootCauses } from '../../store/dead-tasks/death-errors.js';
import { auditedQueuesOf, recordAudit } from '../../store/access/audit-log.js';
import { erasePlacedHolds } from '../../store/threads/hold-events.js';
import { eraseFinalTasks, listAsErased } from '../../store/operations/final-tasks.js';
import {
  addCoveredQueues,
  countSuperseded,
  coverSelected,
  findOtherOperations,
  storeCoveredQueues,
} from '../../store/operations/operation-subjects.js';
import {
  failureCodes,
  noQueueName,
  readOperationCounts,
  readRepeatedFailures,
  selectOperationTasks,
} from '../../store/operations/operation-tasks.js';
import {
  insertOperation,
  lockOperation,
  markOperationChanged,
  type OperationRecord,
  readCoveredQueues,
  readOperation,
  selectOperations,
  type StoredParameters,
  storeOperation,
  storeParameters,
} from '../../store/operations/operations.js';
import { hidePending } from '../../store/operations/pending-operations.js';
import { visibleQueueIds } from '../../store/queues/queues.js';
import { noteErasure } from '../../store/monitoring/recent-attempts.js';
import { RivalOperations, sharesTasksSince } from '../../store/operations/rival-operations.js';
import { readClock } from '../../store/sql/clock.js';
import { findFinalTasks, sideEffectsOf } from './future-tasks.js';
import {
  createGroups,
  describeGroups,
  findRestingState,
  forceWaitingGroups,
  resumeGroupIn,
} from './group-canaries.js';
import {
  canHoldUpOthers,
  findTarget,
  type SearchedRequest,
  selectionOf,
  withSearchedIds,
} from './operation-selection.js';
import { awaitsEnds, snapshotOf, usedUntilUsFrom } from './operation-steps.js';
import { withCurrentCounts, withFirstErrors, withResult } from './restart-results.js';
import { type TaskReader, withRestartDetails } from './restarted-tasks.js';

const maxRepeatedFailures = 50;

/** Creates, lists and controls operations. A scheduled job carries them out. */
@Injectable()
export class OperationsService {
  constructor(
    private readonly database: Database,
    private readonly notifier: Notifier,
    private readonly cursors: Cursors,
    private readonly redaction: Redaction,
  ) {}

  /**
   * Creates an operation on whatever matches the filter now. The selection never changes afterwards (R25). Throws the
   * errors of {@link selectionOf}, and `conflict` if more than `maxCount` tasks or threads match.
   */
  async create(request: OperationRequest, audit: AuditContext, reads: Reads): Promise<Operation> {
    this.redaction.checkSearch(request.filter.q, '/filter/q');
    const searched = await withSearchedIds(reads, request, audit.caller);
    const operation = await writeOnce(reads, audit, (sql) => createIn(sql, searched, audit));
    this.notifier.notifyOperation();
    return operation;
  }

  /**
   * A page of operations, newest first. An operation is listed only if the caller may access all of its queues. Throws
   * `queue_not_found`.
   */
  list(query: OperationQuery, caller: Caller, reads: Reads): Promise<Page<Operation>> {
    const page = this.cursors.page('operations', query, [idValue]);
    const { rows } = page;
    const belowId = page.after?.[0] ?? null;
    return reads.readSnapshot(async (sql) => {
      if (query.queue !== undefined) await visibleQueueIds(sql, caller, query.queue);
      const { queuePatterns } = caller;
      const records = await selectOperations(sql, { ...query, queuePatterns, belowId, rows });
      const operations = await withFirstErrors(sql, await toOperationResponses(sql, records, caller));
      return page.of(
        await Promise.all(operations.map((operation) => withCurrentCounts(sql, operation))),
        (operation) => operation,
        ({ id }) => [id],
      );
    });
  }

  /** An operation with its failures. Throws `operation_not_found`. */
  get(id: string, caller: Caller): Promise<OperationDetail> {
    return this.database.readSnapshot(async (sql) => {
      const operation = await findOperation(sql, id, caller);
      const counts = (await readOperationCounts(sql, [id])).get(id);
      const failures = failureCodes.map((code) => ({ code, count: counts?.[code] ?? 0 }));
      const size = operation.canaryPerGroup;
      const detail = {
        ...operation,
        groups: size === undefined ? undefined : await describeGroups(sql, id, size),
        canaryRestarts: size === undefined ? undefined : await describeCanaryRestarts(sql, id, caller),
        failures: failures.filter(({ count }) => count > 0),
        failedAgain: await groupsWithRootCauses(
          sql,
          await readRepeatedFailures(sql, id, maxRepeatedFailures),
        ),
      };
      return await withResult(sql, detail, caller);
    });
  }

  /** A page of an operation's tasks in the order of their processing. Throws `operation_not_found`. */
  listTasks(
    id: string,
    query: OperationTaskQuery,
    reader: TaskReader,
    reads: Reads,
  ): Promise<Page<OperationTask>> {
    const page = this.cursors.page('operation-tasks', { id, ...query }, [numberValue]);
    return reads.readSnapshot(async (sql) => {
      const operation = await findOperation(sql, id, reader.caller);
      const rows = await selectOperationTasks(sql, {
        operationId: id,
        outcome: query.outcome ?? null,
        afterPlace: page.after?.[0] ?? 0,
        rows: page.rows,
      });
      const listed = page.of(
        rows,
        (task) => task,
        ({ place }) => [place],
      );
      if (!awaitsEnds(operation)) return listed;
      return { ...listed, items: await withRestartDetails(sql, operation, listed.items, reader) };
    });
  }

  /**
   * Pauses, resumes, cancels or undoes an operation. The command takes the same lock as the operation's steps, so it is
   * in effect on every replica by the time it returns. Throws `operation_not_found`, `conflict`.
   */
  async command(request: CommandRequest, audit: AuditContext): Promise<OperationAfterCommand> {
    const operation = await writeOnce(this.database, audit, (sql) => commandIn(sql, request, audit));
    this.notifier.notifyOperation();
    return operation;
  }
}

interface CommandRequest {
  readonly id: string;
  readonly command: OperationCommand;
  /** With `resume`: the error group that is resumed too. */
  readonly group?: OperationGroupRequest & { readonly group: string };
  /** With `resume`: whether to stop waiting for canary tasks. */
  readonly anyway?: boolean | undefined;
}

const operationNotFound = (id: string): SpoolError =>
  new SpoolError('operation_not_found', `There is no operation ${id}.`);

/** Returns an operation. Throws `operation_not_found` unless it exists and the caller may access all of its queues. */
const findOperation = async (sql: Sql, id: string, caller: Caller): Promise<Operation> => {
  const record = await readOperation(sql, id);
  if (record === null) throw operationNotFound(id);
  return await toVisibleResponse(sql, record, caller);
};

const toVisibleResponse = async (sql: Sql, record: OperationRecord, caller: Caller): Promise<Operation> => {
  const [operation] = await toOperationResponses(sql, [record], caller);
  const queues = (await readCoveredQueues(sql, [record.id])).get(record.id) ?? [];
  if (operation === undefined || !queues.every((name) => coversQueue(caller, name)))
    throw operationNotFound(record.id);
  return operation;
};

/** Operations with their queues and with the outcomes of the restarted tasks so far. */
const toOperationResponses = async (
  sql: Sql,
  records: readonly OperationRecord[],
  caller: Caller,
): Promise<Operation[]> => {
  const ids = records.map(({ id }) => id);
  const counts = await readOperationCounts(sql, ids);
  const queues = await readCoveredQueues(sql, ids);
  const operations = records.flatMap((record) => {
    const counted = counts.get(record.id);
    if (counted === undefined) return [];
    const snapshot = snapshotOf(record, counted);
    const verified = { ...snapshot.ended, waiting: countWaiting(snapshot) };
    return [toOperationResponse(record, verified, queues.get(record.id) ?? [])];
  });
  return await Promise.all(operations.map((operation) => withoutHidden(sql, operation, caller)));
};

/**
 * Hides the side effects and pending operations that the caller may not see. They were recorded for the operation's
 * creator, who may have access to more queues.
 */
const withoutHidden = async (sql: Sql, operation: Operation, caller: Caller): Promise<Operation> => {
  if (coversEveryQueue(caller)) return operation;
  const { sideEffects, pendingIn, createdBy } = operation;
  const lists = {
    closedJoins: undefined,
    erasedFinalTasks: undefined,
    remainingFollowUps: undefined,
    remainingSchedules: undefined,
  };
  return {
    ...operation,
    pendingIn: await hidePending(sql, pendingIn, caller),
    sideEffects: createdBy === caller.name ? sideEffects : sideEffects && { ...sideEffects, ...lists },
  };
};

const toOperationResponse = (
  record: OperationRecord,
  verified: Operation['verified'],
  queues: readonly string[],
): Operation => ({
  id: record.id,
  action: record.action,
  filter: toFilterResponse(record.filter),
  ...toParametersResponse(record.parameters),
  queues: queues.filter((name) => name !== noQueueName),
  state: record.state,
  total: record.total,
  done: record.done,
  failed: record.failed,
  undone: record.undone,
  verified,
  undo: record.undo,
  ratePerSecond: record.ratePerSecond,
  canary: record.canary,
  reason: record.reason,
  createdAt: isoTime(record.createdAtMs),
  createdBy: record.createdBy,
  finishedAt: isoTimeOrNull(record.finishedAtMs),
  verifiedAt: isoTimeOrNull(record.verifiedAtMs),
});

const toFilterResponse = ({ from, to, ...filters }: OperationFilter): OperationFilterOut => ({
  ...filters,
  ...(from === undefined ? {} : { from: isoTime(from) }),
  ...(to === undefined ? {} : { to: isoTime(to) }),
});

const toParametersResponse = ({
  scheduledAt,
  until,
  queuePatterns: _queuePatterns,
  canaryRestartIds: _canaryRestartIds,
  undoneBy: _undoneBy,
  undoneAtMs: _undoneAtMs,
  ...others
}: StoredParameters & Pick<Operation, 'first' | 'sideEffects' | 'pendingIn' | 'superseded'>) => ({
  ...others,
  ...(scheduledAt === undefined ? {} : { scheduledAt: isoTime(scheduledAt) }),
  ...(until === undefined ? {} : { until: isoTime(until) }),
});

/** The refusal of an operation that would do more than its preview showed. */
const outdated = (path: string, message: string): SpoolError =>
  new SpoolError('conflict', message, { errors: [{ path, message }] });

/**
 * Throws `conflict` if the operation covers more than `maxCount` tasks or threads, which rolls back its creation (R25).
 * `total` must be the size of the stored selection, because any earlier count can be out of date.
 */
const checkCount = ({ action, maxCount }: OperationRequest, total: number): void => {
  if (maxCount === undefined || total <= maxCount) return;
  throw outdated('/maxCount', `${describeExcess(action, maxCount)} Preview the operation again.`);
};

/** Throws `conflict` if another operation may have brought tasks into the stored selection since its preview (R25). */
const checkUnchangedSince = async (sql: Sql, id: string, previewedAtMs: number): Promise<void> => {
  if (!(await sharesTasksSince(sql, id, previewedAtMs))) return;
  const message =
    'Another operation has worked on some of these tasks since the preview. Nothing was changed. Pause that operation if it still runs, and preview this one again.';
  throw outdated('/previewedAt', message);
};

/** Whether a filter selects everything of a thread, at most within a queue and some times. */
const namesWholeThread = (filter: OperationRecord['filter']): boolean =>
  Object.entries(filter).every(
    ([name, value]) => value === undefined || ['threadId', 'queue', 'from', 'to'].includes(name),
  );

const createIn = async (sql: Sql, request: SearchedRequest, audit: AuditContext): Promise<Operation> => {
  const { caller } = audit;
  const rivals =
    actionTraits[request.action].subject === 'dead task' ? await RivalOperations.read(sql) : null;
  const waiting = await findFinalTasks(sql, request, caller);
  // Erase the final tasks of open joins before selecting the other tasks. If a join closes just before this, its final
  // task is enqueued in time for the selection to find it.
  const finalTasks = await eraseFinalTasks(sql, waiting);
  const selection = await selectionOf(sql, request, caller);
  const createdAtMs = await readClock(sql);
  const { action, filter, reason = null, ratePerSecond = null, canary = null, ...rest } = request;
  const {
    dryRun: _dryRun,
    searchedIds: _searchedIds,
    maxCount = Infinity,
    previewedAt,
    lastId,
    ...given
  } = rest;
  if (lastId !== undefined && lastId !== selection.ids?.at(-1))
    throw outdated(
      '/lastId',
      'Other tasks are the first ones now. Nothing was changed. Preview the operation again.',
    );
  // Side effects and left-out tasks are stored with the parameters, so that the responses and the audit entry show them.
  const parameters = {
    ...given,
    sideEffects: await sideEffectsOf(sql, request, selection, finalTasks),
    pendingIn: await findOtherOperations(sql, selection),
    superseded: await countSuperseded(sql, selection),
  };
  const id = await insertOperation(sql, {
    action,
    filter,
    parameters: action === 'erase' ? { ...parameters, queuePatterns: caller.queuePatterns } : parameters,
    reason,
    ratePerSecond,
    canary,
    createdBy: caller.name,
    pacedUntilUs: usedUntilUsFrom(ratePerSecond, createdAtMs),
    createdAtMs,
  });
  const covered = await coverSelected(
    sql,
    { id, parameters },
    selection,
    Math.min(limits.operationTasks, maxCount + 1),
  );
  // Look for final tasks again. A join may have been created in the meantime, and erasing its tasks would close the
  // join and enqueue its final task.
  const erased = [...finalTasks, ...(await eraseFinalTasks(sql, await findFinalTasks(sql, request, caller)))];
  checkCount(request, covered + erased.length);
  if (previewedAt !== undefined) await checkUnchangedSince(sql, id, previewedAt);
  listAsErased(sql, { id, createdAtMs }, covered, erased);
  if (request.canaryPerGroup !== undefined) await createGroups(sql, id);
  await storeCoveredQueues(sql, id, selection.queueIds);
  if (parameters.toQueue !== undefined)
    await addCoveredQueues(sql, id, [(await findTarget(sql, parameters.toQueue, caller)).id]);
  const created = await readOperation(sql, id);
  if (created === null) throw operationNotFound(id);
  const record = { ...created, total: covered + erased.length, done: erased.length };
  storeOperation(sql, record);
  await rivals?.exclude(record);
  await markOperationChanged(sql, id);
  if (action === 'erase') await noteErasure(sql, selection.queueIds);
  // A thread can have had holds but no task, and then no step of the erasure would come to it.
  if (action === 'erase' && covered === 0 && namesWholeThread(filter))
    erasePlacedHolds(sql, selection.threadKeys ?? [], selection);
  await recordCreation(sql, audit, record);
  return await toVisibleResponse(sql, record, caller);
};

/** The queues of an operation's tasks, by which the audit log finds its entries. */
const queuesOfOperation = async (sql: Sql, { id, filter, total }: OperationRecord) => {
  const names = total === 0 ? [] : ((await readCoveredQueues(sql, [id])).get(id) ?? []);
  const { queue, listed } = auditedQueuesOf(names.filter((name) => name !== noQueueName));
  return { queue: filter.queue ?? queue, listed };
};

const recordCreation = async (sql: Sql, audit: AuditContext, record: OperationRecord): Promise<void> => {
  const { id, action, filter, parameters, reason, total, ratePerSecond, canary } = record;
  const ids = filter.ids?.slice(0, limits.auditIds);
  const { queue, listed } = await queuesOfOperation(sql, record);
  recordAudit(sql, audit, {
    target: { type: 'operation', id },
    // A bulk action has the same name in the audit log as the equivalent call for one task or thread.
    action: actionTraits[action].audit,
    queue,
    reason,
    after: {
      action,
      ...listed,
      filter: { ...toFilterResponse(filter), ...(ids && { ids }) },
      ...toParametersResponse(parameters),
      total,
      ratePerSecond,
      canary,
    },
  });
};

/**
 * Restarts dead canary tasks through a new operation. That operation records their outcomes, even if their queue does
 * not keep ended tasks.
 */
const restartCanaries = async (
  sql: Sql,
  { id, ratePerSecond, parameters }: OperationRecord,
  deadIds: readonly string[],
  audit: AuditContext,
): Promise<void> => {
  if (deadIds.length === 0) return;
  const canaryRestartIds = [...(parameters.canaryRestartIds ?? [])];
  for (let from = 0; from < deadIds.length; from += limits.batchItems) {
    const ids = deadIds.slice(from, from + limits.batchItems);
    const request: SearchedRequest = {
      action: 'restart',
      filter: { ids },
      ratePerSecond: ratePerSecond ?? undefined,
      reason: `Canary tasks of operation ${id} that died again`,
      dryRun: false,
      searchedIds: null,
    };
    const { id: createdId, total, pendingIn } = await createIn(sql, request, audit);
    canaryRestartIds.push(createdId);
    if (total === ids.length) continue;
    const cause =
      pendingIn === undefined
        ? 'are no longer dead, or are in a queue that you cannot access. Read the operation again'
        : `wait for their turn in ${pendingIn.map(describePending).join(' and in ')}. Let it finish, or cancel it`;
    throw new SpoolError('conflict', `Some of the dead canary tasks ${cause}.`);
  }
  storeParameters(sql, id, { ...parameters, canaryRestartIds });
};

/** Reads the operations that {@link restartCanaries} has created, unless they are pruned or hidden from the caller. */
const readCanaryRestarts = async (
  sql: Sql,
  { parameters }: OperationRecord,
  caller: Caller,
): Promise<Operation[]> => {
  const records: OperationRecord[] = [];
  for (const id of parameters.canaryRestartIds ?? []) {
    const record = await readOperation(sql, id);
    if (record !== null) records.push(record);
  }
  if (records.length === 0) return [];
  const operations = await toOperationResponses(sql, records, caller);
  return operations.filter(({ queues }) => queues.every((name) => coversQueue(caller, name)));
};

const describeCanaryRestarts = async (
  sql: Sql,
  operationId: string,
  caller: Caller,
): Promise<OperationDetail['canaryRestarts']> => {
  const record = await readOperation(sql, operationId);
  const restarts = record === null ? [] : await readCanaryRestarts(sql, record, caller);
  if (restarts.length === 0) return undefined;
  return restarts.map(({ id, state, total, done, failed, undone, verified, undo }) => ({
    id,
    state,
    total,
    done,
    failed,
    undone,
    verified,
    undo,
  }));
};

const refusals = {
  'has-ended': (state: string) =>
    `The operation has ended (${state}): it cannot be paused, resumed or cancelled.`,
  'cannot-undo': () => 'Deleted tasks cannot come back: cancel the operation to keep the rest.',
} as const;

/** Applies a command to the error groups of a locked operation. Returns whether it has changed one. */
const commandGroups = async (
  sql: Sql,
  operation: OperationRecord,
  { group, anyway }: CommandRequest,
  audit: AuditContext,
): Promise<boolean> => {
  if (group === undefined) return anyway === true && (await forceWaitingGroups(sql, operation));
  const { deadIds, isChanged } = await resumeGroupIn(sql, operation, group);
  await restartCanaries(sql, operation, deadIds, audit);
  return isChanged;
};

/** Whether a decision leaves an operation as it is. So does a resume after which it would at once wait as before. */
const changesNothing = async (
  sql: Sql,
  before: OperationRecord,
  after: OperationRecord,
): Promise<boolean> => {
  if (after.isPastCanary !== before.isPastCanary || after.undo !== before.undo) return false;
  if (after.state === before.state) return true;
  return after.state === 'running' && (await findRestingState(sql, before)) === before.state;
};

const storeCommand = async (
  sql: Sql,
  command: OperationCommand,
  before: OperationRecord,
  decided: OperationRecord,
) => {
  const nowMs = await readClock(sql);
  const after = { ...decided };
  if (hasEnded(after) && !hasEnded(before)) {
    after.finishedAtMs = nowMs;
    if (!awaitsEnds(after)) after.verifiedAtMs = nowMs;
  }
  if (command === 'resume') after.pacedUntilUs = usedUntilUsFrom(after.ratePerSecond, nowMs);
  if (command === 'undo' && before.undo !== 'running') after.undoPlace = null;
  storeOperation(sql, after);
  await markOperationChanged(sql, after.id);
  return after;
};

const commandIn = async (
  sql: Sql,
  request: CommandRequest,
  audit: AuditContext,
): Promise<OperationAfterCommand> => {
  const { id, command, group, anyway } = request;
  const before = await lockOperation(sql, id);
  if (before === null) throw operationNotFound(id);
  await toVisibleResponse(sql, before, audit.caller);
  if (!isKnownAction(before.action))
    throw new SpoolError(
      'conflict',
      `This replica is too old for the action "${before.action}". Try again when it has been upgraded.`,
    );
  // The operation may affect threads that span queues. The creator's permission for that was checked when the operation
  // was created, so only other callers are checked here.
  const restores = command === 'undo' && before.action === 'cancel';
  if ((restores || canHoldUpOthers(before.action)) && before.createdBy !== audit.caller.name)
    requireSharedThreads(audit.caller);
  const counts = (await readOperationCounts(sql, [id])).get(id);
  if (counts === undefined) throw operationNotFound(id);
  const decision = decideCommand(snapshotOf(before, counts), command, anyway);
  if ('refusal' in decision) throw new SpoolError('conflict', refusals[decision.refusal](before.state));
  const hasChangedGroups = await commandGroups(sql, before, request, audit);
  // An operation is older than its canary restarts, so these locks are taken in the order of the ids.
  if (command === 'undo')
    for (const restart of await readCanaryRestarts(sql, before, audit.caller))
      if (!hasEnded(restart) || restart.verified.waiting > 0)
        await commandIn(sql, { id: restart.id, command }, audit);
  const decided = { ...before, ...decision };
  const isUnchanged = !hasChangedGroups && (await changesNothing(sql, before, decided));
  const after = isUnchanged ? before : await storeCommand(sql, command, before, decided);
  if (command === 'undo' && !isUnchanged && before.undo !== 'running')
    storeParameters(sql, id, { ...before.parameters, undoneBy: audit.caller.name });
  const { queue, listed } = await queuesOfOperation(sql, before);
  recordAudit(sql, audit, {
    target: { type: 'operation', id },
    queue,
    before: { state: before.state, undo: before.undo },
    after: { state: after.state, undo: after.undo, anyway, ...group, ...listed },
  });
  return { ...(await toVisibleResponse(sql, after, audit.caller)), ...(isUnchanged && { isUnchanged }) };
};
