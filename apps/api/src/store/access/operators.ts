import { queuePatterns, role, type Role } from '@spool/contracts';
import { Column, Entity, IsNull, MoreThan, PrimaryColumn } from 'typeorm';
import type { Sql } from '../../database/pipelined-session.js';
import {
  BytesTextColumn,
  databaseTime,
  digits,
  FlagColumn,
  JsonColumn,
  TimeColumn,
} from '../tasks/columns.js';

const storedRole = { from: (stored: unknown): Role => role.parse(stored), to: (value: unknown) => value };

/** An operator as stored. */
@Entity('operators')
export class OperatorRecord {
  @PrimaryColumn('int', { transformer: digits }) declare readonly id: string;
  @BytesTextColumn('username') declare readonly username: string;
  @Column('varchar', { transformer: storedRole }) declare readonly role: Role;
  @JsonColumn('queue_patterns', (json) => queuePatterns.parse(json))
  declare readonly queuePatterns: readonly string[];
  /**
   * The queue patterns that were set by hand, or every queue. This is null unless the operator's groups at the identity
   * provider have replaced those patterns in `queuePatterns`.
   */
  @JsonColumn('own_queue_patterns', (json) => queuePatterns.parse(json))
  declare readonly ownQueuePatterns: readonly string[] | null;
  @FlagColumn('enabled') declare readonly isEnabled: boolean;
  /** Null for an operator of OpenID Connect. */
  @Column('varchar', { name: 'password_hash' }) declare readonly passwordHash: string | null;
  /** Issuer and subject of OpenID Connect; null for a local account. */
  @BytesTextColumn('issuer') declare readonly issuer: string | null;
  @BytesTextColumn('subject') declare readonly subject: string | null;
  @TimeColumn('created_at') declare readonly createdAtMs: number;
  @TimeColumn('last_signed_in_at') declare readonly lastSignedInAtMs: number | null;
  /** Null while the operator has its first password. */
  @TimeColumn('password_changed_at') declare readonly passwordChangedAtMs: number | null;
}

/** The identity of an operator at an identity provider. */
export interface Identity {
  readonly issuer: string;
  readonly subject: string;
}

/** An operator to store: enabled, never signed in. */
export type NewOperatorRecord = Pick<OperatorRecord, 'username' | 'role' | 'queuePatterns' | 'passwordHash'> &
  Partial<Identity>;

/** An operator by name, compared byte by byte; null for none. */
export const findOperator = ({ manager }: Sql, username: string): Promise<OperatorRecord | null> =>
  manager.findOneBy(OperatorRecord, { username });

/** An operator by its id; null for none. */
export const findOperatorById = ({ manager }: Sql, id: string): Promise<OperatorRecord | null> =>
  manager.findOneBy(OperatorRecord, { id });

/** The operator of an identity; null for none. */
export const findOperatorByIdentity = (
  { manager }: Sql,
  { issuer, subject }: Identity,
): Promise<OperatorRecord | null> => manager.findOneBy(OperatorRecord, { issuer, subject });

/** Operators by name, from after one. */
export const listOperators = (
  { manager }: Sql,
  afterUsername: string,
  limit: number,
): Promise<OperatorRecord[]> =>
  manager.find(OperatorRecord, {
    where: { username: MoreThan(afterUsername) },
    order: { username: 'ASC' },
    take: limit,
  });

/** Locks all operators, so that the caller can check that its change leaves at least one administrator. */
export const lockOperators = ({ manager }: Sql): Promise<OperatorRecord[]> =>
  manager.find(OperatorRecord, {
    order: { username: 'ASC' },
    lock: { mode: 'pessimistic_write' },
    comment: 'scan: every operator',
  });

/** Whether there is any operator: a new installation has none. */
export const hasOperators = ({ manager }: Sql): Promise<boolean> => manager.exists(OperatorRecord);

/** Stores an operator, created now; returns its id. A name that is taken raises the database's duplicate-key error. */
export const insertOperator = async ({ manager }: Sql, operator: NewOperatorRecord): Promise<string> => {
  const inserted = await manager.insert(OperatorRecord, { ...operator, createdAtMs: databaseTime });
  const { insertId } = inserted.raw as { readonly insertId: number };
  return String(insertId);
};

/** Stores what an operator may do. */
export const storeRights = async (
  { manager }: Sql,
  { id, role: newRole, queuePatterns: patterns, ownQueuePatterns, isEnabled }: OperatorRecord,
): Promise<void> => {
  await manager.update(
    OperatorRecord,
    { id },
    { role: newRole, queuePatterns: patterns, ownQueuePatterns, isEnabled },
  );
};

/** Stores an operator's new password, changed now. */
export const storePassword = async ({ manager }: Sql, id: string, passwordHash: string): Promise<void> => {
  await manager.update(OperatorRecord, { id }, { passwordHash, passwordChangedAtMs: databaseTime });
};

/** Locks an operator; false if it was disabled or its password changed since it was read. */
export const lockUnchanged = async (
  { manager }: Sql,
  { id, passwordHash }: Pick<OperatorRecord, 'id' | 'passwordHash'>,
): Promise<boolean> => {
  const operator = await manager.findOne(OperatorRecord, {
    where: { id, passwordHash: passwordHash ?? IsNull(), isEnabled: true },
    lock: { mode: 'pessimistic_write' },
  });
  return operator !== null;
};

/** Notes that an operator has just signed in. Returns false and notes nothing if {@link lockUnchanged} fails. */
export const noteSignedIn = async (sql: Sql, operator: OperatorRecord): Promise<boolean> => {
  if (!(await lockUnchanged(sql, operator))) return false;
  await sql.manager.update(OperatorRecord, { id: operator.id }, { lastSignedInAtMs: databaseTime });
  return true;
};

export const deleteOperator = async ({ manager }: Sql, id: string): Promise<void> => {
  await manager.delete(OperatorRecord, { id });
};
