import type { ConfigurationCheck } from '@spool/contracts';
import { SpoolError } from './spool-error.js';

/** Runs the checks of a change one after the other, and collects what they throw instead of ending at the first. */
export class Refusals {
  readonly issues: ConfigurationCheck['issues'] = [];

  /** The result of a check; undefined if it refuses. `path` is the place of a refusal that names none. */
  async of<Result>(path: string, check: () => Result | Promise<Result>): Promise<Result | undefined> {
    try {
      return await check();
    } catch (error) {
      if (!(error instanceof SpoolError) || error.code === 'unavailable') throw error;
      const issues = error.extras.errors ?? [{ path, message: error.message }];
      this.issues.push(...issues.map((issue) => ({ code: error.code, ...issue })));
      return undefined;
    }
  }
}
