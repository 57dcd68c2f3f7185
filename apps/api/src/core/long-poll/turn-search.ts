import { findNextPages, findReadyKinds, type LaneCursor, type ReadyKind } from '../../store/claim/turns.js';
import type { Sql } from '../../database/pipelined-session.js';
import { firstPosition } from '../../store/claim/ready-index.js';
import { pauseFactor } from '../transaction/type-scans.js';
import { lanesPerPage } from '../claim/open-lanes.js';
import { admit, type QueueRoom } from '../claim/rooms.js';

const front = { lanes: 10, entries: 20 } as const;
const step = { lanes: 20, entries: 4_000 } as const;
/** The pause after a scan has an upper bound for each step, so that a busy machine does not stretch it to seconds. */
const pauseMs = { least: 300, mostPerStep: 300 } as const;

const cursorOf = ({ limitKey }: { readonly limitKey: string }): LaneCursor => ({
  limitKey,
  after: firstPosition,
});
const mainLane = cursorOf({ limitKey: '' });

/**
 * Finds out which kinds of task are ready in a queue whose limits are full, without a lock. Task types are not indexed,
 * so each call reads only a little: the front of the queue, where urgent tasks arrive, and the next step of a scan
 * through all lanes. A pause follows each scan, so that scanning takes about 5% of the time.
 */
export class TurnSearch {
  /** The lanes that the current scan has not finished. */
  private lanes: LaneCursor[] = [];
  private restMs = 0;
  private nextAtMs = 0;

  /** Returns the kinds in queue order. With `needsScan` false, the callers need no task from further back. */
  async next(sql: Sql, queueRoom: QueueRoom, needsScan: boolean): Promise<ReadyKind[]> {
    const { reader, queue, room } = queueRoom;
    const firstLanes = async (entries: number): Promise<LaneCursor[]> => [
      mainLane,
      ...(await reader.findLanes({ queueId: queue.id, after: firstPosition, entries })).map(cursorOf),
    ];
    const lanes = room.dependsOnKeys ? await firstLanes(front.lanes) : [mainLane];
    const found = await findReadyKinds(
      sql,
      { queueId: queue.id, lanes, entries: front.entries },
      room.dependsOnKeys,
    );
    const startedAtMs = performance.now();
    if (!needsScan) this.lanes = [];
    else if (this.lanes.length === 0 && startedAtMs >= this.nextAtMs) {
      this.lanes = await firstLanes(lanesPerPage.later);
      this.restMs = 0;
    }
    if (this.lanes.length > 0) {
      found.push(...(await this.scan(sql, queueRoom)));
      this.restMs += Math.min(pauseMs.mostPerStep, pauseFactor * (performance.now() - startedAtMs));
      this.nextAtMs = performance.now() + Math.max(pauseMs.least, this.restMs);
    }
    return found.sort((left, right) => left.rank - right.rank);
  }

  private async scan(sql: Sql, queueRoom: QueueRoom): Promise<ReadyKind[]> {
    const { queue, room } = queueRoom;
    const next = this.lanes.splice(0, step.lanes);
    await admit(
      queueRoom,
      next.filter(({ limitKey }) => limitKey !== ''),
    );
    const lanes = next.filter(({ limitKey }) => !room.isKeyPaused(limitKey));
    const pages = { queueId: queue.id, lanes, entries: Math.ceil(step.entries / Math.max(1, lanes.length)) };
    const [found, unfinished] = await Promise.all([
      findReadyKinds(sql, pages, room.dependsOnKeys),
      findNextPages(sql, pages),
    ]);
    this.lanes.push(...unfinished);
    return found;
  }
}
