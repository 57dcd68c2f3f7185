import type { NewTask } from '@spool/client';
import { mysql2Driver, Outbox } from '@spool/client/outbox';
import { type Connection, createConnection } from 'mysql2/promise';
import { z } from 'zod';
import { checkVersions, type Sync } from '../checker/version-checks.js';
import type { Finding } from '../history.js';
import type { Installation } from '../installation.js';
import type { Random } from '../random.js';
import { patientQueue, StepTraffic } from './step-traffic.js';
import type { Handler } from './step-workers.js';
import { RelayRecord, TroubledRelay } from './troubled-relay.js';
import { padding } from '../payloads.js';

const queue = 'records';
const editedRecords = 12;
const edit = z.object({ version: z.number() });

interface EditedRecord {
  readonly threadId: string;
  readonly options: Omit<NewTask, 'payload'>;
  readonly syncs: Sync[];
  lastVersion: number;
}

/**
 * Edits records through an outbox with two relays, and syncs them to a system that often fails. A record gets only a
 * few edits, because a later edit would hide that an old row has replaced a newer payload.
 */
export class OutboxTraffic extends StepTraffic {
  readonly relays = new RelayRecord();
  protected readonly queues = { [queue]: { ...patientQueue, backoff: { type: 'fixed', initialMs: 300 } } };
  protected readonly workerQueues = [queue, queue, queue];
  private readonly records = new Map<string, EditedRecord>();
  private readonly edited = new Set<EditedRecord>();
  private shop: { readonly connection: Connection; readonly outbox: Outbox<Connection> } | null = null;
  private isTableEmpty = true;

  constructor(
    private readonly installation: Installation,
    random: Random,
  ) {
    super(installation, random);
  }

  get summary(): string {
    const { confirmedKeys, repeats, stalls, kills } = this.relays;
    const superseded = this.tasks.filter(({ state }) => state === 'CANCELLED').length;
    return `${this.records.size} records got ${confirmedKeys.size} edits, and ${superseded} tasks were superseded. Relays sent ${repeats} rows again, with ${stalls} stalls and ${kills} kills.`;
  }

  override runWhile(condition: () => boolean): Promise<void> {
    return this.withRelays(() => super.runWhile(condition));
  }

  override check(drainMs: number): Promise<Finding[]> {
    return this.withRelays(() => super.check(drainMs));
  }

  protected async produce(): Promise<void> {
    const { shop, random, edited } = this;
    if (shop === null) return;
    while (edited.size < editedRecords) edited.add(this.addRecord());
    const tasks = [...edited].flatMap((record) => {
      if (random.happens(50)) return [];
      if (random.happens(25)) edited.delete(record);
      record.lastVersion += 1;
      return {
        payload: { version: record.lastVersion, note: record.lastVersion % 3 === 0 ? '' : padding },
        ...record.options,
      };
    });
    await shop.connection.beginTransaction();
    await shop.outbox.enqueueBatch(shop.connection, queue, tasks);
    await shop.connection.commit();
  }

  protected override async operate(): Promise<void> {
    this.isTableEmpty = (await this.shop?.outbox.status())?.pending === 0;
  }

  protected handle(...[{ id, threadId, leaseToken, payload }]: Parameters<Handler>): ReturnType<Handler> {
    const { version } = edit.parse(payload);
    this.records.get(threadId ?? '')?.syncs.push({ taskId: id, token: BigInt(leaseToken), version });
    return this.workers.isTroubled && this.random.happens(30) ? 'fails' : [];
  }

  protected hasSeenAll(): boolean {
    return this.isTableEmpty;
  }

  protected findViolations(): Finding[] {
    const completedIds = new Set(this.tasks.filter(({ state }) => state === 'COMPLETED').map(({ id }) => id));
    const errors = [...this.relays.errors, ...(this.isTableEmpty ? [] : ['rows stay in the outbox'])];
    return [
      ...errors.map((text) => ({ rule: 'relay', text })),
      ...[...this.records.values()]
        .filter(({ lastVersion }) => lastVersion > 0)
        .flatMap((record) => checkVersions(record, completedIds)),
    ];
  }

  private addRecord(): EditedRecord {
    const threadId = `record-${this.records.size + 1}`;
    const mode = this.random.happens(50)
      ? ({ dedupMode: 'replace' } as const)
      : ({ dedupMode: 'debounce', delayMs: 250, maxDelayMs: 600 } as const);
    const record = {
      threadId,
      options: { threadId, dedupKey: threadId, ...mode },
      syncs: [],
      lastVersion: 0,
    };
    this.records.set(threadId, record);
    return record;
  }

  /** Runs work while the application's database is open and two relays run. */
  private async withRelays<Result>(work: () => Promise<Result>): Promise<Result> {
    const { installation, relays: record } = this;
    const databaseUrl = `${installation.databaseUrl}_shop`;
    const name = new URL(databaseUrl).pathname.slice(1);
    const connection = await createConnection({ uri: installation.databaseUrl });
    try {
      await connection.query(`CREATE DATABASE IF NOT EXISTS ${name}`);
      await connection.query(`USE ${name}`);
      this.shop = { connection, outbox: new Outbox(mysql2Driver(connection)) };
      await this.shop.outbox.createTable();
      const around = { installation, databaseUrl, record, isTroubled: () => this.workers.isTroubled };
      const working = work();
      await Promise.all([1, 2].map(() => new TroubledRelay(around, this.random.fork()).runDuring(working)));
      return await working;
    } finally {
      await connection.end();
    }
  }
}
