// The page "Why Raft is safe" links to runs that fail without some part of Raft, and has worked
// examples. Most of those runs are myths, which show how a misconception fails. As on the page,
// logs are written as the terms of their entries: in `1 1, 2, -`, A has two entries from term 1, B
// has one from term 2, and C has none.

import test from 'tape';
import { createSectionSearch } from '../../../../apps/website/browser/site-search/find-sections.ts';
import { buildSiteSearchEntries } from '../../../../apps/website/html/site.ts';
import { readKnownFindings } from '../../../../apps/generate/walkthroughs/known-findings.ts';
import { safetyPage } from '../../../../apps/generate/walkthroughs/links.ts';
import { readMythTrace } from '../../../../apps/generate/walkthroughs/myth-pages.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { analyzeLogPuzzle } from '../../../../lib/log-puzzles/analyze.ts';
import { nodeLetter } from '../../../../lib/log-puzzles/logs.ts';
import { parseLogs } from '../../../../lib/log-puzzles/parse.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { buildNodesForMissingPart } from '../../../../lib/search/missing-part.ts';
import { variantMyths } from '../../../../chapters/myths/myths.ts';
import { paperProperties } from '../../../../chapters/myths/runs.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const page = readPackageFile(safetyPage.file);
const nodes = ['A', 'B', 'C'];

function formatLog(log) {
  // In JSON, every kind of log is a plain list of entries.
  const entries = JSON.parse(JSON.stringify(log));
  return entries.map(({ term }) => term).join(' ') || '-';
}

/** Plays these acts. `logHistory` has the logs of all nodes after each act that changes them. */
function replay(node, acts) {
  const run = new Run(node, { nodes, properties: paperProperties });
  const logHistory = [];
  for (const act of acts) {
    run.act(act);
    const logs = nodes.map((id) => formatLog(run.stateOf(id).log)).join(', ');
    if (logs !== logHistory.at(-1)) logHistory.push(logs);
  }
  return { run, logHistory };
}

test('in each linked myth, the logs end as the page says, and a leader lacks a committed entry', (t) => {
  // `lastLogs` is the end of the history of the logs.
  const endings = {
    'minority-goes-on-writing': { leader: 'B', lastLogs: ['1, 2, 2'] },
    // The page says that a late heartbeat erases the entry, which takes two states to show.
    'always-cut-after-prev': { leader: 'B', lastLogs: ['1, -, 1', '1, -, -'] },
    'highest-term-wins': { leader: 'B', lastLogs: ['1, -, 1'] },
    'longest-log-leads': { leader: 'A', lastLogs: ['1 1, 2, 2'] },
    'majority-means-committed': { leader: 'B', lastLogs: ['1, 2, 1'] },
  };

  // A link ends in "traces/myths/highest-term-wins.md".
  const linkedMyths = page.match(/(?<=myths\/)[\w-]+/g);
  t.deepEqual(linkedMyths, Object.keys(endings), 'the table above has every linked myth');

  for (const [name, { leader, lastLogs }] of Object.entries(endings)) {
    const myth = variantMyths.find((each) => each.name === name);
    const acts = readMythTrace(myth).steps.map(({ act }) => act);

    const { run, logHistory } = replay(myth.node, acts);

    t.equal(run.violation?.property, 'Leader Completeness', name);
    t.equal(run.stateOf(leader).role, 'leader', name);
    t.deepEqual(logHistory.slice(-lastLogs.length), lastLogs, name);
  }
  t.end();
});

test('without refuse-stale-leader, an old leader overwrites a committed entry, and a later leader lacks it', (t) => {
  // The link ends in "05-conflict-backoff/what-breaks.md#refuse-stale-leader".
  const [link, ...otherLinks] = page.matchAll(/([\w-]+)\/what-breaks\.md#([\w-]+)/g);
  const [, chapterName, rule] = link;
  const chapter = chapterNamed(chapterName);
  // A finding is the stored run that fails without that rule.
  const finding = readKnownFindings(chapter).find((each) => each.rule === rule);
  const { node } = buildNodesForMissingPart(chapter, finding);

  const { run, logHistory } = replay(node, finding.acts);

  t.equal(run.violation?.property, 'Leader Completeness');
  t.deepEqual(logHistory.slice(-2), ['2, 2, 1', '2, 1, 1'], "B's entry of term 2 is overwritten");
  t.deepEqual(otherLinks, [], 'the page has no other such link, which would go untested');
  t.end();
});

/** Returns who can win and the last safe index, as in `AB 1`, or why the logs can't occur. */
function solveExample(text) {
  const { possible, votes, safeUpTo } = analyzeLogPuzzle(parseLogs(text).logs);
  if (possible.answer !== 'possible') return possible.reason.kind;

  const winners = votes.map(({ canWin }, node) => (canWin ? nodeLetter(node) : '')).join('');
  return `${winners} ${safeUpTo}`;
}

test('the worked examples have the winners and the safe entries that the page gives', (t) => {
  // An example is a list of logs in backticks, such as `1, 1, -`.
  const examples = page.match(/(?<=`)\d[\d ]*,[-\d, ]+(?=`)/g);

  t.deepEqual(examples.map(solveExample), [
    'ABCE 1', // 1 2 4, 1 2, 1 2, 1, 1 3
    'AB 1', // 1, 1, -
    'ABC 1', // 1, 1, 1
    'log-matching', // 1 1 3, 1 2 3, 1
    'BC 2', // 1 1 1 1, 1 2, 1 2 2
    'ABC 0', // 1 1 4, 1 3, 1 3, 2, -
  ]);
  t.end();
});

longTest('lesson 6 links forward to the page, and lesson 7 links back to it', (t) => {
  t.match(readPackageFile('chapters/06-partitions/README.md'), /\[Why Raft is safe →\]/);
  t.match(readPackageFile('chapters/07-prevote/README.md'), /\[← Why Raft is safe\]/);
  t.end();
});

longTest("the site's search puts the page first for its topics", (t) => {
  const search = createSectionSearch(buildSiteSearchEntries());

  for (const query of ['safety proof', 'practice', 'safe vs committed']) {
    const [bestResult] = search(query);

    t.match(bestResult.address, /why-raft-is-safe\.html/, query);
  }
  t.end();
});
