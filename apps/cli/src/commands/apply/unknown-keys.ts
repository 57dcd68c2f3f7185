import { memberPaths, queueConfiguration, scheduleSettings, scheduleSpec } from '@spool/contracts';

const paths = {
  queues: memberPaths(queueConfiguration),
  schedules: [
    ...memberPaths(scheduleSettings),
    ...memberPaths(scheduleSpec.in).map((name) => `specs.0.${name}`),
  ],
};

/** The issue of a key that a file may not have where it stands. It is often a setting with the wrong indentation. */
export const describeUnknownKey = (section: keyof typeof paths, key: string): string => {
  const places = paths[section].filter((path) => path.toLowerCase().split('.').at(-1) === key.toLowerCase());
  const shown = places.map((path) => path.replace(/^specs\.0\.(.*)/, '$1 within an entry of specs'));
  return shown.length === 0
    ? 'There is no such setting.'
    : `There is no such setting here. Write it as ${shown.join(', or as ')}.`;
};
