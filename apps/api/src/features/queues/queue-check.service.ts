import { Injectable } from '@nestjs/common';
import type { ConfigurationCheck, QueueCheckRequest, QueueConfiguration } from '@spool/contracts';
import { AddressGuard } from '../../outbound/address-guard.js';
import { Database } from '../../database/database.js';
import { type Caller, coversQueue } from '../../shared/caller.js';
import { Keyring } from '../../shared/keyring.js';
import { Refusals } from '../../shared/refusals.js';
import { withStoredPath } from '../../shared/shown-push.js';
import { queueNotFound } from '../../shared/spool-error.js';
import { listQueues, type QueueRecord } from '../../store/queues/queues.js';
import { checkPush, checkPushUrl } from './push-settings.js';
import {
  checkEmpty,
  checkForwarding,
  checkNoForwardingTo,
  checkRetention,
  checkThreadScope,
  type Forwarding,
} from './queue-rules.js';

interface Subject {
  readonly name: string;
  readonly current: QueueRecord | null;
  /** All queues, as if the changes in the request's `assumedQueues` had already been made. */
  readonly queues: readonly Forwarding[];
  readonly caller: Caller;
}

const nothingToNote = { warnings: [], unchangedSecrets: [] };

/** Dry-runs a queue change, and reports why it would be refused. Only reads, and takes no locks. */
@Injectable()
export class QueueCheckService {
  constructor(
    private readonly database: Database,
    private readonly guard: AddressGuard,
    private readonly keyring: Keyring,
  ) {}

  async check(name: string, request: QueueCheckRequest, caller: Caller): Promise<ConfigurationCheck> {
    const stored = await this.database.read((sql) => listQueues(sql));
    const queues = new Map<string, Forwarding>(stored.map((queue) => [queue.name, queue]));
    for (const { name: other, forwardsTo: queue } of request.assumedQueues) {
      const deadLetter = queue === null ? { mode: 'retain' as const } : { mode: 'forward' as const, queue };
      if (other !== name && coversQueue(caller, other))
        queues.set(other, { name: other, configuration: { deadLetter } });
    }
    const current = stored.find((queue) => queue.name === name) ?? null;
    const subject = { name, current, queues: [...queues.values()], caller };
    return request.configuration === null
      ? await this.checkDeletion(subject)
      : await this.checkPut(subject, request.configuration);
  }

  private async checkPut(
    { name, current, queues, caller }: Subject,
    given: QueueConfiguration,
  ): Promise<ConfigurationCheck> {
    const refusals = new Refusals();
    const present = current?.configuration.push ?? null;
    const url = given.push === null ? undefined : withStoredPath(given.push.url, present);
    // Check a new push URL only for admins. The check resolves the host name, so its result reveals details of the
    // service's network.
    if (url !== present?.url && caller.permissions.has('admin'))
      await refusals.of('/push/url', () => checkPushUrl(this.guard, caller, url));
    await refusals.of('/deadLetter', () => checkForwarding(name, given, queues, caller));
    await refusals.of('/retention', () => checkRetention(current, given));
    const push = await refusals.of('/push', () =>
      this.database.read((sql) => checkPush(sql, this.keyring, { current, given, caller })),
    );
    if (current !== null)
      await refusals.of('/threadScope', () =>
        this.database.read((sql) => checkThreadScope(sql, current, given)),
      );
    return { issues: refusals.issues, ...(push ?? nothingToNote) };
  }

  /** Checks whether a queue can be deleted. Ignores its schedules, which the caller can see and may delete first. */
  private async checkDeletion({ name, current, queues, caller }: Subject): Promise<ConfigurationCheck> {
    if (current === null) throw queueNotFound(name);
    const refusals = new Refusals();
    await refusals.of('', () => checkNoForwardingTo(name, queues, caller));
    await refusals.of('', () => this.database.read((sql) => checkEmpty(sql, current)));
    return { issues: refusals.issues, ...nothingToNote };
  }
}
