import MiniSearch from 'minisearch';
import { processTerm, synonymsOf, tokenize } from './words.mjs';

/** @typedef {import('minisearch').SearchResult} Hit */

const boost = { title: 1.5, titles: 0.7, description: 3, keywords: 3, text: 1.5 };
export const fields = Object.keys(boost);
/** A low `b` keeps long sections, such as the tables of the reference, within reach. */
const bm25 = { k: 1.2, b: 0.5, d: 0.5 };
const synonymWeight = 0.8;
/** How much the second-best section of a page adds to the best one. */
const supportWeight = 0.3;

/** These pages are for contributors, and mention nearly every subject in passing. */
const projectPages =
  /^\/(ARCHITECTURE|CHANGELOG|CONTRIBUTING|docs\/(contributing|writing)|(bench|prove|site|tools)\/)/;
/** These pages name nearly every subject too, but a question is better answered by a guide. */
const generatedPages = /^\/docs\/reference\/(commands|routes\/|library-apis\/)/;
const weightOf = (/** @type {string} */ address) =>
  projectPages.test(address) || generatedPages.test(address) ? 0.5 : 1;

/**
 * The terms to look for. A name that the manual lacks, such as `maximum_retries`, is replaced by its parts.
 *
 * @param {MiniSearch} index
 * @param {string} word
 */
function termsOf(index, word) {
  const isKnown = (/** @type {string} */ term) =>
    synonymsOf(term).length > 0 || index.search(term).length > 0;
  const [whole, ...parts] = processTerm(word);
  if (whole === undefined) return [];
  if (isKnown(whole) || index.search(whole, { prefix: true }).length > 0) return [whole];
  if (parts.length > 0) return parts;
  // A fuzzy search counts two swapped letters as two errors.
  const swaps = Array.from(
    word.slice(1),
    (letter, at) => word.slice(0, at) + letter + word.charAt(at) + word.slice(at + 2),
  );
  return [swaps.flatMap((swap) => processTerm(swap).slice(0, 1)).find(isKnown) ?? whole];
}

/**
 * The best match in each section for a term or one of its synonyms.
 *
 * @param {MiniSearch} index
 * @param {string} term
 * @param {boolean} isLast the reader may still be typing this word
 */
function findTerm(index, term, isLast) {
  const synonyms = synonymsOf(term);
  // A word that the manual avoids is rare in it, which would give its few matches too much weight.
  const weight = synonyms.length > 0 ? 0.6 : 1;
  const hits = [
    ...index.search(term, { prefix: isLast && term.length > 2, boostTerm: () => weight }),
    ...synonyms.flatMap((synonym) => index.search(synonym, { boostTerm: () => synonymWeight })),
  ];
  if (hits.length === 0) return index.search(term, { prefix: true, fuzzy: 0.2 });
  return [...new Map(hits.sort((a, b) => a.score - b.score).map((hit) => [String(hit.id), hit])).values()];
}

/**
 * Puts the best section of each of the best pages first, so that one long page cannot fill the top of the list.
 *
 * @param {Hit[]} hits the best first
 */
function spreadOverPages(hits) {
  /** @type {Map<string, { best: Hit, support: number }>} */
  const pages = new Map();
  for (const hit of hits) {
    const address = String(hit.id).replace(/#.*/, '');
    const page = pages.get(address);
    if (page) page.support ||= hit.score * supportWeight;
    else pages.set(address, { best: hit, support: 0 });
  }
  const ranked = [...pages.values()].sort((a, b) => b.best.score + b.support - a.best.score - a.support);
  return [...new Set([...ranked.slice(0, 5).map(({ best }) => best), ...hits])];
}

/** @param {MiniSearch} index @param {string} question */
function search(index, question) {
  // A job is nearly always a task, and not one of the server's background jobs.
  const words = tokenize(question.replaceAll(/(?<!background )\bjobs?\b/gi, 'task'));
  const terms = [...new Set(words.flatMap((word) => termsOf(index, word)))];
  /** @type {Map<unknown, Hit>} */
  const sections = new Map();
  for (const term of terms)
    for (const hit of findTerm(index, term, term === terms.at(-1) && /\w$/.test(question))) {
      const earlier = sections.get(hit.id);
      sections.set(hit.id, {
        ...hit,
        score: hit.score + (earlier?.score ?? 0),
        match: { ...hit.match, ...earlier?.match },
        queryTerms: [term, ...(earlier?.queryTerms ?? [])],
      });
    }
  for (const hit of sections.values())
    hit.score *= Math.sqrt(hit.queryTerms.length) * weightOf(String(hit.id));
  return spreadOverPages([...sections.values()].sort((a, b) => b.score - a.score));
}

/** The part of MiniSearch that the search box of VitePress calls. */
export default {
  /** @param {string} json */
  loadJSON(json) {
    const index = MiniSearch.loadJSON(json, { fields, tokenize, searchOptions: { boost, bm25 } });
    return { search: (/** @type {string} */ question) => search(index, question) };
  },
};
