import {
  type NewTaskInput,
  operation,
  type Operation,
  operationAfterCommand,
  operationDetail,
  operationPreview,
  type operationRequest,
  operationTask,
  type OperationTask,
  pageOf,
} from '@spool/contracts';
import type { Call } from '@spool/test-bed/caller.js';
import type { z } from 'zod';
import { eventually } from './eventually.js';
import { type FailureOptions, parseResponse, setUpReplicas, TaskCalls } from './task-calls.js';

/** The request for an operation. */
export type OperationInput = z.input<typeof operationRequest>;

const path = '/v1/operations';
const tasksAtOnce = 500;

/** The calls on operations; each response is parsed by the contract. */
export class OperationCalls {
  constructor(readonly call: Call) {}

  async create(order: OperationInput): Promise<Operation> {
    return parseResponse(operation, 202, await this.call('POST', path, order));
  }

  async preview(order: OperationInput, query = '') {
    const response = await this.call('POST', `${path}${query}`, { ...order, dryRun: true });
    return parseResponse(operationPreview, 200, response);
  }

  async get(id: string) {
    return parseResponse(operationDetail, 200, await this.call('GET', `${path}/${id}`));
  }

  async list(query = '') {
    return parseResponse(pageOf(operation), 200, await this.call('GET', `${path}${query}`));
  }

  async tasks(id: string, query = '') {
    return parseResponse(pageOf(operationTask), 200, await this.call('GET', `${path}/${id}/tasks${query}`));
  }

  /** Every task of an operation in order. */
  async allTasks(id: string): Promise<OperationTask[]> {
    return (
      await new TaskCalls(this.call).pages(pageOf(operationTask), `${path}/${id}/tasks?limit=200`)
    ).flat();
  }

  async command(id: string, command: 'pause' | 'resume' | 'cancel' | 'undo', body = {}) {
    return parseResponse(
      operationAfterCommand,
      200,
      await this.call('POST', `${path}/${id}/${command}`, body),
    );
  }

  async resumeGroup(id: string, group: string, restart: 'canary' | 'rest', deadFirst?: true) {
    const response = await this.call('POST', `${path}/${id}/groups/${group}/resume`, { restart, deadFirst });
    return parseResponse(operationAfterCommand, 200, response);
  }

  /** Creates an operation and waits for its end. */
  async run(order: OperationInput): Promise<Operation> {
    return await this.untilState((await this.create(order)).id, 'completed');
  }

  /** Undoes an operation and waits for the end of that. */
  async undo(id: string): Promise<Operation> {
    await this.command(id, 'undo');
    return await this.until(id, 'undone', ({ undo }) => undo === 'completed');
  }

  /** Waits until an operation fulfils a condition. */
  until(id: string, what: string, holds: (operation: Operation) => boolean): Promise<Operation> {
    return eventually(`operation ${id} ${what}`, async () => {
      const now = await this.get(id);
      return holds(now) ? now : null;
    });
  }

  /** Waits until an operation has this state. */
  untilState(id: string, state: Operation['state']): Promise<Operation> {
    return this.until(id, `in the state ${state}`, (now) => now.state === state);
  }
}

/** Enqueues tasks and fails each permanently; returns their ids in the order of the request. */
export const makeDead = async (
  calls: TaskCalls,
  queue: string,
  given: readonly Partial<NewTaskInput>[],
  failure: FailureOptions = {},
): Promise<string[]> => {
  const ids: string[] = [];
  for (let from = 0; from < given.length; from += tasksAtOnce) {
    const tasks = await calls.enqueueBatch(queue, given.slice(from, from + tasksAtOnce));
    ids.push(...tasks.map(({ id }) => id));
  }
  for (let left = given.length; left > 0;) {
    const held = await calls.dequeue(queue, { max: tasksAtOnce });
    await calls.fail(held, { ...failure, retryable: false });
    left -= held.length;
  }
  return ids;
};

/** Completes all ready tasks of a queue; returns their ids in order. */
export const workOff = async (calls: TaskCalls, queue: string): Promise<string[]> => {
  const ran: string[] = [];
  for (;;) {
    const held = await calls.dequeue(queue, { max: tasksAtOnce });
    if (held.length === 0) return ran;
    ran.push(...held.map(({ id }) => id));
    await calls.complete(held);
  }
};

/** One installation of two replicas, with the calls on operations of each. */
export const setUpOperations = () => {
  const { spool, sibling, here } = setUpReplicas();
  return {
    spool,
    sibling,
    here,
    operations: new OperationCalls(spool.call),
    elsewhere: new OperationCalls(sibling.call),
  };
};
