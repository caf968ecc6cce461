// Cuts a page into the small sections that the search finds.

import type { Section } from '../browser/find-sections.ts';
import type { Token } from './markdown.ts';
import { textOf, titleOf } from './markdown.ts';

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
export function entriesOf(tokens: readonly Token[], address: string): Section[] {
  const page = titleOf(tokens);
  const topics = topicsOfChapters[/^chapters\/(.+?)(\/index)?\.html/.exec(address)?.[1] ?? ''];
  const entries = [{ address, page, title: topics ?? '', text: '' }];
  const summaries = tokens.map(summaryIn);
  // A title that several folds share, such as that of each answer, says nothing about a section.
  const ownSummaries = summaries.map((each) =>
    summaries.indexOf(each) === summaries.lastIndexOf(each) ? each : '',
  );
  tokens.forEach((token, index) => {
    const text = textOf(token.children ?? []);
    const heading = tokens[index - 1];
    const entry = entries.at(-1);
    if (heading?.type !== 'heading_open') {
      const more = text || ownSummaries[index];
      if (entry && more) entry.text += `${more} `;
    } else if (heading.tag !== 'h1')
      entries.push({ address: `${address}#${heading.attrGet('id')}`, page, title: text, text: '' });
  });
  // The top of a lesson has no text of its own.
  const [top, next] = entries;
  if (top?.text === '') top.text = next?.text ?? '';
  return entries.filter(({ text }) => text !== '');
}

/** The title of folded text. */
const summaryIn = ({ type, content }: Token): string =>
  (type === 'html_block' && /<summary>([^<]*)/.exec(content)?.[1]) || '';
