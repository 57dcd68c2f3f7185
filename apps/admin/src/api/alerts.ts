import type { AlertChannel, AlertChannelConfiguration, NewAlertSilence } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { useCheckedChange } from './checked-change.js';
import { client, useAction, useChange } from './client.js';

/** A channel begins to fail, and a silence ends, without an event. */
const refetchInterval = 5_000;

export const useAlertChannels = () =>
  useQuery({
    queryKey: ['alerts', 'channels'],
    queryFn: ({ signal }) => client.alerts.listChannels({ signal }),
    refetchInterval,
    meta: { changes: [] },
  });

export const usePutChannel = (shown: AlertChannel | undefined) =>
  useCheckedChange<AlertChannel, { readonly name: string; readonly channel: AlertChannelConfiguration }>({
    shown,
    read: async ({ name }) => (await client.alerts.listChannels()).items.find((one) => one.name === name),
    describe: ({ type, minSeverity, queues, from, to }) =>
      `The channel now has the type ${type}, the severity ${minSeverity} and the queues ${queues.join(', ')}.` +
      (from === null ? '' : ` It sends from ${from} to ${to.join(', ')}.`),
    save: ({ name, channel }) => client.alerts.putChannel(name, channel),
  });

export const useDeleteChannel = (name: string) => useChange(() => client.alerts.deleteChannel(name));

export const useTestChannel = (name: string) => useChange(() => client.alerts.testChannel(name));

/** The read is audited, so it happens only on request. No cache keeps the secret. */
export const useChannelSecret = (name: string) =>
  useAction({
    mutationFn: (command: 'read' | 'rotate') =>
      command === 'read' ? client.alerts.channelSecret(name) : client.alerts.rotateChannelSecret(name),
    gcTime: 0,
  });

export const useAlertSilences = () =>
  useQuery({
    queryKey: ['alerts', 'silences'],
    queryFn: ({ signal }) => client.alerts.listSilences({ signal }),
    refetchInterval,
    meta: { changes: [] },
  });

export const useCreateSilence = () =>
  useChange((silence: NewAlertSilence) => client.alerts.createSilence(silence));

export const useDeleteSilence = (id: string) => useChange(() => client.alerts.deleteSilence(id));
