// What the network, the timers, crashes and mistakes in a node do to a run.

import test from 'tape';
import { roles } from '../../../chapters/01-roles/roles.ts';
import { voting } from '../../../chapters/03-voting/voting.ts';
import { preVote } from '../../../chapters/07-prevote/prevote.ts';
import { persistence } from '../../../chapters/08-persistence/persistence.ts';
import { electionSafety } from '../../../lib/checks/properties/election.ts';
import { fieldOf, leaderOfTerm, noNode } from '../../../lib/cluster/questions.ts';
import { nodeError, Run } from '../../../lib/cluster/run.ts';
import { chapterNamed } from '../../support.ts';
import type { Step } from '../../../lib/cluster/step.ts';
import { scriptedTiming } from '../../../lib/cluster/random.ts';
import type { NodeState, RaftNode } from '../../../lib/node/contract.ts';

const nodes = ['A', 'B', 'C'];
const fresh = (node: RaftNode = roles) => new Run(node, { nodes });

test('every node starts with its election timer running, at the rate of its clock', (t) => {
  const { cluster } = new Run(roles, { nodes, clockRates: { A: 0.5, B: 2 } });
  t.deepEqual(
    nodes.map((id) => [cluster.timerDue(id, 'election'), cluster.timerDue(id, 'heartbeat')]),
    [2, 0.5, 1].map((factor) => [factor * scriptedTiming.election(), undefined]),
  );
  t.end();
});

test('messages arrive after their latency, can overtake each other, and are named by age', (t) => {
  const run = fresh();
  run.timeout('A');
  run.timeout('A', 'heartbeat');
  const [first, second] = run.cluster.inFlight.filter(({ message }) => message.to === 'B');
  const { time } = run.deliver('AppendEntries', 'A', 'B', 2);
  t.equal(time, second?.dueAt);
  const late = run.deliver('AppendEntries', 'A', 'B');
  t.deepEqual([late.envelope, late.time], [first, time], 'the clock never goes back');
  t.throws(() => run.deliver('AppendEntries', 'A', 'B'), /No AppendEntries from A to B/);
  t.end();
});

test('a dropped message is gone, and a duplicate arrives once more', (t) => {
  const run = fresh();
  run.timeout('A');
  run.drop('AppendEntries', 'A', 'C');
  const { copy } = run.duplicate('AppendEntries', 'A', 'B');
  run.deliver('AppendEntries', 'A', 'B');
  t.equal(run.deliver('AppendEntries', 'A', 'B').envelope, copy);
  t.deepEqual(run.cluster.inFlight, []);
  t.end();
});

test('a message sent over a cut link is lost, and one in flight waits for the link', (t) => {
  const run = fresh();
  run.timeout('A');
  run.partition(['A'], ['B', 'C']);
  const { sent = [] } = run.act({ type: 'timeout', node: 'A', timer: 'heartbeat' });
  t.deepEqual(
    sent.map(({ lost }) => lost),
    [true, true],
  );
  t.throws(() => run.deliver('AppendEntries', 'A', 'B'), /link from A to B is cut/);
  run.heal();
  run.cut('B', 'A');
  run.deliver('AppendEntries', 'A', 'B');
  t.throws(() => run.partition(['A'], ['B']), /does not put node C in any group/);
  t.end();
});

test('a crashed node has no timers and receives nothing, and restarts from its disk', (t) => {
  const crashed = (node: RaftNode) => {
    const run = fresh(node);
    run.timeout('A');
    run.settle();
    run.crash('B');
    return run;
  };
  const run = crashed(preVote);
  t.throws(() => run.timeout('B'), /no election timer running/);
  t.throws(() => run.request('B', 'x=1'), /B is down/);
  run.restart('B');
  t.deepEqual(run.stateOf('B'), preVote.init('B', ['A', 'C']), 'chapter 7 writes nothing');
  t.throws(() => run.restart('B'), /already running/);

  const persistent = crashed(persistence);
  persistent.restart('B');
  const { currentTerm, votedFor, commitIndex } = persistent.stateOf('B');
  t.deepEqual([currentTerm, votedFor, commitIndex], [1, 'A', 0]);
  t.end();
});

test('a node that crashes during a step has carried out only some of its effects', (t) => {
  const effects = (crashAfter: number) => {
    const run = fresh(persistence);
    run.timeout('A');
    run.deliver('PreVote', 'A', 'B');
    run.deliver('PreVoteReply', 'B', 'A');
    run.crashAfter(crashAfter);
    const step = run.deliver('RequestVote', 'A', 'B');
    const { currentTerm, votedFor } = run.cluster.diskOf('B').synced;
    return [step.effects?.length, step.sent?.length, currentTerm, votedFor];
  };
  t.deepEqual(effects(0), [0, 0, 0, null]);
  t.deepEqual(effects(2), [2, 0, 1, 'A']);
  t.deepEqual(effects(9), [4, 1, 1, 'A'], 'all of them');
  const run = fresh();
  run.crashAfter(1);
  t.throws(() => run.heal(), /must be followed by an act that a node handles/);
  t.end();
});

