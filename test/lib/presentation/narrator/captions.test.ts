// The captions that tell a reader what has happened in a run: the outcome of one step, the
// consequence of a change for the cluster, and the text of a turning point (a step with a title).
// A world is the cluster's state, and a moment is a step with the worlds before and after it.

import test from 'tape';
import { isNo } from '../../../../lib/node-readers/messages.ts';
import { persistence } from '../../../../chapters/08-persistence/persistence.ts';
import { chapters } from '../../../../chapters/chapters.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { worldOf } from '../../../../lib/cluster/world.ts';
import { createLiveRun, playLiveRun } from '../../../../apps/website/browser/run/live-run.ts';
import { Simulation } from '../../../../apps/website/browser/playground/simulation.ts';
import { nextCaption } from '../../../../lib/presentation/narrator/caption.ts';
import {
  describeConsequence,
  describeMissingMajority,
} from '../../../../lib/presentation/narrator/consequence.ts';
import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import { describeSetupSteps } from '../../../../lib/presentation/narrator/setup.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { deriveTurningPoints } from '../../../../lib/presentation/narrator/turning-points.ts';
import { chapterNamed, traceOf } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

let narratedSteps;

/** Every step of every chapter's scenarios, with its caption (`says`). It is built only once. */
function narrateAllSteps() {
  narratedSteps ??= chapters.flatMap((chapter) =>
    chapter.scenarios.flatMap((scenario) => {
      const played = playLiveRun(createLiveRun(chapter, scenario));
      return played.trace.steps.map((record, index) => {
        const moment = played.moments[index + 1];
        return { scenario, record, moment, says: narrateStep(moment).outcome };
      });
    }),
  );
  return narratedSteps;
}

const listAllCaptions = () => narrateAllSteps().map(({ says }) => says);

/** Runs five nodes for long enough to elect a leader. */
function startFiveNodes() {
  const simulation = new Simulation({ node: persistence, rules: persistence.rules, size: 5 });
  simulation.advance(590);
  const { states } = worldOf(simulation.run.cluster);
  const leader = Object.values(states).find(({ role }) => role === 'leader').id;
  return { simulation, leader, followers: Object.keys(states).filter((id) => id !== leader) };
}

test("isNo() reads only the field that belongs to the message's type", (t) => {
  const bothFalse = { success: false, voteGranted: false };

  t.notOk(isNo({ ...bothFalse, type: 'AppendEntriesReply', success: true }));
  t.notOk(isNo({ ...bothFalse, type: 'RequestVoteReply', voteGranted: true }));
  t.notOk(isNo({ ...bothFalse, type: 'AppendEntries' }), 'a request is never a no');
  t.ok(isNo({ ...bothFalse, type: 'RequestVoteReply', success: true }));
  t.end();
});

longTest('the caption of every step that sends a rejection says so, and gives a reason', (t) => {
  const sendsRejection = ({ record: { effects = [] } }) =>
    effects.some((effect) => effect.type === 'send' && isNo(effect.message));
  // "B rejects A's entries: it has no entry 1 of term 1."
  const rejectionWithReason = /(rejects|refuses|would not vote) [^.]+: /;

  const captions = narrateAllSteps()
    .filter(sendsRejection)
    .map(({ says }) => says);

  const unexplained = captions.filter((says) => !rejectionWithReason.test(says));
  t.ok(captions.length > 0);
  t.deepEqual(unexplained.slice(0, 5), []);
  t.end();
});

longTest('no caption contains undefined, null, or NaN', (t) => {
  t.notOk(listAllCaptions().some((says) => /undefined|null|NaN/.test(says)));
  t.end();
});

longTest('there are captions for elections, commits, conflicts, and rejections', (t) => {
  const sentences = [
    // "A becomes leader in term 1. It has 3 of 5 votes, a majority."
    /. becomes leader in term \d\. It has 3 of 5 votes, a majority\./,
    /commits x=1 and answers the client “x=1 is done”\. Now x=1 is on 2 of 3 nodes, a majority\./,
    /the joint configuration is on 1 of 3 old and 2 of 3 new voters\. It needs a majority of each/,
    /conflicted with the leader's, and the leader's log wins/,
    /It led term 1, and steps down because it has seen a newer term\./,
    // "B rejects A's entries: it has no entry 1 of term 1."
    /rejects .'s entries: it has no entry \d+ of term \d\./,
    // "B refuses to vote for A: it has already voted for C in term 2."
    /refuses to vote for .: it has already voted for . in term \d\./,
  ];

  const captions = listAllCaptions();

  for (const sentence of sentences) {
    t.ok(
      captions.some((says) => sentence.test(says)),
      String(sentence),
    );
  }
  t.end();
});

