import { z } from 'zod';

export const queueSort = z.enum(['ready', 'running', 'waiting', 'scheduled', 'backoff', 'dead', 'oldest']);

export type QueueSort = z.output<typeof queueSort>;
