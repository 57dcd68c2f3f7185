import { api, type Control, engine, type Layer, wrongApi, wrongEngine } from './control.js';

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

/** Bugs in the life of a task: its order, its lease, its commits, its retries and its restart. */
export const taskControls: readonly Control[] = [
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
      'Map.groupBy(changes, ({ task })=>task.threadKey)',
      "Map.groupBy(changes.filter(({ kind })=>kind !== 'dead'), ({ task })=>task.threadKey)",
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
      'if (attempt.commitError !== null) await this.requireCommitted(marker, attempt.commitError);',
      'if (attempt.commitError !== null) throw attempt.commitError;',
    ),
    reason: /^(R13: what was sent once|order)/,
    trouble: 'cut-after-commits',
  },
  {
    name: 'a lost commit is answered as done without its mark',
    layers: wrongApi(
      'database/database.js',
      'if (attempt.commitError !== null) await this.requireCommitted(marker, attempt.commitError);',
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
          '(leases_by_expiry) WHERE l.expires_at <= NOW(3)',
          '(leases_by_expiry) WHERE l.expires_at <= NOW(3) + INTERVAL 900000 MICROSECOND',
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
    layers: wrongApi('core/change/task-copies.js', "payloads.get(sourceId) ?? 'null'", "'null'"),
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
      'await applyReports(transaction, reports, early)',
      "groups.some(({ queueName })=>transaction.cache.queueNamed(queueName)?.isPaused) && reports.running.length === 0 ? { settled: reports.items.map(({ id })=>({ outcome: { kind: 'completed', id, result: null }, promoted: {}, refusal: null })), running: [] } : await applyReports(transaction, reports, early)",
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
    name: 'an early claim ignores a more urgent task',
    layers: wrongApi('core/claim/early-claim.js', 'if (found === undefined)', 'if (true)'),
    reason: /^R20: a worker got .* in place of urgent/,
    trouble: 'none',
    workload: 'quiet-queues',
  },
  {
    name: 'an early claim ignores a pause',
    layers: wrongApi(
      'core/claim/claim.js',
      'if (queue.isPaused) return',
      'if (queue.isPaused && !claim.queueNow) return',
    ),
    reason: /^R14: a worker got .* in place of nothing/,
    trouble: 'none',
    workload: 'quiet-queues',
  },
  {
    name: 'a result is lost',
    layers: wrongApi(
      'core/change/write-endings.js',
      'const isPlain = ({ result, resultError, task })=>result === null && resultError === null && task.lease !== null;',
      'const isPlain = ({ task })=>task.lease !== null;',
    ),
    reason: /^R13: task \d+ has the result null/,
    trouble: 'none',
  },
  {
    name: 'the failure that a task died of is not in its history',
    layers: wrongApi(
      'core/change/write-endings.js',
      'changes.filter(hasFailed)',
      "changes.filter((change)=>hasFailed(change) && change.kind !== 'dead')",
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
];
