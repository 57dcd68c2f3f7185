import { canStartPair, oldestMysqlOfPair } from '@spool/test-bed/mysql-pair.js';
import { type Failover, runFailover } from './failover-run.js';
import {
  blip,
  failback,
  frozenPrimary,
  hangingCommits,
  losslessOutage,
  lossyPromotion,
  lossyPromotionDuringBackup,
  privilegedSwitchover,
  switchover,
  writableOldPrimary,
} from './failovers.js';
import { skipped } from '../faults/fault-stages.js';
import type { Stage } from '../stage.js';
import { minuteMs } from '../time.js';

export const withoutMysql = `failovers are not covered without MySQL ${oldestMysqlOfPair} or later. Install it, for example conda-forge's mysql-server, and name its mysqld in SPOOL_TEST_MYSQLD`;

const stageOf = (name: string, failover: Failover): Stage => ({
  name,
  description: `On a pair of MySQL servers, with real workers: ${failover.fault}.`,
  // Leases and graces have their default lengths, so a failover takes its own time.
  weight: 0,
  kind: 'mysql',
  // An enqueue and a run in each thread, before and after the failover.
  minOperations: 48,
  run: async (context) =>
    context.kind === 'mysql' && (await canStartPair())
      ? await runFailover(failover, context)
      : skipped(withoutMysql),
});

/** The stages on a primary and a standby behind one address. */
export const failoverStages: readonly Stage[] = [
  stageOf('switchover', switchover),
  ...[
    stageOf('privileged-switchover', privilegedSwitchover),
    stageOf('blip', blip),
    stageOf('failback', failback),
    stageOf('writable-old-primary', writableOldPrimary),
    stageOf('lossy-promotion', lossyPromotion),
    stageOf('lossy-promotion-during-backup', lossyPromotionDuringBackup),
    stageOf('long-outage', losslessOutage(2 * minuteMs)),
    stageOf('hanging-commits', hangingCommits),
    stageOf('frozen-primary', frozenPrimary),
  ].map((stage): Stage => ({ ...stage, needsMinutes: true })),
];
