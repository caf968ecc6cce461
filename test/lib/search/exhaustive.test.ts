// An exhaustive search visits exactly the states that there are, and judges each step as the properties do.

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
import { runExhaustiveSearch } from '../../../lib/search/exhaustive/search.ts';
import { StateSpace } from '../../../lib/search/exhaustive/state-space.ts';
import { persistence as diskBugs } from '../../bugs/persistence.ts';
import { longTest } from '../../tiers.ts';

const nodes = ['A', 'B', 'C'];

const boundsOf = (bounds: Partial<SearchBounds>): SearchBounds => ({
  terms: 2,
  log: 0,
  requests: 0,
  restarts: 0,
  depth: Infinity,
  ...bounds,
});

/** How many states a search visits that judges nothing. */
const count = (
  node: RaftNode,
  names: readonly string[],
  bounds: Partial<SearchBounds>,
  symmetry: boolean,
) => {
  const problem = { node, nodes: names, properties: [], bounds: boundsOf(bounds), symmetry };
  return runExhaustiveSearch(problem).states;
};

/** Greets the others when its timer runs out, and remembers who greeted it. */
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

test('a search visits every state once, and with symmetry one of those that differ only in names', (t) => {
  // Each of two greetings is not sent, on its way, or heard. Three of these nine states are their own mirror image.
  t.equal(count(greeter, ['A', 'B'], {}, false), 3 * 3);
  t.equal(count(greeter, ['A', 'B'], {}, true), (3 * 3 + 3) / 2);
  // Each of three nodes has not greeted, or it has, and any of the two others heard it. By Burnside's lemma, a swap keeps
  // 3 · 5 of these states, and a rotation keeps 5.
  t.equal(count(greeter, nodes, {}, false), 5 ** 3);
  t.equal(count(greeter, nodes, {}, true), (5 ** 3 + 3 * (3 * 5) + 2 * 5) / 6);
  const within = (depth: number) => count(greeter, ['A', 'B'], { depth }, false);
  t.deepEqual([0, 1, 2, 3, 4].map(within), [1, 3, 6, 8, 9], 'step by step');
  t.end();
});

test('a node can crash between two steps, and before each write that it waits for', (t) => {
  const writer = (vote: object): RaftNode => ({
    init: (id, peers, saved) => ({ id, peers, role: 'follower', currentTerm: 0, ...saved }),
    step: (state, event) =>
      isMessage(event)
        ? { state, effects: [] }
        : {
            state: { ...state, role: 'candidate', currentTerm: 1, votedFor: state.id },
            effects: [
              { type: 'persist', fields: { currentTerm: 1 } },
              { type: 'persist', fields: { votedFor: state.id }, ...vote },
            ],
          },
  });
  const states = (vote: object, restarts: number) =>
    count(writer(vote), ['A', 'B'], { terms: 1, restarts }, false);
  // Each of two nodes has done nothing yet, or everything.
  t.equal(states({}, 0), 2 * 2);
  // A node that restarts has its term and its vote, or only its term, until it does everything again. If both nodes have
  // done everything, it does not matter which one restarted.
  t.equal(states({}, 1), 2 * 2 + 2 * (3 * 2) - 1);
  // A vote that is written lazily is lost in every crash.
  t.equal(states({ lazily: true }, 1), 2 * 2 + 2 * (2 * 2) - 1);
  t.end();
});

test('an administrator can ask any node for any voters, or for any leader', (t) => {
  const obedient: RaftNode = {
    init: (id, peers) => ({ id, peers, role: 'follower' }),
    step(state, event) {
      const asked = 'target' in event ? { votedFor: String(event.target) } : {};
      const voters = 'voters' in event ? { configuration: [event.voters] } : {};
      return { state: { ...state, ...asked, ...voters }, effects: [] };
    },
  };
  const states = (symmetry: boolean) => count(obedient, nodes, { changes: 1 }, symmetry);
  t.equal(states(false), 1 + 3 * (7 + 3), 'one of 7 groups of voters, or one of 3 leaders');
  t.equal(states(true), 1 + 5 + 2, 'itself or not, and how many others; itself or another');
  t.end();
});

