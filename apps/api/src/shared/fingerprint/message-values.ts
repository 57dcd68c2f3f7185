/** Removes the values that can be recognised by their syntax: quoted text, URLs, dates and `key=value` pairs. */

/** The placeholder for a removed value. It contains a digit, so later steps classify it as a value. */
const mark = ' 0 ';

/** Keys whose value says what went wrong. */
const causeKey =
  /^(?:\w*error\w*|err|(?:decline_?|status_?)?code|type|reason|cause|message|msg|detail|desc|description|title|status|path|field)$/i;
const jsonMember =
  /[{,]\s*(["'])(\w{1,40})\1: ?(?:\[\s*)?(?:"((?:[^"\\]|\\.){0,300})"|'([^']{0,300})'|[\w.-]+)?/g;
const assignment =
  /\b(\w{1,40})=("[^"]{0,300}"|'[^']{0,300}'|\{[^{}]*\}|[^\s,;)\]]+(?: [A-Z][a-z]+\b(?!=))*)/g;

/** Matches quoted text. An apostrophe within a word neither opens nor closes a quote. */
const quoted =
  /"[^"]*"|`[^`]*`|“[^“”]*”|«[^«»]*»|‘[^‘’]*’|(?<![\p{L}\p{N}])b?'(?:[^']|(?<=\p{L})'(?=\p{L}))*'/gu;
/** Quoted text next to these words is an identifier, such as a property or column name, rather than data. */
const beforeSymbol =
  /\b(?:reading|setting|attribute|property|field|column|constraint|for key|relation|table|module|module named|invoke|because|argument|parameter|variable|of type):? $/i;
const afterSymbol = /^ (?:object|is (?:a )?required|is not defined|must)\b/;
const quotedReason = /\b(said|replied|responded|reason|declined|with error):? (["'])([^"']{1,300})\2/g;
const contextCharacters = 20;

const url = /\b[a-z]{2,12}:\/\/\S*/g;
const hostAndPort = /(?<![\w-])[a-z][\w-]*:\d{2,5}\b/g;
const date = /\b(?:Mon|Tue|Wed|Thu|Fri|Sat|Sun),? (?:\d{1,2} )?[A-Z][a-z]{2}\b|\bMay(?= \d)|(?<=\d )May\b/g;
const unit =
  /(?<=\d) (?:[nuµμm]?s|(?:milli)?sec(?:ond)?s?|min(?:ute)?s?|h|hours?|days?|bytes?|[kKMGTP]?i?B)\b/g;
const hexAddress = /(?<![\w:])(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4}\b/gi;
const sqliteColumn = /(?<=constraint failed: )[\w.]+/g;
/** Matches the `=(value)` in PostgreSQL's `Key (name)=(value)`. */
const keyValue = /=\([^()]*\)/g;

/**
 * Turns a quoted identifier into one word with a leading underscore, so that it is not later discarded as the name of a
 * person or company. A schema prefix is dropped, because it can differ by tenant.
 */
const symbolOf = (quote: string): string =>
  ` _${quote
    .replace(/^[\w-]+\./, '')
    .replaceAll(/\P{L}/gu, '')
    .toLowerCase()} `;

const memberOf = (key: string, value: string): string =>
  causeKey.test(key) ? `: ${value.replaceAll('\\"', '"')}, ` : mark;

/**
 * Replaces the values in an error message with a placeholder. `source` is the failing line of code, if known. Quoted
 * text that also appears in `source` is a constant, so it is kept.
 */
export const withoutValues = (message: string, source: string): string =>
  message
    // Spring puts a response's body between quotes without escaping it.
    .replaceAll(/["'](?=\{")|(?<=\})["']/g, '')
    .replaceAll(jsonMember, (...[, , key = '', double, single]: (string | undefined)[]) =>
      memberOf(key, double ?? single ?? ''),
    )
    .replaceAll(quotedReason, '$1: $3,')
    .replaceAll(sqliteColumn, symbolOf)
    .replaceAll(keyValue, mark)
    .replaceAll(assignment, (_all, key: string, value: string) =>
      memberOf(key, value.replaceAll(/^["']|["']$/g, '')),
    )
    .replaceAll(quoted, (quote: string, at: number, text: string) => {
      const inside = quote.slice(1, -1);
      const after = at + quote.length;
      const isSymbol =
        beforeSymbol.test(text.slice(Math.max(0, at - contextCharacters), at)) ||
        afterSymbol.test(text.slice(after, after + contextCharacters)) ||
        source.includes(`"${inside}"`) ||
        source.includes(`'${inside}'`);
      return isSymbol && !inside.includes('/') ? symbolOf(inside) : mark;
    })
    .replaceAll(url, mark)
    .replaceAll(date, mark)
    .replaceAll(unit, '')
    .replaceAll(hexAddress, mark)
    .replaceAll(hostAndPort, mark);