longTest("the captions of chapter 5's log repairs don't give away the point of Figure 8", (t) => {
  // The repairs copy entries of earlier terms. Figure 8 later shows why a majority doesn't commit
  // those, so the repairs hide majorities with their setting `shows`.
  const repairSteps = narrateAllSteps().filter(({ scenario }) =>
    scenario.variant?.endsWith('own-term-commits'),
  );

  const captions = repairSteps.map(({ says }) => says);
  const withoutSetting = repairSteps.map(
    ({ moment }) => narrateStep({ ...moment, shows: {} }).outcome,
  );

  const spoilers = captions.filter((says) => /earlier term|f=10 is on/.test(says));
  t.deepEqual(spoilers, []);
  t.ok(
    withoutSetting.some((says) => says.endsWith('earlier term, so A does not commit it yet.')),
    'without the setting, a caption would give it away',
  );
  t.end();
});

longTest('steps that are easy to misdescribe get the right words', (t) => {
  const sentenceByCase = {
    // "… Now the joint configuration is on 2 of 3 old and 2 of 3 new voters, …"
    'a joint configuration is committed by both of its groups, before the next one is appended':
      /commits the joint configuration and appends the new configuration\. Now the joint configuration is on \d of 3 old and \d of 3 new/,
    'a log that is discarded is no snapshot': /B discards the log up to entry 4\./,
    'an entry keeps its name when a snapshot replaces it': /commits x=3, takes a snapshot/,
    'two configurations are told apart':
      /appends the new configuration and marks entry 2 as committed\./,
    'only a leader commits': /appends x=1 and marks the no-op as committed\./,
    // "A would not vote for B: it waits out a timeout first, in case there is a leader."
    'a node that has restarted has heard from nobody':
      /would not vote for .: it waits out a timeout first/,
    'a leader checks its quorum': /stays leader, because it has heard from a quorum/,
    'a chunk is stored': /stores a chunk of the snapshot/,
    'a repeated message changes nothing': /has these entries already, and keeps its log/,
    'a restart tells what is forgotten': /has lost its vote for A\./,
    'Paxos chooses a value': /learns that x=1 is chosen\./,
  };

  const allCaptions = listAllCaptions().join('\n');

  for (const [name, sentence] of Object.entries(sentenceByCase)) {
    t.ok(sentence.test(allCaptions), name);
  }
  t.end();
});

longTest('no caption repeats itself, or has an awkward count', (t) => {
  // Each comment is an example of what must not appear.
  const patternByFlaw = {
    // "1 of 3 nodes have", or "1 of 1"
    'an awkward count': /\b[01] of \d \w+ have\b|1 of 1/,
    // "appends x=1 and commits x=1."
    'an entry is named twice': /(appends|deletes) ([^,.]+),? and (commits|appends) \2[,.]/,
    // "answers Ann and answers Ben"
    'a sentence says "answers" twice': /answers [^.]*answers /,
    // "B appends x=1. B commits it." The "A" of "A majority" is no node.
    'two sentences begin with the same node': /^([A-Z]) (?!majority)[^.]*\. \1 (?!majority)/m,
  };

  const allCaptions = listAllCaptions().join('\n');

  for (const [flaw, pattern] of Object.entries(patternByFlaw)) {
    t.equal(pattern.exec(allCaptions)?.[0], undefined, flaw);
  }
  t.end();
});

test('the consequence of several steps names the node that wins or commits', (t) => {
  const run = new Run(chapterNamed('04-replication').node, { nodes: ['A', 'B', 'C'] });
  const atStart = worldOf(run.cluster);

  run.timeout('A');
  run.settle();
  const afterElection = worldOf(run.cluster);

  // "A wins with 2 of 3 votes, a majority."
  const election = describeConsequence(atStart, afterElection);
  t.match(election, /^A wins with \d of 3 votes, a majority\.$/);

  run.request('A', 'x=1');
  run.settle();

  const commit = describeConsequence(afterElection, worldOf(run.cluster));
  t.equal(commit, 'Now x=1 is on 3 of 3 nodes, a majority, so A commits it.');
  t.end();
});

