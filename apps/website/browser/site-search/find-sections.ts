// Finds the sections of the website that answer a query. A section consists of passages, such as
// paragraphs, and it ranks higher the more of the query's words appear together in one passage.
// MiniSearch looks up and scores each word on its own, and this file combines those scores.
//
// A text's "keywords" are the stems of its meaningful words, in order (see search-words.ts).

import type { SearchOptions, SearchResult } from 'minisearch';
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
  /** The path of its page, with the anchor of the section. The top of a page has no anchor. */
  readonly address: string;
  /** The title of its page. */
  readonly page: string;
  /** The section's heading. It is empty for the top of most pages. */
  readonly title: string;
  /** Each line is a passage: a paragraph, a list item, a table row, or a `<summary>`. */
  readonly text: string;
}

export interface SectionSearchResult extends SearchSection {
  /** The passage that fits the query best, or undefined if reading should begin at the heading. */
  readonly passage: string | undefined;
  /** A preview, from the best sentence of that passage, or else from the start of the section. */
  readonly excerpt: string;
}

const maxResults = 8;
/** Nobody types more, and a pasted page would keep the browser busy. */
const maxQueryLength = 200;
const excerptLength = 90;

/** A word in a title says more about a section than a word in its text. */
const titleWeight = 1.5;
/** A section whose title has exactly the query's keywords counts 1 + this many times. */
const sameTitleBonus = 2;
/** The weight of a word that is not in the passage itself, but elsewhere in its section. */
const nearbyWeight = 0.5;
/** Two words that are adjacent both in the query and in a passage count as half a word more. */
const adjacentPairWeight = 0.5;
/** A passage's score is multiplied by the number of query words that it has, to this power. */
const wordCountExponent = 2.5;
/**
 * The parameters of MiniSearch's scoring formula. `b` is how much it favors short texts: with the
 * default of 0.7, a passage of three words would beat one that explains them.
 */
const bm25 = { k: 1.2, b: 0.5, d: 0.5 };

/**
 * In a lesson, a rule's name and citation form a passage, such as "<name> · §5.2". This matches
 * the citation and the line break, so that an excerpt can go on with what the rule says.
 */
const ruleCitation = / · .*(§|Fig\. ).*\n/g;
/** The space between two sentences, but not after "Fig." or before a citation such as "(§5.2)". */
const sentenceBreak = /(?<=[.?!])(?<!\bFig\.) (?!\([^)]*(?:§|Fig\. ))/;

/** An occurrence of one of the query's words in a section. */
interface Match {
  readonly queryWord: string;
  /** The terms of the index that the word has matched. */
  readonly terms: readonly string[];
  readonly score: number;
  /** The passage's position in its section. It is undefined for a match in a title. */
  readonly line: number | undefined;
}

/** A section, with the keywords that ranking needs. */
interface PreparedSection {
  readonly section: SearchSection;
  readonly titleKeywords: readonly string[];
  /**
   * For each passage, the keywords of the title and the passage, as in " vot | candid ask ". Each
   * has a space on both sides, so that adjacent keywords can be found as a substring.
   */
  readonly keywordLines: readonly string[];
}

interface RankedSection {
  readonly section: SearchSection;
  readonly matches: readonly Match[];
  readonly rank: number;
  /** The position of the best passage, or undefined if reading should begin at the heading. */
  readonly line: number | undefined;
}

/** Indexes the sections, and returns a function that lists the best results for a query. */
export function createSectionSearch(
  sections: readonly SearchSection[],
): (query: string) => SectionSearchResult[] {
  const indexes = buildIndexes(sections);
  const preparedSections = sections.map(prepareSection);
  const titleStems = sections.map((section) => joinStems(titlesOf(section).title));

  return (input) => {
    const query = addSpacedSpellings(input.slice(0, maxQueryLength), titleStems);
    const matchesBySection = findMatches(indexes, query);
    const queryKeywords = extractKeywords(query);

    const ranked: RankedSection[] = [];
    for (const [position, prepared] of preparedSections.entries()) {
      const matches = matchesBySection.get(position);
      if (matches) ranked.push(rankSection(prepared, matches, queryKeywords));
    }

    ranked.sort((first, second) => second.rank - first.rank);
    return ranked.slice(0, maxResults).map(buildResult);
  };
}

/** "Split votes" gives " split vot ". The outer spaces let a substring match whole words. */
function joinStems(text: string): string {
  const stems = splitIntoWords(text).map((word) => stemWord(word.toLowerCase()));
  return ` ${stems.join(' ')} `;
}

