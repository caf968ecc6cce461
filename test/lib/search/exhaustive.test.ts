// The exhaustive search is a model checker: it visits every state of a small cluster within some
// bounds, and looks for a violation of a property (an invariant). With symmetry, states that differ
// only in the names of the nodes count as one. The first tests use toy nodes whose states can be
// counted by hand. The later ones use real nodes with a bug, or without a rule or a condition.

import test from 'tape';
import { chapter as terms } from '../../../chapters/02-terms/teaching/chapter.ts';
import { chapter as voting } from '../../../chapters/03-voting/teaching/chapter.ts';
import { chapter as persistence } from '../../../chapters/08-persistence/teaching/chapter.ts';
import { chapter as membership } from '../../../chapters/11-membership/teaching/chapter.ts';
import { randomFrom } from '../../../lib/cluster/random.ts';
import type { Effect, RaftNode } from '../../../lib/node/contract.ts';
import { isMessage } from '../../../lib/node/contract.ts';
import { lacking, partName, partsOf } from '../../../lib/rules/node.ts';
import type { SearchStep } from '../../../lib/search/exhaustive/counterexample.ts';
import { replaySearchSteps } from '../../../lib/search/exhaustive/counterexample.ts';
import type { SearchBounds, SearchProblem } from '../../../lib/search/exhaustive/problem.ts';
import { runExhaustiveSearch, searchExhaustively } from '../../../lib/search/exhaustive/search.ts';
import { StateSpace } from '../../../lib/search/exhaustive/state-space.ts';
import { persistence as diskBugs } from '../../bugs/persistence.ts';
import { longTest } from '../../tiers.ts';

const nodes = ['A', 'B', 'C'];

/** By default, there are two terms, but no log entries, client requests, or crashes. */
const boundsWith = (bounds: Partial<SearchBounds>): SearchBounds => ({
  terms: 2,
  log: 0,
  requests: 0,
  restarts: 0,
  depth: Infinity,
  ...bounds,
});

/** Counts the states that a search visits if it has no property to check. */
function countStates(node: RaftNode, names: string[], { bounds = {}, symmetry = false } = {}) {
  const problem = { node, nodes: names, properties: [], bounds: boundsWith(bounds), symmetry };
  return runExhaustiveSearch(problem).states;
}

/** Greets the others when its timer runs out, and notes in `matchIndex` who has greeted it. */
const greeter: RaftNode = {
  init: (id, peers) => ({ id, peers, role: 'follower', votesGranted: [] }),
  step(state, event) {
    if (!isMessage(event)) {
      const send = (to: string): Effect => ({
        type: 'send',
        message: { type: 'Hello', from: state.id, to },
      });
      return { state: { ...state, role: 'candidate' }, effects: state.peers.map(send) };
    }
    const heard = { [event.from]: 1, ...state.matchIndex };
    return { state: { ...state, matchIndex: heard }, effects: [] };
  },
};

test('two nodes that greet each other have 9 states, or 6 with symmetry', (t) => {
  // Each of the two greetings is not sent, on its way, or heard.
  t.equal(countStates(greeter, ['A', 'B']), 3 * 3);
  // Three of these states stay the same if A and B swap names. The others form pairs.
  t.equal(countStates(greeter, ['A', 'B'], { symmetry: true }), (3 * 3 + 3) / 2);
  t.end();
});

test('three nodes that greet each other have 125 states, or 30 with symmetry', (t) => {
  // A node has not greeted, or one of the four subsets of its two peers has heard it.
  const all = (1 + 4) ** 3;
  t.equal(countStates(greeter, nodes), all);

  // By Burnside's lemma, the count with symmetry is the average number of states that a renaming
  // leaves unchanged. The six renamings are the identity, three swaps, and two rotations.
  // After a swap, the third node must be heard by both peers or by neither, or not have greeted.
  const keptBySwap = 3 * 5;
  const keptByRotation = 5;
  t.equal(
    countStates(greeter, nodes, { symmetry: true }),
    (all + 3 * keptBySwap + 2 * keptByRotation) / 6,
  );
  t.end();
});

