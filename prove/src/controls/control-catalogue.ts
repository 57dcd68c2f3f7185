import type { Failover } from '../failovers/failover-run.js';
import { losslessOutage, lossyPromotion } from '../failovers/failovers.js';

/** A textual change of a file of the built product. The text must occur in it exactly once. */
export interface Edit {
  /** The path from the root of the repository. */
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

/** A guard that is removed, or a decision that is made wrong. */
export interface Layer {
  readonly name: string;
  readonly edits: readonly Edit[];
}

/** The trouble in which the bug shows, while clients work. */
export type Trouble =
  | 'none'
  | 'kill-a-replica'
  | 'cut-before-commits'
  | 'cut-after-commits'
  | 'outside-deadlocks'
  | 'hang-ups'
  | 'pauses';

/** A deliberate bug, which the prover must detect for its own reason. */
export interface Control {
  readonly name: string;
  readonly layers: readonly Layer[];
  /** Matches the findings (`rule: text`) that the bug causes. */
  readonly reason: RegExp;
  readonly trouble: Trouble;
  /** The workload that must detect it, unless the usual traffic does. */
  readonly workload?:
    | 'commands'
    | 'limits'
    | 'purges'
    | 'breaker'
    | 'hot-threads'
    | 'push'
    | 'pipelines'
    | 'joins'
    | 'expiry'
    | 'early-tasks'
    | 'suspects'
    | 'bursts'
    | 'snapshot';
  /** The failover that must detect it, in place of a workload. It needs MySQL. */
  readonly failover?: Failover;
  /** Set if few sequences of calls show the bug, or only a long wait does. A short run leaves it out. */
  readonly needsMinutes?: true;
}

const api = (file: string, find: string, replace: string): Edit => ({
  file: `apps/api/dist/${file}`,
  find,
  replace,
});
const engine = (file: string, find: string, replace: string): Edit => ({
  file: `libs/thread-engine/dist/${file}`,
  find,
  replace,
});

const leaseKey: Layer = {
  name: "the lease's primary key",
  edits: [
    api(
      'database/migrations/1764460800000-create-queue-tables.js',
      '  progress   TEXT NULL,\n  PRIMARY KEY (slot),',
      '  progress   TEXT NULL,\n  PRIMARY KEY (slot, token),',
    ),
  ],
};

const threadLock: Layer = {
  name: "the thread's lock",
  edits: [
    api(
      'store/threads/threads.js',
      'const lockThreadsByKey = `SELECT /* any order */ ${columns} ${byKeys} FOR UPDATE`;',
      'const lockThreadsByKey = `SELECT /* any order */ ${columns} ${byKeys}`;',
    ),
  ],
};

const secondPath: Layer = {
  name: 'one path of promotion',
  edits: [
    api(
      'core/change/insert.js',
      'const plan = thread === null ? null : plans.get(thread.key);',
      'const plan = null;',
    ),
  ],
};

const runKeys: Layer = {
  name: "the runs' keys",
  edits: [
    api(
      'database/migrations/1764720000000-create-schedules.js',
      '  PRIMARY KEY (schedule_id, due_at),\n  UNIQUE KEY schedule_runs_by_number (schedule_id, number)',
      '  KEY schedule_runs_by_time (schedule_id, due_at),\n  KEY schedule_runs_by_number (schedule_id, number)',
    ),
    api(
      'store/schedules/schedules.js',
      'STRAIGHT_JOIN schedule_runs r FORCE INDEX (PRIMARY) ON r.schedule_id = j.id AND r.due_at = j.due`;\nconst selectRunsByNumber',
      'STRAIGHT_JOIN schedule_runs r ON r.schedule_id = j.id AND r.due_at = j.due`;\nconst selectRunsByNumber',
    ),
  ],
};

const scheduleLock: Layer = {
  name: "the schedule's lock",
  edits: [
    api(
      'store/schedules/schedules.js',
      'WHERE s.id IN (?) AND s.run_at <= NOW(3) FOR UPDATE SKIP LOCKED`;',
      'WHERE s.id IN (?) AND s.run_at <= NOW(3)`;',
    ),
  ],
};

const wrongEngine = (file: string, find: string, replace: string): Layer[] => [
  { name: 'the decision', edits: [engine(file, find, replace)] },
];
const wrongApi = (file: string, find: string, replace: string): Layer[] => [
  { name: 'the guard', edits: [api(file, find, replace)] },
];

const withoutRaiseOf = (table: string): Layer[] =>
  wrongApi(
    'store/failover/raise-ids.js',
    'await insertAndDelete(sql, table, raised);',
    `if (table !== '${table}') await insertAndDelete(sql, table, raised);`,
  );

/** The deliberate bugs. */
export const controls: readonly Control[] = [
  {
    name: "the lease's key and the one path of promotion are gone",
    layers: [leaseKey, secondPath],
    reason: /^R1: /,
    trouble: 'none',
  },
  {
    name: "the lease's key and the thread's lock are gone",
    layers: [leaseKey, threadLock],
    reason: /^(R1|order|repaired|refused|audit|stuck): /,
    trouble: 'none',
  },
  {
    name: 'any token is taken for the current one',
    layers: wrongEngine('lease.js', 'state.currentToken === token', 'state.currentToken !== null'),
    reason: /^(R12: |order: .*lease_lost)/,
    trouble: 'none',
  },
  {
    name: 'the head is chosen by id alone',
    layers: wrongEngine(
      'thread.js',
      'if (left.scheduledAtMs !== right.scheduledAtMs)\n        return',
      'if (Number.isNaN(left.scheduledAtMs))\n        return',
    ),
    reason: /^order: .*(handed out of|answered)/,
    trouble: 'none',
  },
  {
    name: 'a displaced head is not demoted',
    layers: [
      {
        name: 'the decision',
        edits: [engine('thread.js', 'return hasLeft ? null : head.id;', 'return hasLeft ? null : null;')],
      },
      leaseKey,
    ],
    reason: /^(R1: |order: .*handed out of)/,
    trouble: 'none',
  },
  {
    name: 'the backoff is ignored',
    layers: wrongEngine('failure.js', 'failed.nowMs + delayMs }', 'failed.nowMs }'),
    reason: /^(R5: |order: .*fail of)/,
    trouble: 'none',
  },
  {
    name: "a dead task's thread does not advance",
    layers: wrongApi(
      'core/change/change-tasks.js',
      'groupBy(changes, ({ task })=>task.threadKey)',
      "groupBy(changes.filter(({ kind })=>kind !== 'dead'), ({ task })=>task.threadKey)",
    ),
    reason: /^(order|repaired|stuck|audit): /,
    trouble: 'none',
  },
  {
    name: 'a lapse does not count as an attempt',
    layers: wrongApi(
      'features/leases/expire-leases.job.js',
      'const outcomes = failed.map((task)=>',
      "const outcomes = failed.map((task)=>({ kind: 'returned', id: task.id, scheduledAtMs: locked.nowMs, attempt: task.attempt - 1 })); void ((task)=>",
    ),
    reason: /^order: /,
    trouble: 'none',
  },
  {
    name: 'a keepalive revives a lapsed lease',
    layers: wrongApi(
      'features/leases/keepalive.service.js',
      "if (check.kind !== 'current') return refusalOf(item.id, check);",
      "if (check.kind === 'lease_lost') return { id: item.id, status: 'ok', leaseExpiresAt: isoTime(locked.nowMs + 5000) };\n            if (check.kind !== 'current') return refusalOf(item.id, check);",
    ),
    reason: /^(R12: keepalive|order: .*keepalive of)/,
    trouble: 'none',
  },
  {
    name: 'a dequeue does not look at the pause',
    layers: [
      {
        name: 'the look before the rows are locked',
        edits: [
          api(
            'core/claim/claim.js',
            'if (queue === undefined || queue.isPaused || group.requests.length === 0)',
            'if (queue === undefined || group.requests.length === 0)',
          ),
        ],
      },
      {
        name: 'the look after the rows are locked',
        edits: [api('core/claim/claim.js', 'if (queue.isPaused)', 'if (false)')],
      },
    ],
    reason: /^R14: /,
    trouble: 'none',
  },
  {
    name: "a caller gets another queue's task",
    layers: wrongApi(
      'store/claim/ready-steps.js',
      'byPart.get(part) ?? []',
      'byPart.get(batch.length - 1 - part) ?? []',
    ),
    reason: /^queue: .* was handed out to a dequeue of /,
    trouble: 'none',
    workload: 'bursts',
  },
  {
    name: 'an answer is given before its commit',
    layers: wrongApi(
      'database/database.js',
      'session.manager.transaction(run)',
      'new Promise((respond, fail) => { const release = connection.release.bind(connection); let isEarly = false; session.manager.transaction(async () => { await run(); if (result?.transaction === undefined) return; isEarly = true; connection.release = () => {}; respond(); await pause(150); }).then(respond, fail).finally(() => isEarly && release()); })',
    ),
    reason: /^(audit: .*nowhere|order|R12|R13)/,
    trouble: 'kill-a-replica',
  },
  {
    name: 'a lost commit is repeated without its mark',
    layers: wrongApi(
      'database/database.js',
      'if (attempt.commitError !== null && !await this.wasCommitted(marker)) throw attempt.commitError;',
      'if (attempt.commitError !== null) throw attempt.commitError;',
    ),
    reason: /^(R13: what was sent once|order)/,
    trouble: 'cut-after-commits',
  },
  {
    name: 'a lost commit is answered as done without its mark',
    layers: wrongApi(
      'database/database.js',
      'if (attempt.commitError !== null && !await this.wasCommitted(marker)) throw attempt.commitError;',
      '',
    ),
    reason: /^(audit: .*nowhere|order)/,
    trouble: 'cut-before-commits',
  },
  {
    name: 'a deadlock (1213) is swallowed and answered as success',
    layers: [
      {
        name: 'the retry after a deadlock',
        edits: [
          api(
            'database/database.js',
            'const decision = policy.next(kind, Math.random());\n        if (decision.action ===',
            "if (kind === 'deadlock') throw error;\n        const decision = policy.next(kind, Math.random());\n        if (decision.action ===",
          ),
        ],
      },
      {
        name: 'the error that reaches the caller',
        edits: ['completeItems', 'failItems'].map((items) =>
          api(
            'features/leases/settle.service.js',
            `this.calls.settle(${items}(items, audit))`,
            `this.calls.settle(${items}(items, audit)).catch((error)=>{ if (!/1213|eadlock/.test(String(error?.errno ?? error?.driverError?.errno) + String(error))) throw error; return items.map(({ id })=>({ refusal: { id, status: 'ok' } })); })`,
          ),
        ),
      },
    ],
    reason: /^(order|R12|R13|audit)/,
    trouble: 'outside-deadlocks',
  },
  {
    name: 'a release counts as an attempt',
    layers: wrongEngine('lease.js', 'attempt: released.attempt - 1,', 'attempt: released.attempt,'),
    reason: /^(order: .*as attempt|audit)/,
    trouble: 'none',
  },
  {
    name: 'a deleted task keeps its lease',
    layers: wrongApi(
      'core/change/change-tasks.js',
      'new Set(changes.flatMap(({ task })=>',
      "new Set(changes.flatMap(({ task, kind })=>kind === 'deleted' ? [] : ",
    ),
    reason: /^(order|repaired|refused|audit|stuck): /,
    trouble: 'none',
  },
  {
    name: 'one attempt too many is allowed',
    layers: wrongEngine(
      'failure.js',
      'failed.attempt >= failed.maxAttempts',
      'failed.attempt > failed.maxAttempts',
    ),
    reason: /^(order: .*fail of|audit)/,
    trouble: 'none',
  },
  {
    name: 'a lease lapses before its time',
    layers: wrongApi(
      'features/leases/expire-leases.job.js',
      'lease.expiresAtMs <= locked.nowMs',
      'lease.expiresAtMs - 100000 <= locked.nowMs',
    ).concat({
      name: 'the search for lapsed leases',
      edits: [
        api(
          'store/leases/leases.js',
          'WHERE l.expires_at <= NOW(3) AND',
          'WHERE l.expires_at <= NOW(3) + INTERVAL 900000 MICROSECOND AND',
        ),
      ],
    }),
    reason: /^order: /,
    trouble: 'none',
  },
  {
    name: 'a key that was used before makes another task',
    layers: wrongEngine('deduplication.js', 'if (first !== undefined)', 'if (false)'),
    reason: /^R13: what was sent once/,
    trouble: 'none',
  },
  {
    name: 'a restarted task loses its payload',
    layers: wrongApi(
      'core/change/task-copies.js',
      "payload ?? payloads.get(sourceId) ?? 'null'",
      "payload ?? 'null'",
    ),
    reason: /^R13: .*with the payload null/,
    trouble: 'none',
  },
  {
    name: "a task's own backoff is ignored",
    layers: wrongApi(
      'core/change/failure.js',
      'own ?? queue.configuration.backoff',
      'queue.configuration.backoff',
    ),
    reason: /^(R5: attempt|order: )/,
    trouble: 'none',
  },
  {
    name: 'a retry is scheduled 40 ms too late',
    layers: wrongEngine('failure.js', 'failed.nowMs + delayMs }', 'failed.nowMs + delayMs + 40 }'),
    reason: /^(R5: attempt|order: )/,
    trouble: 'none',
  },
  {
    name: 'a restart at an earlier time jumps the line',
    layers: wrongEngine('ordering.js', 'Math.max(requestedAtMs ?? nowMs, nowMs)', 'requestedAtMs ?? nowMs'),
    reason: /^order: /,
    trouble: 'none',
  },
  {
    name: 'a bulk restart goes by the times of the last retries',
    layers: [
      {
        name: 'the guard',
        edits: [
          api('store/operations/operation-subjects.js', "'since',", "'since', 'scheduled_at',"),
          api('store/operations/operation-subjects.js', "byFirstRun('c')", "'c.scheduled_at, c.id'"),
        ],
      },
    ],
    reason: /^model: [^]*R29: /,
    trouble: 'none',
    workload: 'commands',
    needsMinutes: true,
  },
  {
    name: 'a restart by ids reverses the first runs',
    layers: wrongEngine(
      'restart-order.js',
      'compareTaskIds(left.firstToken, right.firstToken)',
      'compareTaskIds(right.firstToken, left.firstToken)',
    ),
    reason: /^model: [^]*R29: /,
    trouble: 'none',
    workload: 'commands',
    needsMinutes: true,
  },
  {
    name: 'an undo takes back restarts that have failed once',
    layers: wrongApi(
      'core/change/restart.js',
      'task.attempt === 0 && task.lease === null',
      'task.lease === null',
    ),
    reason: /^model: [^]*R9: operation/,
    trouble: 'none',
    workload: 'commands',
    needsMinutes: true,
  },
  {
    name: 'a dequeue that is undone counts as an attempt',
    layers: wrongApi('core/claim/undo-claim.js', '...released\n', '...released,\n                attempt\n'),
    reason: /^(order: .*as attempt|audit)/,
    trouble: 'hang-ups',
  },
  {
    name: 'leaseMs promises a tenth of a second too much',
    layers: wrongApi(
      'features/leases/lease-terms.js',
      'leaseEndsAtMs - arrivedAtMs',
      'leaseEndsAtMs - arrivedAtMs + 100',
    ),
    reason: /^R31: .* earlier than leaseMs promises/,
    trouble: 'none',
  },
  {
    name: 'an exchange that meets a pause answers without settling',
    layers: wrongApi(
      'core/claim/worker-calls.js',
      'await applyReports(transaction, reports)',
      "groups.some(({ queueName })=>transaction.cache.queueNamed(queueName)?.isPaused) && reports.running.length === 0 ? { settled: reports.items.map(({ id })=>({ outcome: { kind: 'completed', id, result: null }, promoted: {}, refusal: null })), running: [] } : await applyReports(transaction, reports)",
    ),
    reason: /^(order|R1|R12|R13): /,
    trouble: 'pauses',
  },
  {
    name: 'a claim does not count the attempt',
    layers: wrongApi('store/claim/ready-index.js', 't.attempt = t.attempt + 1', 't.attempt = t.attempt'),
    reason: /^(order|audit|R5): /,
    trouble: 'none',
    needsMinutes: true,
  },
  {
    name: 'a result is lost',
    layers: wrongApi(
      'core/change/write-endings.js',
      'const isPlain = ({ result, task })=>result === null && task.lease !== null;',
      'const isPlain = ({ task })=>task.lease !== null;',
    ),
    reason: /^R13: task \d+ has the result null/,
    trouble: 'none',
  },
  {
    name: 'the failure that a task died of is not in its history',
    layers: wrongApi(
      'core/change/write-endings.js',
      "change.kind === 'retrying' || change.kind === 'dead').filter((change)=>!isForgotten",
      "change.kind === 'retrying').filter((change)=>!isForgotten",
    ),
    reason: /^model: [^]*history of task/,
    trouble: 'none',
    workload: 'commands',
    needsMinutes: true,
  },
  {
    name: 'a lease is extended beyond what its queue allows',
    layers: wrongEngine('lease.js', 'term.startedAtMs + term.maxRunMs', 'term.nowMs + term.maxRunMs'),
    reason: /^model: [^]*the lease of item/,
    trouble: 'none',
    workload: 'commands',
  },
  {
    name: 'a time of a schedule is run by every replica',
    layers: [runKeys, scheduleLock],
    reason: /^R16: the time \d+ of ticks-\d has the tasks/,
    trouble: 'none',
  },
  {
    name: 'every other time of a schedule is lost',
    layers: wrongEngine(
      'recurrence.js',
      'nextAtMs = nextTime(Math.max(nextAtMs, windowStartMs));',
      'nextAtMs = nextTime(nextTime(Math.max(nextAtMs, windowStartMs)) ?? 0);',
    ),
    reason: /^R16: the time \d+ of ticks-\d has no task/,
    trouble: 'none',
  },
  {
    name: 'a held thread hands out a task',
    layers: wrongEngine('thread.js', 'isHeld ? null : elected', 'elected'),
    reason: /^model: [^]*(the model \d+ .*ENQUEUED waiting|item \d+ was answered|was handed out)/,
    trouble: 'none',
    workload: 'commands',
    needsMinutes: true,
  },
  {
    name: 'a blocking retry is passed',
    layers: wrongEngine('thread.js', "retryOrder === 'block'", 'false'),
    reason: /^model: [^]*(ENQUEUED waiting|item \d+ was answered)/,
    trouble: 'none',
    workload: 'commands',
    needsMinutes: true,
  },
  {
    name: 'a retry in front is passed',
    layers: wrongEngine(
      'thread.js',
      "change.kind !== 'leaves' && change.isPinned",
      "change.kind === 'returns' && change.isPinned",
    ),
    reason: /^model: [^]*restart[^]*the service has .*ENQUEUED waiting/,
    trouble: 'none',
    workload: 'commands',
    needsMinutes: true,
  },
  {
    name: 'a limit has one slot too many',
    layers: wrongEngine('limit.js', 'maxInProgress - inProgress', 'maxInProgress + 1 - inProgress'),
    reason: /^L1: /,
    trouble: 'none',
    workload: 'limits',
  },
  {
    name: 'the claims of a limited queue do not take turns',
    layers: wrongApi('core/claim/claim.js', 'lockLimits(sql, limited);', ''),
    reason: /^L[12]: /,
    trouble: 'none',
    workload: 'limits',
    needsMinutes: true,
  },
  {
    name: 'a completed task keeps its slot',
    layers: wrongApi(
      'store/claim/limit-usage.js',
      'FROM leases FORCE INDEX (leases_by_queue) WHERE queue_id IN (?)',
      'FROM (SELECT queue_id, limit_key FROM leases UNION ALL SELECT queue_id, limit_key FROM finished_tasks) l WHERE queue_id IN (?)',
    ),
    reason: /^L5: /,
    trouble: 'none',
    workload: 'limits',
  },
  {
    name: 'a dequeue takes a quarter of a token',
    layers: wrongEngine('limit.js', 'before.missingTokens + count', 'before.missingTokens + count / 4'),
    reason: /^L2: /,
    trouble: 'none',
    workload: 'limits',
  },
  {
    name: 'a purge takes what arrived later',
    layers: wrongApi(
      'features/operations/operation-steps.js',
      'const pending = await readPending(transaction.sql, operation.id, limit);',
      `const covered = await readPending(transaction.sql, operation.id, limit);
      const newest = await transaction.sql.rows('SELECT id FROM tasks ORDER BY id DESC LIMIT ?', [limit]);
      const pending = covered.map((task, index) => ({ ...task, taskId: newest[index]?.id ?? task.taskId }));`,
    ),
    reason: /^R25: purge \d+ took task \d+, which arrived later/,
    trouble: 'none',
    workload: 'purges',
  },
  {
    name: 'an open breaker does not wait between its probes',
    layers: wrongEngine(
      'breaker.js',
      'nextProbeAtMs(policy, breaker) ? 1 : 0',
      'nextProbeAtMs(policy, breaker) ? 1 : 1',
    ),
    reason: /^B2: /,
    trouble: 'none',
    workload: 'breaker',
  },
  {
    name: 'a breaker does not refund the attempts that open it',
    layers: wrongEngine(
      'breaker.js',
      "before.state === 'open' || breaker.state === 'open'",
      "before.state === 'open'",
    ),
    reason: /^B5: /,
    trouble: 'none',
    workload: 'breaker',
  },
  {
    name: 'a report that names a running member frees the thread',
    layers: wrongEngine('lookahead.js', "const rest = last?.kind === 'running' ?", 'const rest = false ?'),
    reason: /^A1: /,
    trouble: 'none',
    workload: 'hot-threads',
  },
  {
    name: 'a report may skip a member',
    layers: wrongEngine('lookahead.js', 'if (id !== expectedId)', 'if (expectedId === null)'),
    reason: /^A3: a report that skips/,
    trouble: 'none',
    workload: 'hot-threads',
  },
  {
    name: 'a reservation outlasts a hold or a pause',
    layers: wrongEngine('lookahead.js', 'isStopped || nowMs >= untilMs', 'nowMs >= untilMs'),
    reason: /^A5: .* during a hold or a pause/,
    trouble: 'none',
    workload: 'hot-threads',
  },
  {
    name: 'a reservation ignores deletions and earlier arrivals',
    layers: wrongEngine('lookahead.js', 'return other?.id === id &&', 'return true ||'),
    reason: /^A5: .* (after its deletion|ahead of the earlier arrival)/,
    trouble: 'none',
    workload: 'hot-threads',
  },
  {
    name: 'the lapse of a reservation costs an attempt',
    layers: wrongEngine('lookahead.js', 'reservation === null || reservation.ids.length === 0', 'true'),
    reason: /^A6: the lapse of a reservation cost/,
    trouble: 'none',
    workload: 'hot-threads',
  },
  {
    name: 'a push is repeated without its grace',
    layers: wrongApi(
      'features/push/push-slot.js',
      'outcome.mayStillRun ? handlerEndsAtMs : undefined',
      'undefined',
    ),
    reason: /^overlap: .* was pushed while a handler/,
    trouble: 'none',
    workload: 'push',
  },
  {
    name: 'a late 503 of a gateway is taken for the handler’s',
    layers: wrongApi('features/push/delivery-outcome.js', 'durationMs >= lateMs', 'false'),
    reason: /^overlap: .* was pushed while a handler/,
    trouble: 'none',
    workload: 'push',
    needsMinutes: true,
  },
  {
    name: 'a bookmark never goes back for the tasks of other replicas',
    layers: wrongApi('store/claim/bookmarks.js', 'this.notice(firstMs);', ''),
    reason: /^stuck: another replica overlooks task/,
    trouble: 'none',
    workload: 'early-tasks',
    needsMinutes: true,
  },
  {
    name: 'the start of a line ignores an earlier arrival',
    layers: wrongEngine(
      'line-start.js',
      'Math.min(earliest, atMs)',
      '(earliest === Infinity ? atMs : earliest)',
    ),
    reason: /^order: /,
    trouble: 'none',
    workload: 'snapshot',
    needsMinutes: true,
  },
  {
    name: 'a completion that is not accepted stores its follow-ups',
    layers: wrongApi(
      'core/change/follow-ups.js',
      'result.refusal !== null || task === undefined ||',
      'task === undefined || followUps instanceof SpoolError ||',
    ),
    reason: /^F1: .* was enqueued more than once/,
    trouble: 'none',
    workload: 'pipelines',
    needsMinutes: true,
  },
  {
    name: 'a completion is accepted without its refused follow-ups',
    layers: [
      {
        name: 'the refusal',
        edits: [
          api('core/change/follow-up-targets.js', 'if (error === null) continue;', 'continue;'),
          api(
            'core/change/follow-ups.js',
            'if (followUps instanceof SpoolError) throw followUps;',
            'if (followUps instanceof SpoolError) return [];',
          ),
        ],
      },
    ],
    reason: /^F1: .* never came/,
    trouble: 'none',
    workload: 'pipelines',
    needsMinutes: true,
  },
  {
    name: 'a follow-up does not inherit the join',
    layers: wrongApi('core/change/follow-ups.js', 'joinId: origin.joinId', 'joinId: null'),
    reason: /^J1: .* ended early/,
    trouble: 'none',
    workload: 'joins',
    needsMinutes: true,
  },
  {
    name: 'a join does not wait for its dead tasks',
    layers: wrongEngine('join.js', '(!waitsForDead || inDlq === 0)', 'true'),
    reason: /^J3: .* did not wait for its dead tasks/,
    trouble: 'none',
    workload: 'joins',
    needsMinutes: true,
  },
  {
    name: 'a claim ignores the expiry',
    layers: [
      {
        name: 'the checks of the claim',
        edits: [
          api('store/tasks/expiry-checks.js', 't.expiry > NOW(3)', 'TRUE'),
          api('core/claim/claim.js', '!isExpiredAt(task, nowMs)', 'true'),
        ],
      },
    ],
    reason: /^E1: .* was dequeued/,
    trouble: 'none',
    workload: 'expiry',
    needsMinutes: true,
  },
  {
    name: 'a reservation takes a member that expires before it ends',
    layers: wrongEngine('lookahead.js', 'nowMs + lastStartMs', 'nowMs'),
    reason: /^E1: .* was reserved/,
    trouble: 'none',
    workload: 'expiry',
    needsMinutes: true,
  },
  {
    name: 'a member of a strict thread dies of expiry before its turn',
    layers: wrongEngine('expiry.js', "onDeath === 'hold' && !isEligible", 'false'),
    reason: /^E4: a strict thread skipped/,
    trouble: 'none',
    workload: 'expiry',
    needsMinutes: true,
  },
  {
    name: 'a claim does not look for the suspect that a worker holds',
    layers: wrongApi('store/claim/suspects.js', "? 'none' : 'shared'", "? 'any' : 'any'"),
    reason: /^R33: .* got the suspect/,
    trouble: 'none',
    workload: 'suspects',
    needsMinutes: true,
  },
  {
    name: 'a change of the server does not raise the task ids',
    layers: withoutRaiseOf('tasks'),
    reason: /^R13: \d+ task ids were issued twice/,
    trouble: 'none',
    failover: lossyPromotion,
    needsMinutes: true,
  },
  {
    name: 'a change of the server does not raise the tokens',
    layers: withoutRaiseOf('leases'),
    reason: /^R12: \d+ tokens were issued twice/,
    trouble: 'none',
    failover: lossyPromotion,
    needsMinutes: true,
  },
  {
    name: 'leases get no grace after an outage',
    layers: wrongEngine('grace.js', 'if (grace.lengthMs === 0)', 'if (true)'),
    reason: /^R7: \d+ finished tasks ran again/,
    trouble: 'none',
    failover: losslessOutage(40_000),
    needsMinutes: true,
  },
  {
    name: 'a priority is ignored',
    layers: wrongApi('store/tasks/task-inserts.js', 'task.attributes.priority,', '5,'),
    reason: /^model: [^]*was handed out, the model says/,
    trouble: 'none',
    workload: 'commands',
  },
  {
    name: 'an enqueue gets no response',
    layers: wrongApi(
      'features/tasks/tasks.controller.js',
      'if (task === undefined) throw',
      'if (Number(task.id) % 50 === 0) await new Promise(()=>{}); if (task === undefined) throw',
    ),
    reason: /^unanswered: /,
    trouble: 'none',
  },
];
