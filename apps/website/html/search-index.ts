// Cuts a Markdown page into entries for the website's search. There is an entry for the top of the
// page, and one for the section below each heading. Each line of an entry's text is a "passage": a
// paragraph, a list item, a table row, or a `<summary>`. Code blocks are left out.

import type { SearchSection } from '../browser/site-search/find-sections.ts';
import type { MarkdownToken } from './markdown.ts';
import { extractPlainText, extractPageTitle } from './markdown.ts';

/** What the paper, the dissertation, and textbooks call the subjects of our chapters. */
const topicsOfChapters: Readonly<Record<string, string>> = {
  '01-roles': 'Consensus, server states',
  '03-voting': 'Leader election',
  '04-replication': 'Log replication',
  '05-conflict-backoff': 'Log inconsistencies, log repair',
  '06-partitions': 'Network partitions',
  '06-partitions/why-raft-is-safe': 'Safety proof',
  '08-persistence': 'Persistent and volatile state, crash recovery',
  '09-clients': 'Client interaction, read-only queries',
  '10-snapshots': 'Log compaction',
  '11-membership': 'Cluster membership changes, reconfiguration, adding and removing servers',
  '14-operations': 'Operations, disaster recovery, disk failure, quorum loss',
};

/** `address` is the page's path on the website. */
export function buildPageSearchEntries(
  tokens: readonly MarkdownToken[],
  address: string,
): SearchSection[] {
  const entries = splitIntoSections(tokens, address);

  // The top of a lesson has no text of its own, so it borrows that of the first section.
  const [top, firstSection] = entries;
  if (top?.text === '') top.text = firstSection?.text ?? '';

  const searchedEntries = isOnlyTopSearched(address) ? entries.slice(0, 1) : entries;
  return searchedEntries.filter(({ text }) => text !== '');
}

function isOnlyTopSearched(address: string): boolean {
  // A page about a myth states it at the top, and then narrates a run in the same words as any run.
  const isAboutOneMyth = /^traces\/myths\/(?!index)/.test(address);
  if (isAboutOneMyth) return true;
  // The tables on this page name hundreds of rules and checks, and would crowd out the pages that
  // explain them.
  return address === 'docs/zoo.html';
}

function splitIntoSections(tokens: readonly MarkdownToken[], address: string) {
  const page = extractPageTitle(tokens);
  const uniqueSummaries = listUniqueSummaries(tokens);
  // The top of a chapter's page takes its topics as a title, so that they can be searched for.
  let entry = { address, page, title: findChapterTopics(address) ?? '', text: '' };
  const entries = [entry];

  // In markdown-it's tokens, the text of a heading or a cell comes right after its opening token.
  for (const [position, token] of tokens.entries()) {
    const previous = tokens[position - 1];
    const inlineTokens = token.children ?? [];
    const text = extractPlainText(inlineTokens);

    if (previous?.type === 'heading_open') {
      // The page's title belongs to the entry for the top.
      if (previous.tag === 'h1') continue;
      entry = { address: `${address}#${previous.attrGet('id')}`, page, title: text, text: '' };
      entries.push(entry);
    } else if (previous?.type === 'td_open' || previous?.type === 'th_open') {
      // The cells of a row form one passage.
      if (text) entry.text += `${text} `;
    } else if (token.type === 'tr_close') {
      entry.text += '\n';
    } else {
      // Any other token is prose, a block of HTML that may have a summary, or nothing to search.
      const passage = hasWordsOutsideLinks(inlineTokens) ? text : uniqueSummaries[position];
      if (passage) entry.text += `${passage}\n`;
    }
  }
  return entries;
}

/** For example, `chapters/03-voting/index.html` has the topics of `03-voting`. */
function findChapterTopics(address: string): string | undefined {
  const key = /^chapters\/(.+?)(\/index)?\.html/.exec(address)?.[1];
  return key === undefined ? undefined : topicsOfChapters[key];
}

/** A paragraph of nothing but links answers no question. */
function hasWordsOutsideLinks(inlineTokens: readonly MarkdownToken[]): boolean {
  const isInsideLink = (position: number) =>
    inlineTokens.slice(0, position).findLast(({ tag }) => tag === 'a')?.type === 'link_open';
  const outsideLinks = inlineTokens.filter((_, position) => !isInsideLink(position));
  return /\p{L}/u.test(extractPlainText(outsideLinks));
}

/**
 * For each token, returns the text of its `<summary>`, if it has one. A summary that the page
 * repeats, such as the one above each answer, says nothing about a section, and is left out.
 */
function listUniqueSummaries(tokens: readonly MarkdownToken[]): (string | undefined)[] {
  const summaries = tokens.map(({ type, content }) =>
    type === 'html_block' ? /<summary>([^<]*)/.exec(content)?.[1] : undefined,
  );
  const occursOnce = (summary: string | undefined) =>
    summaries.indexOf(summary) === summaries.lastIndexOf(summary);
  return summaries.map((summary) => (occursOnce(summary) ? summary : undefined));
}