test('an impossible act changes nothing, and can be attempted', (t) => {
  const run = fresh();
  t.equal(run.attempt({ type: 'timeout', node: 'A', timer: 'heartbeat' }), undefined);
  t.throws(() => run.timeout('Z'), /no node Z; the nodes are A, B, C/);
  t.deepEqual([run.steps, run.violation], [0, undefined]);
  t.end();
});

test('a run keeps the first violation', (t) => {
  const run = new Run(roles, { nodes, properties: [electionSafety] });
  for (const id of nodes) run.timeout(id);
  t.deepEqual(run.violation, {
    property: 'Election Safety',
    paper: '§5.2, Fig. 3',
    earlier: { step: 1, says: 'A leads term 0' },
    later: { step: 2, says: 'B leads term 0' },
  });
  t.end();
});

test('a node that throws, or breaks its contract, has done nothing, and the run has failed', (t) => {
  const broken: Readonly<Record<string, RaftNode['step']>> = {
    'not written yet': () => {
      throw new Error('not written yet');
    },
    'There is no node Z to send to': (state) => ({
      state: { ...state, role: 'leader' },
      effects: [{ type: 'send', message: { type: 'Hello', from: 'A', to: 'Z' } }],
    }),
    'a write must start at an index from 1 to 1': (state) => ({
      state,
      effects: [
        { type: 'persist', fields: { log: { from: 3, entries: [{ term: 1, command: 'x=1' }] } } },
      ],
    }),
  };
  const init = (id: string, peers: readonly string[]): NodeState => ({
    id,
    peers,
    role: 'follower',
  });
  for (const [message, step] of Object.entries(broken)) {
    const run = fresh({ init, step });
    run.timeout('A');
    t.equal(run.violation?.property, nodeError);
    t.ok(run.violation?.later.says.includes(message), run.violation?.later.says);
    t.deepEqual([run.stateOf('A').role, run.cluster.inFlight.length], ['follower', 0]);
  }
  t.end();
});

test('a random run has every fault, keeps a majority up, and depends only on its seed', (t) => {
  const faults = {
    drop: 0.1,
    duplicate: 0.1,
    partitionEveryMs: 200,
    crashEveryMs: 400,
    restartEveryMs: 800,
    requestEveryMs: 100,
  };
  const names = ['A', 'B', 'C', 'D', 'E'];
  let fewestUp = names.length;
  const story = (seed: number) => {
    const steps: Step[] = [];
    const run = new Run(voting, { nodes: names, seed });
    run.listen((step) => {
      steps.push(step);
      fewestUp = Math.min(fewestUp, names.filter((id) => run.cluster.isUp(id)).length);
    });
    run.runFor(5000, faults);
    return steps;
  };
  const steps = story(1);
  t.deepEqual(
    [...new Set(steps.map(({ act }) => act.type))].sort(),
    'crash cut deliver drop duplicate heal partition request restart timeout'.split(' '),
  );
  t.ok(steps.every(({ time }, index) => time >= (steps[index - 1]?.time ?? 0)));
  t.equal(fewestUp, 3);
  t.equal(JSON.stringify(story(1)), JSON.stringify(steps));
  t.notEqual(JSON.stringify(story(2)), JSON.stringify(steps));
  t.end();
});

test('a question about a node offers all nodes and none, and the run refutes a wrong answer', (t) => {
  const run = fresh(voting);
  run.askWhich('Who leads?', 'Nobody does.', noNode, leaderOfTerm(1));
  t.deepEqual(run.timeout('A').choices, [noNode, 'A', 'B', 'C']);
  t.deepEqual(run.untold, []);
  run.askWhich("Who gets B's vote?", 'C does.', 'C', fieldOf('B', 'votedFor'));
  run.deliver('RequestVote', 'A', 'B');
  run.deliver('RequestVoteReply', 'B', 'A');
  t.deepEqual(run.untold, ["Who gets B's vote? The run says: A"]);
  t.end();
});

test('an answer that begins with yes or no, as in a stored trace, needs no choices', (t) => {
  const run = fresh(voting);
  run.ask('Does A lead?', 'No. It has only one vote.');
  t.deepEqual(run.timeout('A').choices, ['No', 'Yes']);
  t.end();
});

test('a partition replaces the cuts before it', (t) => {
  const run = new Run(chapterNamed('03-voting').node, { nodes: ['A', 'B', 'C'] });
  run.partition(['A'], ['B', 'C']);
  run.partition(['A', 'B'], ['C']);
  t.deepEqual([run.cluster.connected('A', 'B'), run.cluster.connected('B', 'C')], [true, false]);
  t.end();
});
