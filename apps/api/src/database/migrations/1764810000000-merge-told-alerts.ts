import type { MigrationInterface, QueryRunner } from 'typeorm';
import { z } from 'zod';

const selectApart = "SELECT name, told, told_newer_kinds FROM alert_channels WHERE told_newer_kinds <> '[]'";
const channelRows = z.array(z.object({ name: z.string(), told: z.string(), told_newer_kinds: z.string() }));
const alerts = z.array(z.unknown());
const channelState = z.looseObject({ alerts });
/** A replica of 0.13.0 may have merged the row since it was read. It then has emptied `told_newer_kinds`. */
const updateTold = `
  UPDATE alert_channels SET told = ?, told_newer_kinds = NULL WHERE name = ? AND told_newer_kinds IS NOT NULL`;

/** Moves the alerts that releases before 0.13.0 stored apart into `told`, so that no channel hears of them twice. */
export class MergeToldAlerts1764810000000 implements MigrationInterface {
  readonly name = 'MergeToldAlerts1764810000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const { name, told, told_newer_kinds } of channelRows.parse(await runner.query(selectApart))) {
      const state = channelState.parse(JSON.parse(told));
      state.alerts.push(...alerts.parse(JSON.parse(told_newer_kinds)));
      await runner.query(updateTold, [JSON.stringify(state), name]);
    }
  }

  /** Release 0.13.0 reads the merged rows. */
  async down(): Promise<void> {}
}
