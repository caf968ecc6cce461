// Links the first use of each of Raft's terms in a page to the glossary, and the first citation of each source to that source.

export const glossaryFile = 'docs/glossary.md';

/** By the anchor of the entry. No two match the same word. */
export const glossaryTermPatterns: Readonly<Record<string, RegExp>> = {
  'joint-consensus': /\bjoint (consensus|configuration)\b/i,
  'replicated-state-machine': /\bstate machines?\b(?! Safety)/i,
  'election-timeout': /\belection time(out|r)s?\b|\btimes? out\b/i,
  'split-vote': /\bsplit votes?\b/i,
  checkquorum: /\bCheckQuorum\b/,
  committed: /\bcommit(s|ted|ting)?\b(?! index)/i,
  durable: /\bdurable\b/i,
  heartbeat: /\bheartbeats?\b/i,
  lease: /\bleases?\b/i,
  linearizability: /\blinearizab(le|ility)\b/i,
  'no-op': /\bno-ops?\b/i,
  prevote: /\bpre-?(votes?|candidates?)\b/i,
  quorum: /\bquorums?\b/i,
  rpc: /\bRPCs?\b/,
  session: /\bsessions?\b/i,
  snapshot: /\bsnapshots?\b/i,
  term: /\bterms?\b/i,
  truncate: /\btruncat(es?|ed|ing)\b/i,
};

const sources: readonly (readonly [address: string, cited: RegExp])[] = [
  ['https://github.com/ongardie/dissertation', /\b(thesis|dissertation)\b/i],
  // A section or a figure that comes after a mention of another source may belong to that.
  [
    'https://raft.github.io/raft.pdf',
    /(?<!(thesis|dissertation|Paxos).*)(§\d+(\.\d+)*|\bFig(ure|\.) \d+)/i,
  ],
];

/** What can't have a link in it: a link, code, a tag, or a quoted name. */
const closed = /(?<!\\)(\[.*?\]\(.*?\)|`[^`]*`|<.*?>|“.*?”)/g;

/** Only prose in plain view gets links, because a reader may never open a fold. `glossary` is its address, as seen from the page. */
export function linkGlossaryTerms(lines: readonly string[], glossary: string): string[] {
  const unused = new Map([
    ...Object.entries(glossaryTermPatterns).map(
      ([anchor, word]) => [`${glossary}#${anchor}`, word] as const,
    ),
    ...sources,
  ]);
  let folds = 0;
  let isCode = false;
  return lines.map((line) => {
    if (line === '<details>') folds++;
    if (line === '</details>') folds--;
    if (line.startsWith('```')) isCode = !isCode;
    if (folds > 0 || isCode || /^(#|!\[)/.test(line)) return line;
    const open = line.replace(closed, ({ length }) => ' '.repeat(length));
    const links = [...unused].flatMap(([address, word]) => {
      const found = word.exec(open);
      if (found) unused.delete(address);
      return found ? { address, text: found[0], index: found.index } : [];
    });
    // From the end of the line, so that the other indexes stay valid.
    return links
      .sort((one, other) => other.index - one.index)
      .reduce(
        (linked, { address, text, index }) =>
          `${linked.slice(0, index)}[${text}](${address})${linked.slice(index + text.length)}`,
        line,
      );
  });
}

/** For a page that may be read on another computer: it ends with the definitions of its terms, from the text of the glossary. */
export function embedGlossary(lines: readonly string[], glossary: string): string[] {
  const linked = linkGlossaryTerms(lines, '');
  const entries = [...glossary.matchAll(/^## (.*)\r?\n\s*((?:.+\r?\n)+)/gm)].flatMap(
    ([, term = '', definition = '']) => {
      const link = `](#${term.toLowerCase().replaceAll(' ', '-')})`;
      if (!linked.some((line) => line.includes(link))) return [];
      return ['', `### ${term}`, '', definition.replace(/\[(.*?)\]\(.*?\)/g, '$1').trim()];
    },
  );
  return entries.length === 0 ? linked : [...linked, '', '## Glossary', ...entries];
}
