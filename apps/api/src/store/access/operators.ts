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
   * A saved copy of the manually set queue patterns (all queues by default). It is set only while `queuePatterns` comes
   * from the operator's groups at the identity provider, and is null otherwise.
   */
  @JsonColumn('own_queue_patterns', (json) => queuePatterns.parse(json))
  declare readonly ownQueuePatterns: readonly string[] | null;
  @FlagColumn('enabled') declare readonly isEnabled: boolean;
  /** Null for an operator who signs in with OpenID Connect. */
  @Column('varchar', { name: 'password_hash' }) declare readonly passwordHash: string | null;
  /** Issuer and subject of OpenID Connect; null for a local account. */
  @BytesTextColumn('issuer') declare readonly issuer: string | null;
  @BytesTextColumn('subject') declare readonly subject: string | null;
  @TimeColumn('created_at') declare readonly createdAtMs: number;
  @TimeColumn('last_signed_in_at') declare readonly lastSignedInAtMs: number | null;
  /** Null if the password has never been changed. */
  @TimeColumn('password_changed_at') declare readonly passwordChangedAtMs: number | null;
}

/** The identity of an operator at an identity provider. */
export interface Identity {
  readonly issuer: string;
  readonly subject: string;
}

/** The fields needed to create an operator. A new operator is enabled and has never signed in. */
export type NewOperatorRecord = Pick<OperatorRecord, 'username' | 'role' | 'queuePatterns' | 'passwordHash'> &
  Partial<Identity>;

/** Finds an operator by username, which must match byte for byte. Returns null if there is no match. */
export const findOperator = ({ manager }: Sql, username: string): Promise<OperatorRecord | null> =>
  manager.findOneBy(OperatorRecord, { username });

/** Finds an operator by id. Returns null if there is no such operator. */
export const findOperatorById = ({ manager }: Sql, id: string): Promise<OperatorRecord | null> =>
  manager.findOneBy(OperatorRecord, { id });

/** Finds an operator by OpenID Connect issuer and subject. Returns null if there is no match. */
export const findOperatorByIdentity = (
  { manager }: Sql,
  { issuer, subject }: Identity,
): Promise<OperatorRecord | null> => manager.findOneBy(OperatorRecord, { issuer, subject });

/** Lists a page of operators sorted by username, starting after `afterUsername`. */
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

/** Inserts an operator and returns the new id. Throws the database's duplicate-key error if the username is taken. */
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

/** Stores an operator's new password hash, and records the time of the change. */
export const storePassword = async ({ manager }: Sql, id: string, passwordHash: string): Promise<void> => {
  await manager.update(OperatorRecord, { id }, { passwordHash, passwordChangedAtMs: databaseTime });
};

/** Locks an operator's row. Returns false if the operator is now disabled or has a different password. */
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