test('while three of five nodes are down, the caption keeps saying that too few run', (t) => {
  const { simulation, followers } = startFiveNodes();
  let caption;
  /** Advances the caption, as the playground does in each frame, and returns its text. */
  function updateCaption() {
    caption = nextCaption(caption, worldOf(simulation.run.cluster), simulation.notice);
    return caption.says;
  }
  updateCaption();

  // Two crashes leave a majority.
  simulation.make(`crash ${followers[0]}`);
  simulation.make(`crash ${followers[1]}`);
  const afterTwoCrashes = updateCaption();

  t.equal(afterTwoCrashes, `${followers[1]} crashes.`);

  // The third doesn't. Watch the caption for a second.
  simulation.make(`crash ${followers[2]}`);
  const withoutMajority = new Set([updateCaption()]);
  for (let frame = 0; frame < 100; frame++) {
    simulation.advance(10);
    withoutMajority.add(updateCaption());
  }

  t.deepEqual(
    [...withoutMajority],
    [
      'Only two of five nodes are running. Raft needs a majority to elect a leader or commit an entry.',
    ],
  );

  simulation.make(`restart ${followers[0]}`);
  const afterRestart = updateCaption();

  t.match(afterRestart, /^Now a majority is up and connected/);
  t.end();
});

test("after a heal, the caption says that the old leader's write is overwritten", (t) => {
  const { simulation, leader } = startFiveNodes();
  const write = simulation.moves.find(({ on, act }) => on === leader && act.type === 'request');
  simulation.make(`cut ${leader}`);
  simulation.make(write.name);
  simulation.advance(1000);
  let caption = nextCaption(undefined, worldOf(simulation.run.cluster), simulation.notice);

  // Watch the 130 ms for which the caption of the heal is held.
  simulation.make('heal');
  const captions = new Set<string>();
  for (let frame = 0; frame < 130; frame++) {
    caption = nextCaption(caption, worldOf(simulation.run.cluster), simulation.notice);
    captions.add(caption.says);
    simulation.advance(1);
  }

  // "On C, x=5 conflicted with the leader's log, and the leader's log wins."
  t.match([...captions].join(' '), RegExp(`On ${leader}, .* conflicted with the leader's log`));
  t.end();
});

test('when a leader is cut off from the majority, the caption says that it cannot commit', (t) => {
  const { simulation, leader, followers } = startFiveNodes();
  const before = worldOf(simulation.run.cluster);

  simulation.run.act({ type: 'partition', groups: [[leader, followers[0]], followers.slice(1)] });
  const after = worldOf(simulation.run.cluster);

  t.equal(
    describeConsequence(before, after),
    `${leader} still thinks it leads, but it is down to 2 of 5 nodes, too few to commit an entry.`,
  );
  t.equal(describeConsequence(after, after), '', 'it is not repeated while nothing changes');
  t.end();
});

/** Plays a script, and returns its last turning point as "<title>. <text>". */
function describeLastTurningPoint(chapter: string, script: (run: Run) => void): string {
  const trace = traceOf(chapter, script, ['A', 'B', 'C']);
  const { title, says } = deriveTurningPoints(trace, listTraceMoments(trace)).at(-1);
  return `${title}. ${says}`;
}

test('the text of a turning point does not repeat its title', (t) => {
  const caption = describeLastTurningPoint('01-roles', (run) => run.timeout('C'));

  t.equal(caption, 'C becomes leader. C times out, and takes the lead without asking anybody.');
  t.end();
});

test('if a crash and a partition together leave no majority, the caption names both', (t) => {
  const caption = describeLastTurningPoint('03-voting', (run) => {
    run.timeout('A');
    run.settle();
    run.partition(['A', 'B'], ['C']);
    run.crash('A');
  });

  t.match(
    caption,
    /^A crashes\. A was the leader\. With A down and the network split, a node can get at most one of three votes\./,
  );
  t.end();
});

test("a missing majority is not mentioned in chapter 2, whose nodes don't vote yet", (t) => {
  const run = new Run(chapterNamed('02-terms').node, { nodes: ['A', 'B', 'C'], seed: 1 });

  for (const node of ['A', 'B']) run.act({ type: 'crash', node });

  t.equal(describeMissingMajority(worldOf(run.cluster)), '');
  t.end();
});

test('the caption of a commit counts only the copies that the leader knows of', (t) => {
  const trace = traceOf('04-replication', (run) => {
    run.timeout('A');
    run.settle();
    // All three nodes get x=1, but only B's reply arrives.
    run.request('A', 'x=1');
    run.deliverAll();
    run.deliver('AppendEntriesReply', 'B', 'A');
  });

  const { outcome } = narrateStep(listTraceMoments(trace).at(-1));

  t.match(outcome, /Now A knows that x=1 is on 2 of 3 nodes/);
  t.end();
});

test('the summary of several steps names a request that is not committed yet', (t) => {
  const trace = traceOf('04-replication', (run) => {
    run.timeout('A');
    run.roundTrip('RequestVote', 'A', 'B');
    run.request('A', 'x=1');
    run.crash('A');
  });

  const summary = describeSetupSteps(trace.steps, listTraceMoments(trace));

  t.match(summary, /The client asks A: x=1\. A crashes/);
  t.end();
});
