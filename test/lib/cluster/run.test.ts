// A `Run` drives a simulated cluster one act at a time: a timeout, a delivery, a crash, and so on.
// Each act returns a step, which says what came of it. Most tests use chapter 1's node, `roles`,
// which makes itself leader when it times out, and sends AppendEntries to the others.

import test from 'tape';
import { roles } from '../../../chapters/01-roles/roles.ts';
import { voting } from '../../../chapters/03-voting/voting.ts';
import { preVote } from '../../../chapters/07-prevote/prevote.ts';
import { persistence } from '../../../chapters/08-persistence/persistence.ts';
import { electionSafety } from '../../../lib/checks/properties/election.ts';
import { fieldOf, leaderOfTerm, noNode } from '../../../lib/cluster/questions.ts';
import { nodeError, Run } from '../../../lib/cluster/run.ts';
import { scriptedTiming } from '../../../lib/cluster/random.ts';

const nodes = ['A', 'B', 'C'];
const startRun = (node = roles) => new Run(node, { nodes });

test('every node starts with only its election timer running, at the rate of its clock', (t) => {
  const timeoutMs = scriptedTiming.election();

  const { cluster } = new Run(roles, { nodes, clockRates: { A: 0.5, B: 2 } });

  const electionAndHeartbeatTimers = nodes.map((id) => [
    cluster.timerDue(id, 'election'),
    cluster.timerDue(id, 'heartbeat'),
  ]);
  t.deepEqual(electionAndHeartbeatTimers, [
    [timeoutMs * 2, undefined], // A's clock is slow.
    [timeoutMs / 2, undefined], // B's clock is fast.
    [timeoutMs, undefined],
  ]);
  t.end();
});

test('a newer message can overtake an older one, which then arrives late', (t) => {
  const run = startRun();
  run.timeout('A');
  run.timeout('A', 'heartbeat');
  const [older, newer] = run.cluster.inFlight.filter(({ message }) => message.to === 'B');

  // The 2 selects the second-oldest message. The default is the oldest.
  const overtaking = run.deliver('AppendEntries', 'A', 'B', 2);
  const late = run.deliver('AppendEntries', 'A', 'B');

  t.equal(overtaking.time, newer?.dueAt, 'a message arrives when it is due');
  t.deepEqual(
    [late.envelope, late.time],
    [older, overtaking.time],
    'the older message arrives next, and the clock does not go back for it',
  );
  t.throws(() => run.deliver('AppendEntries', 'A', 'B'), /No AppendEntries from A to B/);
  t.end();
});

test('a dropped message is gone, and a duplicate arrives once more', (t) => {
  const run = startRun();
  run.timeout('A');

  run.drop('AppendEntries', 'A', 'C');
  const { copy } = run.duplicate('AppendEntries', 'A', 'B');
  run.deliver('AppendEntries', 'A', 'B');
  const secondDelivery = run.deliver('AppendEntries', 'A', 'B');

  t.equal(secondDelivery.envelope, copy);
  t.deepEqual(run.cluster.inFlight, []);
  t.end();
});

test('a message sent over a cut link is lost, and one in flight waits for the link', (t) => {
  const run = startRun();
  run.timeout('A');
  run.partition(['A'], ['B', 'C']);

  const { sent = [] } = run.act({ type: 'timeout', node: 'A', timer: 'heartbeat' });

  const areLost = sent.map(({ lost }) => lost);
  t.deepEqual(areLost, [true, true], 'the heartbeats to B and C are lost');
  t.throws(() => run.deliver('AppendEntries', 'A', 'B'), /link from A to B is cut/);

  // Now the message from before the partition arrives, even with the opposite direction cut.
  // `deliver` would throw otherwise.
  run.heal();
  run.cut('B', 'A');
  run.deliver('AppendEntries', 'A', 'B');
  t.end();
});

test('a partition that leaves out a node is refused', (t) => {
  const run = startRun();

  t.throws(() => run.partition(['A'], ['B']), /does not put node C in any group/);
  t.end();
});

