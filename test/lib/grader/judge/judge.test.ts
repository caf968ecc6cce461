// What the judge accepts and finds, apart from the zoo.

import test from 'tape';
import { everyStep } from '../../../../lib/checks/property.ts';
import { unsafe } from '../../../../lib/checks/stakes.ts';
import { computeVerdict } from '../../../../lib/grader/judge/judge.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { LimitError } from '../../../../lib/grader/sandbox/errors.ts';
import { Lookahead } from '../../../../lib/grader/judge/lookahead.ts';
import { createPrecheckMemory, Precheck } from '../../../../lib/grader/judge/precheck.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { graded } from '../../../../tools/zoo.ts';
import { withFollowers } from '../../../plain/followers.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const voting = chapterNamed('03-voting');

test('a mistake in a rare situation is found in a recorded run whose nodes start from their disks', (t) => {
  const snapshots = chapterNamed('10-snapshots');
  const mixing = snapshots.node.without('store-chunk', 'it belongs to the snapshot being received');
  const plans = planRuns(snapshots, 1).filter(({ start }) => start);
  t.ok(computeVerdict(snapshots, mixing, 1, { plans }).unsafe?.start);
  t.end();
});

longTest('a node may send messages of its own, beside those of its chapter', (t) => {
  const sending = (type: string, instead?: string): RaftNode => ({
    init: voting.node.init,
    step(state, event) {
      const { state: after, effects } = voting.node.step(state, event);
      const said = effects.map((effect) =>
        effect.type === 'send' && effect.message.type === instead
          ? { ...effect, message: { ...effect.message, type } }
          : effect,
      );
      const [to = ''] = state.peers;
      const hello = { type: 'send', message: { type, from: state.id, to } } as const;
      return { state: after, effects: event.type === 'ElectionTimeout' ? [...said, hello] : said };
    },
  });
  t.deepEqual(graded({ chapter: voting.name, node: sending('Hello') }).failed, []);
  const renaming = computeVerdict(voting, sending('VoteRequest', 'RequestVote'), 1);
  t.equal(
    renaming.contract,
    'the message type "VoteRequest" is unknown; you might mean RequestVote',
  );
  t.end();
});

longTest('a leader may keep what it knows of its followers in a table', (t) => {
  const { name, node } = chapterNamed('05-conflict-backoff');
  t.deepEqual(graded({ chapter: name, node: withFollowers(node) }).failed, []);
  t.end();
});

longTest('a node that throws on a message that it should ignore still reaches its goals', (t) => {
  const touchy: RaftNode = {
    init: voting.node.init,
    step(state, event) {
      const isLate = event.type === 'RequestVoteReply' && state.role === 'leader';
      if (isLate && 'term' in event && event.term === state.currentTerm)
        throw new Error('too late');
      return voting.node.step(state, event);
    },
  };
  const { failed, verdict } = graded({ chapter: voting.name, node: touchy });
  t.deepEqual(
    [failed, verdict.departures[0]?.harm],
    [['paper'], 'A node fails in a step: too late'],
  );
  t.end();
});

longTest(
  'runs that another thread has found clean are skipped, and the verdict stays the same',
  (t) => {
    const { step, init } = voting.node.without('count-vote', 'the reply is from the current term');
    let steps = 0;
    const node: RaftNode = { init, step: (state, event) => ((steps += 1), step(state, event)) };
    const judged = (precheck?: Precheck) => {
      steps = 0;
      const { unsafe, missed } = computeVerdict(voting, node, 1, { precheck });
      return { steps, found: [unsafe?.violation, [...missed.keys()]] };
    };
    const precheck = new Precheck({});
    precheck.playRunsBackward(voting, node, 1, new Lookahead([], 1));
    const [alone, helped] = [judged(), judged(precheck)];
    t.ok(alone.found[0]);
    t.deepEqual(helped.found, alone.found);
    t.ok(helped.steps < alone.steps);
    t.end();
  },
);

