import { z } from 'zod';
import { errorGroupId } from './dead-task.js';
import { paragraphs } from './descriptions.js';
import { operationPreview } from './operation-preview.js';
import {
  operation,
  operationAfterCommand,
  operationDetail,
  operationGroupRequest,
  operationId,
  operationQuery,
  operationRequest,
  operationResumeRequest,
  operationTask,
  operationTaskQuery,
} from './operation.js';
import { pageOf } from './paging.js';
import { pauseRequest, queueParams } from './queue.js';
import { listQuery, noMembers, route } from './route.js';

/** The path parameters of an operation's routes. */
export const operationParams = z.object({ id: operationId });

const inEffectAtOnce = 'The command is in effect on every replica by the time you get the response.';

/** The routes of bulk operations. */
export const operationRoutes = {
  createOperation: route('POST', '/v1/operations', {
    permission: ['operate'],
    action: 'operation.create',
    summary: 'Start a bulk operation on the tasks or threads that match a filter, or preview it',
    description: paragraphs(
      'With `dryRun`, Spool returns a preview and changes nothing. A key without the scope `read` gets no `messages` or `headlineSample`, and gets `forbidden` for a search by a word, `error:` or `payload:`.',
      'The filter `joinId` selects the tasks of a join without its final task. A restart with `holdsThread` differs from `retry` if somebody skips a selected task before its turn: `retry` leaves that task dead, whereas `restart` enqueues it behind the due tasks of its thread.',
      '`erase` also selects the final task of an open join, if that task would match the filter once enqueued. `ids` and `joinId` never match such a task, and `from` and `to` also match the time at which its join was created. Spool deletes these joins when it creates the operation, if your key can see them. Their final tasks count in the preview, `total` and `done`, and are listed last, without an id.',
      'The preview and the `total` of `erase` count originals, restarts and forwarded copies for up to 1,000 matching tasks. Those that the erasure finds later do not count towards `maxCount`. A task that is already gone counts as erased. A task that has moved to a queue that you cannot access fails with `task_not_found`. To erase a task whose thread is shared between queues, an API key needs `sharesThreads`. Spool also removes the thread id of an erased task from the records of all operations.',
    ),
    query: listQuery,
    body: operationRequest,
    responses: { 200: operationPreview, 202: operation },
  }),
  purgeQueue: route('POST', '/v1/queues/:queue/purge', {
    permission: ['operate'],
    action: 'queue.purge',
    summary: 'Start a bulk operation that deletes the tasks that are ENQUEUED in a queue now',
    params: queueParams,
    query: noMembers,
    body: pauseRequest,
    location: '/v1/operations/:id',
    responses: { 202: operation },
  }),
  listOperations: route('GET', '/v1/operations', {
    permission: ['read'],
    summary: 'List bulk operations, newest first',
    query: operationQuery,
    responses: { 200: pageOf(operation) },
  }),
  getOperation: route('GET', '/v1/operations/:id', {
    permission: ['read'],
    summary: 'Get a bulk operation with its progress and failures',
    params: operationParams,
    query: noMembers,
    responses: { 200: operationDetail },
  }),
  listOperationTasks: route('GET', '/v1/operations/:id/tasks', {
    permission: ['read'],
    summary: 'List the tasks of a bulk operation with their outcomes',
    description: paragraphs(
      'A restarted task has the outcome `restarted` until the task ends. The outcome then becomes `passed`, `failed_again` or `removed`.',
      '`outcome` is the first outcome, and `current` follows the task through later restarts. The response has `error` only with the header `Prefer: return=representation`, because Spool must read each stack trace for it.',
      'The filter `outcome` also means the first outcome. The retention, an erasure and the deletion of dead tasks by their ids leave no record, so `current` can be `unrecorded`. An end that an operation has recorded stays known while that operation is kept. Unlike an operation, a restart by ids does not record the completion of its task.',
    ),
    params: operationParams,
    query: operationTaskQuery,
    responses: { 200: pageOf(operationTask) },
  }),
  pauseOperation: route('POST', '/v1/operations/:id/pause', {
    permission: ['operate'],
    action: 'operation.pause',
    summary: 'Pause a bulk operation',
    description: paragraphs(inEffectAtOnce),
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operationAfterCommand },
  }),
  resumeOperation: route('POST', '/v1/operations/:id/resume', {
    permission: ['operate'],
    action: 'operation.resume',
    summary: 'Resume a bulk operation, even if its trial tasks (the canary) have not passed',
    description: paragraphs(inEffectAtOnce),
    params: operationParams,
    query: noMembers,
    body: operationResumeRequest.default({}),
    responses: { 200: operationAfterCommand },
  }),
  resumeOperationGroup: route('POST', '/v1/operations/:id/groups/:group/resume', {
    permission: ['operate'],
    action: 'operation.resume',
    summary: 'Try more tasks of a stopped error group, or restart the rest of it anyway',
    description: paragraphs(
      'The call also resumes the operation. Resuming the operation itself passes no group, unless you set `anyway`.',
      'With `restart: "canary"`, the tasks behind a canary task that died still wait while that task is in the dead letter queue. Restart or delete it, and then resume the operation. After a restart, they wait until the new task has ended, and keep waiting if it dies. Spool follows such restarts as long as it keeps the restarted task or the operation that restarted it, and `verified` does not include them.',
      'With `deadFirst`, Spool itself restarts the dead canary tasks, in a second operation that you can pause or undo separately. Unless the group has passed, they and the canary tasks that still run are its new canary, and it tries no other task until those restarts have completed. Spool refuses the call while another operation has selected one of them.',
      'With `restart: "rest"`, nothing waits for the canary tasks of the group any more.',
    ),
    params: operationParams.extend({ group: errorGroupId }),
    query: noMembers,
    body: operationGroupRequest,
    responses: { 200: operationAfterCommand },
  }),
  cancelOperation: route('POST', '/v1/operations/:id/cancel', {
    permission: ['operate'],
    action: 'operation.cancel',
    summary: 'Stop a bulk operation, and keep the changes that it has made',
    description: paragraphs(inEffectAtOnce),
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operationAfterCommand },
  }),
  undoOperation: route('POST', '/v1/operations/:id/undo', {
    permission: ['operate'],
    action: 'operation.undo',
    summary: 'Stop a bulk operation, and revert its changes as far as possible',
    description: paragraphs(
      'If the operation changed a task’s time or priority and somebody has changed that value again since, the undo keeps the newer value.',
      'The undo of a restart deletes each new task that has not started, and puts its dead task back unchanged. It leaves a new task that you have moved to another queue, or whose RESTARTED record has passed its retention. It also leaves a restart that ended a hold, if somebody has held the thread since.',
      '`cancel` and `restore` undo each other. To get current `sideEffects` before you undo a cancellation, preview a `restore` of the same tasks.',
      'The undo of `release` or `skip` puts each hold back, unless its `until` has passed, its dead task has been restarted, or the thread has a new hold. It does not affect tasks that have started in the meantime. If you then retry the dead task, it is pinned as the head in place of any other pinned task, unless a task of the thread is running.',
    ),
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operationAfterCommand },
  }),
};
