// Tests of two trials (seeded runs with a goal to reach) about snapshots. `logCompaction` sends 120
// commands, and expects each node to take a snapshot, however slowly. `interruptedSnapshots`
// disturbs the sending of a snapshot's chunks, and expects the follower to catch up anyway.

import test from 'tape';
import { sendMore } from '../../../../chapters/10-snapshots/sending.ts';
import { offsetFor } from '../../../../chapters/10-snapshots/state.ts';
import { interruptedSnapshots, logCompaction } from '../../../../lib/trials/liveness/snapshots.ts';
import { catchMissedGoal, createTrialRun, playTrial } from '../../../../lib/trials/trial.ts';
import { inChapter10 } from '../../../bugs/in-chapter.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';

test('a node that applies one entry per step passes if it compacts within 120 entries', (t) => {
  function findProblem({ entriesPerSnapshot }) {
    const node = nodeWith({ ...hosts['with-everything'], appliesPerStep: 1, entriesPerSnapshot });
    const missedGoal = catchMissedGoal(() => {
      const run = createTrialRun(logCompaction, node, 0);
      logCompaction.play(run, 0, {});
    });
    return missedGoal?.message;
  }

  t.equal(findProblem({ entriesPerSnapshot: 120 }), undefined);
  t.match(
    findProblem({ entriesPerSnapshot: 121 }),
    /has applied entries up to index 120, but has not compacted its log/,
  );
  t.end();
});

test('a leader that never goes back to an earlier chunk is caught with each of ten seeds', (t) => {
  // Our rule sends the chunk that a reply asks for, unless that is the same one again. This one
  // sends only later chunks, so a follower that has restarted never gets those that it has lost.
  const { node } = inChapter10(sendMore, {
    when: {
      'it does not ask for the same chunk again': (me, reply) =>
        reply.installed || reply.offset > offsetFor(me, reply.from, reply.lastIncludedIndex),
    },
  });
  // The seed, modulo the number of runs, picks the disturbance. In this run, the follower restarts
  // while it receives the leader's first snapshot.
  const runWithRestart = 4;

  for (let count = 0; count < 10; count++) {
    const seed = runWithRestart + count * interruptedSnapshots.runs;

    const { problem = '' } = playTrial(interruptedSnapshots, node, seed, [], {});

    // "after 3700 ms, A has not applied x=215 at index 18: its log ends at index 5, …"
    t.match(problem, /has not applied/, `seed ${seed}`);
  }
  t.end();
});
