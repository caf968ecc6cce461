// The page "Why Raft is safe": its runs fail as it says, its examples are right, and readers find it.

import test from 'tape';
import { createSectionSearch } from '../../../../apps/website/browser/site-search/find-sections.ts';
import { buildSiteSearchEntries } from '../../../../apps/website/html/site.ts';
import { readKnownFindings } from '../../../../apps/website/markdown/known-findings.ts';
import { safetyPage } from '../../../../apps/website/markdown/links.ts';
import { readMythTrace } from '../../../../apps/website/markdown/myth-pages.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { analyzeLogPuzzle } from '../../../../lib/log-puzzles/analyze.ts';
import { nodeLetter } from '../../../../lib/log-puzzles/logs.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { buildNodesForMissingPart } from '../../../../lib/search/missing-part.ts';
import { variantMyths } from '../../../../myths/myths.ts';
import { paperProperties } from '../../../../myths/runs.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const page = readPackageFile(safetyPage.file);
const nodes = ['A', 'B', 'C'];

/** Also gives the terms in all logs, each time that they change. */
function replay(node, acts, properties = paperProperties) {
  const run = new Run(node, { nodes, properties });
  const termsOf = (id) =>
    JSON.parse(JSON.stringify(run.stateOf(id).log))
      .map(({ term }) => term)
      .join(' ') || '-';
  const all = acts.map((act) => {
    run.act(act);
    return nodes.map(termsOf).join(', ');
  });
  return { run, logs: all.filter((logs, step) => logs !== all[step - 1]) };
}

test('in each linked myth, the logs end as the page says, and a leader lacks a committed entry', (t) => {
  const endings = {
    'minority-goes-on-writing': ['B', '1, 2, 2'],
    'always-cut-after-prev': ['B', '1, -, 1', '1, -, -'],
    'highest-term-wins': ['B', '1, -, 1'],
    'longest-log-leads': ['A', '1 1, 2, 2'],
    'majority-means-committed': ['B', '1, 2, 1'],
  };
  t.deepEqual(page.match(/(?<=myths\/)[\w-]+/g), Object.keys(endings));
  for (const [name, [winner, ...ending]] of Object.entries(endings)) {
    const myth = variantMyths.find((each) => each.name === name);
    const { run, logs } = replay(
      myth.node,
      readMythTrace(myth).steps.map(({ act }) => act),
    );
    t.equal(run.violation?.property, 'Leader Completeness', name);
    t.equal(run.stateOf(winner).role, 'leader');
    t.deepEqual(logs.slice(-ending.length), ending);
  }
  t.end();
});

test('without refuse-stale-leader, an old leader overwrites a committed entry, and a later leader lacks it', (t) => {
  const [[, name, rule], ...others] = page.matchAll(/([\w-]+)\/what-breaks\.md#([\w-]+)/g);
  const chapter = chapterNamed(name);
  const finding = readKnownFindings(chapter).find((each) => each.rule === rule);
  const { run, logs } = replay(buildNodesForMissingPart(chapter, finding).node, finding.acts);
  t.equal(run.violation?.property, 'Leader Completeness');
  t.deepEqual(logs.slice(-2), ['2, 2, 1', '2, 1, 1']);
  t.deepEqual(others, []);
  t.end();
});

test('the worked examples have the winners and the safe entries that the page gives', (t) => {
  const answers = page.match(/(?<=`)\d[\d ]*,[-\d, ]+(?=`)/g).map((text) => {
    const { possible, votes, safeUpTo } = analyzeLogPuzzle(parseLogs(text).logs);
    const winners = votes.map(({ canWin }, node) => (canWin ? nodeLetter(node) : '')).join('');
    return possible.answer === 'possible' ? `${winners} ${safeUpTo}` : possible.reason.kind;
  });
  t.deepEqual(answers, ['ABCE 1', 'AB 1', 'ABC 1', 'log-matching', 'BC 2', 'ABC 0']);
  t.end();
});

longTest('the page is between lessons 6 and 7, and the search finds it', (t) => {
  t.match(readPackageFile('chapters/06-partitions/README.md'), /\[Why Raft is safe →\]/);
  t.match(readPackageFile('chapters/07-prevote/README.md'), /\[← Why Raft is safe\]/);
  const search = createSectionSearch(buildSiteSearchEntries());
  for (const query of ['safety proof', 'practice', 'safe vs committed'])
    t.match(search(query)[0].address, /why-raft-is-safe\.html/, query);
  t.end();
});
