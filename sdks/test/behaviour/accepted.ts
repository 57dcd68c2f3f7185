import type { Entry } from './differences.js';

/** The intended differences from the last release, by subject. The next release empties the list. */
export const accepted: Record<string, readonly Entry[]> = {};
