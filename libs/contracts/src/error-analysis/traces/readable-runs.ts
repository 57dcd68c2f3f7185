/** Tells numbers, UUIDs and words from random characters, without a dictionary. */

const uuid = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
const separator = /[_+-]|%2[BF]/i;
/** A number, a time such as `20270110T1200Z`, or an abbreviation such as `s3`. */
const plainPart = /^(?:\d+(?:T\d+)?Z?|.{0,3})$/;
const hexadecimal = /^[\da-f]{16,}$/i;
const piece = /\d+|[A-Z]?[a-z]+|[A-Z]+(?![a-z])/g;
const shortWord = /^(?:an|as|at|by|id|if|in|is|of|on|or|to|up)$/i;

/** The pairs of consonants that are common in words. */
const usualPairs: ReadonlySet<string> = new Set(
  `bb bj bl br bs bt cc ch ck cl cr cs ct cz db dd df dg dl dm dr ds ff fl fr fs ft gg gh gl gm gn gr gs gt hl hm hn hr
  ht js kl kn ks kt lb lc ld lf lg lk ll lm lp ls lt lv mb ml mm mn mp ms nc nd nf ng nk nl nm nn np ns nt nv nz pd pf
  ph pl pp pr ps pt rb rc rd rf rg rk rl rm rn rp rs rt rv rw rz sc sf sh sk sl sm sn sp ss st sw sz tc tf th tl tm tp
  tr ts tt tw tz wh wl wn wr ws xc xp xt`.split(/\s+/),
);

/** `ProcessOrderWebhookV2Handler` has three oddities. Twenty random characters nearly always have more. */
const maxOddities = 3;

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0);

/** Counts the pairs of letters that are hard to pronounce. */
const oddPairsOf = (word: string): number =>
  Array.from(word.toLowerCase().matchAll(/(?=([^aeiouy]{2}|q[^u]))/g)).filter(
    ([, pair = '']) => !usualPairs.has(pair),
  ).length;

/** Counts what words seldom have: digits, single letters, odd pairs, and capitals or consonants among other pieces. */
const odditiesOf = (part: string): number => {
  if (plainPart.test(part)) return 0;
  if (hexadecimal.test(part)) return Number.POSITIVE_INFINITY;
  return sumOf(
    (part.match(piece) ?? []).map((text) => {
      if (shortWord.test(text)) return 0;
      if (text.length <= 2 || /\d/.test(text)) return 1;
      return oddPairsOf(text) + (text === part || /[aeiouy]/.test(text) ? 0 : 1);
    }),
  );
};

/** Whether a run of letters, digits and separators consists of numbers, UUIDs and words. */
export const isReadable = (run: string): boolean => {
  const parts = run.replaceAll(uuid, '-').split(separator);
  return sumOf(parts.map(odditiesOf)) <= maxOddities;
};
