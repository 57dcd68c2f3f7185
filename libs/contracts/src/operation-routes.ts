import { z } from 'zod';
import { errorGroupId } from './dead-task.js';
import { paragraphs } from './descriptions.js';
import { operationPreview } from './operation-preview.js';
import {
  operation,
  operationDetail,
  operationGroupRequest,
  operationId,
  operationQuery,
  operationRequest,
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
    query: listQuery,
    body: operationRequest,
    takesIdempotencyKey: true,
    responses: { 200: operationPreview, 202: operation },
  }),
  purgeQueue: route('POST', '/v1/queues/:queue/purge', {
    permission: ['operate'],
    action: 'queue.purge',
    summary: 'Start a bulk operation that deletes the tasks that are ENQUEUED in a queue now',
    params: queueParams,
    query: noMembers,
    body: pauseRequest,
    takesIdempotencyKey: true,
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
    responses: { 200: operation },
  }),
  resumeOperation: route('POST', '/v1/operations/:id/resume', {
    permission: ['operate'],
    action: 'operation.resume',
    summary: 'Resume a bulk operation, even if its trial tasks (the canary) have not passed',
    description: paragraphs(inEffectAtOnce),
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operation },
  }),
  resumeOperationGroup: route('POST', '/v1/operations/:id/groups/:group/resume', {
    permission: ['operate'],
    action: 'operation.resume',
    summary: 'Try more tasks of a stopped error group, or restart the rest of it anyway',
    params: operationParams.extend({ group: errorGroupId }),
    query: noMembers,
    body: operationGroupRequest,
    responses: { 200: operation },
  }),
  cancelOperation: route('POST', '/v1/operations/:id/cancel', {
    permission: ['operate'],
    action: 'operation.cancel',
    summary: 'Stop a bulk operation, and keep the changes that it has made',
    description: paragraphs(inEffectAtOnce),
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operation },
  }),
  undoOperation: route('POST', '/v1/operations/:id/undo', {
    permission: ['operate'],
    action: 'operation.undo',
    summary: 'Stop a bulk operation, and revert its changes as far as possible',
    description: paragraphs(
      'If the operation changed a task’s time or priority and somebody has changed that value again since, the undo keeps the newer value.',
    ),
    params: operationParams,
    query: noMembers,
    body: noMembers.default({}),
    responses: { 200: operation },
  }),
};
