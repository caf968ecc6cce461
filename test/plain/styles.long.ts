// A grade must not depend on a node's "style": how it spells empty values in its state and its
// messages, such as 0, null, or a missing field. `inStyle` respells a node, but keeps its behavior.
// CI plays only some of the grader's runs. The nightly tier has more nodes and more runs.

import test from 'tape';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { bugs } from '../bugs/bugs.ts';
import { recordOf } from '../bugs/results.ts';
import { gradeByRuns, runsNamed } from '../lib/trials/some-runs.ts';
import { isNightly, sampleUnlessNightly } from '../tiers.ts';
import { hosts } from './family/hosts.ts';
import { assignmentFor } from './family/marks.ts';
import { nodeWith } from './family/node.ts';
import figure2 from './figure-2.ts';
import { inStyle, styles } from './styles.ts';

/** Plays those of the grader's runs that `isPlayed` selects, and lists all that goes wrong. */
function listFailures(assignment, node, isPlayed) {
  const { verdict } = gradeByRuns(assignment.name, node, isPlayed);

  const brokenChecks = [verdict.unsafe, ...verdict.departures].map(
    (failure) => failure?.violation?.property ?? failure?.harm,
  );
  const missedGoals = [...verdict.missed.keys()].map(({ name }) => name);
  return [verdict.contract, verdict.exhausted, ...brokenChecks, ...missedGoals].filter(Boolean);
}

/** Selects one run of each script. */
const hasFirstSeed = ({ seed }) => seed === 0;

/** The nodes restart in the first runs of these scripts. */
const hasRestarts = isNightly
  ? hasFirstSeed
  : runsNamed('power-failure 0', 'storms-with-restarts 0');

const chapter11 = assignmentNamed('11-membership');

/** Names of correct designs in family/hosts.ts. */
const hostsToPlay = isNightly ? ['three-numbered', 'with-everything'] : [];

const correctNodes = [
  { name: 'Figure 2', assignment: assignmentNamed('figure-2'), node: figure2 },
  { name: 'chapter 11', assignment: chapter11, node: chapter11.node },
  ...hostsToPlay.map((name) => ({
    name,
    assignment: assignmentFor(hosts[name]),
    node: nodeWith(hosts[name]),
  })),
];

for (const { name, assignment, node } of correctNodes) {
  test(`the correct node of ${name} fails nothing in any style`, async (t) => {
    for (const [index, [styleName, style]] of Object.entries(styles).entries()) {
      // In CI, the styles take turns, so that each plays about half of the scripts.
      const isPlayed = (plan, position) =>
        isNightly || (hasFirstSeed(plan) && (position + index) % 2 === 0);

      const failures = listFailures(assignment, inStyle(node, style), isPlayed);

      t.deepEqual(failures, [], styleName);
    }
  });
}

test('a node that starts with an empty snapshot gets it back after a crash', async (t) => {
  const emptySnapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, machine: {} };
  // After a crash, this throws unless `saved` has the snapshot.
  function init(id, peers, saved) {
    const snapshot = saved ? saved.snapshot : emptySnapshot;
    return { ...figure2.init(id, peers, saved), snapshot, lastApplied: snapshot.lastIncludedIndex };
  }

  const failures = listFailures(assignmentNamed('figure-2'), { ...figure2, init }, hasRestarts);

  t.deepEqual(failures, []);
});

test('a node with membership changes gets back an empty snapshot without voters', async (t) => {
  const empty = { lastIncludedIndex: 0, lastIncludedTerm: 0, machine: {}, configuration: [] };
  // The inner node has null for "no snapshot". Its wrapper shows the grader `empty` instead.
  const inner = nodeWith(hosts['with-everything']);
  const toOuter = (state) => ({ ...state, snapshot: state.snapshot ?? empty });
  // After a crash, this throws unless the saved state has the snapshot.
  const toInner = (state) =>
    state.snapshot.lastIncludedIndex > 0 ? state : { ...state, snapshot: null };
  const wrapper = {
    init: (id, peers, saved) => toOuter(inner.init(id, peers, saved && toInner(saved))),
    step(before, event) {
      const { state, effects } = inner.step(toInner(before), event);
      return { state: toOuter(state), effects };
    },
  };

  const failures = listFailures(chapter11, wrapper, hasRestarts);

  t.deepEqual(failures, []);
});

test('a faulty node fails the same checks and goals in every style', async (t) => {
  // CI leaves out the faulty nodes that are built from our rules.
  const bugsToPlay = bugs.filter(({ node }) => isNightly || !node.rules);

  for (const bug of sampleUnlessNightly(bugsToPlay, 3)) {
    // A witness is a run that is known to expose the bug, as script and seed: "relay 0".
    const { witnesses } = recordOf(bug);
    const assignment = assignmentNamed(bug.chapter);
    // `inStyle` needs a node with a log.
    if (
      witnesses.length === 0 ||
      !assignment.rubric.abilities.commands ||
      !bug.node.init('A', []).log
    ) {
      continue;
    }
    const isWitness = runsNamed(...witnesses);
    const originalFailures = listFailures(assignment, bug.node, isWitness);

    for (const [styleName, style] of Object.entries(styles)) {
      const failures = listFailures(assignment, inStyle(bug.node, style), isWitness);

      t.deepEqual(failures, originalFailures, `${bug.name}, ${styleName}`);
    }
  }
});
