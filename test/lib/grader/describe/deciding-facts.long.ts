// Mistakes in chapters 9 to 11 (reads, snapshots, and membership) whose explanation makes sense
// only if it gets one fact of the run right, such as when a round of heartbeats began. Each test
// plants one mistake in a correct node, and checks what the student is told.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { clients, readByIndex } from '../../../../chapters/09-clients/clients.ts';
import type { Clients } from '../../../../chapters/09-clients/state.ts';
import { whose } from '../../../../chapters/09-clients/state.ts';
import { linearizability } from '../../../../lib/checks/properties/client.ts';
import { commitNeedsMajority } from '../../../../lib/checks/properties/leader.ts';
import { committedIsOnDisk } from '../../../../lib/checks/properties/persistence.ts';
import { compactLog, snapshots } from '../../../../chapters/10-snapshots/snapshots.ts';
import type { Snapshots } from '../../../../chapters/10-snapshots/state.ts';
import { elect } from '../../../../chapters/08-persistence/scenarios/lead.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { leaderCompleteness } from '../../../../lib/checks/properties/log.ts';
import { replacing } from '../../../../lib/rules/node.ts';
import { rulesFor } from '../../../../lib/rules/rule.ts';
import { readsAfterElection } from '../../../../lib/trials/safety/reads-after-election.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { solveExercise } from '../../../chapters/solve-exercise.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';
import { explainExercise, planNamedRuns } from '../witness.ts';

test('a new leader whose read waits only for the next heartbeat is told of a stale read', (t) => {
  // The correct rule takes a read only once the leader has committed an entry of its own term, and
  // the read then waits for that commitIndex. This one requires neither. It also starts no round of
  // heartbeats, but waits for the next one.
  const waitsForHeartbeat = rulesFor<Clients>().refine(readByIndex, {
    when: { 'an entry of its own term is committed': () => true },
    then(me, request) {
      const read = { command: request.command, ...whose(request), readIndex: 0 };
      me.waitingReads = [...me.waitingReads, { ...read, round: me.round + 1 }];
    },
  });
  const node = replacing(clients, waitsForHeartbeat);
  const plans = planNamedRuns(assignmentNamed('09-clients'), readsAfterElection.name);

  const problems = plans.map(
    ({ seed }) => playTrial(readsAfterElection, node, seed, [linearizability], {}).problem,
  );

  // One failing run is enough: "Ben read x = 2 (request 1), although Ann was told that x=3 is done
  // (request 3) before Ben asked".
  t.match(problems.join(), /Ben read/);
  t.end();
});

test('a leader that discards too much is not told that a stored entry was never stored', (t) => {
  // The correct rule discards only applied entries. This one discards the whole log.
  const discardsAll = rulesFor<Snapshots>().refine(compactLog, {
    when: { 'the log has enough applied entries': (me) => me.lastApplied === 2 },
    then(me) {
      me.log = me.log.compactedTo(me.log.lastIndex, me.log.lastTerm);
    },
  });
  const properties = [commitNeedsMajority, committedIsOnDisk];
  const run = new Run(replacing(snapshots, discardsAll), { nodes: ['A', 'B', 'C'], properties });
  elect(run, 'A', 'B');
  run.settle();

  // A's log becomes [no-op, x=1, x=2]. In a single step, B's reply makes A commit x=1 and discard
  // all three entries, so the checks can no longer see the entry that A commits.
  for (const command of ['x=1', 'x=2']) run.act({ type: 'request', node: 'A', command });
  run.roundTrip('AppendEntries', 'A', 'B');

  const { commitIndex, log } = run.stateOf('A');
  t.deepEqual(
    [commitIndex, log?.lastIncludedIndex, run.violation],
    [2, 3, undefined],
    'A has committed up to index 2, has discarded up to index 3, and violates neither check',
  );
  t.end();
});

test('if a leader has a membership change in place of a committed entry, that change is named', (t) => {
  // This leader may begin a change before it has committed an entry of its own term.
  const chapter = assignmentNamed('11-membership');
  const node = chapter.node.without('begin-change', 'an entry of its own term is committed');
  const run = new Run(node, { nodes: ['A', 'B', 'C', 'D'], properties: [leaderCompleteness] });

  // A leads term 1, and begins to remove D. No other node hears of that.
  elect(run, 'A', 'B', 'C');
  run.settle();
  run.change('A', 'A', 'B', 'C');
  run.dropAll();

  // B leads term 2, and at once begins to remove A.
  for (const id of ['B', 'C', 'D']) run.timeout(id, 'contact');
  elect(run, 'B', 'C', 'D');
  run.change('B', 'B', 'C', 'D');
  // Only the no-op reaches D, but by the new configuration, that commits it.
  run.roundTrip('AppendEntries', 'B', 'D');
  run.dropAll();

  // It takes A two timeouts to step down, and a third to hear of B's term.
  for (let timeouts = 0; timeouts < 3; timeouts++) run.timeout('A');
  run.roundTrip('PreVote', 'A', 'C');
  run.dropAll();

  // By A's own configuration, C's vote is enough, although both lack B's no-op.
  elect(run, 'A', 'C');

  // "A leads term 3 without the entry at index 2, and has voters A B C (term 1) at index 2"
  t.match(
    run.violation?.later.says,
    /without the entry at index \d+, and has voters [A-E ]+ \(term 1\) at index \d/,
  );
  t.end();
});

test('a read that relies on earlier heartbeats is told that their round began too early', async (t) => {
  // The correct action starts a new round of heartbeats. This one settles for the current round.
  const condition = 'true';
  const action =
    'me.waitingReads = [...me.waitingReads, { command: request.command, ...whose(request), readIndex: me.commitIndex, round: me.round }]';
  const chapter = assignmentNamed('09-clients');
  const withMistake = writeExercise(chapter, { 'read-by-index': [condition, action] });

  const { text } = await explainExercise(
    chapter,
    solveExercise(chapter, withMistake),
    'found-by-search 0',
  );

  t.match(text, /reply to round 2, but that round began before the read arrived/);
});
