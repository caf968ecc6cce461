// Finds the sections of the website that answer a question: the more of its words stand in one passage, the better.

import type { SearchOptions } from 'minisearch';
import MiniSearch from 'minisearch';
import {
  stopWords,
  extractKeywords,
  splitIntoWords,
  splitIdentifier,
  stemWord,
  listIndexTerms,
  tokenizeForSearch,
} from './search-words.ts';

/** A section of a page, as the website lists it in `search.json`. */
export interface SearchSection {
  /** Its page, with the anchor of the section. */
  readonly address: string;
  readonly page: string;
  /** Empty for the top of most pages. */
  readonly title: string;
  /** Each line is a passage: a paragraph, an item of a list, a row of a table, or the title of a fold. */
  readonly text: string;
}

export interface SectionSearchResult extends SearchSection {
  /** The passage that fits the question best. Undefined if the reader should begin at the heading. */
  readonly passage: string | undefined;
  /** Where that passage has the most words of the question, or else the start of the section. */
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
/** How much a word counts that is not in the passage itself, but elsewhere in its section. */
const nearbyWeight = 0.5;
/** With the usual `b` of 0.7, a passage of three words would beat one that explains them. */
const bm25 = { k: 1.2, b: 0.5, d: 0.5 };
/** In a lesson, a rule's name and citation are a passage. An excerpt skips the citation, and goes on with what the rule says. */
const ruleCitation = / · .*(§|Fig\. ).*\n/g;
/** No sentence begins after "Fig.", or with a citation in parentheses. */
const sentenceBreak = /(?<=[.?!])(?<!\bFig\.) (?!\([^)]*(?:§|Fig\. ))/;

const passagesOf = ({ text }: SearchSection) => text.split('\n').filter(Boolean);

const isAnswer = ({ address }: SearchSection) => address.startsWith('docs/questions');

/** The answers were written for questions, and lessons explain. Manuals and challenges use the same words for other matters. */
function weightOf(section: SearchSection): number {
  if (isAnswer(section)) return 1.2;
  return /^chapters\/|glossary|figure-2|myths/.test(section.address) ? 1 : 0.5;
}

/** Where a word of the question was found. */
interface Match {
  readonly name: string;
  readonly terms: readonly string[];
  readonly score: number;
  /** The number of the passage in its section. Undefined for the section's title and page. */
  readonly line: number | undefined;
}

function indexOf(documents: readonly Readonly<Record<string, string>>[], fields: string[]) {
  const index = new MiniSearch({
    fields,
    tokenize: tokenizeForSearch,
    processTerm: listIndexTerms,
  });
  index.addAll(documents);
  return index;
}

export function createSectionSearch(
  sections: readonly SearchSection[],
): (query: string) => SectionSearchResult[] {
  const passages = sections.map(passagesOf);
  // The top of a page has the title of the page.
  const headings = sections.map(({ title, page }, id) => ({
    id: `${id}`,
    ...(title ? { title, page } : { title: page }),
  }));
  const lines = passages.flatMap((all, id) =>
    all.map((text, line) => ({ id: `${id} ${line}`, text })),
  );
  const indexes = [indexOf(headings, ['title', 'page']), indexOf(lines, ['text'])];
  const titles = headings.map(({ title }) => extractKeywords(title));
  const gists = passages.map((all, id) =>
    all.map((text) => ` ${titles[id]?.join(' ')} | ${extractKeywords(text).join(' ')} `),
  );
  const lookUp = (terms: readonly string[], options: SearchOptions = {}) =>
    indexes.flatMap((index) =>
      index.search(terms.join(' '), {
        tokenize: (text) => text.split(' '),
        processTerm: (term) => term,
        boost: { title: titleWeight },
        bm25,
        combineWith: 'AND',
        ...options,
      }),
    );
  /** Words that only begin alike or are similar would hide better results, so they count if there is nothing else. */
  const matchesOf = (name: string) => {
    const parts = splitIdentifier(name);
    const whole = parts.join('');
    let found = lookUp([stemWord(whole)]);
    if (found.length === 0) found = lookUp(parts.map(stemWord));
    if (found.length === 0) found = lookUp([`=${whole}`], { prefix: true });
    return found.length > 0 ? found : lookUp([`=${whole}`], { fuzzy: 0.2 });
  };

  return (typed) => {
    const query = typed.slice(0, longestQuery);
    const all = [...new Set(splitIntoWords(query))];
    const telling = all.filter((name) => !stopWords.has(name.toLowerCase()));
    const hits = new Map<number | undefined, Match[]>();
    for (const name of telling.length > 0 ? telling : all) {
      for (const { id, terms, score } of matchesOf(name)) {
        const [section, line] = String(id).split(' ').map(Number);
        hits.set(section, [...(hits.get(section) ?? []), { name, terms, score, line }]);
      }
    }
    const gist = extractKeywords(query);
    const pairs = gist.slice(1).map((word, place) => ` ${gist[place]} ${word} `);
    return sections
      .flatMap((section, id) => {
        const matches = hits.get(id);
        if (!matches) return [];
        const ranks = (gists[id] ?? []).map((words, line) =>
          rankOf(line, matches, pairs.filter((pair) => words.includes(pair)).length),
        );
        const best = Math.max(...ranks);
        const fit = 1 + sameTitleBonus * likeness(gist, titles[id] ?? []);
        const line = isReadFromStart(section, matches) ? undefined : ranks.indexOf(best);
        return { section, id, line, matches, rank: best * fit * weightOf(section) };
      })
      .sort((one, other) => other.rank - one.rank)
      .slice(0, mostResults)
      .map(({ section, id, line, matches }) => {
        const passage = line === undefined ? undefined : passages[id]?.[line];
        const terms = matches.flatMap((match) => match.terms);
        const text = textToShow(section, line, terms);
        const excerpt = text.length > excerptLength ? `${text.slice(0, excerptLength)}…` : text;
        return { ...section, passage, excerpt };
      });
  };
}

/** True for an answer, for the top of a page, and for a section whose heading has every word that was found. */
function isReadFromStart(section: SearchSection, matches: readonly Match[]): boolean {
  const inHeading = matches.filter(({ line }) => line === undefined).map(({ name }) => name);
  const isTop = !section.address.includes('#');
  return isAnswer(section) || isTop || matches.every(({ name }) => inHeading.includes(name));
}

/** How well one passage of a section fits. `neighbors` counts the pairs of words that stand together in it, as in the question. */
function rankOf(line: number, matches: readonly Match[], neighbors: number): number {
  let score = 0;
  // Such a pair counts as half a word more.
  let words = neighbors / 2;
  for (const name of new Set(matches.map((match) => match.name))) {
    const all = matches.filter((match) => match.name === name);
    const own = all.filter((match) => (match.line ?? line) === line);
    words += own.length > 0 ? 1 : nearbyWeight;
    score +=
      own.reduce((sum, match) => sum + match.score, 0) ||
      nearbyWeight * Math.max(...all.map((match) => match.score));
  }
  return score * words ** 2.5;
}

/** How much two lists of words have in common, from 0 to 1. */
function likeness(some: readonly string[], others: readonly string[]): number {
  const shared = new Set(some.filter((word) => others.includes(word))).size;
  return shared && shared ** 2 / (new Set(some).size * new Set(others).size);
}

/** What the excerpt is cut from. A line of references, which dots separate, says less than the start of its section. */
function textToShow(
  section: SearchSection,
  line: number | undefined,
  terms: readonly string[],
): string {
  const textFrom = (first: number) =>
    passagesOf(section).slice(first).join('\n').replace(ruleCitation, ': ');
  if (line === undefined) return textFrom(0);
  const [passage = ''] = textFrom(line).split('\n');
  return passage.includes(' · ') ? textFrom(0) : fromBestSentence(passage, section.title, terms);
}

/** The text from the sentence with the most of those terms that the title does not show. */
function fromBestSentence(text: string, title: string, terms: readonly string[]): string {
  const among = (some: readonly string[], words: string) => {
    const there = tokenizeForSearch(words).flatMap(listIndexTerms);
    return some.filter((term) => there.includes(term));
  };
  const shown = among(terms, title);
  const wanted = terms.filter((term) => !shown.includes(term));
  const sentences = text.split(sentenceBreak);
  const counts = sentences.map((each) => among(wanted, each.slice(0, excerptLength)).length);
  return sentences.slice(counts.indexOf(Math.max(...counts))).join(' ');
}
