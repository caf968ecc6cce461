// A grade doesn't depend on a node's spelling. CI plays witnesses and first seeds; the nightly tier has more nodes and all runs.

import test from 'tape';
import { assignmentNamed } from '../../chapters/teaching/assignments.ts';
import { computeVerdict } from '../../lib/grader/judge/judge.ts';
import { planRuns } from '../../lib/grader/judge/plans.ts';
import { bugs } from '../bugs/bugs.ts';
import { recordOf } from '../bugs/results.ts';
import { isNightly } from '../tiers.ts';
import { hosts } from './family/hosts.ts';
import { assignmentFor } from './family/marks.ts';
import { nodeWith } from './family/node.ts';
import figure2 from './figure-2.ts';
import { inStyle, styles } from './styles.ts';

function failuresOf(assignment, node, isPlayed) {
  const plans = planRuns(assignment, 1).filter(isPlayed);
  const { contract, exhausted, unsafe, missed, departures } = computeVerdict(assignment, node, 1, {
    plans,
  });
  const broken = [unsafe, ...departures].map((each) => each?.violation?.property ?? each?.harm);
  return [contract, exhausted, ...broken, ...[...missed.keys()].map(({ name }) => name)].filter(
    Boolean,
  );
}

const chapter11 = assignmentNamed('11-membership');
const correct = [
  ['Figure 2', assignmentNamed('figure-2'), figure2],
  ['chapter 11', chapter11, chapter11.node],
  ...(isNightly ? ['three-numbered', 'with-everything'] : []).map((name) => [
    name,
    assignmentFor(hosts[name]),
    nodeWith(hosts[name]),
  ]),
];

for (const [name, assignment, node] of correct)
  test(`the correct node of ${name} fails nothing in any style`, async (t) => {
    const isPlayed = ({ seed }) => isNightly || seed === 0;
    for (const [title, style] of Object.entries(styles))
      t.deepEqual(failuresOf(assignment, inStyle(node, style), isPlayed), [], title);
  });

test('a node that starts with an empty snapshot gets it back after a crash', async (t) => {
  const empty = { lastIncludedIndex: 0, lastIncludedTerm: 0, machine: {} };
  function init(id, peers, saved) {
    const snapshot = saved ? saved.snapshot : empty;
    return { ...figure2.init(id, peers, saved), snapshot, lastApplied: snapshot.lastIncludedIndex };
  }
  const isPlayed = ({ seed }) => seed === 0;
  t.deepEqual(failuresOf(assignmentNamed('figure-2'), { ...figure2, init }, isPlayed), []);
});

test('a node with voters also gets back an empty snapshot that has none', async (t) => {
  const empty = { lastIncludedIndex: 0, lastIncludedTerm: 0, machine: {}, configuration: [] };
  const server = nodeWith(hosts['with-everything']);
  const written = (state) => ({ ...state, snapshot: state.snapshot ?? empty });
  const read = (state) =>
    state.snapshot.lastIncludedIndex > 0 ? state : { ...state, snapshot: null };
  const node = {
    init: (id, peers, saved) => written(server.init(id, peers, saved && read(saved))),
    step(before, event) {
      const { state, effects } = server.step(read(before), event);
      return { state: written(state), effects };
    },
  };
  const isPlayed = ({ seed }) => seed === 0;
  t.deepEqual(failuresOf(chapter11, node, isPlayed), []);
});

test('a mistake fails the same checks and goals in every style', async (t) => {
  for (const bug of bugs.filter(({ node }) => isNightly || !node.rules)) {
    const { witnesses } = recordOf(bug);
    const assignment = assignmentNamed(bug.chapter);
    if (!witnesses || !assignment.rubric.abilities.commands || !bug.node.init('A', []).log)
      continue;
    const isWitness = ({ script, seed }) => witnesses.includes(`${script.name} ${seed}`);
    const expected = failuresOf(assignment, bug.node, isWitness);
    for (const [title, style] of Object.entries(styles))
      t.deepEqual(
        failuresOf(assignment, inStyle(bug.node, style), isWitness),
        expected,
        `${bug.name}, ${title}`,
      );
  }
});
