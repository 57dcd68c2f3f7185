/** The URL of a webhook or a bot has its secret in the path. */

/** The characters of base64, in its plain form and in that for URLs. The digits of another escape start no run. */
const longRun = /(?<!%|%[\dA-Fa-f])(?:[\w+-]|%2[BFbf]){20,}/g;

/** A name such as `ProcessOrderWebhookV2` has words, and at most four other characters. Few random tokens do. */
const isName = (run: string): boolean => run.replaceAll(/[A-Z]?[a-z]{3,}|[_-]/g, '').length <= 4;

/** Numbers, UUIDs and hashes lack digits, or one case of letters. */
const isToken = (run: string): boolean =>
  /\d/.test(run) && /[a-z]/.test(run) && /[A-Z]/.test(run) && !isName(run);

/** The tokens in the path of a URL: runs of 20 or more characters with digits and both cases of letters, except names. */
export const tokensOfPath = (path: string): string[] => (path.match(longRun) ?? []).filter(isToken);

/** Replaces each token in the path of a URL with `mask`. */
export const maskPath = (path: string, mask: string): string =>
  path.replaceAll(longRun, (run) => (isToken(run) ? mask : run));

const origin = String.raw`(?:[Hh]ttps?|wss?|HTTPS?|WSS?):\\?/\\?/[^\s/\\?#"]*`;
/** Python's urllib3 writes `url: /path`, and many libraries write `POST /path`. */
const beforeRelativeUrl = String.raw`[Uu][Rr][ILil]\\?["']?[:=] ?\\?["']?|\b(?:GET|HEAD|POST|PUT|PATCH|DELETE) `;
/** PHP escapes slashes in JSON. Chinese and Japanese texts have no blank after a URL. */
const urlPath = new RegExp(
  String.raw`(${origin}|${beforeRelativeUrl})((?:\\?/[^\s/\\?#"'<>\x60\u3000-\u303f\uff00-\uffef]*)+)`,
  'g',
);

/** Replaces with `***` the tokens in the path of each HTTP URL of a text. The paths of files stay. */
export const maskPathTokens = (text: string): string =>
  text.replaceAll(urlPath, (_whole, start: string, path: string) => start + maskPath(path, '***'));
