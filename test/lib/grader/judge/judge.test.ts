// The judge plays a node through simulated runs, and returns a verdict: the goals that it misses,
// the safety check that it breaks (`unsafe`), and lesser `departures` from the paper. These tests
// cover unusual nodes, limits on time and memory, and the runs that a `Precheck` lets it skip.
// Ordinary mistakes are tested in test/bugs/.

import test from 'tape';
import { everyStep } from '../../../../lib/checks/property.ts';
import { unsafe } from '../../../../lib/checks/stakes.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { LimitError } from '../../../../lib/student-code/errors.ts';
import { Lookahead } from '../../../../lib/grader/judge/lookahead.ts';
import { createPrecheckMemory, Precheck } from '../../../../lib/grader/judge/precheck.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { graded } from '../../../../tools/zoo.ts';
import { withFollowers } from '../../../plain/followers.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';
import { listAccusations, planSampleRuns } from '../witness.ts';

const roles = chapterNamed('01-roles');
const voting = chapterNamed('03-voting');

const judgeSampleRuns = (chapter, node) => listAccusations(chapter, node, planSampleRuns(chapter));

test('a rare mistake is found by a run whose nodes start with prepared disks', (t) => {
  const snapshots = chapterNamed('10-snapshots');
  const mixesChunks = snapshots.node.without(
    'store-chunk',
    'it belongs to the snapshot being received',
  );
  // A plan's `start` is what the disks contain at the beginning.
  const plans = planRuns(snapshots, 1).filter(({ start }) => start);

  const verdict = computeVerdict(snapshots, mixesChunks, 1, { plans });

  t.ok(verdict.unsafe?.start);
  t.end();
});

/**
 * Our node of chapter 3, which also sends a message of this type at each election timeout. It gives
 * the same type to the messages whose type would be `insteadOf`.
 */
function nodeThatSends(type: string, { insteadOf = undefined } = {}): RaftNode {
  const rename = (effect) =>
    effect.type === 'send' && effect.message.type === insteadOf
      ? { ...effect, message: { ...effect.message, type } }
      : effect;

  return {
    init: voting.node.init,
    step(before, event) {
      const result = voting.node.step(before, event);
      const effects = result.effects.map(rename);
      if (event.type === 'ElectionTimeout') {
        effects.push({
          type: 'send',
          message: { type, from: before.id, to: before.peers[0] ?? '' },
        });
      }
      return { state: result.state, effects };
    },
  };
}

longTest("a node may send its own types of messages in addition to its chapter's", (t) => {
  t.deepEqual(judgeSampleRuns(voting, nodeThatSends('Hello')), []);
  t.end();
});

longTest('a node that misnames RequestVote is told the right name', (t) => {
  const node = nodeThatSends('VoteRequest', { insteadOf: 'RequestVote' });

  const { contract } = computeVerdict(voting, node, 1, { plans: planSampleRuns(voting) });

  t.equal(contract, 'the message type "VoteRequest" is unknown; you might mean RequestVote');
  t.end();
});

longTest('a leader may keep nextIndex and matchIndex in a table of followers', (t) => {
  const chapter = chapterNamed('05-conflict-backoff');

  t.deepEqual(judgeSampleRuns(chapter, withFollowers(chapter.node)), []);
  t.end();
});

longTest('a node that throws on a message that it should ignore fails only the test paper', (t) => {
  const throwsAtLateVote: RaftNode = {
    init: voting.node.init,
    step(state, event) {
      const isLateVote = event.type === 'RequestVoteReply' && state.role === 'leader';
      if (isLateVote && event.term === state.currentTerm) throw new Error('too late');
      return voting.node.step(state, event);
    },
  };

  const { failed, verdict } = graded({ chapter: voting.name, node: throwsAtLateVote });

  t.deepEqual(
    [failed, verdict.departures[0]?.harm],
    [['paper'], 'A node fails in a step: too late'],
  );
  t.end();
});

longTest('skipping the runs that a second thread has passed does not change the verdict', (t) => {
  const faulty = voting.node.without('count-vote', 'the reply is from the current term');
  function judgeAndCountSteps(precheck?: Precheck) {
    let steps = 0;
    const step = (state, event) => {
      steps++;
      return faulty.step(state, event);
    };
    const { unsafe, missed } = computeVerdict(voting, { init: faulty.init, step }, 1, { precheck });
    return { steps, violation: unsafe?.violation, missedGoals: [...missed.keys()] };
  }
  // Do the second thread's work in advance.
  const precheck = new Precheck({});
  const withoutRules = { init: faulty.init, step: faulty.step };
  precheck.playRunsBackward(voting, withoutRules, 1, new Lookahead([], 1));

  const alone = judgeAndCountSteps();
  const helped = judgeAndCountSteps(precheck);

  t.ok(alone.violation, 'the mistake is found');
  t.deepEqual([helped.violation, helped.missedGoals], [alone.violation, alone.missedGoals]);
  t.ok(helped.steps < alone.steps, 'some runs are skipped');
  t.end();
});

longTest('nextIndex and matchIndex may be null while a node does not lead, as in Go', (t) => {
  const chapter = chapterNamed('04-replication');
  const { node } = chapter;
  const withNulls = (state) =>
    state.role === 'leader' ? state : { ...state, nextIndex: null, matchIndex: null };
  const withMaps = (state) =>
    state.role === 'leader' ? state : { ...state, nextIndex: {}, matchIndex: {} };
  // The grader sees the nulls, while our rules get the maps that they expect.
  const goLikeNode: RaftNode = {
    init: (...args) => withNulls(node.init(...args)),
    step(before, event) {
      const { state, effects } = node.step(withMaps(before), event);
      return { state: withNulls(state), effects };
    },
  };

  t.deepEqual(judgeSampleRuns(chapter, goLikeNode), []);
  t.end();
});

