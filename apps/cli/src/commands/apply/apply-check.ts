import { SpoolProblem } from '@spool/client';
import type { ConfigurationCheck } from '@spool/contracts';
import { whenAllowed, type CommandContext } from '../../context.js';
import { CommandError, exitCodes } from '../../errors.js';
import type { Describe } from './changes.js';

export const unchanged = 'Nothing was changed.';

const nothingFound: ConfigurationCheck = { issues: [], warnings: [], unchangedSecrets: [] };

const partsOf = (pointer: string): string[] =>
  pointer
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));

/** Has Spool check the changes of a file, and collects the issues and warnings. */
export class ApplyCheck {
  readonly issues: string[] = [];
  readonly #warnings = new Set<string>();
  #isForbidden = false;
  #canCheck = true;

  constructor(private readonly context: CommandContext) {}

  /** Makes the call of one check and keeps its issues. A service that has no checks finds nothing. */
  async ask(describe: Describe, call: () => Promise<ConfigurationCheck>): Promise<ConfigurationCheck> {
    if (!this.#canCheck) return nothingFound;
    const check = await whenAllowed(this.context, call).catch((error: unknown) => this.#checkOfError(error));
    for (const { code, path, message } of check.issues) {
      this.issues.push(describe(partsOf(path), message));
      this.#isForbidden ||= code === 'forbidden';
    }
    return check;
  }

  /** Prints each warning once. */
  warn(message: string): void {
    if (!this.#warnings.has(message)) this.context.output.warning(message);
    this.#warnings.add(message);
  }

  /** Throws a CommandError with every issue, if there is one. */
  refuseAny(): void {
    if (this.issues.length === 0) return;
    const exitCode = this.#isForbidden ? exitCodes.notAllowed : exitCodes.usage;
    throw new CommandError([...this.issues, unchanged].join('\n'), exitCode);
  }

  #checkOfError(error: unknown): ConfigurationCheck {
    if (!(error instanceof SpoolProblem)) throw error;
    if (error.code === 'queue_not_found')
      return {
        ...nothingFound,
        issues: [{ code: 'forbidden', path: '', message: 'The API key has no access to this queue.' }],
      };
    if (error.status !== 404) throw error;
    this.#canCheck = false;
    this.warn(
      'This Spool is too old to check changes before they are made. It may refuse a change after others were applied, and every secret in the file counts as a change.',
    );
    return nothingFound;
  }
}
