import { formatCount, queueName } from '@spool/contracts';

/** A picker draws no more names than this, so that it stays quick with thousands of queues. */
const maxShown = 50;

/** What a picker offers for a typed text. */
export interface QueueChoices {
  readonly names: readonly string[];
  /** Says which queues the names leave out. */
  readonly note: string | null;
}

/** The names that contain a text. A name that equals the text comes first, so that every queue can be reached. */
export const queueChoicesOf = (all: readonly string[], typed: string, lacksNames: boolean): QueueChoices => {
  const text = typed.trim();
  const part = text.toLowerCase();
  const matches = all.filter((name) => name !== text && name.toLowerCase().includes(part));
  if (all.includes(text)) matches.unshift(text);
  const names = matches.slice(0, maxShown);
  if (lacksNames) {
    const isUnlisted = !all.includes(text) && queueName.safeParse(text).success;
    return {
      names: isUnlisted ? [...names, text] : names,
      note: 'Some queues may be missing. Type the whole name.',
    };
  }
  if (matches.length > maxShown)
    return { names, note: `${formatCount(matches.length - maxShown)} more. Type to narrow the list.` };
  return { names, note: names.length === 0 ? 'No queue matches.' : null };
};

/** The queue that a text chooses without Enter: a whole name, the only match, or the only name that begins with it. */
export const meantName = (text: string, names: readonly string[]): string | undefined => {
  if (text === '' || names.includes(text)) return text;
  const beginning = names.filter((name) => name.toLowerCase().startsWith(text.toLowerCase()));
  // A list that is cut may lack other names that begin with the text.
  const candidates = beginning.length > 0 && names.length < maxShown ? beginning : names;
  return candidates.length === 1 ? candidates[0] : undefined;
};
