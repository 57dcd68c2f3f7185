/** Finds the numeric codes in an error message, such as HTTP statuses. Other numbers are treated as ids or amounts. */
import { STATUS_CODES } from 'node:http';

const between = String.raw`["']?[ :=_(\[#]{0,3}["']?`;
const end = String.raw`(?![\w-]|[.,:/]\d| ?(?:ms|s|bytes|rows|items|records|results|of)\b)`;
const status = String.raw`(30[1-478]|4[0-2]\d|431|45[0-2]|499|50\d|52\d|53[05]|55[0-4])${end}`;
const reasons = Object.values(STATUS_CODES).join('|');

const labels = [
  String.raw`HTTP(?:/[\d.]{1,3})?(?: error)?|SMTP|status|errno|WinError|signal|SQL ?(?:state|code|error)`,
  '(?:error|err|status|exit|response|reply|result|return|reason|decline|vendor|http|with)[ _]?(?:code|number)',
  // Match "code" only if no word precedes it, which rules out phrases such as "postal code".
  '(?<![a-z] )code',
].join('|');
const statusVerbs =
  'returned|responded|response|replied|answered|got|gave|said|received|failed|rejected|refused|bounced|sent|error|with';

const patterns = [
  new RegExp(String.raw`\b(?:${labels})(?: is| was)?${between}(-?[A-Z]{0,2}\d[\dA-Z]{0,5})${end}`, 'gi'),
  new RegExp(
    String.raw`(?:\b(?:${statusVerbs})(?: a)?|success|api|crm|upstream|gateway|[-=]>|→)${between}${status}`,
    'gi',
  ),
  new RegExp(String.raw`\b(?:(?:GET|POST|PUT|PATCH|DELETE) |https?://)\S{1,300} \(?${status}`, 'g'),
  new RegExp(String.raw`(?<![\w./-])${status}[ :,(-]{1,3}(?:${reasons}|Client Error|Server Error)`, 'g'),
  new RegExp(String.raw`^[(\[]?${status}`, 'g'),
  // The error code formats of Oracle, the MySQL drivers for Go and Python, and Npgsql.
  /\b(ORA-\d{5})/g,
  /\bError (\d{4})(?: \(\w{5}\))?:/g,
  /^\((\d{4}), ["']/g,
  /^(\d\d[\dP]\d\d): [a-z]/g,
];

/**
 * Extracts HTTP and SMTP statuses, SQLSTATEs, error numbers and exit codes. Codes without digits, such as ECONNRESET,
 * are not extracted, because they count as ordinary words of the message.
 */
export const causeCodesOf = (message: string): string[] =>
  /\d/.test(message)
    ? patterns.flatMap((pattern) => Array.from(message.matchAll(pattern), ([, code = '']) => code))
    : [];