/** Mistakes that show only in a crash, with the first property that they break. */
const forgetful: readonly (readonly [mistake: string, breaks: string])[] = [
  ['vote-not-written', 'One vote per term'],
  ['newer-term-not-written', 'Terms never decrease'],
  ['vote-said-before-written', 'Election Safety'],
];

longTest('a search finds what a node forgets in a crash', (t) => {
  for (const [mistake, breaks] of forgetful) {
    const { node = voting.node } = diskBugs.find(({ name }) => name === mistake) ?? {};
    const bounds = boundsOf({ log: 1, restarts: 1 });
    const { properties } = persistence;
    const { violation, acts } =
      runExhaustiveSearch({ node, nodes, properties, bounds }).counterexample ?? {};
    t.deepEqual([violation?.property, violation?.later.step], [breaks, acts?.length], mistake);
  }
  t.end();
});

/** A random walk through the states, up to a violation. */
function walk(problem: SearchProblem, seed: number) {
  const space = new StateSpace(problem, false);
  const random = randomFrom(seed);
  const state = Int32Array.from(space.start);
  const steps: SearchStep[] = [];
  while (steps.length < 30) {
    const choices: { step: SearchStep; after?: Int32Array }[] = [];
    const stepOf = (place: number, event: number) => ({
      node: nodes[place] ?? '',
      event: space.localSteps.nodeSteps.events.value(event),
    });
    space.expand(state, {
      reach: (place, event) =>
        choices.push({ step: stepOf(place, event), after: Int32Array.from(space.reached) }),
      violate: (place, event) => choices.push({ step: stepOf(place, event) }),
    });
    if (choices.length === 0) break;
    const { step, after } = random.pick(choices);
    steps.push(step);
    if (!after) return { steps, isViolation: true };
    state.set(after);
  }
  return { steps, isViolation: false };
}

longTest(
  'on random walks without each condition, a search sees the violations that a run sees',
  (t) => {
    const { node: whole, properties } = persistence;
    let violations = 0;
    const conditions = partsOf(whole).filter(({ condition }) => condition !== undefined);
    for (const [seed, part] of conditions.entries()) {
      const bounds = boundsOf({ terms: 4, log: 4, requests: 5, restarts: 2 });
      const problem = { node: lacking(whole, part), nodes, properties, bounds };
      const { steps, isViolation } = walk(problem, seed);
      const { violation, acts } = replaySearchSteps(problem, steps);
      if (isViolation) violations += 1;
      if (violation?.later.step === (isViolation ? acts.length : undefined)) continue;
      t.fail(`without ${partName(part)}: ${violation?.property} after ${steps.length} steps`);
    }
    t.ok(violations > 0, `${violations} violations`);
    t.end();
  },
);

for (const [{ name, node: whole, properties }, bounds] of [
  // Without voting, a term can have two leaders.
  [{ ...terms, properties: voting.properties }, { depth: 4 }],
  [membership, { log: 2, changes: 1, depth: 2 }],
] as const) {
  longTest(
    `${name}: without each rule, a search finds the same with symmetry and without it`,
    (t) => {
      for (const { name: rule } of whole.rules) {
        const problem = { node: whole.without(rule), nodes, properties, bounds: boundsOf(bounds) };
        const [found, expected] = [true, false].map((symmetry) => {
          const result = runExhaustiveSearch({ ...problem, symmetry });
          t.equal(result.symmetry, symmetry);
          return { outcome: result.outcome, depth: result.counterexample?.depth };
        });
        t.deepEqual(found, expected, `without ${rule}`);
      }
      t.end();
    },
  );
}

test('a node that treats one name differently is searched without symmetry', (t) => {
  const likesB: RaftNode = {
    init: (id, peers) => voting.node.init(id, peers),
    step: (state, event) =>
      'from' in event && event.from === 'B'
        ? { state, effects: [] }
        : voting.node.step(state, event),
  };
  const problem = { node: likesB, nodes, properties: [], bounds: boundsOf({ depth: 5 }) };
  const result = runExhaustiveSearch(problem);
  t.notOk(result.symmetry);
  t.equal(result.states, runExhaustiveSearch({ ...problem, symmetry: false }).states);
  t.end();
});