test('a partition replaces the cuts before it', (t) => {
  const run = startRun(voting);

  run.partition(['A'], ['B', 'C']);
  run.partition(['A', 'B'], ['C']);

  t.deepEqual(
    [run.cluster.connected('A', 'B'), run.cluster.connected('B', 'C')],
    [true, false],
    'A reaches B again, and B no longer reaches C',
  );
  t.end();
});

/** Elects A in term 1, and then crashes B. */
function crashFollower(node) {
  const run = startRun(node);
  run.timeout('A');
  run.settle();
  run.crash('B');
  return run;
}

test('a crashed node has no timers and takes no requests', (t) => {
  const run = crashFollower(preVote);

  t.throws(() => run.timeout('B'), /no election timer running/);
  t.throws(() => run.request('B', 'x=1'), /B is down/);
  t.end();
});

test("chapter 7's node, which writes nothing to disk, restarts in its initial state", (t) => {
  const run = crashFollower(preVote);

  run.restart('B');

  t.deepEqual(run.stateOf('B'), preVote.init('B', ['A', 'C']));
  t.throws(() => run.restart('B'), /already running/);
  t.end();
});

test("chapter 8's node restarts with the term and the vote from its disk", (t) => {
  const run = crashFollower(persistence);

  run.restart('B');

  const { currentTerm, votedFor, commitIndex } = run.stateOf('B');
  t.deepEqual([currentTerm, votedFor, commitIndex], [1, 'A', 0]);
  t.end();
});

test('a node that crashes during a step has carried out only some of its effects', (t) => {
  /** B crashes while it votes for A. Returns [effects, messages sent, saved term, saved vote]. */
  function crashVoterAfter(effectCount) {
    const run = startRun(persistence);
    run.timeout('A');
    run.deliver('PreVote', 'A', 'B');
    run.deliver('PreVoteReply', 'B', 'A');

    run.crashAfter(effectCount);
    const step = run.deliver('RequestVote', 'A', 'B');

    const { currentTerm, votedFor } = run.cluster.diskOf('B').synced;
    return [step.effects?.length, step.sent?.length, currentTerm, votedFor];
  }

  t.deepEqual(crashVoterAfter(0), [0, 0, 0, null], 'nothing is saved or sent');
  t.deepEqual(crashVoterAfter(2), [2, 0, 1, 'A'], 'the vote is saved, but not sent');
  t.deepEqual(crashVoterAfter(9), [4, 1, 1, 'A'], 'the step has only 4 effects, and all happen');
  t.end();
});

test('after crashAfter, an act that no node handles is refused', (t) => {
  const run = startRun();

  run.crashAfter(1);

  t.throws(() => run.heal(), /must be followed by an act that a node handles/);
  t.end();
});

test('an impossible act changes nothing, and throws unless it is only attempted', (t) => {
  const run = startRun();

  // A is a follower, so it has no heartbeat timer.
  const attempted = run.attempt({ type: 'timeout', node: 'A', timer: 'heartbeat' });

  t.equal(attempted, undefined);
  t.throws(() => run.timeout('Z'), /no node Z; the nodes are A, B, C/);
  t.deepEqual([run.steps, run.violation], [0, undefined], 'there is no step and no violation');
  t.end();
});

test('a run keeps the first violation', (t) => {
  const run = new Run(roles, { nodes, properties: [electionSafety] });

  // All three make themselves leader, so both B and C violate the property.
  for (const id of nodes) run.timeout(id);

  t.deepEqual(run.violation, {
    property: 'Election Safety',
    paper: '§5.2, Fig. 3',
    earlier: { step: 1, says: 'A leads term 0' },
    later: { step: 2, says: 'B leads term 0' },
  });
  t.end();
});

