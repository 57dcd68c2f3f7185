import type { HealthProblemKind } from '@spool/contracts';
import { Column, Entity, PrimaryGeneratedColumn, Raw } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import { TimeColumn } from '../tasks/columns.js';
import { insertEntity } from '../sql/insert-entity.js';

@Entity('alert_silences')
export class SilenceRecord {
  @PrimaryGeneratedColumn({ type: 'bigint' }) declare readonly id: string;
  /** A pattern of queue names. */
  @Column('varchar', { name: 'queue_pattern' }) declare readonly queue: string;
  @Column('varchar', { nullable: true }) declare readonly kind: HealthProblemKind | null;
  @TimeColumn('ends_at') declare readonly untilMs: number;
  @Column('varchar', { nullable: true }) declare readonly reason: string | null;
  @Column('varchar', { name: 'created_by' }) declare readonly createdBy: string;
}

/** Compares the end of a silence with the database's time (R15). */
const ending = (comparison: '>' | '<=') =>
  Raw((column) => `/* scan: the few silences */ ${column} ${comparison} NOW(3)`);

/** Lists the active silences, sorted by end time. */
export const listSilences = ({ manager }: Sql): Promise<SilenceRecord[]> =>
  manager.find(SilenceRecord, { where: { untilMs: ending('>') }, order: { untilMs: 'ASC', id: 'ASC' } });

/** Stores a silence and returns its id. It also deletes the silences that have ended, so the table needs no job. */
export const insertSilence = async (sql: Sql, silence: Omit<SilenceRecord, 'id'>): Promise<string> => {
  await sql.manager.delete(SilenceRecord, { untilMs: ending('<=') });
  return await insertEntity(sql, SilenceRecord, silence);
};

export const deleteSilence = async ({ manager }: Sql, id: string): Promise<void> => {
  await manager.delete(SilenceRecord, { id });
};
