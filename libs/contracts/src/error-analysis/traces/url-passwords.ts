/** Many clients and drivers put their whole URL into the message of an error. */

/**
 * Matches from `://` to the last `@` before a slash or a blank, because a password may contain `@`. No match can
 * reach into the next URL, so the time is linear. PHP escapes slashes in JSON.
 */
const credentials = /(:\\?\/\\?\/[^\s/:"'?[]*:)([^\s/]+@)/g;
/** A query, or the end of a quoted URL. An `@` behind it belongs to something else, such as a mail address. */
const endOfHost = /\?[\w.-]{1,40}=|\\?["'][,:)\]}]/;
/** What only looks like a user and a password: a Windows drive, and a port before a setting or an escaped line break. */
const lookalike = /^:\/\/(?:[^:]*:\d{1,5}(?:[;,][a-z][\w.-]{0,40}=|\\[nr])|[A-Z]:\\)/i;
/**
 * A port before a character that cannot stand there in a URL. Chinese and Japanese texts have no blank after a URL.
 * Only HTTP counts, because people put such characters into the passwords of databases.
 */
const endedHttpUrl = /https?:\/\/[^:]+:\d{2,5}[|>\]\u3000-\uffef]/i;

/** Replaces the password of each `scheme://user:password@host` with `***`. */
export const maskUrlPasswords = (text: string): string =>
  text.replaceAll(credentials, (whole, start: string, rest: string, at: number) => {
    // An image has the form `docker://name:tag@sha256:digest`.
    if (lookalike.test(whole) || text.startsWith('sha256:', at + whole.length)) return whole;
    if (endedHttpUrl.test(text.slice(Math.max(0, at - 'https'.length), at + whole.length))) return whole;
    const port = /^\d{1,5}/.exec(rest)?.[0];
    if (port !== undefined && rest.search(endOfHost) === port.length) return whole;
    const firstAt = rest.indexOf('@');
    const hostLength = rest.slice(firstAt).search(endOfHost);
    return `${start}***${rest.slice(rest.lastIndexOf('@', hostLength < 0 ? Infinity : firstAt + hostLength))}`;
  });
