import { setTimeout as pause } from 'node:timers/promises';
import type { DatabaseServer } from '@spool/test-bed/database-server.js';
import { type OpenConnections, queryServer } from '@spool/test-bed/mysql-pair.js';
import { type Failover, type FailoverRun, lapseWithinMs } from './failover-run.js';
import { underSnapshot } from '../faults/open-snapshot.js';
import { Strangers } from './strangers.js';

/** A replica leaves the old server within this time of the move of the address. */
const leaveWithinMs = 10_000;
/** How long the replicas are watched while the address leads to a former primary that lacks later commits. */
const refuseForMs = 25_000;
/** Time to find the new primary, and for a producer's call to the old one to end. */
const resumeWithinMs = 20_000;
const lagMs = 2_000;

/** The database of the installation on one server, past the address. */
const databaseOn = (server: DatabaseServer, { installation }: FailoverRun): string =>
  new URL(new URL(installation.databaseUrl).pathname, server.rootUrl).href;

/** Stops the replication. Returns a time up to which the standby has every confirmed commit. */
const stopReplication = async ({ pair }: FailoverRun): Promise<number> => {
  const completeUntilMs = performance.now();
  await pair.catchUp();
  await pair.stopReplication();
  return completeUntilMs;
};

const expectAuditEntry = (run: FailoverRun): Promise<void> =>
  run.expectWithin(
    resumeWithinMs,
    async () =>
      (await run.traffic.clientOf(0).audit.list()).items.some(
        ({ action }) => action === 'database.change-server',
      ),
    'audit log',
    'the change of the server was not recorded',
  );

const switchOver = async ({ pair }: FailoverRun, connections: OpenConnections): Promise<void> => {
  await pair.fence();
  await pair.catchUp();
  await pair.promote(connections);
  await pair.replicate();
};

export const switchover: Failover = {
  fault: 'a switchover to the standby, while the connections stay with the read-only old primary',
  async inject(run) {
    await switchOver(run, 'stay');
    await run.expectWrites(resumeWithinMs);
    await expectAuditEntry(run);
  },
};

const commitsOf = async (server: DatabaseServer): Promise<string> =>
  JSON.stringify(await queryServer(server, 'SELECT @@GLOBAL.gtid_executed'));

/** The time that the manual allows for the commits that were under way when the primary became read-only. */
const openCommitsMs = 1_000;
/** The address moves this long after the standby has left the primary, as a DNS name does. */
const addressLagMs = 4_000;

export const privilegedSwitchover: Failover = {
  fault: "a switchover in which Spool's user may write to the read-only old primary, and the address lags",
  async inject(run) {
    const { pair } = run;
    // Spool connects as root, whom only super_read_only stops.
    await queryServer(pair.primary, 'SET GLOBAL read_only = ON');
    await pause(openCommitsMs);
    await pair.catchUp();
    await pair.stopReplication();
    const commits = await commitsOf(pair.primary);
    await pause(addressLagMs);
    await pair.promote('stay');
    await run.expectWrites(resumeWithinMs);
    await expectAuditEntry(run);
    const isUnchanged = commits === (await commitsOf(pair.standby));
    run.expect(isUnchanged, 'old primary', 'Spool wrote to the read-only old primary');
  },
};

export const failback: Failover = {
  fault: 'a switchover to the standby, and soon another one back',
  async inject(run) {
    await switchOver(run, 'cut');
    await run.expectWrites(resumeWithinMs);
    await run.expectProgress();
    await switchOver(run, 'cut');
    await run.expectWrites(resumeWithinMs);
  },
};

const blipMs = 5_000;
/** Writes go on within this time after a blip. */
const afterBlipMs = 5_000;

/** The transactions that a server has committed by itself, and not replicated. */
const ownCommitsOf = async (server: DatabaseServer): Promise<string> => {
  const [row] = await queryServer(
    server,
    'SELECT @@GLOBAL.gtid_executed AS gtids, @@GLOBAL.server_uuid AS uuid',
  );
  return (
    String(row?.['gtids'])
      .split(/,\s*/)
      .find((gtids) => gtids.startsWith(String(row?.['uuid']))) ?? ''
  );
};

