import { type Installation, type Override, overrideOf } from './installation.js';

export type OverrideChange = Pick<Override, 'isPaused'> | Pick<Override, 'maxInProgress'>;

/** L10, L11: changes the pause or the own slots of a key, and keeps the other. */
export function changeOverride(
  installation: Installation,
  key: Pick<Override, 'queue' | 'limitKey'>,
  change: OverrideChange,
): void {
  const present = overrideOf(installation, key);
  installation.overrides = [
    ...installation.overrides.filter((other) => other !== present),
    { isPaused: false, maxInProgress: null, ...key, ...present, ...change },
  ];
}
