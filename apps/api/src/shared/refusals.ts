import type { ConfigurationCheck } from '@spool/contracts';
import { SpoolError } from './spool-error.js';

/** Collects the refusals from a series of checks, instead of stopping at the first refusal. */
export class Refusals {
  readonly issues: ConfigurationCheck['issues'] = [];

  /**
   * Runs a check and returns its result. If the check refuses by throwing a `SpoolError`, adds the error to `issues`
   * and returns undefined. `path` is the field to blame if the error names none.
   */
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
