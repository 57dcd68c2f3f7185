/** Finds the reason in the lines and the clauses of a text, and moves it to the front. */
import { limits } from '../../limits.js';
import {
  announcement,
  hasWords,
  isVague,
  oneLine,
  onlyStatusPhrase,
  reasonWord,
  statusIn,
  statusPhrase,
} from './words.js';

/** A list shows about so much of a headline, so a shorter text needs no other order. */
const shownCharacters = 60;
const phoneCharacters = 40;
const mostLeadingCharacters = 25;
const mostClauses = 12;

/** A frame, a numbered line of source code, a part of a printed object, or a pointer to the documentation. */
const asideLine =
  /^\s*(?:at \S+(?: \(|\(|:\d|$)|File "|[→>]? ?\d+ ?\||→ |[+?~] |\(?(?:For (?:more|further)|Background on|See https?:))|^\s+(?:\d+ |"\w{1,60}"(?::| \[))|[{[(,]\s*$/;
/** Introduces the lines that follow it. */
const headingLine = /^(?!.*[:;] ).*(?::| in)$|^\d+ (?:\w+ )?errors?\b/;

const lineWithReason = (text: string): string => {
  const lines = text
    .replaceAll(/^( *File ".*)\n {4}.*/gm, '$1')
    // A name in a line of its own belongs to the indented line below it.
    .replaceAll(/^([\w.[\]-]{1,80})\n +(?=\S)/gm, '$1: ')
    .split(/[\r\n]+/, 60)
    .filter((line) => !asideLine.test(line.slice(0, 300)))
    .map((line) => line.trim());
  const telling = lines.filter((line) => hasWords(line) && !headingLine.test(line));
  const [first] = telling;
  if (first === undefined) return text;
  const isReason = (line: string): boolean => reasonWord.test(line) && !isVague(line);
  if (first === lines[0] && !isVague(first)) return first;
  return telling.find(isReason) ?? telling.find((line) => !isVague(line)) ?? first;
};

const innermostCause = /^.*(?:\bcaused by:?|nested exception is|--->) (?=\S)/is;
const noise = new RegExp(
  [
    /<[\w.]{1,100} object at 0x[\da-f]{1,16}>[:,]? ?/,
    / ?[([](?:Service: |(?:\w{1,10}[ -])?Request[ _-]?Id\b)[^()[\]]{0,400}[)\]]/,
    /[,;]? \b(?:request|trace|correlation)[ _-]?id[:=] ?[\w-]{1,80}/,
    / (?:for|with) ur[il]:? \S{1,300}(?<!:)/,
    /\[(?:Errno|WinError) -?\d{1,6}\] /,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gi',
);
const url =
  /\bhttps?:\/\/(?:[^\s/@]{1,200}@)?([\w.-]{1,200}(?::\d{1,5})?)(?:[^\s"'\])]{0,500}[^\s"'\]):,.])?/g;
/**
 * The end of a clause, of a sentence, or of the name of a class whose arguments Python prints. Each choice begins with
 * a character, because V8 would test a leading look-behind at every position.
 */
const clauseEnd =
  /: |; | - |\. (?<=[a-z)'"]{2}\. )(?=[A-Z])|\((?<=Error\(|Exception\()(?:-?\d{1,5}, )?|^\((?:[\w.]{1,80}\) |-?\d{1,5}, )|\((?<=\) \()\d{1,5}, |['"], [A-Z]\w{1,60}\((?:-?\d{1,5}, )?|,? (?=because |due to )| \[(?=[A-Z]\w{1,20}:? [A-Za-z])/g;
const className =
  /^\W{0,2}(?:[\w.$]*(?:Error|Exception)(?:\$\w+)?|ERROR|FATAL|error|[a-z][\w.]+\.[A-Z]\w+)?\W{0,2}$/;

interface Clause {
  readonly text: string;
  readonly at: number;
  readonly isSentence: boolean;
}

const clausesOf = (line: string): Clause[] => {
  const clauses: Clause[] = [];
  let at = 0;
  for (const { 0: end, index } of line.matchAll(clauseEnd)) {
    clauses.push({ text: line.slice(at, index), at, isSentence: end === '. ' });
    at = index + end.length;
    if (clauses.length === mostClauses) break;
  }
  return [...clauses, { text: line.slice(at), at, isSentence: true }];
};

/** Whether a clause has only what the headline or the line below it shows anyway: a status or the name of a class. */
const isLabel = ({ text }: Clause): boolean =>
  (text.length < 200 && className.test(text)) ||
  onlyStatusPhrase.test(text) ||
  (statusIn(text.slice(0, 120)) !== undefined &&
    !reasonWord.test(text.replace(statusPhrase, '').replace(/does not|unexpected/i, '')));

const countOf = (text: string, character: string): number => text.split(character).length - 1;

/** Removes the quotes and brackets around a part of a message, and those whose counterpart was in another part. */
const unwrapped = (part: string): string => {
  const text = part.replace(/^(?:\[(?=[^\]]*\]?$)|b?(["'])(?=(?:(?!\1).)*\1?[\])"' ]{0,8}$))/, '');
  let end = text.length;
  for (const limit = end - 8; end > Math.max(0, limit); end -= 1) {
    const [kept, last] = [text.slice(0, end), text.charAt(end - 1)];
    const opening = { ')': '(', ']': '[' }[last];
    const isStray =
      opening === undefined
        ? ' :;,'.includes(last) || (`"'`.includes(last) && countOf(kept, last) % 2 === 1)
        : countOf(kept, last) > countOf(kept, opening);
    if (!isStray) break;
  }
  return text.slice(0, end);
};

/** Shortens a quoted subject: "Command '['convert', 'in.pdf', 'out.png']' timed out" to "Command '['convert',…]' timed out". */
const withReasonInSight = (text: string): string =>
  text.length > shownCharacters && text.search(reasonWord) >= phoneCharacters
    ? text.replace(/^([^'"]{0,30}'\[.{10}).{8,}(\]' [^'"]+)$/, '$1…$2')
    : text;

/** The clause that gives the reason. A whole sentence needs no word of a reason, but the start of one does. */
const leadOf = (specific: readonly Clause[]): Clause | undefined => {
  const first = specific.find(({ text, isSentence }) => isSentence || reasonWord.test(text));
  const isInSight = ({ text }: Clause): boolean => reasonWord.test(text.slice(0, shownCharacters - 10));
  if (first === undefined || !reasonWord.test(first.text)) return first ?? specific[0];
  return specific.find(isInSight) ?? first;
};

const withContext = (reason: string, clauses: readonly Clause[]): string => {
  const context = clauses
    .flatMap(({ text }) => (announcement.test(text) || !/\p{L}/u.test(text) ? [] : text))
    .join(': ')
    .replace(/: (?=because |due to )/, ' ')
    .replace(/^'(?!.*')/, '');
  const line = `${reason} — ${context}`;
  return context === '' || line.length > limits.listedErrorCharacters - 20 ? reason : line;
};

const withReasonFirst = (line: string): string => {
  const clauses = clausesOf(line).filter((clause) => !isLabel(clause));
  const telling = clauses.filter(({ text }) => hasWords(text));
  const specific = leadOf(telling.filter(({ text }) => !isVague(text)));
  const phrase =
    specific === undefined && statusIn(line) !== undefined ? statusPhrase.exec(line)?.[0] : undefined;
  if (phrase !== undefined) return withContext(phrase, telling);
  const [first] = clauses;
  if (first === undefined) return line;
  // Wrappers put their words before those of the cause, so the last of several vague clauses is the innermost.
  const lead = specific ?? telling.find(({ isSentence }) => isSentence) ?? telling.at(-1) ?? first;
  const from = ({ at }: Clause): string => (at === 0 ? line : unwrapped(line.slice(at)));
  // A reason that is in sight behind a few words needs no other order.
  const isInSight =
    lead.at - first.at <= mostLeadingCharacters && from(first).length <= 1.25 * shownCharacters;
  if (from(first).length <= phoneCharacters || isInSight) return from(first);
  return withContext(withReasonInSight(from(lead)), clauses.slice(0, clauses.indexOf(lead)));
};

/** A member of an object that prints itself as `name=value`. */
const assignedReason =
  /(?:message|details?|desc|description|reason) ?= ?(?:"([^"\n]{3,300})|'([^'\n]{3,300})|([^,;)\]}\n]{3,300}))/i;

/** The reason in a text without a body, as one line. A short and plain text stays as it is. */
export const reasonInText = (text: string): string => {
  const whole = text.length > 3 * shownCharacters ? undefined : oneLine(text);
  if (whole !== undefined && whole.length <= shownCharacters) {
    const [first, ...others] = clausesOf(whole);
    const isPlain = first === undefined || !isLabel(first) || !others.some((one) => hasWords(one.text));
    if (isPlain) return whole;
  }
  const assigned = assignedReason.exec(text)?.slice(1).join('') ?? '';
  const inner =
    hasWords(assigned) || onlyStatusPhrase.test(assigned) ? assigned : text.replace(innermostCause, '');
  const line = oneLine(inner.includes('\n') ? lineWithReason(inner) : inner);
  return withReasonFirst(line.replaceAll(noise, '').replaceAll(url, '$1')).trim() || oneLine(text);
};