/** Chapter 3, with this property as its only check. */
const votingWithOnlyCheck = (property, harm: string) => ({
  ...voting,
  rubric: { ...voting.rubric, checks: [unsafe(property, harm)] },
});

longTest("if one of our checks throws, the node's safety is reported as undetermined", (t) => {
  const throwsForLeader = everyStep({
    name: 'Odd',
    paper: '',
    says: '',
    breaks: ({ state }) => (state.role === 'leader' ? state.nothing.here : undefined),
  });
  const chapter = votingWithOnlyCheck(throwsForLeader, 'Harm.');

  const results = buildTestResults(chapter, computeVerdict(chapter, voting.node, 1));

  const failures = results.filter(({ status }) => status === 'failed');
  t.deepEqual(
    failures.map(({ verdict }) => verdict),
    [
      `The node's safety could not be determined, because our check "Odd" cannot read the node's state.`,
    ],
  );
  t.end();
});

test('a node that has used over half of its limits skips no run, or is judged again', (t) => {
  // The second thread passes the runs, and uses 30% of the limits. The threads' shares add up.
  const memory = createPrecheckMemory();
  const secondThread = new Precheck({ memory, shareUsed: () => 0.3 });
  secondThread.playRunsBackward(roles, roles.node, 1, new Lookahead([], 1));
  let shareOfJudge = 0.3;
  const precheck = new Precheck({ memory, shareUsed: () => shareOfJudge });

  const maySkipAt60 = precheck.advanceAndMaySkip(1);
  t.deepEqual(
    [maySkipAt60, precheck.mayHaveChangedVerdict({})],
    [false, false],
    'at 60%, the run is played, so the verdict stands',
  );

  shareOfJudge = 0.1;
  const maySkipAt40 = precheck.advanceAndMaySkip(1);
  t.deepEqual(
    [maySkipAt40, precheck.mayHaveChangedVerdict({})],
    [true, false],
    'at 40%, the run is skipped, and the verdict stands',
  );
  t.ok(
    precheck.mayHaveChangedVerdict({ contract: 'it lacks a field' }),
    'a verdict about a missing field is in doubt, since the skipped run might have had that field',
  );

  shareOfJudge = 0.3;
  t.ok(precheck.mayHaveChangedVerdict({}), 'any verdict is in doubt at 60% after a skip');
  t.end();
});

/** In `judgeRuns`, a node's ID decides what happens in its step. */
const ids = {
  correct: 'A',
  /** It is stopped at a limit, but can take further steps. */
  loops: 'L',
  /** It hits a final limit, after which a real node would not answer at all. */
  usesUpLimit: 'F',
  unsafe: 'U',
};

/**
 * Judges runs in which one node takes one step. A run is 'small' (ordinary) or 'heavy' (with more
 * load than a node has to handle).
 */
function judgeRuns(...runs: [kind: string, nodeId: string][]) {
  const step = (state, event) => {
    if (state.id === ids.loops) throw new LimitError('it loops', { isFinal: false });
    if (state.id === ids.usesUpLimit) throw new LimitError('it loops', { isFinal: true });
    return voting.node.step(state, event);
  };
  const unsafeNodeRests = everyStep({
    name: 'U rests',
    breaks: ({ node }) => (node === ids.unsafe ? ['U must rest', 'U acts'] : undefined),
  });
  const chapter = votingWithOnlyCheck(unsafeNodeRests, 'U does harm.');
  const plans = runs.map(([kind, id]) => ({
    kind,
    seed: 0,
    script: { nodes: () => [id, 'B'], play: (run) => run.timeout(id) },
  }));
  return computeVerdict(chapter, { init: voting.node.init, step }, 1, { plans });
}

test('a node that loops in one run is still found unsafe in the next', (t) => {
  const verdict = judgeRuns(['small', ids.loops], ['small', ids.unsafe]);

  t.ok(verdict.unsafe);
  t.end();
});

test('using up a limit in a heavy run counts only against a node that has hit one before', (t) => {
  const afterLoop = judgeRuns(
    ['small', ids.loops],
    ['heavy', ids.usesUpLimit],
    ['heavy', ids.loops],
  );
  const onlyUnderLoad = judgeRuns(['small', ids.correct], ['heavy', ids.usesUpLimit]);

  t.equal(afterLoop.exhausted, 'it loops');
  t.equal(onlyUnderLoad.exhausted, undefined);
  t.end();
});

test('a node that loops in the random runs that it cannot memorize fails every test', (t) => {
  // Those runs list their nodes in another order, so a node can recognize them by its peers.
  const knownPeerLists = new Set();
  for (const { script, seed } of planRuns(roles, 1)) {
    const nodes = script.nodes(seed);
    for (const id of nodes) knownPeerLists.add(nodes.filter((peer) => peer !== id).join());
  }
  const step = (state, event) => {
    if (!knownPeerLists.has(state.peers.join()))
      throw new LimitError('it loops', { isFinal: true });
    return roles.node.step(state, event);
  };

  const verdict = computeVerdict(roles, { init: roles.node.init, step }, 1);

  const statuses = new Set(buildTestResults(roles, verdict).map(({ status }) => status));
  t.deepEqual([...statuses], ['failed']);
  t.end();
});
