/** The search of dead tasks. It has the syntax of the search of tasks, but its times are those of the death. */
import {
  compileFilter,
  enqueueTimesOf,
  type FilterPart,
  filterTextOf,
  formatFilter,
  formatFilterPart,
  isAboutEnd,
  parseFilter,
  type TaskFilter,
} from './search.js';

const compileWithout =
  (isRefused: (part: FilterPart) => boolean, reason: string) =>
  (text: string): TaskFilter => {
    const compiled = compileFilter(text);
    const refused = parseFilter(text).flatMap((part, index) =>
      isRefused(part) ? { index, message: `${formatFilterPart(part)} is not valid here. ${reason}` } : [],
    );
    const others = compiled.issues.filter(({ index }) => !refused.some((one) => one.index === index));
    return { ...compiled, issues: [...refused, ...others] };
  };

export const compileDeadFilter = compileWithout(
  (part) => isAboutEnd(part) || (part.key === 'state' && part.value !== 'dead' && part.value !== 'expired'),
  'A dead task has the state dead or expired. Select the time of its death with age, from or until.',
);

/** An error group has no thread, type or time of its own. */
export const isPartOfGroups = ({ key }: FilterPart): boolean =>
  ['', 'error', 'errorType', 'queue'].includes(key);

/** An empty variable in a script must not select every dead task. */
export const deadFilterText = filterTextOf(compileDeadFilter)
  .regex(/\S/, 'The search is empty. Give a word, or a part such as error:timeout.')
  .meta({
    description: 'A search of dead tasks: words and `key:value` parts.',
    examples: ['error:deadlock attempts:>1'],
  });

export const groupFilterText = filterTextOf(
  compileWithout(
    (part) => !isPartOfGroups(part),
    'Search error groups by words, error, errorType and queue.',
  ),
).meta({ description: 'Words, and the parts `error:`, `errorType:` and `queue:`.', examples: ['deadlock'] });

/** Replaces the ages of a valid filter by times, so that a preview and its operation mean the same tasks. */
export const withFixedAges = (text: string, nowMs: number): string => {
  const { values, issues } = compileFilter(text);
  if (issues.length > 0 || (values.minAgeMs ?? values.maxAgeMs) === undefined) return text;
  const { from, to: until } = enqueueTimesOf(values, nowMs);
  const times = Object.entries({ from, until }).flatMap(([key, ms]) =>
    ms === undefined ? [] : { key, value: new Date(ms).toISOString() },
  );
  const others = parseFilter(text).filter(({ key }) => !['age', 'from', 'until'].includes(key));
  return formatFilter([...others, ...times]) ?? text;
};
