import { type Queue, queueConfiguration, type QueueConfiguration } from './queue.js';

const settings = queueConfiguration.keyof().options;

/** The settings of a queue without its state. */
export const settingsOfQueue = (queue: Queue): QueueConfiguration =>
  Object.fromEntries(settings.map((name) => [name, queue[name]])) as QueueConfiguration;