test('a step that throws, or has an invalid effect, is discarded and fails the run', (t) => {
  const init = (id, peers) => ({ id, peers, role: 'follower' });
  const faultySteps = [
    {
      step: () => {
        throw new Error('not written yet');
      },
      error: 'not written yet',
    },
    {
      step: (state) => ({
        state: { ...state, role: 'leader' },
        effects: [{ type: 'send', message: { type: 'Hello', from: 'A', to: 'Z' } }],
      }),
      error: 'There is no node Z to send to',
    },
    {
      // The log on disk is empty, so a write at index 3 would leave a hole.
      step: (state) => ({
        state,
        effects: [
          { type: 'persist', fields: { log: { from: 3, entries: [{ term: 1, command: 'x=1' }] } } },
        ],
      }),
      error: 'a write must start at an index from 1 to 1',
    },
  ];

  for (const { step, error } of faultySteps) {
    const run = startRun({ init, step });

    run.timeout('A');

    t.equal(run.violation?.property, nodeError);
    t.ok(run.violation?.later.says.includes(error), run.violation?.later.says);
    t.deepEqual(
      [run.stateOf('A').role, run.cluster.inFlight.length],
      ['follower', 0],
      'A is still a follower, and has sent nothing',
    );
  }
  t.end();
});

/** Runs five nodes for 5 seconds with random faults. `fewestUp` is the low point of live nodes. */
function runWithFaults(seed) {
  const fiveNodes = ['A', 'B', 'C', 'D', 'E'];
  const run = new Run(voting, { nodes: fiveNodes, seed });
  const steps = [];
  let fewestUp = fiveNodes.length;
  run.listen((step) => {
    steps.push(step);
    fewestUp = Math.min(fewestUp, fiveNodes.filter((id) => run.cluster.isUp(id)).length);
  });

  run.runFor(5000, {
    drop: 0.1,
    duplicate: 0.1,
    partitionEveryMs: 200,
    crashEveryMs: 400,
    restartEveryMs: 800,
    requestEveryMs: 100,
  });
  return { steps, fewestUp };
}

test('a random run has every fault, keeps a majority up, and depends only on its seed', (t) => {
  const { steps, fewestUp } = runWithFaults(1);
  const withSameSeed = runWithFaults(1);
  const withOtherSeed = runWithFaults(2);

  const actTypes = [...new Set(steps.map(({ act }) => act.type))].sort();
  t.deepEqual(
    actTypes,
    'crash cut deliver drop duplicate heal partition request restart timeout'.split(' '),
  );
  t.ok(
    steps.every(({ time }, index) => time >= (steps[index - 1]?.time ?? 0)),
    'the clock never goes back',
  );
  t.equal(fewestUp, 3, 'two of five nodes are down at times, but never more');

  t.equal(JSON.stringify(withSameSeed.steps), JSON.stringify(steps));
  t.notEqual(JSON.stringify(withOtherSeed.steps), JSON.stringify(steps));
  t.end();
});

// A lesson's script can ask the reader to predict the next step. `askWhich` takes the question, the
// answer, the right choice, and a function that reads the right choice from the nodes' states.
// `run.untold` lists the script's claims that have not come true.

test('a question about a node offers every node and none, and its answer is verified', (t) => {
  const run = startRun(voting);

  // The script is right: A only becomes a candidate.
  run.askWhich('Who leads?', 'Nobody does.', noNode, leaderOfTerm(1));
  const { choices } = run.timeout('A');

  t.deepEqual(choices, [noNode, 'A', 'B', 'C']);
  t.deepEqual(run.untold, []);

  // The script is wrong: B votes for A.
  run.askWhich("Who gets B's vote?", 'C does.', 'C', fieldOf('B', 'votedFor'));
  run.deliver('RequestVote', 'A', 'B');
  run.deliver('RequestVoteReply', 'B', 'A');

  t.deepEqual(run.untold, ["Who gets B's vote? The run says: A"]);
  t.end();
});

test('a question whose answer begins with "No." gets the choices No and Yes by itself', (t) => {
  const run = startRun(voting);

  run.ask('Does A lead?', 'No. It has only one vote.');
  const { choices } = run.timeout('A');

  t.deepEqual(choices, ['No', 'Yes'], 'the right choice comes first');
  t.end();
});
