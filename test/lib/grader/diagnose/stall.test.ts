// A stall is an exchange of messages that repeats without progress. If a cluster misses a deadline,
// the grader looks for one to explain why. These tests check what it says about a stall, and that
// it finds none in a cluster that is healthy or has a reason to wait.

import test from 'tape';
import { Run } from '../../../../lib/cluster/run.ts';
import { recordSteps } from '../../../../lib/grader/diagnose/recorded-steps.ts';
import { findStall } from '../../../../lib/grader/diagnose/stall.ts';
import { buildExplanation } from '../../../../lib/grader/describe/describe.ts';
import { renderFullText } from '../../../../lib/grader/render/render.ts';
import { chapterNamed } from '../../../support.ts';
import { explainWitness } from '../witness.ts';

const chapter = chapterNamed('04-replication');
const correctNode = chapter.node;
const neverLeads = correctNode.without('become-leader');

/** It acknowledges only entries that are new to it, so a lost reply is never made up for. */
const ignoresDuplicates = {
  init: correctNode.init,
  step(state, event) {
    const isKnown =
      event.entries && event.prevLogIndex + event.entries.length <= state.log.lastIndex;
    return correctNode.step(state, isKnown ? { ...event, entries: [] } : event);
  },
};

/** Plays a script with three nodes, lets 3 seconds pass, and looks for a stall in that time. */
function playAndWait(node, script = (_run: Run) => {}) {
  const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 1 });
  const steps = [];
  run.listen((step) => steps.push(step));

  script(run);
  const waitBeginsAfter = run.steps;
  run.runFor(3000);

  return { steps, acts: run.acts, stall: findStall(steps, waitBeginsAfter, run.cluster) };
}

/** A becomes leader and sends the command x=1 to B and C. Their replies are lost. */
function loseReplies(run: Run) {
  run.timeout('A');
  run.settle();
  run.request('A', 'x=1');
  run.deliverAll();
  run.dropAll();
}

test('a stall shows the lost message, the exchange that repeats, and the stuck values', (t) => {
  const { steps, acts, stall } = playAndWait(ignoresDuplicates, loseReplies);

  const [loss, firstExchange] = stall.facts;
  t.deepEqual(steps[loss.step - 1].act, {
    type: 'drop',
    message: { type: 'AppendEntriesReply', from: 'B', to: 'A' },
  });

  // Present the run to the renderer as one that has missed a deadline.
  const shortest = {
    nodes: ['A', 'B', 'C'],
    acts,
    standstill: stall,
    harm: 'No answer.',
    kind: 'miss',
    problem: 'nothing is committed',
    plan: {},
  };
  const recorded = recordSteps(ignoresDuplicates, shortest);
  const { verdict, details } = renderFullText(
    buildExplanation(chapter, { shortest, steps: recorded }),
  );

  const repeats = steps.slice(loss.step).filter(({ node }) => node === 'B').length;
  t.equal(
    verdict,
    `From step ${firstExchange.step} on, B receives AppendEntries from A ${repeats} times, but A's matchIndex for B stays at 0, short of 1.`,
  );
  // Neither step of the exchange has the ▶ that marks a suspect:
  //   The grader could not find the faulty step. …
  //     13     AppendEntriesReply from B to A is lost …
  //     16  B  gets    AppendEntries from A: … entries [t1 x=1], …
  //            sends   AppendEntriesReply to A: … lastIndex 0
  //     18  A  gets    AppendEntriesReply from B: …
  //     A's commitIndex stays at 0, short of 1
  //
  //   The harm: No answer.
  t.match(
    details,
    /^The grader could not find the faulty step.*from B to A is lost\n[^▶]*B +gets [^▶]*x=1.*Reply to A.*Index 0[^▶]*A +gets +AppendEntriesReply.*A's commitIndex stays at 0.*\n\nThe harm: No answer/s,
  );
  t.end();
});

