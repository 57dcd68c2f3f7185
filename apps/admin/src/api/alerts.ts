import type { AlertChannelConfiguration, NewAlertSilence } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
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

export const usePutChannel = () =>
  useChange(({ name, channel }: { readonly name: string; readonly channel: AlertChannelConfiguration }) =>
    client.alerts.putChannel(name, channel),
  );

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
