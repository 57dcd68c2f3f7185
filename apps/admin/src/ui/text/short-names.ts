/**
 * Shortens names that stand in one list. A name first keeps the pieces that tell it from its neighbours, and then as
 * much around them as there is room for.
 */
import { directionMark } from './direction-marks.js';

/** A part of a name, which is either shown or replaced by an ellipsis. */
export interface NamePart {
  readonly text: string;
  readonly isCut: boolean;
}

/** Whether there is room for a text. */
export type Fits = (text: string) => boolean;

/** Splits a name into the parts to show and the parts to cut. */
export type CutName = (name: string, fits: Fits) => readonly NamePart[];

type Span = readonly [start: number, end: number];

const separators = String.raw`./:\\$@|#\s`;
const wordSeparators = `${separators}_,;=+\\-`;
const segment = new RegExp(`[^${separators}]+`, 'gu');
/** A capital after a small letter begins a word, as in `PrintLabel`. */
const word = new RegExp(`[^${wordSeparators}](?:(?<!\\p{Ll})\\p{Lu}|[^${wordSeparators}\\p{Lu}])*`, 'gu');
const onlySeparators = new RegExp(`^[${wordSeparators}]+$`, 'u');
const qualifiedClass = /^(?:[a-z_\d]+\.){2,}\p{Lu}[^.]*$/u;

/** A long number or a hash can be cut anywhere, unlike a word of a language. */
const code = /^(?:(?=.*\d).{12,}|.{21,})$/u;
/** Fewer characters of a word would not be recognised. */
const groupLength = 4;

const graphemes = new Intl.Segmenter();

const spansOf = (name: string, pattern: RegExp): Span[] =>
  [...name.matchAll(pattern)].map(({ index, 0: text }) => [index, index + text.length]);

/** Splits a word into groups of characters, counted from its start or from its end. */
const groupsOf = (name: string, [start, end]: Span, length: number, from: 'start' | 'end'): Span[] => {
  const starts = [...graphemes.segment(name.slice(start, end))].map(({ index }) => start + index);
  const rest = from === 'start' ? 0 : starts.length % length;
  const firsts = starts.filter((_, index) => index === 0 || index % length === rest);
  const groups = firsts.map((first, index): Span => [first, firsts[index + 1] ?? end]);
  return from === 'start' ? groups : groups.toReversed();
};

const byLength = (one: Span, other: Span): number => one[1] - one[0] - (other[1] - other[0]);
const overlap = (one: Span, other: Span): boolean => one[0] < other[1] && other[0] < one[1];
const covers = (outer: Span, inner: Span): boolean => outer[0] <= inner[0] && inner[1] <= outer[1];

/** Adds a span to the shown ones. An ellipsis would save nothing in the place of separators or of one character. */
const withSpan = (name: string, shown: readonly Span[], added: Span): Span[] => {
  const isTooSmall = (start: number, end: number): boolean =>
    end - start <= 1 || onlySeparators.test(name.slice(start, end));
  const merged: Span[] = [];
  for (const [start, end] of [...shown, added].toSorted(([left], [right]) => left - right)) {
    const last = merged.at(-1);
    const until = isTooSmall(end, name.length) ? name.length : end;
    if (last === undefined) merged.push([isTooSmall(0, start) ? 0 : start, until]);
    else if (isTooSmall(last[1], start)) merged[merged.length - 1] = [last[0], Math.max(last[1], until)];
    else merged.push([start, until]);
  }
  return merged;
};

const partsOf = (name: string, shown: readonly Span[]): NamePart[] =>
  [
    ...shown.flatMap(([start, end], index) => [
      { text: name.slice(shown[index - 1]?.[1] ?? 0, start), isCut: true },
      { text: name.slice(start, end), isCut: false },
    ]),
    { text: name.slice(shown.at(-1)?.[1] ?? 0), isCut: true },
  ].filter(({ text }) => text !== '');

/** The text that is visible of a name. */
export const shownText = (parts: readonly NamePart[]): string =>
  parts.map(({ text, isCut }) => (isCut ? '…' : text)).join('');

/** Returns a test of whether a reader could take the shown spans of `name` for another name. */
const confusionOf = (name: string, shown: readonly Span[]): ((other: string) => boolean) => {
  const isSeparator = (index: number): number => Number(onlySeparators.test(name.charAt(index)));
  // The separators around a piece tell `east-1` from `east-10`.
  const texts = shown.map(([start, end]) =>
    name.slice(start - isSeparator(start - 1), end + isSeparator(end)),
  );
  const [first = '', last = ''] = [texts[0], texts.at(-1)];
  const [hasStart, hasEnd] = [shown[0]?.[0] === 0, shown.at(-1)?.[1] === name.length];
  return (other) => {
    if ((hasStart && !other.startsWith(first)) || (hasEnd && !other.endsWith(last))) return false;
    let from = 0;
    return texts.every((text) => {
      const index = other.indexOf(text, from);
      from = index + text.length;
      return index >= 0;
    });
  };
};

