/** Converts a queue's settings between releases. All of it follows from `queueConfiguration`. */
import { generations, requiredSettings } from './queue-generations.js';
import { type Queue, queueConfiguration, type QueueConfiguration } from './queue.js';

type Setting = keyof QueueConfiguration;

/** A setting that an older release may not know. */
export type LaterSetting = Exclude<Setting, (typeof generations)['first' | 'second'][number]>;

const settings = queueConfiguration.keyof().options;

const laterSettings: readonly LaterSetting[] = [
  ...generations.third,
  ...settings.filter((name): name is LaterSetting => !requiredSettings.includes(name)),
];

const pick = (
  source: Partial<Record<Setting, unknown>>,
  names: readonly Setting[],
): Partial<QueueConfiguration> =>
  Object.fromEntries(names.filter((name) => source[name] !== undefined).map((name) => [name, source[name]]));

/** The defaults of the settings that a stored configuration can lack. */
export const defaultsOfStoredQueues = (): Partial<QueueConfiguration> =>
  pick(queueConfiguration.parse({}), [...generations.second, ...laterSettings]);

/** The later settings that differ from their defaults. */
export const usedLaterSettings = (configuration: QueueConfiguration): LaterSetting[] => {
  const defaults = queueConfiguration.parse({});
  return laterSettings.filter(
    (name) => JSON.stringify(configuration[name]) !== JSON.stringify(defaults[name]),
  );
};

/** An older release refuses a configuration with a setting that it does not know, in a request and in a row. */
export const withoutUnusedSettings = (configuration: QueueConfiguration): Partial<QueueConfiguration> => ({
  ...Object.fromEntries(
    Object.entries(configuration).filter(([name]) => !laterSettings.some((later) => later === name)),
  ),
  ...pick(configuration, usedLaterSettings(configuration)),
});

/** The settings of a queue without its state. A setting that an older service does not send has its default. */
export const settingsOfQueue = (queue: Queue): QueueConfiguration => ({
  ...queueConfiguration.parse({}),
  ...pick(queue, settings),
});