/**
 * Words with hyphens are looked up as one name. If a title has the same words with spaces, they are
 * added: "split-vote" names a run, but should also find the section "Split votes".
 */
function addSpacedSpellings(query: string, titleStems: readonly string[]): string {
  return query.replace(/\p{L}+(-\p{L}+)+/gu, (name) => {
    const spaced = name.replaceAll('-', ' ');
    const stems = joinStems(spaced);
    return titleStems.some((title) => title.includes(stems)) ? `${name} ${spaced}` : name;
  });
}

const isInTitle = (match: Match) => match.line === undefined;

const passagesOf = ({ text }: SearchSection) => text.split('\n').filter(Boolean);

/** The top of a page goes by the title of the page, unless it has a title of its own. */
const titlesOf = ({ title, page }: SearchSection) => (title ? { title, page } : { title: page });

/** True for a section of the page with questions and answers. */
const isAnswer = ({ address }: SearchSection) => address.startsWith('docs/questions');

/** Builds an index of titles and one of passages. The id "7" is section 7, and "7 2" its line 2. */
function buildIndexes(sections: readonly SearchSection[]): MiniSearch[] {
  const titles = sections.map((section, position) => ({ id: `${position}`, ...titlesOf(section) }));
  const passages = sections.flatMap((section, position) =>
    passagesOf(section).map((text, line) => ({ id: `${position} ${line}`, text })),
  );
  return [buildIndex(titles, ['title', 'page']), buildIndex(passages, ['text'])];
}

function buildIndex(documents: readonly object[], fields: string[]): MiniSearch {
  const index = new MiniSearch({
    fields,
    tokenize: tokenizeForSearch,
    processTerm: listIndexTerms,
  });
  index.addAll(documents);
  return index;
}

function prepareSection(section: SearchSection): PreparedSection {
  const titleKeywords = extractKeywords(titlesOf(section).title);
  const keywordLines = passagesOf(section).map(
    (text) => ` ${titleKeywords.join(' ')} | ${extractKeywords(text).join(' ')} `,
  );
  return { section, titleKeywords, keywordLines };
}

/** Looks up each word of the query, and groups the matches by the position of their section. */
function findMatches(indexes: readonly MiniSearch[], query: string) {
  const allWords = [...new Set(splitIntoWords(query))];
  const meaningfulWords = allWords.filter((word) => !stopWords.has(word.toLowerCase()));
  const queryWords = meaningfulWords.length > 0 ? meaningfulWords : allWords;

  const matchesBySection = new Map<number | undefined, Match[]>();
  for (const queryWord of queryWords) {
    for (const { id, terms, score } of lookUpWord(indexes, queryWord)) {
      const [position, line] = String(id).split(' ').map(Number);
      const earlierMatches = matchesBySection.get(position) ?? [];
      matchesBySection.set(position, [...earlierMatches, { queryWord, terms, score, line }]);
    }
  }
  return matchesBySection;
}

/** Loose matches would hide better results, so each kind counts only if no stricter kind exists. */
function lookUpWord(indexes: readonly MiniSearch[], word: string): SearchResult[] {
  const parts = splitIdentifier(word);
  const joined = parts.join('');

  const withSameStem = lookUpTerms(indexes, [stemWord(joined)]);
  if (withSameStem.length > 0) return withSameStem;

  const withAllParts = lookUpTerms(indexes, parts.map(stemWord));
  if (withAllParts.length > 0) return withAllParts;

  // The index also has each word as it was written, marked with `=`.
  const unstemmed = [`=${joined}`];
  const withSamePrefix = lookUpTerms(indexes, unstemmed, { prefix: true });
  if (withSamePrefix.length > 0) return withSamePrefix;

  return lookUpTerms(indexes, unstemmed, { fuzzy: 0.2 });
}

/** Finds the titles and passages that have all of the terms, which are not stemmed again. */
function lookUpTerms(
  indexes: readonly MiniSearch[],
  terms: readonly string[],
  options: SearchOptions = {},
): SearchResult[] {
  return indexes.flatMap((index) =>
    index.search(terms.join(' '), {
      tokenize: (text) => text.split(' '),
      processTerm: (term) => term,
      boost: { title: titleWeight },
      bm25,
      combineWith: 'AND',
      ...options,
    }),
  );
}