/** Chooses few pieces that together fit no other name. Of equally good pieces, it takes the first. */
const distinctPieces = (name: string, pieces: readonly Span[], others: readonly string[]): Span[] => {
  const chosen: Span[] = [];
  let shown: Span[] = [];
  let confused = others;
  while (confused.length > 0) {
    let best: { piece: Span; left: readonly string[] } | undefined;
    for (const piece of pieces) {
      const left = confused.filter(confusionOf(name, withSpan(name, shown, piece)));
      if (left.length < (best?.left ?? confused).length) best = { piece, left };
      if (left.length === 0) break;
    }
    if (best === undefined) break;
    chosen.push(best.piece);
    shown = withSpan(name, shown, best.piece);
    confused = best.left;
  }
  return chosen;
};

/** The ways to split a name, from coarse to fine. In each of them, the pieces that say most come first. */
const piecesOf = (name: string) => {
  const segments = spansOf(name, segment).toReversed();
  const [last = [0, 0]] = segments;
  const inOrder = spansOf(name, word);
  // A segment is known by its first word, as in `eu-west-1`. A name is also known by its last word, unless it is a class.
  const isClass = qualifiedClass.test(name);
  const words = segments.flatMap((one) => {
    const own = inOrder.filter((piece) => overlap(one, piece));
    return one === last && !isClass ? own.toReversed() : own;
  });
  const isCode = (one: Span): boolean => code.test(name.slice(...one));
  const [first = last] = inOrder;
  const firstGroup = isCode(first) ? groupsOf(name, first, groupLength, 'start').slice(0, 1) : [];
  // The package of a class says little, but the start of a queue often names its environment.
  const starts = isClass ? [] : [segments.at(-1) ?? first, first, ...firstGroup];
  return { segments, words, starts, isCode };
};

const cut = (name: string, others: readonly string[], fits: Fits): NamePart[] => {
  const { segments, words, starts, isCode } = piecesOf(name);
  // Numbers differ in their ends, while words are known by their beginnings.
  const split = (some: readonly Span[], length: number): Span[] =>
    some.flatMap((one) => groupsOf(name, one, length, isCode(one) ? 'end' : 'start'));
  const joined = (spans: readonly Span[]) =>
    spans.reduce<Span[]>((sum, span) => withSpan(name, sum, span), []);
  const hasRoom = (spans: readonly Span[]): boolean => fits(shownText(partsOf(name, spans)));
  let shown = joined(spansOf(name, new RegExp(directionMark, 'gu')));
  const add = (span: Span | undefined): boolean => {
    const grown = span && withSpan(name, shown, span);
    if (grown === undefined || !hasRoom(grown)) return false;
    shown = grown;
    return true;
  };
  /** Adds the pieces that need no further ellipsis, as long as one of them fits. */
  const grow = (pieces: readonly Span[]): void => {
    const isBeside = (piece: Span): boolean =>
      !shown.some((span) => covers(span, piece)) && withSpan(name, shown, piece).length <= shown.length;
    while (pieces.some((piece) => isBeside(piece) && add(piece)));
  };

  let distinct: Span[] = [];
  const shortWords = words.toSorted(byLength);
  for (const pieces of [segments, words, shortWords, split(words, groupLength)]) {
    distinct = distinctPieces(name, pieces, others);
    if (hasRoom(joined([...shown, ...distinct]))) break;
  }
  distinct.forEach(add);
  const telling = segments.filter(
    (one, index) => index === 0 || distinct.some((piece) => overlap(one, piece)),
  );
  [...telling, ...starts.slice(0, 1)].toSorted(byLength).forEach(add);
  const [main] = words;
  if (!add(main) && main !== undefined && (isCode(main) || shown.length === 0))
    add(split([main], groupLength)[0]);
  starts.some(add);
  grow(words.filter((piece) => telling.some((one) => overlap(one, piece))));
  grow(segments);
  grow(words);
  grow(
    split(
      words.filter((one) => isCode(one) || shown.some((span) => overlap(span, one))),
      1,
    ),
  );
  return partsOf(name, shown);
};

/** Returns the function that cuts a name among these neighbours. */
export const cutAmong = (names: readonly string[]): CutName => {
  const neighbours = [...new Set(names)];
  return (name, fits) =>
    fits(name)
      ? [{ text: name, isCut: false }]
      : cut(
          name,
          neighbours.filter((other) => other !== name),
          fits,
        );
};

/** Returns a name in at most `most` characters. */
export type Shorten = (name: string, most: number) => string;

/** Shortens names for a drawing, whose room is known in characters. */
export const shortenerOf = (names: readonly string[]): Shorten => {
  const cutName = cutAmong(names);
  const known = new Map<string, string>();
  return (name, most) => {
    const key = `${most} ${name}`;
    const short = known.get(key) ?? shownText(cutName(name, (text) => text.length <= most));
    known.set(key, short);
    return short;
  };
};
