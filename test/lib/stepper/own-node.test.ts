// The stepper with a student's whole node, which has no list of rules.

import test from 'tape';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { buildUnsolvedView } from '../../../lib/stepper/exercise.ts';
import { loadOwnRun, recordFreshCluster } from '../../../lib/stepper/own-node.ts';
import plainNode from '../../plain/figure-2.ts';
import { chapterNamed } from '../../support.ts';
import { readerOf } from './players.ts';
import { sceneNamed } from './scenes.ts';

function openFreshCluster(node) {
  const assignment = milestones.at(-1);
  const own = { assignment, exercise: { ...buildUnsolvedView(assignment), student: { node } } };
  return readerOf(loadOwnRun(own, recordFreshCluster(own, 'Three nodes.')));
}

test('the screen offers only what the node can do, and shows no internal name', (t) => {
  const { press, move } = openFreshCluster(plainNode);

  for (const screen of [press(), move('expire A')]) {
    t.match(screen, /f fields/);
    t.doesNotMatch(screen, /why\?|my-exercise-run/);
  }
  t.match(press('m'), /Type for more: .*x=5(?!, read)/);
  t.match(
    readerOf(sceneNamed('09-clients', chapterNamed('09-clients').scenarios[0].name)).press('m'),
    /x=5, read/,
    'ours can read',
  );
  t.end();
});

test('an entry that was replaced only in memory differs on disk, and returns in a restart', (t) => {
  // B writes no entry of term 2, and no deletion.
  const { move } = openFreshCluster({
    init: plainNode.init,
    step(before, event) {
      const { state, effects } = plainNode.step(before, event);
      const skipsLog = state.id === 'B' && state.currentTerm > 1;
      const writesLog = (effect) => effect.type === 'persist' && 'log' in effect.fields;
      return { state, effects: effects.filter((effect) => !(skipsLog && writesLog(effect))) };
    },
  });

  const beforeConflict = move('expire B', 'talk A B C', 'ask B x=3', 'crash B', 'restart B');
  const afterConflict = move(
    'split a c',
    'expire A',
    'talk A C',
    'ask A x=14',
    'talk A C',
    'heal',
    'heartbeat A',
    'talk A B',
  );
  const afterRestart = move('crash B', 'restart B');

  t.doesNotMatch(beforeConflict, /differs/);
  t.match(afterConflict, /disk⟨[^⟩]*log 1, entry 1 differs⟩/);
  t.match(afterRestart, /has lost x=14, and starts with x=3 in its log/);
  t.doesNotMatch(afterRestart, /appends|differs⟩/);
  t.end();
});
