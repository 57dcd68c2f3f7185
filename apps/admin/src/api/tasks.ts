import type { BodyOf, SpoolClient } from '@spool/client';
import type { routes } from '@spool/contracts';
import { useQuery } from '@tanstack/react-query';
import { bodyWithPayload, client, useChange, useRead } from './client.js';

/** A task with payload and history. */
export const useTask = (id: string) =>
  useRead(['tasks', 'detail', id], (options) => client.tasks.get(id, options), { changes: ['tasks'] });

const logEveryMs = 2_000;

/** The log of a task. A new line causes no event, so the log of a running task is polled. */
export const useTaskLog = (id: string, isRunning: boolean) =>
  useQuery({
    queryKey: ['tasks', 'log', id],
    queryFn: ({ signal }) => client.tasks.logs(id, { signal }),
    meta: { changes: ['tasks'] },
    refetchInterval: isRunning && logEveryMs,
  });

/** The reasons why a task is not running. */
export const useExplanation = (id: string) =>
  useRead(['tasks', 'explanation', id], (options) => client.tasks.explain(id, options), {
    changes: ['tasks', 'queues'],
  });

/** Changes the scheduled time of an ENQUEUED task. */
export const useReschedule = (id: string) =>
  useChange((scheduledAt: string) => client.tasks.reschedule(id, scheduledAt));

/** Changes the priority of an ENQUEUED task. */
export const useSetPriority = (id: string) =>
  useChange((priority: number) => client.tasks.setPriority(id, priority));

/** A task with its payload as JSON text. */
type NewTask = Omit<BodyOf<typeof routes.enqueueTask>, 'payload'> & { readonly payload: string };

/** Enqueues a task. */
export const useEnqueue = (queue: string) =>
  useChange(({ payload, ...task }: NewTask) => client.tasks.enqueue(queue, bodyWithPayload(task, payload)));

type TakeBackRequest = NonNullable<Parameters<SpoolClient['tasks']['takeBack']>[1]>;

/** The effect of taking a task back from its worker. It describes one moment, and each one costs a transaction. */
export const useTakeBackPreview = (id: string, request: TakeBackRequest) =>
  useQuery({
    queryKey: ['tasks', 'take-back', id, request],
    queryFn: ({ signal }) => client.tasks.takeBack(id, { ...request, dryRun: true }, { signal }),
    gcTime: 0,
    meta: { isLive: false },
  });

/** Takes a task back from its worker. */
export const useTakeBack = (id: string) =>
  useChange((request: TakeBackRequest) => client.tasks.takeBack(id, request));

/** Deletes a task in any state. */
export const useDeleteTask = (id: string) => useChange(() => client.tasks.delete(id));
