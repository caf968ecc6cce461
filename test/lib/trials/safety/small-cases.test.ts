// The small cases are all that they claim to be, find what sampled runs miss, and give a verdict its smallest example.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { buildSmokeTestOptions } from '../../../../lib/grader/judge/smoke-test.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { logOf } from '../../../../lib/node/log.ts';
import { runActs } from '../../../../lib/search/shorten.ts';
import { smallCommits, smallVotes } from '../../../../lib/trials/safety/small-cases.ts';
import { createTrialRun } from '../../../../lib/trials/trial.ts';
import { figure2With } from '../../../bugs/plain.ts';
import figure2 from '../../../plain/figure-2.ts';
import { commitsWhatItKeeps, guardsCommitted } from './commit-index-slips.ts';
import { longTest } from '../../../tiers.ts';

function inSmallCases(name, node) {
  const assignment = assignmentNamed(name);
  const plans = planRuns(assignment, 1).filter(({ kind }) => kind === 'small');
  return assessNode(assignment, node, 1, { plans });
}

/** The different things that `see` finds in the steps of all runs. */
function seenIn(cases, see) {
  const seen = new Set();
  for (let seed = 0; seed < cases.runs; seed++) {
    const run = createTrialRun(cases, figure2, seed);
    run.listen((step) => seen.add(see(step, run)));
    cases.play(run, seed, {});
  }
  seen.delete(false);
  return seen;
}

test('a leader with three entries learns of every spread of them, but for the order of its followers', (t) => {
  const spreads = seenIn(smallCommits, (_, run) => {
    const { log, peers, matchIndex } = run.stateOf('A');
    return log.length === 3 && String(peers.map((peer) => matchIndex[peer]).sort());
  });
  t.equal(spreads.size, 4 + 10 + 20 + 35);
  t.end();
});

test('a voter is asked in a new term for every pair of logs', (t) => {
  const pairs = seenIn(smallVotes, ({ node, event, before }, run) => {
    if (event?.type !== 'RequestVote' || node === 'C' || event.term <= before.currentTerm)
      return false;
    const logs = [event.from, node].map((id) => run.stateOf(id).log.map(({ term }) => term));
    const terms = [...new Set(logs.flat())].sort();
    return logs.map((log) => log.map((term) => terms.indexOf(term)).join('')).join(' ');
  });
  // Logs of one term: 4 × 4. Of two terms, after 0, 1, or 2 shared entries, and with either log as the candidate's.
  t.equal(pairs.size, 16 + 2 * (3 * 3 + 3 * 2 + 2 * 1));
  t.end();
});

test('a leader that commits the most common matchIndex is unsafe in the milestone Replicate', (t) => {
  const node = figure2With(
    [
      'isMajority(node, copies) &&',
      'n === mostCommon([node.log.length, ...Object.values(node.matchIndex)].sort((a, b) => a - b)) &&',
    ],
    [
      'const figure2:',
      `const mostCommon = (ends) => {
      const count = (end) => ends.filter((each) => each === end).length;
      return ends.reduce((best, end) => (count(end) > count(best) ? end : best));
    };
    const figure2:`,
    ],
  );
  const { unsafe } = inSmallCases('capstone-replicate', node).verdict;
  t.equal(unsafe.check.property.name, 'A committed entry is stored');
  t.equal(unsafe.nodes.length, 5);
  t.end();
});

for (const [{ name, chapter, node }, property] of [
  [guardsCommitted, /matchIndex/],
  [commitsWhatItKeeps, /commits only what its leader has committed/],
]) {
  longTest(`${name} is unsafe in a small case`, (t) => {
    t.match(inSmallCases(chapter, node).verdict.unsafe?.check.property.name ?? 'safe', property);
    t.end();
  });
}

longTest('a follower that keeps the entry that conflicts is shown with logs of one entry', (t) => {
  const chapter = assignmentNamed('05-conflict-backoff');
  const node = chapter.node.edited('truncate-conflict', (rule) => ({
    ...rule,
    then(me, { prevLogIndex, entries }) {
      me.log = me.log.upTo(me.log.firstConflict(prevLogIndex + 1, entries));
    },
  }));
  const { shortest, cause } = assessNode(
    chapter,
    node,
    1,
    buildSmokeTestOptions(chapter),
  ).explained().diagnosis;
  const run = runActs({ node, nodes: shortest.nodes }, shortest.acts);
  t.equal(Math.max(...shortest.nodes.map((id) => logOf(run.stateOf(id)).lastIndex)), 1);
  t.equal(cause.rule, 'truncate-conflict');
  t.end();
});

longTest('a pass counts only the cases that a node could be steered into', (t) => {
  const covered = (node) => inSmallCases('capstone-repair', node).unexplained().at(-1).details;
  t.match(
    covered(figure2),
    /every small case of committing .* every small case of voting and repair .* does not prove/,
  );
  const neverAlone = figure2With(['2 * count >', 'node.peers.length > 1 && 2 * count >']);
  t.match(covered(neverAlone), /31 of the 34 small cases of committing/);
  t.end();
});
