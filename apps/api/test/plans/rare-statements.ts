/** Statements that the tests send only rarely, or from a replica in another process, where nothing records them. */
import { sampleOf } from '@spool/test-bed/support/statement-recorder.js';
import type { Sample } from '@spool/test-bed/support/statement-samples.js';
import type { Sql } from '../../src/database/pipelined-session.js';
import { pruningsOf } from '../../src/features/retention/prune.job.js';
import { findSealedIdToken } from '../../src/store/access/sessions.js';
import { insertProviderSignIn } from '../../src/store/access/sign-ins.js';
import { renewLease, settleMessage, storeWorking } from '../../src/store/alerts/alert-channels.js';
import { findFirstDue } from '../../src/store/bookmarks/bookmarked-reads.js';
import { findQueuesWithDue, findQueuesWithLanes } from '../../src/store/claim/idle-queues.js';
import { readFronts } from '../../src/store/claim/lane-fronts.js';
import { firstPosition, indexStart } from '../../src/store/claim/ready-index.js';
import { readRanges } from '../../src/store/claim/ready-ranges.js';
import { reportSlowQueues } from '../../src/store/bookmarks/slow-queues.js';
import { countByGroup } from '../../src/store/dead-tasks/death-counts.js';
import {
  deleteMissingCommit,
  readMissingCommits,
  storeMissingCommit,
} from '../../src/store/failover/missing-commits.js';
import { lockPrimary, storeLoss, storePrimary } from '../../src/store/failover/primary-server.js';
import { raiseIds } from '../../src/store/failover/raise-ids.js';
import { countJoinCauses } from '../../src/store/joins/join-causes.js';
import { withLapseStopper } from '../../src/store/bookmarks/stoppers.js';
import { readFillings } from '../../src/store/monitoring/queue-losses.js';
import { selectOperationTasks } from '../../src/store/operations/operation-tasks.js';
import { listPushSecrets, storeRefusal } from '../../src/store/push/push-targets.js';
import { findFinishedByExpiry } from '../../src/store/tasks/expired-tasks.js';
import { lockEarliestOthers } from '../../src/store/threads/earliest-members.js';
import { threadKeyOf } from '../../src/store/threads/threads.js';
import { statementsOf } from '../support/query-plan.js';

const sendAll = async (sql: Sql): Promise<void> => {
  const nowMs = Date.now();
  const commit = { marker: Buffer.alloc(16, 1), atMs: nowMs };
  const channel = { name: 'on-call', messageId: 'message' };
  const tasks = { ready: 1, scheduled: 0, backoff: 0, waiting: 0, in_progress: 0 };
  // Some functions send their next statement only after a certain response.
  const responding = (method: 'rows' | 'change', response: unknown): Sql => ({
    ...sql,
    [method]: (text, parameters) => sql[method](text, parameters).then(() => response),
  });

  for (const [prune] of pruningsOf(400)) await prune(sql, 1_000);
  await findSealedIdToken(sql, Buffer.alloc(32, 1));
  await insertProviderSignIn({ ...sql, manager: { insert: () => undefined } }, Buffer.alloc(32, 1), {});
  renewLease(sql, channel, 1_000);
  settleMessage(sql, channel, { delivered: true, error: null }, 0);
  storeWorking(sql, channel.name);
  for (const type of [undefined, null, 'mail']) await findFirstDue(sql, { queueId: 1, type }, indexStart);
  await findQueuesWithDue(sql, [1, 2], 1_200);
  await findQueuesWithLanes(sql, [1, 2]);
  const filter = { skipsExpired: true, expiryMarginMs: 16 };
  await readRanges(sql, [{ queueId: 1, lane: 'acme', after: firstPosition, entries: 3, filter }]);
  for (const types of ['all', 'named', 'none'] as const) {
    const front = {
      queueId: 1,
      limitKey: 'acme',
      type: 'mail',
      entries: 2,
      excludedIds: [],
      checksEnd: false,
    };
    await readFronts(sql, [{ read: { skipsExpired: false, types }, ...front }]);
  }
  const death = { id: '1', died_at: new Date(nowMs), error_group: Buffer.alloc(8, 1), count: 1 };
  const search = {
    queueIds: null,
    threadKeys: null,
    before: null,
    texts: [{ field: 'word', text: 'acme' }],
  } as const;
  await countByGroup(
    responding('rows', [death]),
    { ...search, group: death.error_group.toString('hex') },
    100,
  );
  await reportSlowQueues(sql, new Map([[1, { readMs: 5 }]]));
  storeMissingCommit(sql, commit, nowMs);
  await readMissingCommits(sql);
  await deleteMissingCommit(sql, commit);
  lockPrimary(sql);
  storePrimary(sql, { server: 'standby', term: 2 }, 'db-2:3306', 1n);
  storeLoss(sql, commit, nowMs);
  await raiseIds(responding('change', { affectedRows: 1, insertId: '1' }), 1n, nowMs);
  await countJoinCauses(responding('rows', [{ id: '5000' }]), 'tasks', '1', 50);
  await withLapseStopper(sql, async () => undefined);
  await readFillings(sql, [{ id: 1, tasks, limits: { maxLive: 1 } }], nowMs);
  await selectOperationTasks(sql, { operationId: '1', outcome: 'failed', afterPlace: 1, rows: 20 });
  await listPushSecrets(sql);
  storeRefusal(sql, 1, 'The address is private.');
  await findFinishedByExpiry(sql, [1, 2], { bounds: [], limit: 20 });
  await lockEarliestOthers(sql, [{ threadKey: threadKeyOf(0, 'thread-3'), excludedIds: ['1'], fromMs: 0 }]);
};

export const sampleRareStatements = async (): Promise<Sample[]> =>
  (await statementsOf(sendAll)).map(({ text, parameters }) =>
    sampleOf(text.replaceAll(/\s+/g, ' ').trim(), parameters),
  );
