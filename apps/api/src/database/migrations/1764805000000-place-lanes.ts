import type { MigrationInterface, QueryRunner } from 'typeorm';

const columns = ['place', 'fills'];

const hasRing = async (runner: QueryRunner): Promise<boolean> =>
  ((await runner.query('SHOW INDEX FROM lanes')) as readonly { readonly Key_name: string }[]).some(
    (key) => key.Key_name === 'lanes_in_ring',
  );

/** Gives each lane a place in the ring of its queue. Lanes that are written without one get the place 0. */
export class PlaceLanes1764805000000 implements Omit<MigrationInterface, 'down'> {
  readonly name = 'PlaceLanes1764805000000';

  async up(runner: QueryRunner): Promise<void> {
    for (const column of columns)
      if (!(await runner.hasColumn('lanes', column)))
        await runner.query(`ALTER TABLE lanes ADD COLUMN ${column} BIGINT NOT NULL DEFAULT 0`);
    if (!(await hasRing(runner)))
      await runner.query(
        'ALTER TABLE lanes ADD KEY lanes_in_ring (queue_id, wait_rate, wait_until_ms, ready_priority, place, lane)',
      );
  }
}
