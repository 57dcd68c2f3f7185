/** The URL of a webhook or a bot has its secret in the path. */
import { isReadable } from './readable-runs.js';

/** The characters of base64, in its plain form and in that for URLs. The digits of another escape start no run. */
const longRun = /(?<!%|%[\dA-Fa-f])(?:[\w+-]|%2[BFbf]){20,}/g;

/** A name such as `ProcessOrderWebhookV2` has words, and at most four other characters. Few random tokens do. */
const isName = (run: string): boolean => run.replaceAll(/[A-Z]?[a-z]{3,}|[_-]/g, '').length <= 4;

/**
 * A run with digits and both cases of letters, except a name. Stored push URLs are masked by this rule and compared in
 * that form, so the rule must not change.
 */
const isClearToken = (run: string): boolean =>
  /\d/.test(run) && /[a-z]/.test(run) && /[A-Z]/.test(run) && !isName(run);

const isToken = (run: string): boolean => isClearToken(run) || !isReadable(run);

/** What may be a token in the path of a URL: each run of 20 or more characters, except numbers, UUIDs and words. */
export const tokensOfPath = (path: string): string[] => (path.match(longRun) ?? []).filter(isToken);

/** Replaces each token in the path of a URL with `mask`. */
export const maskPath = (path: string, mask: string): string =>
  path.replaceAll(longRun, (run) => (isToken(run) ? mask : run));

/** Like {@link maskPath}, but keeps what may as well be a hash or an id. */
export const maskClearTokens = (path: string, mask: string): string =>
  path.replaceAll(longRun, (run) => (isClearToken(run) ? mask : run));

const origin = String.raw`(?:[Hh]ttps?|wss?|HTTPS?|WSS?):\\?/\\?/[^\s/\\?#"]*`;
/** Python's urllib3 writes `url: /path`, and many libraries write `POST /path`. */
const beforeRelativeUrl = String.raw`[Uu][Rr][ILil]\\?["']?[:=] ?\\?["']?|\b(?:GET|HEAD|POST|PUT|PATCH|DELETE) `;
/** PHP escapes slashes in JSON. Chinese and Japanese texts have no blank after a URL. */
const urlPath = new RegExp(
  String.raw`(${origin}|${beforeRelativeUrl})((?:\\?/[^\s/\\?#"'<>\x60\u3000-\u303f\uff00-\uffef]*)+)`,
  'g',
);

const runWithExtension = new RegExp(String.raw`(${longRun.source})(?:\.\w{1,8}(?![\w+%-]))*`, 'g');

/**
 * Behind a mask in a relative URL, `.pdf` would count as a word of the message. Stored error groups have that word only
 * behind a clear token, so any other token takes its extension with it.
 */
const maskRelativePath = (path: string): string =>
  path.replaceAll(runWithExtension, (whole, run: string) => {
    if (isClearToken(run)) return whole.replace(run, '***');
    return isReadable(run) ? whole : '***';
  });

/** Replaces with `***` the tokens in the path of each HTTP URL of a text. The paths of files stay. */
export const maskPathTokens = (text: string): string =>
  text.replaceAll(
    urlPath,
    (_whole, start: string, path: string) =>
      start + (start.includes('/') ? maskPath(path, '***') : maskRelativePath(path)),
  );
