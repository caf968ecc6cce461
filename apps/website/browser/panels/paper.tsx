// Links a rule's place in the paper, such as `§5.2, Fig. 2 Candidates 1, thesis §9.6`, to the page where it is.

const raftPaper = 'https://raft.github.io/raft.pdf';
const dissertation = 'https://github.com/ongardie/dissertation';
const paxosPaper = 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf';

/** On which page of the extended Raft paper each section begins, and each figure is. */
const pages: Readonly<Record<string, number>> = {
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

/** Each part of a reference, with its address. */
export function parsePaperLinks(paper: string): { readonly says: string; readonly href: string }[] {
  let book = raftPaper;
  let page = 1;
  return paper.split(', ').map((says) => {
    const [place = ''] = /(§|Fig\. )\d+(\.\d+)*/.exec(says) ?? [];
    if (says.startsWith('thesis')) book = dissertation;
    else if (says.startsWith('Paxos')) book = paxosPaper;
    // The sections of the dissertation have other numbers, but its figures have a chapter's number first.
    else if (/^Fig\. \d+(?!\.)\b/.test(says)) book = raftPaper;
    page = pages[place] ?? page;
    return { says, href: book === raftPaper ? `${book}#page=${page}` : book };
  });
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
