import { Inject, Injectable } from '@nestjs/common';
import type { Logger } from 'pino';
import type { Job } from '../../scheduler/job-scheduler.js';
import { Database } from '../../database/database.js';
import type { Sql } from '../../database/pipelined-session.js';
import { Keyring } from '../../shared/keyring.js';
import { convertChannelSecrets } from '../../store/alerts/alert-channels.js';
import { convertPushSecrets } from '../../store/push/push-targets.js';
import { lockQueue } from '../../store/queues/queues.js';
import { LOGGER } from '../../telemetry/logger.js';
import { describeSurvey, type SecretOwner, surveySecrets } from './secret-survey.js';

/**
 * Re-encrypts all stored secrets with the first of the keys listed in `SPOOL_ENCRYPTION_KEY`. Does nothing without that
 * setting. The job runs at startup and then periodically, because other replicas may still be writing secrets with a
 * different key.
 */
@Injectable()
export class ConvertSecrets implements Job {
  readonly name = 'convert-secrets';
  readonly intervalMs = 60_000;
  private logged = '';

  constructor(
    private readonly database: Database,
    private readonly keyring: Keyring,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  listenForWork(start: () => void): void {
    start();
  }

  async run(): Promise<void> {
    const { database, keyring } = this;
    if (keyring.ids.length === 0) return;
    const read = () => database.read((sql) => surveySecrets(sql, keyring));
    const before = await read();
    for (const owner of before.unconverted) await database.write((sql) => this.convert(sql, owner));
    const survey = before.unconverted.length === 0 ? before : await read();
    const text = describeSurvey(survey, keyring).join(' ');
    if (text !== this.logged) this.logger[survey.unreadable.length === 0 ? 'info' : 'error'](text);
    this.logged = text;
  }

  private async convert(sql: Sql, { kind, name }: SecretOwner): Promise<void> {
    if (kind === 'channel') return await convertChannelSecrets(sql, this.keyring, name);
    const queue = await lockQueue(sql, name);
    if (queue !== null) await convertPushSecrets(sql, this.keyring, queue.id);
  }
}
