import { losslessOutage, lossyPromotion } from '../failovers/failovers.js';
import { api, type Control, type Layer, wrongApi, wrongEngine } from './control.js';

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

const withoutRaiseOf = (table: string): Layer[] =>
  wrongApi(
    'store/failover/raise-ids.js',
    'await insertAndDelete(sql, table, raised);',
    `if (table !== '${table}') await insertAndDelete(sql, table, raised);`,
  );

/** Bugs in what a queue may add: schedules, holds, limits, lookahead, push and the like, and in failovers. */
export const featureControls: readonly Control[] = [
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
      'followingMs = nextTime(Math.max(atMs, windowStartMs));',
      'followingMs = nextTime(nextTime(Math.max(atMs, windowStartMs)) ?? 0);',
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
    name: 'the claims of a limited queue do not wait for each other',
    layers: wrongApi('core/claim/lock-rooms.js', 'lockLimits(sql, awaited);', ''),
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
    name: 'a paused key gets tasks',
    layers: wrongEngine('room.js', 'this.overrideOf(key).pause !== null', 'false'),
    reason: /^L10: .* was paused/,
    trouble: 'none',
    workload: 'overrides',
  },
  {
    name: 'a claim takes a task of a paused key from the main lane',
    layers: wrongApi(
      'core/claim/key-fronts.js',
      'room.ofKey(limitKey) - ',
      '(front.row === undefined ? wanted : room.ofKey(limitKey)) - ',
    ),
    reason: /^L10: .* was paused/,
    trouble: 'none',
    workload: 'backlogs',
    needsMinutes: true,
  },
  {
    name: 'the own slots of a key are ignored',
    layers: wrongEngine('override.js', 'own.maxInProgress ?? perKey.maxInProgress', 'perKey.maxInProgress'),
    reason: /^L11: .* leases/,
    trouble: 'none',
    workload: 'overrides',
  },
  {
    name: 'the lane of a resumed key goes on waiting',
    layers: wrongApi('features/queues/overrides.service.js', 'if (mayStartEarlier)', 'if (false)'),
    reason: /^L10: .* never dequeued/,
    trouble: 'none',
    workload: 'overrides',
  },
  {
    name: 'a purge takes what arrived later',
    layers: wrongApi(
      'features/operations/operation-steps.js',
      'const pending = await withinStepBytes(sql, await readNextTasks(sql, operation, limit));',
      `const covered = await readNextTasks(sql, operation, limit);
      const newest = await sql.rows('SELECT id FROM tasks ORDER BY id DESC LIMIT ?', [limit]);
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
    name: 'a queue with slow reads gets no bookmark',
    layers: wrongApi(
      'features/bookmarks/find-slow-reads.job.js',
      'byQueue.set(queueId, new QueueBookmark());',
      '',
    ),
    reason: /^bookmarks: replica \d started no read/,
    trouble: 'none',
    workload: 'bookmarks',
    needsMinutes: true,
  },
  {
    name: 'a bookmark never goes back for the tasks of other replicas',
    layers: wrongApi('store/bookmarks/bookmarks.js', 'this.notice(firstMs);', ''),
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
    name: 'a join closes although a task was deleted before it ran',
    layers: wrongEngine('join.js', 'countAbandoned(join) <= 0', 'true'),
    reason: /^J3: .* closed by itself without a deleted task/,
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
          api('store/tasks/expiry-checks.js', 't.expiry > NOW(3))', 'TRUE)'),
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
    layers: wrongEngine('grace.js', 'expiredForMs = 0) => {', 'expiredForMs = 0) => { return false;'),
    reason: /^R7: a result was refused during the grace/,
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
    name: 'each claim begins a round with the first key',
    // The walk over the lanes and the dealing both follow the round, so the bug must reach both.
    layers: wrongEngine('ring.js', 'key.place <= lastPlace && comparePlaces(key, after) > 0', 'false'),
    reason: /^R20: a worker got task \d+ \((?!no key).* out of turn, in place of task \d+ \((?!no key)/,
    trouble: 'none',
    workload: 'turns',
  },
  {
    name: 'tasks without a key wait for all keys',
    layers: wrongEngine('ring.js', 'isKeyNext = next.key === null', 'isKeyNext = true'),
    reason: /^R20: .* out of turn/,
    trouble: 'none',
    workload: 'turns',
  },
  {
    name: 'a claim skips the tasks that a slow job is parking',
    layers: [
      {
        name: 'the wait for the job',
        edits: [
          api('core/claim/key-lanes.js', 'if (!mayBeParking ||', 'if (true ||'),
          api('features/leases/park-backlogs.job.js', 'await admit({', 'await pause(300); await admit({'),
        ],
      },
    ],
    reason: /^R20: .* before the (more urgent|earlier)/,
    trouble: 'none',
    workload: 'turns',
    needsMinutes: true,
  },
  {
    name: 'a search ignores a more urgent task of a second type',
    layers: wrongApi('store/claim/ready-search.js', 'list.map((type)=>', 'list.slice(0, 1).map((type)=>'),
    reason: /^R20: a worker got /,
    trouble: 'none',
    workload: 'backlogs',
    needsMinutes: true,
  },
  {
    name: 'a row of an outbox that is sent again replaces a newer payload',
    layers: wrongApi('core/change/outbox-keys.js', 'outboxKey === undefined ? null', 'true ? null'),
    reason: /^versions: .* (after version|ends with version [1-9])/,
    trouble: 'none',
    workload: 'outbox',
  },
  {
    name: 'a superseded task is retried after the newer task',
    layers: wrongEngine('superseding.js', "state === 'waiting' ? 'cancel' : 'mark'", "'leave'"),
    reason: /^versions: .* after version/,
    trouble: 'none',
    workload: 'outbox',
  },
  {
    name: "a deleted task is missing from its thread's history",
    layers: wrongApi(
      'core/change/write-events.js',
      'insertDepartures(sql, departures,',
      "insertDepartures(sql, departures.filter(({ kind })=>kind !== 'deleted'),",
    ),
    reason: /^R35: .* says nothing of task \d+, which is gone/,
    trouble: 'none',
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
