// The links from a walkthrough to the glossary and to the sources.

import test from 'tape';
import { createMarkdownParser } from '../../../../apps/website/html/markdown.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import {
  glossaryFile,
  glossaryTermPatterns,
  linkGlossaryTerms,
} from '../../../../lib/presentation/walkthrough/glossary.ts';

test('every term has its entry in the glossary', (t) => {
  const html = createMarkdownParser().render(readPackageFile(glossaryFile));
  t.deepEqual(
    Object.keys(glossaryTermPatterns).filter((anchor) => !html.includes(`<h2 id="${anchor}"`)),
    [],
  );
  t.end();
});

test('a term is linked once, at its first use in prose that is in plain view', (t) => {
  const before = [
    '## A new term',
    '![A, leader in term 1](a.svg)',
    ...['<details>', 'A moves to term 1.', '</details>'],
    ...['```sh', 'run --scenario one-vote-a-term', '```'],
    'See [A new term](a.md), `term`, and “A term is written”.',
  ];
  t.deepEqual(
    linkGlossaryTerms([...before, 'Terms grow, and a term has a leader.', 'In term 2.'], 'g'),
    [...before, '[Terms](g#term) grow, and a term has a leader.', 'In term 2.'],
  );
  t.end();
});

test('a section of the dissertation is not taken for one of the paper', (t) => {
  const [first, second] = linkGlossaryTerms(
    ['The thesis has leases (§6.4.1, Fig. 4.7).', 'And (§8).'],
    'g',
  );
  t.match(first, /^The \[thesis\]\([^ ]*dissertation\) has .* \(§6\.4\.1, Fig\. 4\.7\)\.$/);
  t.match(second, /\[§8\]\(.*raft\.pdf\)/);
  t.end();
});
