// Finds the sections of the website that answer a question: the more of its words a section has, the better.

import type { SearchOptions, SearchResult } from 'minisearch';
import MiniSearch from 'minisearch';
import { fillers, gistOf, namesIn, partsOf, stemOf, termsOf, wordsIn } from './search-words.ts';

/** A section of a page, as the website lists it in `search.json`. */
export interface Section {
  /** Its page, with the anchor of the section. */
  readonly address: string;
  readonly page: string;
  /** Empty for the top of most pages. */
  readonly title: string;
  readonly text: string;
}

export interface Found extends Section {
  /** Where its text has the most words of the question, or the start of an answer. */
  readonly excerpt: string;
}

const mostResults = 8;
/** Nobody types more, and a pasted page would keep the browser busy. */
const longestQuery = 200;
const excerptLength = 90;
/** A word in a title says more about a section than one in its text. */
const titleWeight = 1.5;
/** How many times more a section counts on top if its title has just the words of the question. */
const sameTitleBonus = 2;

/** The answers were written for questions, and lessons explain. Manuals and challenges use the same words for other matters. */
function weightOf({ address }: Section): number {
  if (address.startsWith('docs/questions')) return 1.5;
  return /^chapters\/|glossary|figure-2|myths/.test(address) ? 1 : 0.5;
}

export function searchIn(sections: readonly Section[]): (query: string) => Found[] {
  const index = new MiniSearch<Section & { readonly id: number }>({
    fields: ['title', 'page', 'text'],
    tokenize: wordsIn,
    processTerm: termsOf,
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  const gists = sections.map(({ title, text }) => ` ${gistOf(`${title} ${text}`).join(' ')} `);
  const titles = sections.map(({ title }) => gistOf(title));
  const lookUp = (terms: readonly string[], options: SearchOptions = {}) =>
    index.search(terms.join(' '), {
      tokenize: (text) => text.split(' '),
      processTerm: (term) => term,
      boost: { title: titleWeight },
      combineWith: 'AND',
      ...options,
    });
  /** Words that only begin alike or are similar would hide better results, so they count if there is nothing else. */
  const matchesOf = (name: string) => {
    const parts = partsOf(name);
    const whole = parts.join('');
    let found = lookUp([stemOf(whole)]);
    if (found.length === 0) found = lookUp(parts.map(stemOf));
    if (found.length === 0) found = lookUp([`=${whole}`], { prefix: true });
    return found.length > 0 ? found : lookUp([`=${whole}`], { fuzzy: 0.2 });
  };

  return (typed) => {
    const query = typed.slice(0, longestQuery);
    const all = [...new Set(namesIn(query))];
    const telling = all.filter((name) => !fillers.has(name.toLowerCase()));
    const hits = new Map<unknown, SearchResult[]>();
    for (const match of (telling.length > 0 ? telling : all).flatMap(matchesOf))
      hits.set(match.id, [...(hits.get(match.id) ?? []), match]);
    const gist = gistOf(query);
    const pairs = gist.slice(1).map((word, place) => ` ${gist[place]} ${word} `);
    return sections
      .flatMap((section, id) => {
        const matches = hits.get(id);
        if (!matches) return [];
        const score = matches.reduce((sum, each) => sum + each.score, 0);
        const neighbors = pairs.filter((pair) => gists[id]?.includes(pair)).length;
        // Two words that stand together, as in the question, count as half a word more.
        const words = matches.length + neighbors / 2;
        const fit = 1 + sameTitleBonus * likeness(gist, titles[id] ?? []);
        return { section, matches, rank: score * words ** 1.5 * fit * weightOf(section) };
      })
      .sort((one, other) => other.rank - one.rank)
      .slice(0, mostResults)
      .map(({ section, matches }) => ({
        ...section,
        excerpt: excerptOf(
          section,
          matches.flatMap(({ terms }) => terms),
        ),
      }));
  };
}

/** How much two lists of words have in common, from 0 to 1. */
function likeness(some: readonly string[], others: readonly string[]): number {
  const shared = new Set(some.filter((word) => others.includes(word))).size;
  return shared && shared ** 2 / (new Set(some).size * new Set(others).size);
}

/** The text from the sentence with the most of those terms that the title does not show. */
function excerptOf({ title, text }: Section, terms: readonly string[]): string {
  const among = (some: readonly string[], words: string) => {
    const there = wordsIn(words).flatMap(termsOf);
    return some.filter((term) => there.includes(term));
  };
  const shown = among(terms, title);
  const wanted = terms.filter((term) => !shown.includes(term));
  const sentences = text.split(/(?<=[.?!]) /);
  const counts = sentences.map((each) => among(wanted, each.slice(0, excerptLength)).length);
  // Below a question, the first sentence is the answer.
  const start = title.endsWith('?') ? 0 : counts.indexOf(Math.max(...counts));
  const rest = sentences.slice(start).join(' ');
  return rest.length > excerptLength ? `${rest.slice(0, excerptLength)}…` : rest;
}
