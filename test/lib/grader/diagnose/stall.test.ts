// A stall is told by what its run shows, and a cluster that has a reason to wait is not called stuck.

import test from 'tape';
import { Run } from '../../../../lib/cluster/run.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { recordSteps } from '../../../../lib/grader/diagnose/recorded-steps.ts';
import { findStall } from '../../../../lib/grader/diagnose/stall.ts';
import { buildDiagnostic } from '../../../../lib/grader/describe/describe.ts';
import { renderFullText } from '../../../../lib/grader/render/render.ts';
import { chapterNamed } from '../../../support.ts';

const chapter = chapterNamed('04-replication');
const ours = chapter.node;

/** A follower that acknowledges only entries that are new to it. */
const ignoresDuplicates = {
  init: ours.init,
  step(state, event) {
    const isKnown =
      event.entries && event.prevLogIndex + event.entries.length <= state.log.lastIndex;
    return ours.step(state, isKnown ? { ...event, entries: [] } : event);
  },
};

function waitAfter(node, script: (run: Run) => void) {
  const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 1 });
  const steps = [];
  run.listen((step) => steps.push(step));
  script(run);
  const after = run.steps;
  run.runFor(3000);
  return { steps, acts: run.acts, standstill: findStall(steps, after, run.cluster) };
}

function loseReplies(run: Run) {
  run.timeout('A');
  run.settle();
  run.request('A', 'x=1');
  run.deliverAll();
  run.dropAll();
}

test('a stall shows the lost message, the exchange that repeats, and the values that stay', (t) => {
  const { steps, acts, standstill } = waitAfter(ignoresDuplicates, loseReplies);
  const [lost, repeated] = standstill.facts;
  t.deepEqual(steps[lost.step - 1].act, {
    type: 'drop',
    message: { type: 'AppendEntriesReply', from: 'B', to: 'A' },
  });
  const count = steps.slice(lost.step).filter(({ node }) => node === 'B').length;
  const shortest = {
    nodes: ['A', 'B', 'C'],
    acts,
    standstill,
    harm: 'No answer.',
    kind: 'miss',
    problem: 'nothing is committed',
    plan: {},
  };
  const { verdict, details } = renderFullText(
    buildDiagnostic(chapter, { shortest, steps: recordSteps(ignoresDuplicates, shortest) }),
  );
  t.equal(
    verdict,
    `From step ${repeated.step} on, B receives AppendEntries from A ${count} times, but A's matchIndex for B stays at 0, short of 1.`,
  );
  t.match(
    details,
    /^The grader could not find the faulty step.*from B to A is lost\n[^▶]*B +gets [^▶]*x=1.*Reply to A.*Index 0[^▶]*A +gets +AppendEntriesReply.*A's commitIndex stays at 0.*\n\nThe harm: No answer/s,
  );
  t.end();
});

test('if the follower or the leader may be at fault, the verdict shows both steps', (t) => {
  const plans = planRuns(chapter, 1).filter(({ goal }) => goal?.name === 'steady-leader');
  const { results } = assessNode(chapter, ignoresDuplicates, 1, {
    plans,
    stopsAtFailure: true,
  }).explained();
  const { details } = results.find(({ isMain }) => isMain);
  t.match(
    details,
    /▶ +(\d+) [^]*sends +AppendEntriesReply[^]*▶ +(\d+) +. +gets +AppendEntriesReply[^]*might be in step \1, .* step \2,/,
  );
  t.match(details, /The saved run ends at step \d+/);
  t.end();
});

test('elections without end show the request and its reply', (t) => {
  const { standstill } = waitAfter(ours.without('become-leader'), () => {});
  t.match(
    standstill.says,
    /receives RequestVote from (.) \d+ times, but \1 does not become leader/,
  );
  t.match(standstill.facts[0].says, /voteGranted true/);
  t.end();
});

test('a candidate that a quorum supports in vain is told that these are a quorum', (t) => {
  const configuration = [
    ['A', 'B', 'C'],
    ['A', 'B'],
  ];
  const neverLeads = ours.without('become-leader');
  const joint = { ...neverLeads, init: (...given) => ({ ...ours.init(...given), configuration }) };
  const { standstill } = waitAfter(joint, (run) => {
    run.crash('C');
    run.timeout('A');
  });
  t.match(
    standstill.says,
    /although it gets a yes vote from [AB], and A and B form a quorum of its joint configuration, \(old A B C, new A B\)\.$/,
  );
  t.end();
});

test('the heartbeats of a healthy cluster are no stall', (t) => {
  t.equal(waitAfter(ours, loseReplies).standstill, undefined);
  t.end();
});

test('a leader that cannot hear its followers is not called stuck', (t) => {
  const { standstill } = waitAfter(ours, (run) => {
    loseReplies(run);
    for (const from of ['B', 'C']) run.act({ type: 'cut', from, to: 'A' });
  });
  t.equal(standstill, undefined);
  t.end();
});

test('a pre-vote is not taken for a vote that never came', (t) => {
  const { node } = chapterNamed('07-prevote');
  const neverReplies = {
    init: node.init,
    step: (state, event) => {
      const next = node.step(state, event);
      return {
        ...next,
        effects: next.effects.filter(({ message }) => message?.type !== 'RequestVoteReply'),
      };
    },
  };
  const { standstill } = waitAfter(neverReplies, () => {});
  t.match(standstill.says, /does not become leader\.$/);
  t.end();
});
