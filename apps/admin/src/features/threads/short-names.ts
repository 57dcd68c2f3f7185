/** Shortens the names of tasks to the parts that tell them apart. */

/** Returns a name in at most `most` characters. */
export type Shorten = (name: string, most: number) => string;

/** Where a part of a qualified name begins, such as a Java class or a Python function. */
const partStart = /(?<=[./:\\$])[^./:\\$]/gu;
const wordStart = /(?<=[^\p{L}\p{N}])[\p{L}\p{N}]|(?<=\p{Ll})\p{Lu}/gu;

const startsOf = (name: string, start: RegExp): number[] =>
  [...name.matchAll(start)].map(({ index }) => index);

const from = (name: string, start: number): string => (start === 0 ? name : `…${name.slice(start)}`);

/** Keeps the last `kept` characters. A cut leaves no half of a surrogate pair. */
const cut = (text: string, most: number, kept = 0): string =>
  text.length <= most
    ? text
    : `${text.slice(0, most - kept - 1)}…${text.slice(text.length - kept)}`.replaceAll(/\p{Cs}/gu, '');

/** The longest end that fits, or else the end from the last of `starts`. */
const endOf = (name: string, starts: readonly number[], most: number): string =>
  from(name, starts.find((start) => name.length - start < most) ?? starts.at(-1) ?? 0);

/** A class says enough without its package. A function such as `run` needs as much of its module as fits. */
const lastParts: Shorten = (name, most) => {
  if (name.length <= most) return name;
  const starts = name.includes(' ') ? [] : startsOf(name, partStart);
  const classStart = starts.findIndex((start) => /\p{Lu}/u.test(name.charAt(start)));
  return cut(endOf(name, starts.slice(Math.max(0, classStart)), most), most);
};

const commonLength = (name: string, other: string): number => {
  let length = 0;
  while (length < name.length && name[length] === other[length]) length += 1;
  return length;
};

/** The end of a name that includes the first word which none of the others has in that place. */
const differingEnd = (name: string, others: readonly string[], most: number): string => {
  const common = Math.max(...others.map((other) => commonLength(name, other)));
  const starts = [0, ...startsOf(name, wordStart)].filter((start) => start <= common);
  const isLongWord = common - (starts.at(-1) ?? 0) > most - 4;
  return endOf(name, isLongWord ? [common - 2] : starts, most);
};

const alike = (texts: ReadonlyMap<string, string>, name: string): string[] =>
  [...texts.keys()].filter((other) => other !== name && texts.get(other) === texts.get(name));

const shortenAll = (names: readonly string[], most: number): Map<string, string> => {
  const plain = new Map(names.map((name) => [name, lastParts(name, most)]));
  const apart = (name: string, kept: number): string => {
    const others = name.length <= most ? [] : alike(plain, name);
    return others.length === 0 ? lastParts(name, most) : cut(differingEnd(name, others, most), most, kept);
  };
  const cutAtEnd = new Map(names.map((name) => [name, apart(name, 0)]));
  // Names that differ in two places need their ends as well.
  return new Map(names.map((name) => [name, apart(name, alike(cutAtEnd, name).length > 0 ? most >> 1 : 0)]));
};

/** Shortens names that are shown together. A qualified name loses its first parts, unless only these tell it apart. */
export const shortenerOf = (names: readonly string[]): Shorten => {
  const distinct = [...new Set(names)];
  const byRoom = new Map<number, Map<string, string>>();
  return (name, most) => {
    if (name.length <= most) return name;
    const short = byRoom.get(most) ?? shortenAll(distinct, most);
    byRoom.set(most, short);
    return short.get(name) ?? lastParts(name, most);
  };
};