export const blip: Failover = {
  fault: 'twice, new connections reach a writable standby for 5 s, and the second time the open ones are cut',
  async inject(run) {
    const { pair } = run;
    await pair.unfence(pair.standby);
    const commits = await ownCommitsOf(pair.standby);
    for (const connections of ['stay', 'cut']) {
      pair.address.moveTo(pair.standby.url);
      if (connections === 'cut') pair.address.reset();
      await pause(blipMs);
      pair.address.moveTo(pair.primary.url);
      await run.expectWrites(afterBlipMs);
      await run.expectProgress();
    }
    run.expect(commits === (await ownCommitsOf(pair.standby)), 'standby', 'Spool wrote to the standby');
    await pair.catchUp();
  },
};

export const writableOldPrimary: Failover = {
  fault: 'the old primary stays writable after a promotion, and later the address returns to it',
  async inject(run) {
    const { pair } = run;
    const lostFromMs = await stopReplication(run);
    await pair.promote('stay');
    const movedAtMs = performance.now();
    await pause(leaveWithinMs);
    const commits = await commitsOf(pair.standby);
    run.splitPeriods.push({ fromMs: movedAtMs, untilMs: performance.now() });
    await run.expectWrites(resumeWithinMs);
    await run.expectProgress();
    await pause(leaveWithinMs);
    run.expect(
      commits === (await commitsOf(pair.standby)),
      'old primary',
      `Spool still wrote to the old primary ${leaveWithinMs / 1_000} s after the address had moved`,
    );
    await pair.promote('cut');
    await pause(leaveWithinMs);
    const commitsAtReturn = await commitsOf(pair.primary);
    await pause(refuseForMs);
    run.expect(
      commitsAtReturn === (await commitsOf(pair.primary)),
      'old primary',
      'Spool returned to the old primary by itself, although that lacks later commits',
    );
    // The first server has nothing of what the second one has committed, and the operator accepts that loss.
    await queryServer({ rootUrl: databaseOn(pair.primary, run) }, "UPDATE primary_server SET server = ''");
    run.lostPeriods.push({ fromMs: lostFromMs, untilMs: performance.now() });
    await run.expectWrites(resumeWithinMs);
  },
};

const promoteLaggingStandby = async (run: FailoverRun): Promise<void> => {
  const { pair, installation } = run;
  const fromMs = await stopReplication(run);
  await run.expectWrites(resumeWithinMs);
  await pause(lagMs);
  await pair.primary.kill();
  await pair.promote('cut');
  run.lostPeriods.push({ fromMs, untilMs: performance.now() });
  await run.expectWrites(resumeWithinMs);
  await expectAuditEntry(run);
  for (const index of installation.indexes)
    await run.expectWithin(
      resumeWithinMs,
      () => run.showsLoss(index),
      'problem',
      `replica ${index + 1} did not show the loss`,
    );
};

export const lossyPromotion: Failover = {
  fault: 'SIGKILL of the primary, and the promoted standby lacks the last 2 s',
  inject: promoteLaggingStandby,
};

export const lossyPromotionDuringBackup: Failover = {
  fault: 'SIGKILL of the primary, and the promoted standby lacks the last 2 s and has an open snapshot',
  async inject(run) {
    await run.pair.catchUp();
    await underSnapshot({ databaseUrl: databaseOn(run.pair.standby, run) }, async (backup) => {
      // A backup holds the metadata lock of each table that it has read, which blocks an ALTER TABLE.
      for (const table of ['tasks', 'joins', 'leases']) await backup.query(`SELECT 1 FROM ${table} LIMIT 1`);
      await promoteLaggingStandby(run);
    });
  },
};

const inDoubtMs = 300;
/** Well within the grace, but late enough that a replica without a grace would have ended the lease. */
const lateReportMs = 8_000;

