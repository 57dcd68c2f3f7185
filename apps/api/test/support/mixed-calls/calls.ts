/** The calls of producers and workers as plain data, and their answers. */
import { createHash } from 'node:crypto';
import {
  completeItem,
  dequeueRequest,
  exchangeRequest,
  failItem,
  type FollowUpInput,
  newTaskBatch,
  type NewTaskInput,
  releaseItem,
} from '@spool/contracts';
import type { TestSpool } from '@spool/test-bed/support/spool.js';
import type { ClaimedTask } from '../../../src/core/claim/lease-tasks.js';
import { DequeueService } from '../../../src/features/leases/dequeue.service.js';
import { ExchangeService } from '../../../src/features/leases/exchange.service.js';
import { SettleService } from '../../../src/features/leases/settle.service.js';
import { EnqueueService } from '../../../src/features/tasks/enqueue.service.js';
import type { AuditContext, Caller } from '../../../src/shared/caller.js';
import { SpoolError } from '../../../src/shared/spool-error.js';
import { testAuditContext, testCaller } from '../test-caller.js';

export interface Item {
  readonly kind: 'complete' | 'fail' | 'release' | 'running';
  readonly id: string;
  readonly leaseToken: string;
  readonly result?: string;
  readonly followUps?: FollowUpInput[];
  readonly retryable?: boolean;
  readonly retryAfterMs?: number;
  readonly delayMs?: number;
  readonly handBack?: boolean;
}

export interface Dequeue {
  readonly max: number;
  readonly types?: (string | null)[];
  readonly lookahead?: number;
  readonly waitMs?: number;
}

const callers = {
  plain: testCaller(['enqueue', 'work']),
  workOnly: testCaller(['work']),
  ofOtherQueues: testCaller(['enqueue', 'work'], ['other-team-*']),
  withoutSharedThreads: { ...testCaller(['enqueue', 'work']), sharesThreads: false },
} satisfies Record<string, Caller>;

export interface Call {
  /** An exchange without items is a dequeue. The items of `settle` are of one kind. */
  readonly verb: 'enqueue' | 'settle' | 'exchange';
  readonly queue: string;
  readonly tasks?: NewTaskInput[];
  readonly hasJoin?: boolean;
  readonly idempotencyKey?: string;
  /** In the order in which Spool reads them: `complete`, `fail`, `running`. */
  readonly items?: readonly Item[];
  readonly dequeue?: Dequeue;
  readonly dequeueDigest?: string;
  readonly caller?: keyof typeof callers;
  /** The request id of an audited call. */
  readonly auditedAs?: string;
}

export interface Claimed {
  readonly id: string;
  readonly leaseToken: string;
  readonly attempt: number;
  readonly payload: unknown;
  readonly reservedIds: readonly string[];
}

export interface ItemAnswer {
  readonly status: string;
  readonly code?: string;
  readonly outcome?: string;
  readonly promoted?: string | undefined;
  readonly followUpIds?: readonly string[] | undefined;
}

export interface Answer {
  /** The code of a refused call, or the stack of another error. */
  readonly error?: string;
  readonly enqueued?: readonly { readonly id: string; readonly isDuplicate: boolean }[];
  readonly items?: readonly ItemAnswer[];
  readonly claimed?: readonly Claimed[];
}

export const requestTextOf = ({ queue, tasks, hasJoin }: Call): string =>
  JSON.stringify([queue, tasks, hasJoin]);

const sha256 = (text: string): Buffer => createHash('sha256').update(text).digest();

const enqueue = async ({ application }: TestSpool, call: Call, audit: AuditContext): Promise<Answer> => {
  const { queue, idempotencyKey: key } = call;
  const join = call.hasJoin === true ? { task: { payload: 'final' } } : undefined;
  const idempotency =
    key === undefined
      ? null
      : { digest: sha256(key).toString('hex', 0, 16), secret: sha256(requestTextOf(call)) };
  const { tasks } = await application.app.get(EnqueueService).enqueueBatch(queue, {
    ...newTaskBatch.parse({ tasks: call.tasks, join }),
    audit: { ...audit, idempotency: idempotency ?? undefined },
  });
  return { enqueued: tasks.map(({ id, deduplicated }) => ({ id, isDuplicate: deduplicated === true })) };
};

const itemsOf = ({ items = [] }: Call, wanted: Item['kind']): object[] =>
  items.flatMap(({ kind, ...item }) => {
    if (kind !== wanted) return [];
    return kind === 'fail' ? { error: { message: 'broken' }, ...item } : item;
  });

const settle = async ({ application }: TestSpool, call: Call, audit: AuditContext): Promise<Answer> => {
  const service = application.app.get(SettleService);
  const kind = call.items?.[0]?.kind ?? 'complete';
  const items = itemsOf(call, kind);
  if (kind === 'fail') return { items: await service.fail(failItem.array().parse(items), audit) };
  if (kind === 'release') return { items: await service.release(releaseItem.array().parse(items), audit) };
  return { items: await service.complete(completeItem.array().parse(items), audit) };
};

const claimedOf = ({ id, leaseToken, attempt, payload, reservation = [] }: ClaimedTask): Claimed => ({
  id,
  leaseToken,
  attempt,
  payload: JSON.parse(payload),
  reservedIds: reservation.map((member) => member.id),
});

const exchange = async (
  { application: { app } }: TestSpool,
  call: Call,
  audit: AuditContext,
  disconnected: AbortSignal,
): Promise<Answer> => {
  const { queue, dequeueDigest } = call;
  const named = dequeueDigest === undefined ? {} : { dequeueDigest };
  const claimant = { audit, disconnected, isStillKnown: () => Promise.resolve(true), ...named };
  const dequeue = call.dequeue && { workerId: 'worker', ...call.dequeue };
  if (call.items === undefined) {
    const tasks = await app.get(DequeueService).dequeue(queue, dequeueRequest.parse(dequeue), claimant);
    return { claimed: tasks.map(claimedOf) };
  }
  const request = exchangeRequest.parse({
    complete: itemsOf(call, 'complete'),
    fail: itemsOf(call, 'fail'),
    running: itemsOf(call, 'running'),
    dequeue,
  });
  const {
    complete,
    fail,
    running = [],
    tasks,
  } = await app.get(ExchangeService).exchange(queue, request, claimant);
  return { items: [...complete, ...fail, ...running], claimed: tasks.map(claimedOf) };
};

/** Calls the service directly, since requests over HTTP need not arrive together. Never throws. */
export const send = (
  spool: TestSpool,
  call: Call,
  disconnected = new AbortController().signal,
): Promise<Answer> => {
  const audit = {
    ...testAuditContext(callers[call.caller ?? 'plain']),
    isAudited: call.auditedAs !== undefined,
    requestId: call.auditedAs ?? null,
  };
  const serve = { enqueue, settle, exchange }[call.verb];
  return serve(spool, call, audit, disconnected).catch((error: unknown) => ({
    error: error instanceof SpoolError ? error.code : String(error instanceof Error ? error.stack : error),
  }));
};
