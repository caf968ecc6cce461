// Turns the citations of a rule, such as `§5.2, Fig. 2 Candidates 1, thesis §9.6`, into links. A
// link to the Raft paper opens the page with that section or figure.

const raftPaper = 'https://raft.github.io/raft.pdf';
const dissertation = 'https://github.com/ongardie/dissertation';
const paxosPaper = 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf';

/** On which page of the extended Raft paper each section begins, and each figure is. */
const pageByLocation: Readonly<Record<string, number>> = {
  '§2': 1,
  '§5': 3,
  'Fig. 2': 4,
  '§5.1': 5,
  '§5.2': 5,
  'Fig. 3': 5,
  '§5.3': 6,
  '§5.4': 8,
  '§5.4.1': 8,
  '§5.4.2': 8,
  '§5.4.3': 9,
  '§5.5': 10,
  '§5.6': 10,
  '§6': 10,
  '§7': 11,
  'Fig. 12': 12,
  'Fig. 13': 12,
  '§8': 13,
};

interface PaperLink {
  /** The citation as it was written. */
  readonly says: string;
  readonly href: string;
}

/**
 * A citation that names no source continues with the source before it, as in `thesis §4.1, §4.2`.
 * Likewise, a citation without a known page keeps the previous page.
 */
export function parsePaperLinks(citations: string): PaperLink[] {
  const links: PaperLink[] = [];
  let source = raftPaper;
  let page = 1;

  for (const citation of citations.split(', ')) {
    source = detectSource(citation) ?? source;
    // The location in `Fig. 2 Candidates 1` is `Fig. 2`.
    const [location = ''] = /(§|Fig\. )\d+(\.\d+)*/.exec(citation) ?? [];
    page = pageByLocation[location] ?? page;
    links.push({ says: citation, href: source === raftPaper ? `${source}#page=${page}` : source });
  }
  return links;
}

function detectSource(citation: string): string | undefined {
  if (citation.startsWith('thesis')) return dissertation;
  if (citation.startsWith('Paxos')) return paxosPaper;

  // A section number could belong to any source. But `Fig. 2` is in the paper, because the
  // dissertation's figures begin with a chapter's number, as in `Fig. 3.1`.
  const isFigureWithoutChapter = /^Fig\. \d+(?!\.)\b/.test(citation);
  if (isFigureWithoutChapter) return raftPaper;
  return undefined;
}

export function PaperLinks({ paper }: { readonly paper: string }) {
  return (
    <>
      {parsePaperLinks(paper).map(({ says, href }, index) => (
        <>
          {index > 0 && ', '}
          <a href={href}>{says}</a>
        </>
      ))}
    </>
  );
}