test('a bound on the depth leaves only the states within that many steps', (t) => {
  const depths = [0, 1, 2, 3, 4];

  const counts = depths.map((depth) => countStates(greeter, ['A', 'B'], { bounds: { depth } }));

  // Each of the two greetings takes one step to send and one to hear. So the depths add 1, 2, 3, 2,
  // and 1 states.
  t.deepEqual(counts, [1, 3, 6, 8, 9]);
  t.end();
});

/** When its timer runs out, this node writes its term to disk, and then its vote. */
const createWriter = (voteWriteOptions: object): RaftNode => ({
  init: (id, peers, saved) => ({ id, peers, role: 'follower', currentTerm: 0, ...saved }),
  step(state, event) {
    if (isMessage(event)) return { state, effects: [] };
    return {
      state: { ...state, role: 'candidate', currentTerm: 1, votedFor: state.id },
      effects: [
        { type: 'persist', fields: { currentTerm: 1 } },
        { type: 'persist', fields: { votedFor: state.id }, ...voteWriteOptions },
      ],
    };
  },
});

test('a node can crash between two steps, and before each write that it waits for', (t) => {
  const writer = createWriter({});
  const lazyWriter = createWriter({ lazily: true });
  const countWithRestarts = (node: RaftNode, restarts: number) =>
    countStates(node, ['A', 'B'], { bounds: { terms: 1, restarts } });

  // Each of the two nodes has timed out, or not.
  const withoutCrash = 2 * 2;
  t.equal(countWithRestarts(writer, 0), withoutCrash);

  // Either node can restart. It is then in one of 3 states, and its peer in one of 2: it has its
  // term and its vote, or only its term, or has timed out again. That counts one state twice,
  // because once both are candidates, it doesn't matter which one has restarted.
  t.equal(countWithRestarts(writer, 1), withoutCrash + 2 * (3 * 2) - 1);

  // A vote that is written lazily is lost in every crash, which leaves 2 of those 3 states.
  t.equal(countWithRestarts(lazyWriter, 1), withoutCrash + 2 * (2 * 2) - 1);
  t.end();
});

test('an administrator can ask any node for any voters, or for any leader', (t) => {
  // This node only records what it was asked, so each distinct request leads to its own state.
  const recorder: RaftNode = {
    init: (id, peers) => ({ id, peers, role: 'follower' }),
    step(state, event) {
      const leader = 'target' in event ? { votedFor: String(event.target) } : {};
      const voters = 'voters' in event ? { configuration: [event.voters] } : {};
      return { state: { ...state, ...leader, ...voters }, effects: [] };
    },
  };
  const bounds = { changes: 1 };

  // Besides the start, one of 3 nodes is asked for one of 7 nonempty groups, or one of 3 leaders.
  t.equal(countStates(recorder, nodes, { bounds }), 1 + 3 * (7 + 3));
  // Without names, there are 5 groups: the node itself with 0, 1, or 2 others, or only 1 or 2
  // others. And there are 2 leaders: the node itself, or another.
  t.equal(countStates(recorder, nodes, { bounds, symmetry: true }), 1 + 5 + 2);
  t.end();
});

longTest('a search finds the bugs that show only after a crash', (t) => {
  const cases = [
    { bug: 'vote-not-written', breaksFirst: 'One vote per term' },
    { bug: 'newer-term-not-written', breaksFirst: 'Terms never decrease' },
    { bug: 'vote-said-before-written', breaksFirst: 'Election Safety' },
  ];
  const { properties } = persistence;

  for (const { bug, breaksFirst } of cases) {
    const { node } = diskBugs.find(({ name }) => name === bug);
    const bounds = boundsWith({ log: 1, restarts: 1 });

    const { counterexample } = runExhaustiveSearch({ node, nodes, properties, bounds });

    const { violation, acts } = counterexample ?? {};
    t.deepEqual(
      [violation?.property, violation?.later.step],
      [breaksFirst, acts?.length],
      `${bug}: the property is violated at the last step of the counterexample`,
    );
  }
  t.end();
});