longTest(
  'a node may have null for nextIndex and matchIndex while it does not lead, as in Go',
  (t) => {
    const { node } = chapterNamed('04-replication');
    const withNil = (state) =>
      state.role === 'leader' ? state : { ...state, nextIndex: null, matchIndex: null };
    const withMaps = (state) =>
      state.role === 'leader' ? state : { ...state, nextIndex: {}, matchIndex: {} };
    const nil: RaftNode = {
      init: (...given) => withNil(node.init(...given)),
      step(before, event) {
        const { state, effects } = node.step(withMaps(before), event);
        return { state: withNil(state), effects };
      },
    };
    t.deepEqual(graded({ chapter: '04-replication', node: nil }).failed, []);
    t.end();
  },
);

longTest('a check that cannot read a node neither accuses it nor clears it', (t) => {
  const property = everyStep({
    name: 'Odd',
    paper: '',
    says: '',
    breaks: ({ state }) => (state.role === 'leader' ? state.nothing.here : undefined),
  });
  const chapter = { ...voting, rubric: { ...voting.rubric, checks: [unsafe(property, 'Harm.')] } };
  const failed = buildTestResults(chapter, computeVerdict(chapter, voting.node, 1)).filter(
    ({ status }) => status === 'failed',
  );
  t.deepEqual(
    failed.map(({ verdict }) => verdict),
    [
      `The node's safety could not be determined, because our check "Odd" cannot read the node's state.`,
    ],
  );
  t.end();
});

test('a node that may be near a limit is spared no run, or else is judged again', (t) => {
  const roles = chapterNamed('01-roles');
  const memory = createPrecheckMemory();
  const helper = new Precheck({ memory, shareUsed: () => 0.3 });
  helper.playRunsBackward(roles, roles.node, 1, new Lookahead([], 1));
  let share = 0.3;
  const precheck = new Precheck({ memory, shareUsed: () => share });
  t.deepEqual([precheck.advanceAndMaySkip(1), precheck.mayHaveChangedVerdict({})], [false, false]);
  share = 0.1;
  t.deepEqual([precheck.advanceAndMaySkip(1), precheck.mayHaveChangedVerdict({})], [true, false]);
  t.ok(precheck.mayHaveChangedVerdict({ contract: 'it lacks a field' }));
  share = 0.3;
  t.ok(precheck.mayHaveChangedVerdict({}));
  t.end();
});

/** The verdict on runs of two nodes. Node L loops, F uses up a limit, and U is unsafe. */
function verdictOn(...runs: [kind: string, node: string][]) {
  const step = (state, event) => {
    if ('LF'.includes(state.id)) throw new LimitError('it loops', { isFinal: state.id === 'F' });
    return voting.node.step(state, event);
  };
  const neverU = everyStep({
    name: 'U rests',
    breaks: ({ node }) => (node === 'U' ? ['U must rest', 'U acts'] : undefined),
  });
  const rubric = { ...voting.rubric, checks: [unsafe(neverU, 'U does harm.')] };
  const plans = runs.map(([kind, id]) => ({
    kind,
    seed: 0,
    script: { nodes: () => [id, 'B'], play: (run) => run.timeout(id) },
  }));
  return computeVerdict({ ...voting, rubric }, { init: voting.node.init, step }, 1, { plans });
}

test('a step that is stopped spares an unsafe node no run', (t) => {
  t.ok(verdictOn(['small', 'L'], ['small', 'U']).unsafe);
  t.equal(verdictOn(['small', 'L'], ['heavy', 'F'], ['heavy', 'L']).exhausted, 'it loops');
  t.equal(verdictOn(['small', 'A'], ['heavy', 'F']).exhausted, undefined, 'only under load');
  t.end();
});

test('a node that loops in all runs that it cannot know earns no goal', (t) => {
  const roles = chapterNamed('01-roles');
  const known = new Set(
    planRuns(roles, 1).flatMap(({ script, seed }) =>
      script.nodes(seed).map((id, _, all) => all.filter((each) => each !== id).join()),
    ),
  );
  const step = (state, event) => {
    if (!known.has(state.peers.join())) throw new LimitError('it loops', { isFinal: true });
    return roles.node.step(state, event);
  };
  const results = buildTestResults(
    roles,
    computeVerdict(roles, { init: roles.node.init, step }, 1),
  );
  t.deepEqual([...new Set(results.map(({ status }) => status))], ['failed']);
  t.end();
});
