import type { Server } from 'node:http';
import { Module, type Provider } from '@nestjs/common';
import { type AbstractHttpAdapter, HttpAdapterHost } from '@nestjs/core';
import { type Config, CONFIG } from '../config/config.js';
import { Database } from '../database/database.js';
import { DatabaseModule } from '../database/database.module.js';
import { readCursorKey, storesPayloadsApart } from '../database/server/schema.js';
import { AddressGuard } from '../outbound/address-guard.js';
import { Cursors } from '../shared/cursor.js';
import { Keyring } from '../shared/keyring.js';
import { WorkersSeen } from '../store/leases/workers.js';
import { endWithoutPayload } from './change/missing-payloads.js';
import { LongPollQueues } from './long-poll/long-poll-queues.js';
import { RefusedLeases } from './claim/refused-leases.js';
import { WorkerCalls } from './claim/worker-calls.js';
import { ErrorGroupFolding } from './error-groups.js';
import { KeyCountsCache } from './key-counts-cache.js';
import { LeaseGrace } from './lease-grace.js';
import { ScanPacer } from './scan-pacer.js';
import { SchedulesAhead } from './schedules/schedules-ahead.js';
import { CounterShards } from './transaction/counter-shards.js';
import { Notifier } from './transaction/notifier.js';
import { QueueStatsRecorder } from './statistics/stats-recorder.js';
import { TaskTransactions } from './transaction/task-transactions.js';

const providers: Provider[] = [
  ErrorGroupFolding,
  KeyCountsCache,
  LeaseGrace,
  LongPollQueues,
  Notifier,
  QueueStatsRecorder,
  RefusedLeases,
  ScanPacer,
  SchedulesAhead,
  WorkerCalls,
  WorkersSeen,
  {
    provide: AddressGuard,
    inject: [CONFIG, HttpAdapterHost],
    useFactory: (config: Config, { httpAdapter }: HttpAdapterHost<AbstractHttpAdapter<Server>>) =>
      new AddressGuard(config, () => {
        const address = httpAdapter.getHttpServer().address();
        return typeof address === 'object' && address !== null ? address.port : config.port;
      }),
  },
  {
    provide: Keyring,
    inject: [CONFIG],
    useFactory: ({ encryptionKeys, hasPrivateDatabase }: Config) =>
      new Keyring(encryptionKeys, hasPrivateDatabase),
  },
  {
    provide: Cursors,
    inject: [Database],
    useFactory: async (database: Database) => new Cursors(await database.read(readCursorKey)),
  },
  { provide: CounterShards, useFactory: () => new CounterShards(Math.random()) },
  {
    provide: TaskTransactions,
    inject: [Database, Notifier, QueueStatsRecorder, CounterShards],
    useFactory: async (...parts: ConstructorParameters<typeof TaskTransactions>) => {
      const transactions = new TaskTransactions(...parts);
      transactions.cache.storesPayloadsApart = await parts[0].read(storesPayloadsApart);
      transactions.onPayloadMissing = (ids) =>
        transactions.run({ kind: 'repair' }, (transaction) => endWithoutPayload(transaction, ids));
      return transactions;
    },
  },
];

/** The services that all features use. The module is not global, so that Nest stops it before TypeORM disconnects. */
@Module({ imports: [DatabaseModule], providers, exports: [DatabaseModule, ...providers] })
export class CoreModule {}
