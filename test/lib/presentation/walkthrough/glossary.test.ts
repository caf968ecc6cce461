// A walkthrough is a Markdown page that explains a run. `linkGlossaryTerms()` links its technical
// terms to the glossary, and its citations to the Raft paper or the dissertation.

import test from 'tape';
import { createMarkdownParser } from '../../../../apps/website/html/markdown.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import {
  glossaryFile,
  glossaryTermPatterns,
  linkGlossaryTerms,
} from '../../../../lib/presentation/walkthrough/glossary.ts';

const glossaryUrl = 'g';

test('every term that can be linked has a heading in the glossary', (t) => {
  const html = createMarkdownParser().render(readPackageFile(glossaryFile));

  const anchors = Object.keys(glossaryTermPatterns);
  const missing = anchors.filter((anchor) => !html.includes(`<h2 id="${anchor}"`));

  t.deepEqual(missing, []);
  t.end();
});

test('a term is linked once, at its first use in ordinary prose', (t) => {
  // The word "term" in a heading, an image, a fold, a code block, a link, code, and a quotation.
  const notProse = [
    '## A new term',
    '![A, leader in term 1](a.svg)',
    ...['<details>', 'A moves to term 1.', '</details>'],
    ...['```sh', 'run --scenario one-vote-a-term', '```'],
    'See [A new term](a.md), `term`, and “A term is written”.',
  ];
  const lines = [...notProse, 'Terms grow, and a term has a leader.', 'In term 2.'];

  const linked = linkGlossaryTerms(lines, glossaryUrl);

  t.deepEqual(linked, [
    ...notProse,
    '[Terms](g#term) grow, and a term has a leader.',
    'In term 2.',
  ]);
  t.end();
});

test('a section of the dissertation is not linked to the paper, but one of the paper is', (t) => {
  const lines = ['The thesis has leases (§6.4.1, Fig. 4.7).', 'And (§8).'];

  const [citesThesis, citesPaper] = linkGlossaryTerms(lines, glossaryUrl);

  // "The [thesis](https://…/dissertation) has [leases](g#lease) (§6.4.1, Fig. 4.7)."
  t.match(citesThesis, /^The \[thesis\]\([^ ]*dissertation\) has .* \(§6\.4\.1, Fig\. 4\.7\)\.$/);
  // "And ([§8](https://raft.github.io/raft.pdf))."
  t.match(citesPaper, /\[§8\]\(.*raft\.pdf\)/);
  t.end();
});
