import { JsonText } from '@spool/client';
import type { QueuePush, QueuePushRequest } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { client, useAction, useChange } from './client.js';
import { useLive } from './live/live-updates.js';
import { storedLateMs } from './monitoring.js';
import { payloadClient } from './payload-client.js';

/** Replaces the push of a queue as it was at `version`; refused when the queue has changed since. */
export const useConfigurePush = (queue: string, version: number, before: QueuePush | null) =>
  useChange((push: QueuePushRequest) => {
    // A patch merges headers, and null removes one.
    const removed = Object.fromEntries(Object.keys(before?.headers ?? {}).map((name) => [name, null]));
    return client.queues.patch(
      queue,
      { push: { ...push, headers: { ...removed, ...push.headers } } },
      { headers: { 'if-match': `"${version}"` } },
    );
  });

export const useRemovePush = (queue: string) => useChange(() => client.queues.patch(queue, { push: null }));

/** Every read is audited, so it is an action and no live query. No cache keeps the secret. */
export const usePushSecret = (queue: string) =>
  useAction({
    mutationFn: (command: 'read' | 'rotate') =>
      command === 'read' ? client.queues.pushSecret(queue) : client.queues.rotatePushSecret(queue),
    gcTime: 0,
  });

export const useTestPush = (queue: string) =>
  useAction({
    mutationFn: (payloadText: string) =>
      payloadClient().queues.testPush(queue, { payload: new JsonText(payloadText) }),
  });

/** The last responses to the deliveries of a queue. */
export const usePushResponses = (queue: string, isPushed = true) =>
  useQuery({
    enabled: isPushed,
    queryKey: ['push-responses', queue],
    queryFn: ({ signal }) => client.queues.pushResponses(queue, { signal }),
    refetchInterval: useLive().state === 'live' && storedLateMs,
    meta: { changes: ['tasks'], queue, minIntervalMs: 2_000 },
  });