test('if either the follower or the leader may be at fault, both of their steps are marked', (t) => {
  const { details } = explainWitness(chapter, ignoresDuplicates, 'steady-leader 0');

  // ▶ 47  B  gets    AppendEntries from C: …
  //          sends   AppendEntriesReply to C: …
  // ▶ 48  C  gets    AppendEntriesReply from B: …
  // The mistake might be in step 47, which sends the message, or in step 48, which receives it.
  t.match(
    details,
    /▶ +(\d+) [^]*sends +AppendEntriesReply[^]*▶ +(\d+) +. +gets +AppendEntriesReply[^]*might be in step \1, .* step \2,/,
  );
  // "The saved run ends at step 58, because the same steps then keep repeating."
  t.match(details, /The saved run ends at step \d+/);
  t.end();
});

test('endless elections are a stall, which shows that the vote is granted', (t) => {
  const { stall } = playAndWait(neverLeads);

  t.ok(stall, 'the exchange repeats often enough (`minRepeats` in stall.ts) to count as a stall');
  // "From step 2 on, B receives RequestVote from A 6 times, but A does not become leader."
  t.match(stall.says, /receives RequestVote from (.) \d+ times, but \1 does not become leader/);
  t.match(stall.facts[0].says, /voteGranted true/);
  t.end();
});

test('a candidate that ignores a quorum of a joint configuration is told that it is one', (t) => {
  const oldVoters = ['A', 'B', 'C'];
  const newVoters = ['A', 'B'];
  const inJointConfiguration = {
    ...neverLeads,
    init: (...args) => ({ ...correctNode.init(...args), configuration: [oldVoters, newVoters] }),
  };

  const { stall } = playAndWait(inJointConfiguration, (run) => {
    run.crash('C');
    run.timeout('A');
  });

  // "… but B does not become leader, although it gets a yes vote from A, and A and B form …"
  t.match(
    stall.says,
    /although it gets a yes vote from [AB], and A and B form a quorum of its joint configuration, \(old A B C, new A B\)\.$/,
  );
  t.end();
});

test('the heartbeats of a healthy cluster are not a stall', (t) => {
  const { stall } = playAndWait(correctNode, loseReplies);

  t.equal(stall, undefined);
  t.end();
});

test('a leader that cannot hear its followers is not in a stall', (t) => {
  const { stall } = playAndWait(correctNode, (run) => {
    loseReplies(run);
    for (const from of ['B', 'C']) run.act({ type: 'cut', from, to: 'A' });
  });

  t.equal(stall, undefined);
  t.end();
});

test('a candidate that gets only pre-votes is not said to get a yes vote', (t) => {
  const { node } = chapterNamed('07-prevote');
  const neverAnswersRequestVote = {
    init: node.init,
    step(state, event) {
      const result = node.step(state, event);
      const effects = result.effects.filter(({ message }) => message?.type !== 'RequestVoteReply');
      return { ...result, effects };
    },
  };

  const { stall } = playAndWait(neverAnswersRequestVote);

  // The sentence ends here, without "although it gets a yes vote".
  t.match(stall.says, /does not become leader\.$/);
  t.end();
});

test('a stall begins only after its stuck value has moved for the last time', (t) => {
  // Once B has the field `isStuck`, it forgets what it has applied, and applies nothing more.
  const forgets = {
    init: correctNode.init,
    step(before, event) {
      if (event.type === 'ClientRequest' && event.command === 'forget') {
        return { state: { ...before, isStuck: true, lastApplied: 0 }, effects: [] };
      }
      const { state, effects } = correctNode.step(before, event);
      if (!state.isStuck) return { state, effects };
      const otherEffects = effects.filter(({ type }) => type !== 'apply');
      return { state: { ...state, lastApplied: 0 }, effects: otherEffects };
    },
  };
  let forgettingStep = 0;

  // The heartbeats are all alike, both before and after B forgets.
  const { stall } = playAndWait(forgets, (run) => {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.runFor(500);
    run.request('B', 'forget');
    forgettingStep = run.steps;
  });

  t.match(stall.says, /but B's lastApplied stays at 0/);
  t.ok(stall.facts.at(-1).step > forgettingStep, stall.says);
  t.end();
});