/** A section ranks as its best passage does, adjusted for its title and its kind of page. */
function rankSection(
  { section, titleKeywords, keywordLines }: PreparedSection,
  matches: readonly Match[],
  queryKeywords: readonly string[],
): RankedSection {
  // The keywords a, b, and c give the pairs " a b " and " b c ".
  const queryPairs = queryKeywords
    .slice(0, -1)
    .map((word, position) => ` ${word} ${queryKeywords[position + 1]} `);
  const passageRanks = keywordLines.map((keywordLine, line) => {
    const adjacentPairCount = queryPairs.filter((pair) => keywordLine.includes(pair)).length;
    return rankPassage(line, matches, adjacentPairCount);
  });
  const bestRank = Math.max(...passageRanks);

  const titleFactor = 1 + sameTitleBonus * computeOverlap(queryKeywords, titleKeywords);
  const rank = bestRank * titleFactor * pageWeightOf(section);
  const line = isReadFromStart(section, matches) ? undefined : passageRanks.indexOf(bestRank);
  return { section, matches, rank, line };
}

/** `matches` are those of the whole section. A match in a title counts for each of its passages. */
function rankPassage(line: number, matches: readonly Match[], adjacentPairCount: number): number {
  let score = 0;
  let wordCount = adjacentPairCount * adjacentPairWeight;

  for (const queryWord of new Set(matches.map((match) => match.queryWord))) {
    const inSection = matches.filter((match) => match.queryWord === queryWord);
    const inPassage = inSection.filter((match) => isInTitle(match) || match.line === line);

    if (inPassage.length > 0) {
      wordCount += 1;
      score += inPassage.reduce((sum, match) => sum + match.score, 0);
    } else {
      wordCount += nearbyWeight;
      score += nearbyWeight * Math.max(...inSection.map((match) => match.score));
    }
  }
  return score * wordCount ** wordCountExponent;
}

/** Multiplies the shared fractions of both lists: [a, b] and [a, b, c] give 2/2 × 2/3. */
function computeOverlap(first: readonly string[], second: readonly string[]): number {
  const sharedCount = new Set(first.filter((word) => second.includes(word))).size;
  if (sharedCount === 0) return 0;
  return sharedCount ** 2 / (new Set(first).size * new Set(second).size);
}

/**
 * The answers were written for readers' questions, and the lessons explain Raft. The manual and the
 * challenges use the same words for other matters.
 */
function pageWeightOf(section: SearchSection): number {
  if (isAnswer(section)) return 1.2;
  const explainsRaft = /^chapters\/|glossary|figure-2|myths/.test(section.address);
  return explainsRaft ? 1 : 0.5;
}

/** True if the result should lead to the section's heading, not to one of its passages. */
function isReadFromStart(section: SearchSection, matches: readonly Match[]): boolean {
  const isTopOfPage = !section.address.includes('#');
  if (isAnswer(section) || isTopOfPage) return true;

  // If the titles have every word that matched, no passage fits better than the heading.
  const wordsInTitles = matches.filter(isInTitle).map(({ queryWord }) => queryWord);
  return matches.every(({ queryWord }) => wordsInTitles.includes(queryWord));
}

function buildResult(ranked: RankedSection): SectionSearchResult {
  const { section, line } = ranked;
  const passage = line === undefined ? undefined : passagesOf(section)[line];
  const text = chooseExcerptText(ranked);
  const excerpt = text.length > excerptLength ? `${text.slice(0, excerptLength)}…` : text;
  return { ...section, passage, excerpt };
}

function chooseExcerptText({ section, line, matches }: RankedSection): string {
  const textFromLine = (firstLine: number) =>
    passagesOf(section).slice(firstLine).join('\n').replace(ruleCitation, ': ');
  if (line === undefined) return textFromLine(0);

  // A list of references, which dots separate, says less than the start of its section.
  const [passage = ''] = textFromLine(line).split('\n');
  if (passage.includes(' · ')) return textFromLine(0);

  // The result shows the title anyway, so the excerpt should show the other terms.
  const terms = matches.flatMap((match) => match.terms);
  const termsInTitle = selectTermsIn(section.title, terms);
  const otherTerms = terms.filter((term) => !termsInTitle.includes(term));
  return skipToBestSentence(passage, otherTerms);
}

/** The best sentence is the first one with the most terms in the part that an excerpt can show. */
function skipToBestSentence(passage: string, terms: readonly string[]): string {
  const sentences = passage.split(sentenceBreak);
  const termCounts = sentences.map(
    (sentence) => selectTermsIn(sentence.slice(0, excerptLength), terms).length,
  );
  const best = termCounts.indexOf(Math.max(...termCounts));
  return sentences.slice(best).join(' ');
}

function selectTermsIn(text: string, terms: readonly string[]): string[] {
  const termsOfText = tokenizeForSearch(text).flatMap(listIndexTerms);
  return terms.filter((term) => termsOfText.includes(term));
}
