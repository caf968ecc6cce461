// The goal short-logs asks for a snapshot, and not for speed. In interrupted-snapshots, a restart really loses the chunks.

import test from 'tape';
import { sendMore } from '../../../../chapters/10-snapshots/sending.ts';
import { offsetFor } from '../../../../chapters/10-snapshots/state.ts';
import { interruptedSnapshots, logCompaction } from '../../../../lib/trials/liveness/snapshots.ts';
import { catchMissedGoal, createTrialRun, playTrial } from '../../../../lib/trials/trial.ts';
import { inChapter10 } from '../../../bugs/in-chapter.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';

test('a node that applies one entry per step gets the time to reach its first snapshot', (t) => {
  const missedWith = (entriesPerSnapshot: number) => {
    const node = nodeWith({ ...hosts['with-everything'], appliesPerStep: 1, entriesPerSnapshot });
    return catchMissedGoal(() => logCompaction.play(createTrialRun(logCompaction, node, 0), 0, {}))
      ?.message;
  };
  t.equal(missedWith(120), undefined);
  t.match(missedWith(121), /has applied entries up to index 120, but has not compacted its log/);
  t.end();
});

test('a leader that never goes back to an earlier chunk is caught with each of ten seeds', (t) => {
  const { node } = inChapter10(sendMore, {
    when: {
      'it does not ask for the same chunk again': (me, reply) =>
        reply.installed || reply.offset > offsetFor(me, reply.from, reply.lastIncludedIndex),
    },
  });
  for (let count = 0; count < 10; count++) {
    const seed = 4 + count * interruptedSnapshots.runs;
    const { problem = '' } = playTrial(interruptedSnapshots, node, seed, [], {});
    t.match(problem, /has not applied/, `seed ${seed}`);
  }
  t.end();
});
