import { SpoolProblem } from '@spool/client';
import type { ConfigurationCheck, DeclarationQuery, DeclarationResult } from '@spool/contracts';
import { whenAllowed, type CommandContext } from '../../context.js';
import { CommandError, exitCodes } from '../../errors.js';
import type { Describe, SettingChange } from './changes.js';

export const unchanged = 'Nothing was changed.';

/** Spool hides a queue from a key without access to it. */
const checkOfError = (error: unknown): ConfigurationCheck => {
  if (!(error instanceof SpoolProblem) || error.code !== 'queue_not_found') throw error;
  const message = 'The API key has no access to this queue.';
  return { issues: [{ code: 'forbidden', path: '', message }], warnings: [], unchangedSecrets: [] };
};

const partsOf = (pointer: string): string[] =>
  pointer
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));

/** Has Spool find and check the changes of a file, and collects the issues and warnings. */
export class ApplyCheck {
  readonly issues: string[] = [];
  readonly #warnings = new Set<string>();
  #isForbidden = false;

  constructor(private readonly context: CommandContext) {}

  /** Returns the settings that differ. Those of a newer Spool, at the `unknown` paths, are no reason for a change. */
  async compare(
    unknown: readonly string[],
    declare: (query: DeclarationQuery) => Promise<DeclarationResult>,
  ): Promise<SettingChange[]> {
    const { changes } = await whenAllowed(this.context, () => declare({ replace: true, dryRun: true }));
    return changes
      .map(({ path, before, after }) => ({ name: partsOf(path).join('.'), before, after }))
      .filter(({ name }) => !unknown.some((path) => `${name}.`.startsWith(`${path}.`)));
  }

  /** Makes the call of one check and keeps its issues. */
  async ask(describe: Describe, call: () => Promise<ConfigurationCheck>): Promise<ConfigurationCheck> {
    const check = await whenAllowed(this.context, call).catch(checkOfError);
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
}
