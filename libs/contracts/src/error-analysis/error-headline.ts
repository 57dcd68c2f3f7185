import { bodyStart, reasonInBody, textAfterObject } from './headlines/bodies.js';
import { reasonInText } from './headlines/sentences.js';
import {
  hasWords,
  isVague,
  joined,
  oneLine,
  onlyStatusPhrase,
  reasonWord,
  statusIn,
} from './headlines/words.js';
import { limits } from '../limits.js';
import { type CauseChain, type ParsedTrace, parseTrace } from './traces/parse-trace.js';
import { withoutPackage } from './traces/root-cause.js';
import { messageCharacters, type TracedError } from './traces/trace.js';

interface ReportedError {
  readonly type: string | null;
  readonly message: string;
}

interface Finding {
  readonly status: string | undefined;
  readonly reason: string;
}

/** Outside a body, only so much of each end of a message is read. */
const endCharacters = 300;
/** A body or an echoed input begins within so many characters. */
const longestPreface = 1_000;
const mostWrappers = 3;
const fragmentCharacters = 12;
const longestCode = 16;

/** What database clients and validators append to the reason: the statement, its parameters, or the refused input. */
const echoedInput =
  /[ \n]\[(?:SQL: |parameters: |type=\w|(?:insert into|update|delete from|select) )|; SQL (?:\[|statement:)/;

/** Jackson and Elasticsearch repeat the refused input in the middle of a message, and the words behind it still count. */
const insertedInput =
  /\n at \[Source: .{0,600}?; (?:line|byte offset): [^\]]{1,40}\]|\. Preview of field's value: '.{0,200}?'(?=\\?")/gs;

/** Precedes the difference in an assertion of Node. No line of a difference is a reason by itself. */
const differenceLegend = /\n\+ actual - expected|\n(?<=loosely deep-equal:\n)/;

/** The service stores an error without the escape characters of its colours, but with the rest of their codes. */
const colourCode = /\p{Cc}?\[[\d;]{1,20}m(?!\])/gu;
const colourReset = /\[(?:0|22|39)m/;

/** The title of a page repeats the status. */
const leadingStatus = /^(?:HTTP |Error |Status ){0,2}[45]\d\d\W{1,3}(?=[A-Z])/;

const endsOf = (text: string, head: number, tail: number, gap = ' … '): string =>
  text.length <= head + tail + gap.length
    ? text
    : `${text.slice(0, head).replace(/[\ud800-\udbff]$/, '')}${gap}${text.slice(-tail).replace(/^[\udc00-\udfff]/, '')}`;

/** Spring writes the line breaks of a body as `<EOL>`. */
const withLineBreaks = (text: string): string => text.replaceAll('<EOL>', '\n');

/** The gap is ASCII, because V8 searches a text of single bytes much faster. */
const proseOf = (text: string): string => withLineBreaks(endsOf(text, endCharacters, endCharacters, ' ... '));

/** Finds the status before a response's body: 503 in `Booking failed: 503 {…}`, but nothing in `Order 503 {…}`. */
const statusBeforeBody = /(?:^|[:(-] ?|\b(?:error|failed|with|got) )([45]\d\d)[):, -]{0,4}["'[]{0,2}$/i;
const errorMember =
  /(?:errors?|error_description|(?<!de)fault|exception|(?:\b|error_?|status_?)code|details?)\\?["']? ?(?::|=>)/i;
const responseWords = /\b(?:response|responded|answered|returned|said)\b/i;
/** These words also precede a payload, whose `title`, `body` or `description` is no reason. */
const failureWords = /\b(?:failed(?! to [^:]*$)|error)\b/i;
const messageMember = /(?:message|msg|reason)\\?["']? ?(?::|=>)/i;

const parserWords = /\b(?:JSON|pars(?:e|er|ing)|unexpected (?:character|token))\b/i;

const errorElement = /<(?:\w{1,20}:)?(?:error|fault)/i;

/** A shorter text with a tag but without an end tag only mentions the tag. */
const shortestCutPage = 300;

const bodyStartIn = (text: string): number => {
  const at = text.slice(0, longestPreface).search(bodyStart);
  const isMention = text[at] === '<' && text.length - at < shortestCutPage && !text.includes('</', at);
  return isMention && at > 0 ? -1 : at;
};

const givesReason = (text: string): boolean =>
  text.split(/: |\n/, 20).some((clause) => reasonWord.test(clause) && !isVague(clause));

/** A validator goes on with a statement about the value that it quotes. Joi numbers its statements. */
const statement =
  /^["'\])]{0,3}\s+(?:(?:is|are|was|has|does|should|must|could|not|to (?:have|be|equal|deeply)|returned|timed|[!=]=) |\[1\] )/;

/** The reason in the text behind a quoted object. Empty for a remark, such as "will not retry". */
const causeIn = (after: string): string => {
  const words = proseOf(after).replace(/^["'\])]*[\s:,]*(?:because )?/, '');
  const [ownWords = ''] = words.split('{', 1);
  const isCause = /^(?::|,? because) /.test(after) || (statement.test(after) && givesReason(ownWords));
  return isCause ? reasonInText(words) : '';
};

/** Whether a body without a status is data that the message quotes, such as a payload, and not a response. */
const isData = (before: string, body: string): boolean => {
  if (statement.test(textAfterObject(body))) return true;
  if (!hasWords(before)) return false;
  const start = body.slice(0, endCharacters);
  const hasReason = givesReason(before);
  // Markup that names no error itself is data if a parser quotes it, or if the application has given a reason.
  if (body.startsWith('<'))
    return (
      (hasReason || parserWords.test(before)) && statusIn(start) === undefined && !errorElement.test(start)
    );
  if (hasReason) return true;
  if (responseWords.test(before) || errorMember.test(start)) return false;
  if (!failureWords.test(before)) return true;
  return !messageMember.test(body) && statusIn(start) === undefined && !reasonWord.test(reasonInBody(body));
};

/** The application's own few words before a body say which call failed. */
const callOf = (before: string): string => {
  const words =
    /^([\p{L}\d /#_.'-]{1,60}? (?:failed|error))(?:[ :(]{1,3}[45]\d\d)?[): ]{0,4}$/u.exec(before)?.[1] ?? '';
  return words.split(' ').length > 2 && statusIn(words) === undefined ? words : '';
};

/** A body without a status may be a payload after all, so the plain words before it must not get lost. */
const prefaceOf = (before: string): string =>
  hasWords(before) ? (/^([\p{L}\d /#_.',-]{1,80}): ?$/u.exec(before)?.[1] ?? '') : '';

/** Finds the reason in the words around a body, for a body that is only data or has no reason in it. */
const reasonBeside = (before: string, text: string, body: string, quotesData: boolean): string => {
  // An HTML or XML body may be a response after all, so its text is shown behind the application's words.
  if (body.startsWith('<'))
    return joined(reasonInText(before).replace(/:$/, ''), reasonInBody(body)) || 'A page without a title';
  if (!quotesData || givesReason(before)) return reasonInText(proseOf(text));
  // The message keeps its order, unless a cause follows the payload and would be out of sight there.
  const after = textAfterObject(body);
  const cause = causeIn(after);
  if (cause === '') return oneLine(proseOf(text));
  const subject = oneLine(proseOf(text.slice(0, text.length - after.replace(/^["'\])]+/, '').length)));
  // A sentence keeps its order, and its subject is shortened: "{"id": 7, … "shoes"} is not valid".
  const goesOn = statement.test(after) && !cause.startsWith('[');
  return goesOn ? `${oneLine(endsOf(subject, 30, 10))} ${cause}` : joined(cause, subject);
};

/** A member of a body can quote another body, which `depth` allows. */
const findIn = (message: string, depth = 1): Finding => {
  const echoAt = message.slice(0, longestPreface).search(echoedInput);
  const own = (echoAt > 0 ? message.slice(0, echoAt) : message).replaceAll(insertedInput, '');
  const plain = colourReset.test(own) ? own.replaceAll(colourCode, '') : own;
  if (differenceLegend.test(plain.slice(0, endCharacters)))
    return { status: undefined, reason: oneLine(proseOf(plain.replace(differenceLegend, ''))) };
  // A page needs no line breaks, because `<EOL>` is dropped with its tags.
  const text = /[{[]<EOL>/.test(plain.slice(0, longestPreface)) ? withLineBreaks(plain) : plain;
  const bodyAt = bodyStartIn(text);
  const before = proseOf(bodyAt < 0 ? text : text.slice(0, bodyAt));
  if (bodyAt < 0) return { status: statusIn(before), reason: reasonInText(before) };
  const status = statusIn(before) ?? statusBeforeBody.exec(before)?.[1];
  const quotesData = status === undefined && isData(before, text.slice(bodyAt));
  const quoted = quotesData ? '' : reasonInBody(text.slice(bodyAt));
  if (quoted === '') return { status, reason: reasonBeside(before, text, text.slice(bodyAt), quotesData) };
  const inner = depth > 0 ? findIn(quoted, depth - 1) : { status: undefined, reason: oneLine(quoted) };
  const anyStatus = status ?? inner.status ?? statusIn(text.slice(bodyAt, bodyAt + endCharacters));
  return {
    status: anyStatus,
    reason: joined(
      inner.reason.replace(leadingStatus, ''),
      anyStatus === undefined ? prefaceOf(before) : callOf(before),
    ),
  };
};

/** The reader of traces keeps only the beginning of a cause's message, and a body may have the reason behind that. */
const wholeMessageOf = ({ message, heading, lines: own }: TracedError, { lines }: ParsedTrace): string => {
  if (heading === null || (message.length < messageCharacters && own.length < 20)) return message;
  const text = lines
    .slice(heading, heading + 200)
    .join('\n')
    .slice(0, limits.errorMessageBytes);
  const [whole = ''] = text.split(/\n(?:\s{1,20}at |Caused by: |The above exception|During handling)/, 1);
  return whole.slice(Math.max(0, whole.indexOf(message.slice(0, 20))));
};

/** The messages of an error's chain, from the root cause outwards. The reported one is more exact than the printed. */
const messagesOf = (error: ReportedError, trace: ParsedTrace): string[] => {
  const [chain] = trace.chains;
  const [root, ...wrappers] = chain;
  const reported = endsOf(error.message, limits.errorMessageBytes, endCharacters, ' ... ');
  if (wrappers.length === 0) return [reported || root.message];
  const between = wrappers.slice(0, -1).slice(0, mostWrappers - 1);
  return [wholeMessageOf(root, trace), ...between.map(({ message }) => message), reported];
};

const saysLittle = ({ reason }: Finding): boolean =>
  !/\p{L}/u.test(reason.slice(0, 100)) ||
  reason === 'null' ||
  onlyStatusPhrase.test(reason) ||
  statusIn(reason.slice(0, 100)) !== undefined;

/** The root cause gives the reason, unless it has only a status or a fragment, and a wrapper says more. */
const reasonOf = (root: Finding, outer: readonly string[], chain: CauseChain): string => {
  const isFragment = root.reason.length < fragmentCharacters;
  if (!saysLittle(root) && !isFragment) return root.reason;
  const wrappers = outer
    .map((message) => findIn(message.slice(0, longestPreface)))
    .filter(({ reason }) => reason !== '');
  const telling = wrappers
    .filter((one) => !saysLittle(one) && !isVague(one.reason))
    .map(({ reason }) => reason);
  if (!saysLittle(root))
    return telling.find((one) => one.slice(0, 2 * fragmentCharacters).includes(root.reason)) ?? root.reason;
  const better =
    telling[0] ??
    (/\p{L}/u.test(root.reason) ? root.reason : wrappers.find(({ status }) => status !== undefined)?.reason);
  if (better !== undefined || root.reason !== '') return better ?? root.reason;
  // The class of a cause without a message is all that tells what happened.
  const mute = chain.slice(0, -1).findLast(({ message }) => message === '')?.type ?? '';
  return joined(withoutPackage(mute), wrappers[0]?.reason ?? '');
};

/** An address with `@` may begin with a secret. */
const calledHost = /\bfor url:? '?https?:\/\/(?!\S*@)([\w.-]{1,100})/;

/** The standard text of a status gives no reason, so the host is what tells such errors apart. */
const withHost = (reason: string, message: string): string => {
  const host = onlyStatusPhrase.test(reason)
    ? calledHost.exec(message.slice(0, longestPreface))?.[1]
    : undefined;
  return host === undefined ? reason : `${reason} — ${host}`;
};

/** {@link errorHeadline} for a caller that has parsed the stack trace already. */
export const headlineOfTrace = (error: ReportedError, trace: ParsedTrace): string => {
  const [innermost = '', ...outer] = messagesOf(error, trace);
  const root = findIn(innermost);
  const reason = withHost(reasonOf(root, outer, trace.chains[0]), innermost);
  const codes = [...trace.codes.keys()];
  const label =
    root.status ??
    // A wrapper gives the reason for a root cause that has only a number, which must not get lost.
    /^-?\d{1,10}$/.exec(root.reason)?.[0] ??
    outer.map((message) => statusIn(message.slice(0, endCharacters))).find((one) => one !== undefined) ??
    /^HTTP_?([3-5]\d\d)$/i.exec(error.type ?? '')?.[1] ??
    codes.find((code) => /^[45]\d\d$/.test(code)) ??
    codes.find((code) => code.length > 3 && (code.length <= longestCode || reason === ''));
  const isRepeated =
    label === undefined ||
    reason
      .slice(0, endCharacters)
      .split(/[^\w-]+/)
      .includes(label);
  const line = isRepeated ? reason : [label, reason].filter((part) => part !== '').join(' · ');
  const tail = 60;
  return endsOf(line, limits.listedErrorCharacters - tail - 3, tail).toWellFormed();
};

/**
 * The status or the code of an error, if it has one, and then the words that give its reason, as in
 * "503 · Clearing is closed for maintenance". The shape of the message decides, and the result is a guess: it is for
 * display, and must never group or select errors.
 */
export const errorHeadline = (
  error: ReportedError & { readonly stack?: string | null | undefined },
): string => headlineOfTrace(error, parseTrace((error.stack ?? '').slice(0, 2 * limits.errorStackBytes)));
