// Adds links to a Markdown page. The first use of each Raft term links to its glossary entry, and
// the first citations of the Raft paper and of Ongaro's dissertation link to those sources.

export const glossaryFile = 'docs/glossary.md';

/** The words that link to each entry, by the entry's anchor. No two may match the same word. */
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
  // "§5.2", "Figure 8", or "Fig. 8" means the paper, unless the line names another source first.
  [
    'https://raft.github.io/raft.pdf',
    /(?<!(thesis|dissertation|Paxos).*)(§\d+(\.\d+)*|\bFig(ure|\.) \d+)/i,
  ],
];

/** Matches text that must not get a link inside it: a link, code, a tag, or a quoted name. */
const unlinkable = /(?<!\\)(\[.*?\]\(.*?\)|`[^`]*`|<.*?>|“.*?”)/g;

/**
 * Links terms in ordinary prose. `<details>` blocks are skipped, because a reader may never open
 * them. `glossaryUrl` is relative to the page.
 */
export function linkGlossaryTerms(lines: readonly string[], glossaryUrl: string): string[] {
  const termLinks = Object.entries(glossaryTermPatterns).map(
    ([anchor, pattern]) => [`${glossaryUrl}#${anchor}`, pattern] as const,
  );
  const unusedLinks = new Map([...termLinks, ...sources]);

  let detailsDepth = 0;
  let isInCodeBlock = false;
  return lines.map((line) => {
    if (line === '<details>') detailsDepth++;
    if (line === '</details>') detailsDepth--;
    if (line.startsWith('```')) isInCodeBlock = !isInCodeBlock;
    const isHeadingOrImage = /^(#|!\[)/.test(line);
    if (detailsDepth > 0 || isInCodeBlock || isHeadingOrImage) return line;
    return insertLinks(line, unusedLinks);
  });
}

/** Links the first match of each pattern, and removes the links that it uses from the map. */
function insertLinks(line: string, unusedLinks: Map<string, RegExp>): string {
  // Blanking keeps the offsets of the remaining text.
  const linkable = line.replace(unlinkable, ({ length }) => ' '.repeat(length));
  const links: { address: string; text: string; offset: number }[] = [];
  for (const [address, pattern] of unusedLinks) {
    const match = pattern.exec(linkable);
    if (!match) continue;
    unusedLinks.delete(address);
    links.push({ address, text: match[0], offset: match.index });
  }

  // Work from the end of the line, so that the other offsets stay valid.
  links.sort((one, other) => other.offset - one.offset);
  let linked = line;
  for (const { address, text, offset } of links) {
    linked = `${linked.slice(0, offset)}[${text}](${address})${linked.slice(offset + text.length)}`;
  }
  return linked;
}

/** Appends the definitions of the terms that a page uses, so that it can be read anywhere. */
export function embedGlossary(lines: readonly string[], glossaryText: string): string[] {
  const linked = linkGlossaryTerms(lines, '');

  // An entry is a heading such as `## Split vote`, and its definition is the next paragraph.
  const entries = glossaryText.matchAll(/^## (.*)\r?\n\s*((?:.+\r?\n)+)/gm);
  const definitions: string[] = [];
  for (const [, term = '', definition = ''] of entries) {
    const anchor = term.toLowerCase().replaceAll(' ', '-');
    if (!linked.some((line) => line.includes(`](#${anchor})`))) continue;
    const withoutLinks = definition.replace(/\[(.*?)\]\(.*?\)/g, '$1').trim();
    definitions.push('', `### ${term}`, '', withoutLinks);
  }
  return definitions.length === 0 ? linked : [...linked, '', '## Glossary', ...definitions];
}
