/** The words by which the parts of an error's message are told apart. */

const phrases =
  'Bad Request|Unauthorized|Payment Required|Forbidden|Not Found|Method Not Allowed|Not Acceptable|Request Time-?out|' +
  'Conflict|Gone|Precondition Failed|(?:Payload|Content|Request Entity) Too Large|Unsupported Media Type|Locked|' +
  'Unprocessable (?:Entity|Content)|Too Many Requests|Internal Server Error|Not Implemented|Bad Gateway|' +
  'Service (?:Temporarily )?Unavailable|Gateway Time-?out';

/** The standard text of an HTTP status, which says nothing that the number does not say. */
export const statusPhrase = new RegExp(`\\b(?:${phrases})\\b`, 'i');
export const onlyStatusPhrase = new RegExp(
  `^\\W{0,3}(?:(?:HTTP |Error |Status ){0,2}\\d{3}\\W{1,3})?(?:${phrases})\\W{0,3}$`,
  'i',
);

/** A number is a status only with a label before it, with its standard text behind it, or before a response's body. */
const statusForms = [
  /(?:\b(?:status(?:[ _]?code)?|(?:error|response|http)[ _]?code|HTTP(?:\/[\d.]{1,3}| error| status)?)|["']code)["']?(?: of| was| is)?[ :=("']{1,4}([45]\d\d)(?![\w-]|[.,]\d)/i,
  new RegExp(
    `([45]\\d\\d)(?<!(?:[\\w.#/-]|\\w:)\\d{3})[ :(-]{1,3}(?:${phrases}|${phrases.toUpperCase()}|(?:Client|Server) Error)\\b`,
  ),
  /\b(?:answered|responded|returned|replied|server error|an error(?: occurred)?)(?: with)?:? \(?([45]\d\d)(?=$|[):]|\.(?!\d)| [-{"])/i,
  /^\[?([45]\d\d)(?:\]? {1,2}(?:during|on) \[?[A-Z]{3}| ?:? {1,2}["[]{0,2}[{<]| : ["[]|, \w{1,20}=)/,
];

export const statusIn = (text: string): string | undefined => {
  if (!/[45]\d\d/.test(text)) return undefined;
  return statusForms.map((form) => form.exec(text)?.[1]).find((status) => status !== undefined);
};

/** Says what is wrong. "Failed" and "could not" are missing, because they only say that something is. */
export const reasonWord =
  /\b(?:not(?<!could not|can not)(?! be (?:processed|completed))|no|(?:does|is|was|has|did)n't|non-zero|too|must|should|already|only|out of|timed? ?out|refused|reset|denied|declined|rejected|closed|expired|exceed(?:s|ed)|exhausted|reached|missing|required|invalid|illegal|incorrect|malformed|unknown|unexpected|unrecognized|unsupported|unavailable|unreachable|unauthorized|forbidden|insufficient|duplicate|deadlock|violat(?:es|ed|ion)|constraint|mismatch|locked|blocked|disabled|frozen|full|broken|expected|aborted)\b|\b(?:ECONN[A-Z]+|ENO[A-Z]+|ETIMEDOUT|EAI_AGAIN)\b/i;

/** Says that something has failed, or what was tried, and leaves the reason to what follows. */
export const wrapperWords =
  /\b(?:fail(?:ed|ure|s)?|errors?|exception|unable to|could not|couldn't|cannot|problem|went wrong)\b|^\W?(?:GET|POST|PUT|PATCH|DELETE)\b/i;

/** Has a word of a reason, but still announces the reason instead of giving it. */
export const announcement =
  /^\W{0,2}(?:max(?:imum)? retries exceeded|retries exhausted|(?:unexpected|invalid) (?:error|exception|(?:http )?status|response|request|input|parameters?)(?: code| body| data)?\W{0,2}$|an (?:unexpected )?error|connection aborted)|\bindicate success/i;

export const hasWords = (text: string): boolean =>
  /\p{L}[^\p{L} ]{0,40} \P{L}{0,40}\p{L}|\p{Lo}{3}/u.test(text.slice(0, 120));

/** Whether a text has no more to say than that something has failed. */
export const isVague = (text: string): boolean =>
  onlyStatusPhrase.test(text) ||
  announcement.test(text) ||
  (wrapperWords.test(text) && !reasonWord.test(text));

export const oneLine = (text: string): string =>
  text.replaceAll(/[\s\p{Cc}]{2,}|[^\S ]|\p{Cc}/gu, ' ').trim();

/** A reason and its context, without a part that is empty or repeated. */
export const joined = (reason: string, context: string): string =>
  [...new Set([reason, context])].filter((part) => part !== '').join(' — ');
