/**
 * Finds the reason in the body of a response. A body is searched and not parsed, because it may be cut off, be broken,
 * or be a dictionary as Python or Node prints it.
 */
import { plainTextOf } from '../error-summary.js';
import { hasWords, isVague, joined, oneLine, onlyStatusPhrase, reasonWord } from './words.js';

export const bodyStart =
  /\{\s{0,40}\\?["']?[\w@$.-]{1,40}\\?["']? ?(?::|=>)|<(?:!doctype|\?xml|html|head|body|title|h1|(?:\w{1,20}:)?(?:envelope|fault|error\w{0,20}))[\s>]/i;

const mostCandidates = 6;
/** The end of a name counts, as in `errorMessage`. */
const reasonKey = 'message|description|msg|details?|reason(?:text)?|faultstring';
const titleKey = 'title|errors?|err|text|summary|cause|body';
const member = (key: string): RegExp =>
  new RegExp(
    `(${key})["']? ?(?::|=>)\\s{0,40}(?:\\[\\s{0,40})?(?:"((?:[^"\\\\]|\\\\.){1,400})|'((?:[^'\\\\]|\\\\.){1,400}))`,
    'gi',
  );
const namedMember = member(`${reasonKey}|\\b(?:${titleKey})`);
const anyMember = member('(?<=["\'])[\\w.-]{1,40}');
const element = (name: string): RegExp =>
  new RegExp(`<(?:\\w{1,20}:)?(${name})(?:\\s[^<>]{0,200})?>(?:<!\\[CDATA\\[)?`, 'gi');
const xmlElement = element(`(?:error|fault)?(?:${reasonKey})|${titleKey}`);
const htmlElement = element('title|h1|h2|p|pre');
const isReasonKey = new RegExp(`(?:${reasonKey})$`, 'i');
const fieldMember =
  /["'](?:path|loc|field|param|property|instancePath)["']: ?(?:[[(]([^\])]{1,200})|["']([\w.[\]-]{1,60})["'])/;

const firstMatches = (pattern: RegExp, text: string): RegExpExecArray[] => {
  const matches: RegExpExecArray[] = [];
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text))
    if (matches.push(match) === mostCandidates) break;
  return matches;
};

const unescaped = (text: string): string =>
  text.replaceAll(/\\(?:u([\da-f]{4})|(.))/gi, (_, code: string | undefined, character: string) => {
    if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
    return 'nrt'.includes(character) ? '\n' : character;
  });

/** A sentence beats a code, and a member such as `message` beats one such as `title`. */
const rankOf = (key: string, text: string): number => {
  if (!/\p{L}/u.test(text) || /^https?:\S*$|^No message available$/.test(text)) return 0;
  if (isVague(text)) return onlyStatusPhrase.test(text) ? 1 : 2 + Number(isReasonKey.test(key));
  if (!hasWords(text)) return reasonWord.test(text.replaceAll('_', ' ')) ? 4 : 2;
  return 5 + Number(isReasonKey.test(key));
};

const bestOf = <Candidate extends { key: string; text: string }>(candidates: readonly Candidate[]) =>
  candidates
    .map((candidate) => ({ rank: rankOf(candidate.key, candidate.text.slice(0, 120)), ...candidate }))
    .filter(({ rank }) => rank > 0)
    .sort((left, right) => right.rank - left.rank)[0];

/** The field that an entry in a list of validation errors is about. */
const fieldAround = (json: string, at: number): string => {
  const before = json.slice(Math.max(0, at - 300), at + 1);
  const [after = ''] = json.slice(at + 1, at + 600).split('}', 1);
  const [, path, name = ''] = fieldMember.exec(before.slice(before.lastIndexOf('{') + 1) + after) ?? [];
  return path?.match(/[^\s"',]+/g)?.join('.') ?? name;
};

const withField = (text: string, field: string): string =>
  unescaped(text) + (text.includes(field) ? '' : ` (${field})`);

const isComplaint = ({ text, isInList }: { text: string; isInList: boolean }): boolean => {
  const words = text.replaceAll('_', ' ');
  return hasWords(words) && !isVague(words) && (reasonWord.test(words) || (isInList && hasWords(text)));
};

/** graphql-request prints the request behind the response, and the request's variables give no reason. */
const echoedRequest = ',"request":{"query":';
/** Elasticsearch names the field in its own reason, and adds the reason of a parser as the cause. */
const causeMember = /["']caused_by["']/;
/** A list of texts under such a name has the complaints about a field of that name. */
const fieldName = /^(?:title|description|summary|text|body)$/;

const reasonInJson = (body: string): string => {
  const [response = ''] = body.split(echoedRequest, 1);
  const json = /^\{\s{0,40}\\"/.test(response) ? response.replaceAll('\\"', '"') : response;
  const membersOf = (pattern: RegExp, text: string) =>
    firstMatches(pattern, text).map(({ 0: whole, 1: key = '', 2: double, 3: single = '', index }) => ({
      key,
      text: double ?? single,
      isInList: /^[^:]*:\s*\[/.test(whole),
      index,
    }));
  const named = membersOf(namedMember, json);
  const best = bestOf(named);
  // Some servers list their complaints under the names of the fields.
  const isSettled =
    best !== undefined &&
    !(best.isInList && fieldName.test(best.key)) &&
    (best.rank > 3 || causeMember.test(json));
  const complaint = isSettled ? undefined : membersOf(anyMember, json.slice(0, 500)).find(isComplaint);
  if (complaint !== undefined)
    return withField(complaint.text, fieldAround(json, complaint.index) || complaint.key);
  if (best === undefined) return '';
  const reason = withField(best.text, fieldAround(json, best.index));
  const [first = best] = named;
  return causeMember.test(json.slice(first.index, best.index))
    ? joined(reason, unescaped(first.text))
    : reason;
};

const elementsOf = (pattern: RegExp, markup: string, end: RegExp) =>
  firstMatches(pattern, markup).map(({ 0: tag, 1: key = '', index }) => {
    const [content = ''] = markup.slice(index + tag.length, index + tag.length + 240).split(end, 1);
    return { key, text: oneLine(plainTextOf(content.replace(/<[^<>]*$/, ''))) };
  });

/** The title of a page often has only the status, and then a heading or a paragraph has the reason. */
const reasonInPage = (page: string): string => {
  const texts = elementsOf(htmlElement, page, /<\/?(?:title|h\d|p|pre|hr|div)\b/i).map(({ text }) => text);
  const phrase = texts.find((text) => onlyStatusPhrase.test(text));
  const telling = texts.filter((text) => hasWords(text) && !onlyStatusPhrase.test(text));
  const reason = telling.find((text) => !isVague(text)) ?? telling[0];
  if (phrase === undefined) return reason ?? texts.find((text) => text !== '') ?? '';
  return reason === undefined ? phrase : `${phrase} — ${reason}`;
};

/** What follows an object, or the last object of a list. Empty for markup, and for an object that is cut off. */
export const textAfterObject = (body: string): string => {
  if (!body.startsWith('{')) return '';
  let depth = 0;
  for (const { 0: brace, index } of body.matchAll(/[{}]/g)) {
    depth += brace === '{' ? 1 : -1;
    if (depth === 0 && !/^,\s*\{/.test(body.slice(index + 1, index + 10))) return body.slice(index + 1);
  }
  return '';
};

/** Empty if the body gives no reason. `body` begins where {@link bodyStart} matches. */
export const reasonInBody = (body: string): string => {
  if (body.startsWith('{')) return reasonInJson(body);
  if (/<(?:!doctype html|html|head|body|title|h1)[\s>]/i.test(body.slice(0, 200))) return reasonInPage(body);
  return bestOf(elementsOf(xmlElement, body, /<(?!EOL>)|\]\]>/))?.text ?? '';
};
