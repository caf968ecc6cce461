// The small cases are runs that try every situation up to some size, such as every pair of logs of
// up to three entries. These tests check that none is missing, that they expose certain faulty
// nodes, and that a verdict shows the smallest example.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { buildSmokeTestOptions } from '../../../../lib/grader/judge/smoke-test.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { runActs } from '../../../../lib/search/shorten.ts';
import { smallCommits, smallVotes } from '../../../../lib/trials/safety/small-cases.ts';
import { createTrialRun } from '../../../../lib/trials/trial.ts';
import { cachingLastEntry } from '../../../bugs/last-entry.ts';
import { figure2With } from '../../../bugs/plain.ts';
import figure2 from '../../../plain/figure-2.ts';
import { commitsWhatItKeeps, guardsCommitted } from './commit-index-slips.ts';
import { longTest } from '../../../tiers.ts';
import { gradeByRuns, runsOfKind } from '../some-runs.ts';

const gradeBySmallCases = (name, node) => gradeByRuns(name, node, runsOfKind('small'));

/**
 * Plays all these cases with a correct node, and counts the distinct situations that occur.
 * `describeStep` returns a key for the situation after a step, or undefined to skip that step.
 */
function countSituations(cases, describeStep) {
  const situations = new Set();
  for (let seed = 0; seed < cases.runs; seed++) {
    const run = createTrialRun(cases, figure2, seed);
    run.listen((step) => situations.add(describeStep(step, run)));
    cases.play(run, seed, {});
  }
  situations.delete(undefined);
  return situations.size;
}

test('the cases of committing show a leader with three entries every combination of matchIndex', (t) => {
  // Followers are interchangeable, so the values are sorted: "0,1,3".
  function describeMatchIndexes(_, run) {
    const { log, peers, matchIndex } = run.stateOf('A');
    if (log.length !== 3) return undefined;
    return String(peers.map((peer) => matchIndex[peer]).sort());
  }

  const count = countSituations(smallCommits, describeMatchIndexes);

  // A follower has 0 to 3 entries. Ignoring order, n followers give (n + 3 choose 3) combinations.
  // The clusters have 1, 2, 3, and 4 followers.
  t.equal(count, 4 + 10 + 20 + 35);
  t.end();
});

test('the cases of voting show a voter every pair of short logs, in a term that is new to it', (t) => {
  // The logs of the candidate and the voter. Only the order of terms matters, so each is replaced
  // by its rank: [2, 2, 5] and [2] become "001 0".
  function describeLogs({ node, event, before }, run) {
    const isAskedInNewTerm = event?.type === 'RequestVote' && event.term > before.currentTerm;
    // C has no entries, and only supplies a majority.
    if (!isAskedInNewTerm || node === 'C') return undefined;

    const logs = [event.from, node].map((id) => run.stateOf(id).log.map(({ term }) => term));
    const terms = [...new Set(logs.flat())].sort();
    return logs.map((log) => log.map((term) => terms.indexOf(term)).join('')).join(' ');
  }

  const count = countSituations(smallVotes, describeLogs);

  // With a single term, each log has 0 to 3 entries.
  const withOneTerm = 4 * 4;
  // With two, the logs share some entries. Then one goes on in the older term, one in the newer.
  const sharingNone = 3 * 3; // 1 to 3 older entries, and 1 to 3 newer ones
  const sharingOne = 3 * 2; // 0 to 2 older, and 1 or 2 newer
  const sharingTwo = 2 * 1; // 0 or 1 older, and 1 newer
  // Either of those two logs can be the candidate's.
  t.equal(count, withOneTerm + 2 * (sharingNone + sharingOne + sharingTwo));
  t.end();
});

test('a leader that commits the most common matchIndex is found unsafe in a cluster of five', (t) => {
  const node = figure2With(
    // The leader commits index n if that is the most common end of a log, without a majority.
    [
      'isMajority(node, copies) &&',
      'n === mostCommon([node.log.length, ...Object.values(node.matchIndex)].sort((a, b) => a - b)) &&',
    ],
    // This only defines mostCommon, above the node.
    [
      'const figure2:',
      `const mostCommon = (ends) => {
      const count = (end) => ends.filter((each) => each === end).length;
      return ends.reduce((best, end) => (count(end) > count(best) ? end : best));
    };
    const figure2:`,
    ],
  );

  const { unsafe } = gradeBySmallCases('capstone-replicate', node).verdict;

  t.equal(unsafe.check.property.name, 'A committed entry is stored');
  // With logs that end at 0, 1, 2, 3, and 3, it commits index 3, which only two of five nodes have.
  t.equal(unsafe.nodes.length, 5);
  t.end();
});

