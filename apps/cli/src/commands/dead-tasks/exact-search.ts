import { SpoolProblem } from '@spool/client';
import {
  compileFilter,
  exactNamesOf,
  type FilterPart,
  findExactName,
  formatFilterPart,
  parseFilter,
} from '@spool/contracts';
import { type CommandContext, whenAllowed } from '../../context.js';
import { usageError } from '../../errors.js';

/** The name that the whole text of `--search` is. A key without the scope read finds none. */
const nameOf = async (context: CommandContext, text: string | undefined): Promise<FilterPart | null> => {
  try {
    return await findExactName(exactNamesOf(text ?? ''), (query) =>
      whenAllowed(context, () => context.client.search.tasks(query)),
    );
  } catch (error) {
    if (error instanceof SpoolProblem && error.code === 'forbidden') return null;
    throw error;
  }
};

/** Whether a text is a valid filter that can leave out the tasks of the thread with that id. */
const isOtherFilter = (text: string): boolean =>
  compileFilter(text).issues.length === 0 &&
  parseFilter(text).some(({ key, value }) => key !== '' || !text.includes(value));

/**
 * Tries the whole text of `--search` as a name before it is parsed. A `change` refuses a text that is both a name and
 * another filter, because whoever chooses thread ids must not choose what a script deletes.
 */
export const withExactSearch = async <Options extends { readonly search?: string }>(
  context: CommandContext,
  options: Options,
  purpose: 'tasks' | 'groups' | 'change',
): Promise<Options> => {
  const name = await nameOf(context, options.search);
  if (name === null) return options;
  // Error groups are searched only by words.
  const search = formatFilterPart(purpose === 'groups' ? { ...name, key: '' } : name);
  if (isOtherFilter(options.search ?? '')) {
    const both = `The search is both a filter and the id of a thread. For the filter, put one of its values in double quotes. For the thread, write ${search}.`;
    if (purpose === 'change') throw usageError(both);
    context.output.warning(`${both} These are the results for the thread.`);
  }
  return { ...options, search };
};
