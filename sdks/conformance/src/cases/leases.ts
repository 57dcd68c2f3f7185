import { leasesOf } from '../messages.js';
import { type Case, check, shortLease, type Stage } from '../stage.js';

const times = 'worker-protocol.md#the-times-of-a-lease';

/** Runs a handler for longer than its lease, which must complete its task. */
export const runLongHandler = async (
  stage: Stage,
  more: { readonly progress?: string } = {},
): Promise<void> => {
  const gate = stage.gate();
  const { id } = await stage.begin({ waitFor: gate.file, ...more });
  await stage.outlastLease(id);
  gate.open();
  await stage.completed(id);
};

export const leaseCases: readonly Case[] = [
  {
    name: 'long-handler',
    rule: 'Send keepalives while a handler runs.',
    source: 'worker-protocol.md#the-loop',
    queue: shortLease,
    run: runLongHandler,
  },
  {
    name: 'blocked-handler',
    rule: 'Send keepalives from where no handler can block them.',
    source: 'worker-protocol.md#when-to-stop-the-work',
    slots: 2,
    queue: shortLease,
    async run(stage) {
      const gate = stage.gate();
      const runs = [await stage.begin({ waitFor: gate.file }), await stage.begin({ blockUntil: gate.file })];
      await Promise.all(runs.map(({ id }) => stage.outlastLease(id)));
      gate.open();
      for (const { id } of runs) await stage.completed(id);
    },
  },
  {
    name: 'late-dequeue',
    rule: 'Count a lease from the request, and start no task whose lease ended while the response travelled.',
    source: times,
    queue: { keepaliveTimeoutMs: 4_000, maxAttempts: 10 },
    async run(stage) {
      let lateToken = '';
      stage.proxy.after = async (_, reply) => {
        const [lease] = leasesOf(reply);
        if (lease === undefined) return undefined;
        stage.proxy.heal();
        lateToken = lease.leaseToken;
        // Spool still accepts a keepalive for a lease that it has not yet found to be over.
        await stage.until(
          'the lease to end',
          async () => (await stage.client.tasks.get(lease.id)).history[0]?.outcome !== null,
        );
        return reply;
      };
      const id = await stage.enqueue({});
      await stage.completed(id);
      check(!stage.referee.runs.has(lateToken), `Task ${id} started under a lease that had ended.`);
    },
  },
];