/** Takes up to 30 random steps through the search's states, and stops at a violation. */
function walkRandomly(problem: SearchProblem, seed: number) {
  const space = new StateSpace(problem, false);
  const random = randomFrom(seed);
  const state = Int32Array.from(space.start);
  const steps: SearchStep[] = [];

  // The search represents nodes and events by numbers.
  const decodeStep = (place: number, event: number) => ({
    node: nodes[place] ?? '',
    event: space.localSteps.nodeSteps.events.value(event),
  });

  while (steps.length < 30) {
    // A step that violates a property has no next state.
    const choices: { step: SearchStep; nextState?: Int32Array }[] = [];
    space.expand(state, {
      reach: (place, event) =>
        choices.push({ step: decodeStep(place, event), nextState: Int32Array.from(space.reached) }),
      violate: (place, event) => choices.push({ step: decodeStep(place, event) }),
    });
    if (choices.length === 0) break;

    const { step, nextState } = random.pick(choices);
    steps.push(step);
    if (!nextState) return { steps, endsInViolation: true };
    state.set(nextState);
  }
  return { steps, endsInViolation: false };
}

longTest('on random walks, the search and the simulator see the same violations', (t) => {
  const { node: completeNode, properties } = persistence;
  const conditions = partsOf(completeNode).filter(({ condition }) => condition !== undefined);
  let violations = 0;

  // Each walk uses a node that lacks another condition, so that some walks go wrong.
  for (const [seed, part] of conditions.entries()) {
    const bounds = boundsWith({ terms: 4, log: 4, requests: 5, restarts: 2 });
    const problem = { node: lacking(completeNode, part), nodes, properties, bounds };

    const { steps, endsInViolation } = walkRandomly(problem, seed);
    const { violation, acts } = replaySearchSteps(problem, steps);

    const expectedStep = endsInViolation ? acts.length : undefined;
    if (violation?.later.step !== expectedStep) {
      t.fail(`without ${partName(part)}: ${violation?.property} after ${steps.length} steps`);
    }
    if (endsInViolation) violations += 1;
  }

  t.ok(violations > 0, `${violations} walks end in a violation`);
  t.end();
});

const symmetryCases = [
  // Chapter 2 has no voting, so a term can have two leaders. Chapter 3's properties object to that.
  { chapter: terms, properties: voting.properties, bounds: { depth: 4 } },
  {
    chapter: membership,
    properties: membership.properties,
    bounds: { log: 2, changes: 1, depth: 2 },
  },
];

for (const { chapter, properties, bounds } of symmetryCases) {
  longTest(
    `${chapter.name}: whichever rule is missing, symmetry doesn't change the result`,
    (t) => {
      function search(problem: SearchProblem, symmetry: boolean) {
        const result = runExhaustiveSearch({ ...problem, symmetry });
        t.equal(result.symmetry, symmetry, 'the search keeps to the setting');
        return { outcome: result.outcome, depth: result.counterexample?.depth };
      }

      for (const { name: rule } of chapter.node.rules) {
        const node = chapter.node.without(rule);
        const problem = { node, nodes, properties, bounds: boundsWith(bounds) };

        const withSymmetry = search(problem, true);
        const withoutSymmetry = search(problem, false);

        t.deepEqual(withSymmetry, withoutSymmetry, `without ${rule}`);
      }
      t.end();
    },
  );
}

test('a node that treats one name differently is searched without symmetry', (t) => {
  const ignoresB: RaftNode = {
    init: (id, peers) => voting.node.init(id, peers),
    step: (state, event) =>
      'from' in event && event.from === 'B'
        ? { state, effects: [] }
        : voting.node.step(state, event),
  };
  const problem = { node: ignoresB, nodes, properties: [], bounds: boundsWith({ depth: 5 }) };

  const byDefault = runExhaustiveSearch(problem);
  const withoutSymmetry = runExhaustiveSearch({ ...problem, symmetry: false });

  t.notOk(byDefault.symmetry);
  t.equal(byDefault.states, withoutSymmetry.states);
  t.end();
});

test('a search of five nodes reports its progress after fewer states than one of three', (t) => {
  // Each state of five nodes costs more, because they can be renamed in 120 ways instead of six.
  const countStatesAtFirstReport = (names: string[]) => {
    const bounds = boundsWith({ terms: 3 });
    const search = searchExhaustively({ node: voting.node, nodes: names, properties: [], bounds });
    return search.next().value.states;
  };

  const ofThree = countStatesAtFirstReport(nodes);
  const ofFive = countStatesAtFirstReport([...nodes, 'D', 'E']);

  t.ok(ofFive < ofThree / 2, `${ofFive} and ${ofThree} states`);
  t.end();
});
