// Cuts a page into the sections and passages that the search finds.

import type { SearchSection } from '../browser/site-search/find-sections.ts';
import type { MarkdownToken } from './markdown.ts';
import { extractPlainText, extractPageTitle } from './markdown.ts';

/** What the paper, the dissertation, and textbooks call the subjects of chapters that have other titles. */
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

/** The top of the page, and what follows each heading, without code. */
export function buildPageSearchEntries(
  tokens: readonly MarkdownToken[],
  address: string,
): SearchSection[] {
  const page = extractPageTitle(tokens);
  const topics = topicsOfChapters[/^chapters\/(.+?)(\/index)?\.html/.exec(address)?.[1] ?? ''];
  const entries = [{ address, page, title: topics ?? '', text: '' }];
  const summaries = tokens.map(summaryIn);
  // A title that several folds share, such as that of each answer, says nothing about a section.
  const ownSummaries = summaries.map((each) =>
    summaries.indexOf(each) === summaries.lastIndexOf(each) ? each : '',
  );
  tokens.forEach((token, index) => {
    const { children } = token;
    const text = extractPlainText(children ?? []);
    const before = tokens[index - 1];
    const entry = entries.at(-1);
    if (before?.type === 'heading_open') {
      if (before.tag !== 'h1') {
        entries.push({
          address: `${address}#${before.attrGet('id')}`,
          page,
          title: text,
          text: '',
        });
      }
    } else if (entry) {
      const isCell = before?.type === 'td_open' || before?.type === 'th_open';
      const more = isCell || hasOwnWords(children ?? []) ? text : ownSummaries[index];
      // A row of a table is one passage.
      if (more) entry.text += isCell ? `${more} ` : `${more}\n`;
      if (token.type === 'tr_close') entry.text += '\n';
    }
  });
  // The top of a lesson has no text of its own.
  const [top, next] = entries;
  if (top?.text === '') top.text = next?.text ?? '';
  // A myth's page first says what it is about, and then tells a run, in the same words as any other run.
  const isMyth = /^traces\/myths\/(?!index)/.test(address);
  // The zoo's tables name hundreds of rules and checks, and would crowd out the pages that explain them.
  const isOnlyTopFound = isMyth || address === 'docs/zoo.html';
  return entries.slice(0, isOnlyTopFound ? 1 : undefined).filter(({ text }) => text !== '');
}

/** A line of nothing but links answers no question. */
function hasOwnWords(line: readonly MarkdownToken[]): boolean {
  const unlinked = line.filter(
    (_, index) => line.slice(0, index).findLast(({ tag }) => tag === 'a')?.type !== 'link_open',
  );
  return /\p{L}/u.test(extractPlainText(unlinked));
}

/** The title of folded text. */
const summaryIn = ({ type, content }: MarkdownToken): string =>
  (type === 'html_block' && /<summary>([^<]*)/.exec(content)?.[1]) || '';