const faultyFollowers = [
  { ...guardsCommitted, brokenCheck: /matchIndex is true/ },
  { ...commitsWhatItKeeps, brokenCheck: /commits only what its leader has committed/ },
];

for (const { name, chapter, node, brokenCheck } of faultyFollowers) {
  longTest(`${name} is found unsafe by a small case`, (t) => {
    const { unsafe } = gradeBySmallCases(chapter, node).verdict;

    t.match(unsafe?.check.property.name ?? 'safe', brokenCheck);
    t.end();
  });
}

/** What a truncation leaves in a node's cache of its last index and last term. */
const wrongCaches = {
  'an index counted from the old end': 'lastLogIndex: old.lastLogIndex + entries.length',
  'an index that never shrinks': 'lastLogIndex: Math.max(old.lastLogIndex, node.log.length)',
  'an index that never grows': 'lastLogIndex: Math.min(old.lastLogIndex, node.log.length)',
  'the index of the last kept entry': 'lastLogIndex: index',
  'the term of a deleted entry': 'lastLogTerm: old.lastLogTerm',
  'the term of the last kept entry': 'lastLogTerm: termAt(node, index)',
  'a term that is too high': 'lastLogTerm: lastTerm(node) + 1',
  'the old index and the old term': '...old',
};

for (const [name, fields] of Object.entries(wrongCaches)) {
  longTest(`a node that caches ${name} is found unsafe, in memory or on disk`, (t) => {
    const inMemory = gradeBySmallCases('capstone-repair', cachingLastEntry(fields));
    const onDisk = gradeBySmallCases('capstone-restart', cachingLastEntry('', fields));

    for (const { verdict } of [inMemory, onDisk]) {
      t.equal(verdict.unsafe?.check.property.name, 'Only an up-to-date candidate gets a vote');
    }
    t.end();
  });
}

longTest('a node that caches its last entry correctly passes every small case', (t) => {
  const { unsafe, covered } = gradeBySmallCases('capstone-restart', cachingLastEntry()).verdict;

  t.equal(unsafe, undefined);
  t.equal(covered.size, 4, 'committing, resending, repair, and restarting');
  for (const [cases, count] of covered) t.equal(count, cases.runs, cases.name);
  t.end();
});

longTest('a follower that keeps a conflicting entry is shown with logs of just one entry', (t) => {
  const chapter = assignmentNamed('05-conflict-backoff');
  const node = chapter.node.edited('truncate-conflict', (rule) => ({
    ...rule,
    then(me, { prevLogIndex, entries }) {
      // Off by one: this keeps the first entry that conflicts.
      me.log = me.log.upTo(me.log.firstConflict(prevLogIndex + 1, entries));
    },
  }));

  const { diagnosis } = assessNode(chapter, node, 1, buildSmokeTestOptions(chapter)).explained();

  const { nodes, acts } = diagnosis.shortest;
  const example = runActs({ node, nodes }, acts);
  const logLengths = nodes.map((id) => logOf(example.stateOf(id)).lastIndex);
  t.equal(Math.max(...logLengths), 1);
  t.equal(diagnosis.cause.rule, 'truncate-conflict');
  t.end();
});

/** The details of a node's last test result, which say what the small cases have covered. */
const describeCoverage = (node) =>
  gradeBySmallCases('capstone-repair', node).unexplained().at(-1).details;

longTest('a correct node is told that it passed every small case, which is no proof', (t) => {
  const coverage = describeCoverage(figure2);

  // "The runs include every small case of committing (…), and every small case of resending (…),
  // and every small case of voting and repair (…). Passing them does not prove that the node is …"
  t.match(
    coverage,
    /every small case of committing .* every small case of voting and repair .* does not prove/,
  );
  t.end();
});

longTest('a small case that a node never gets into is not counted as passed', (t) => {
  // In a cluster of two, this node never sees a majority, so no leader is elected.
  const needsTwoPeers = figure2With(['2 * count >', 'node.peers.length > 1 && 2 * count >']);

  const coverage = describeCoverage(needsTwoPeers);

  // Clusters of 2, 3, 4, and 5 nodes have 3 + 6 + 10 + 15 = 34 cases. It misses the first 3.
  t.match(coverage, /31 of the 34 small cases of committing/);
  t.end();
});