/** No primary for this time. The standby is semi-synchronous, so it has every confirmed commit. */
export const losslessOutage = (durationMs: number): Failover => ({
  fault: `SIGKILL of the primary, and a semi-synchronous standby is promoted after ${durationMs / 1_000} s`,
  async inject(run) {
    const { pair, traffic } = run;
    const { queues, tasks } = traffic.clientOf(0);
    const queue = 'abandoned';
    const dequeue = async (workerId: string): Promise<boolean> =>
      (await tasks.dequeue(queue, { workerId })).tasks.length > 0;
    await pair.setSemiSynchronous(true);
    await queues.put(queue, {});
    await tasks.enqueue(queue, { payload: null });
    if (!(await dequeue('dies'))) throw new Error('The worker that is to die got no task.');
    await tasks.enqueue(queue, { payload: null });
    const [late] = (await tasks.dequeue(queue, { workerId: 'reports-late' })).tasks;
    if (late === undefined) throw new Error('The worker that is to report late got no task.');
    // The commits of this moment reach the standby, but Spool never learns their outcome.
    pair.standby.signal('SIGSTOP');
    await pause(inDoubtMs);
    await pair.primary.kill();
    pair.standby.signal('SIGCONT');
    await pause(durationMs);
    await pair.promote('cut');
    await run.expectWrites(resumeWithinMs);
    await pause(lateReportMs);
    await tasks.complete(late.id, { leaseToken: late.leaseToken }).catch((error: unknown) => {
      run.findings.push({ rule: 'R7', text: `a result was refused during the grace: ${String(error)}` });
    });
    const otherwise = 'the task of a dead worker was not handed out again';
    await run.expectWithin(lapseWithinMs, () => dequeue('lives'), 'stuck', otherwise);
  },
});

const refuseAfterMs = 15_000;

const expectRefusal = async (run: FailoverRun, index: number): Promise<void> => {
  const { traffic, installation } = run;
  const replica = `while commits hung, replica ${index + 1}`;
  const { errorStatus } = await traffic.enqueue(traffic.clientOf(index), `late-${index + 1}`);
  run.expect(errorStatus === 503, 'unanswered', `${replica} did not refuse a new task with 503`);
  const signal = AbortSignal.timeout(leaveWithinMs);
  const ready = await fetch(`${installation.urlOf(index)}/health/ready`, { signal }).catch(() => null);
  run.expect(ready?.status === 200, 'readiness', `${replica} was not ready`);
  const problems = await traffic
    .clientOf(index)
    .problems.list()
    .catch(() => null);
  run.expect(problems?.commitStall !== undefined, 'problem', `${replica} did not show why`);
};

export const hangingCommits: Failover = {
  fault: 'commits hang for 15 s, because the semi-synchronous standby is stopped',
  async inject(run) {
    const { pair, traffic, installation } = run;
    await pair.setSemiSynchronous(true);
    await pair.stopReplication();
    const stoppedAtMs = performance.now();
    await pause(refuseAfterMs);
    await Promise.all(installation.indexes.map((index) => expectRefusal(run, index)));
    const confirmed = traffic.enqueues.filter(({ id, fromMs }) => id !== null && fromMs > stoppedAtMs);
    run.expect(confirmed.length === 0, 'R13', `${confirmed.length} tasks were confirmed while commits hung`);
    await pair.replicate();
    await run.expectWrites(resumeWithinMs);
  },
};

/** For the connections that Spool opens while the strangers connect. */
const spareIds = 10;

const nextConnectionId = async (server: DatabaseServer): Promise<number> => {
  const [row] = await queryServer(server, 'SELECT CONNECTION_ID() AS id');
  return Number(row?.['id']);
};

export const frozenPrimary: Failover = {
  fault: "SIGSTOP of the primary, and on the promoted standby other programs have Spool's connection ids",
  async inject(run) {
    const { pair } = run;
    await pair.setSemiSynchronous(true);
    // An id that the standby has already given out is out of a stranger's reach, so Spool reconnects with later ones.
    const usedId = await nextConnectionId(pair.standby);
    while ((await nextConnectionId(pair.primary)) <= usedId);
    pair.address.reset();
    await run.expectWrites(resumeWithinMs);
    await run.expectProgress();
    const strangers = new Strangers(databaseOn(pair.standby, run));
    try {
      await strangers.takeIdsUpTo((await nextConnectionId(pair.primary)) + spareIds);
      pair.primary.signal('SIGSTOP');
      await pair.promote('stay');
      await run.expectWrites(2 * resumeWithinMs);
      await run.expectProgress();
      const { interruptedIds } = strangers;
      const otherwise = `the statements of the strangers ${interruptedIds.join(', ')} were interrupted`;
      run.expect(interruptedIds.length === 0, 'stranger', otherwise);
    } finally {
      strangers.close();
    }
  },
};
