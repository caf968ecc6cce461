// What a student is told about mistakes in chapters 9 to 11, where one fact of the run decides whether the verdict makes sense.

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
import { planRuns } from '../../../../lib/grader/judge/plans.ts';
import { replacing } from '../../../../lib/rules/node.ts';
import { rulesFor } from '../../../../lib/rules/rule.ts';
import { readsAfterElection } from '../../../../lib/trials/safety/reads-after-election.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { fillInExercise } from '../../../../apps/grader/exercises/exercises.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import { buildSmokeTestOptions } from '../../../../lib/grader/judge/smoke-test.ts';
import { loadExercise } from '../../../bugs/edited.ts';
import { writeExercise } from '../../../chapters/attacks/student.ts';

test('a new leader whose read waits only for the next heartbeat gives a stale answer', (t) => {
  const waitsForHeartbeat = rulesFor<Clients>().refine(readByIndex, {
    when: { 'an entry of its own term is committed': () => true },
    then(me, request) {
      const read = { command: request.command, ...whose(request), readIndex: 0 };
      me.waitingReads = [...me.waitingReads, { ...read, round: me.round + 1 }];
    },
  });
  const node = replacing(clients, waitsForHeartbeat);
  const problems = planRuns(assignmentNamed('09-clients')!, 1)
    .filter(({ script }) => script.name === readsAfterElection.name)
    .map(({ seed }) => playTrial(readsAfterElection, node, seed, [linearizability], {}).problem);
  t.match(problems.join(), /Ben read/);
  t.end();
});

test('a leader that discards too much is not told that a stored entry was never stored', (t) => {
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
  for (const command of ['x=1', 'x=2']) run.act({ type: 'request', node: 'A', command });
  run.roundTrip('AppendEntries', 'A', 'B');
  const { commitIndex, log } = run.stateOf('A');
  t.deepEqual([commitIndex, log?.lastIncludedIndex, run.violation], [2, 3, undefined]);
  t.end();
});

async function toldAbout(name, code) {
  const chapter = assignmentNamed(name);
  const { text } = fillInExercise(chapter, writeExercise(chapter, code));
  const node = await loadExercise(chapter, text);
  const failureWith = (options) =>
    assessNode(chapter, node, 1, options)
      .explained()
      .results.find(({ isMain }) => isMain);
  const { verdict, details } = failureWith(buildSmokeTestOptions(chapter)) ?? failureWith({});
  return `${verdict} ${details}`;
}

test('a change that is lost to a rival change names the rival', async (t) => {
  const chapter = assignmentNamed('11-membership');
  const node = chapter.node.without('begin-change', 'an entry of its own term is committed');
  const run = new Run(node, { nodes: ['A', 'B', 'C', 'D'], properties: [leaderCompleteness] });
  elect(run, 'A', 'B', 'C');
  run.settle();
  run.change('A', 'A', 'B', 'C');
  run.dropAll();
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
  elect(run, 'A', 'C');
  const told = run.violation?.later.says;
  t.match(told, /without the entry at index \d+, and has voters [A-E ]+ \(term 1\) at index \d/);
});

test('a read that relies on an earlier round is told that the reply is older', async (t) => {
  const told = await toldAbout('09-clients', {
    'read-by-index': [
      'true',
      'me.waitingReads = [...me.waitingReads, { command: request.command, ...whose(request), readIndex: me.commitIndex, round: me.round }]',
    ],
  });
  t.match(told, /reply to round 1, but that round began before the read arrived/);
});
