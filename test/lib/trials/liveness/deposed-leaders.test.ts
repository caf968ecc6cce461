// The runs depose a leader at each stage of a transfer or a change, and notice what it keeps.

import test from 'tape';
import {
  deposedDuringChange,
  deposedDuringTransfer,
} from '../../../../lib/trials/liveness/deposed-leaders.ts';
import { playTrial } from '../../../../lib/trials/trial.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { hosts } from '../../../plain/family/hosts.ts';
import { nodeWith } from '../../../plain/family/node.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

const designWith = (choices = {}) =>
  nodeWith({ ...hosts['with-everything'], names: 'usual', hidesOptionalFields: false, ...choices });

/** The seeds of the runs in which a node misses its goal. */
const failedSeeds = (script, node) =>
  [...Array(script.runs).keys()].filter((seed) => playTrial(script, node, seed, [], {}).problem);

/** Once it has stepped down in a state for which `isAtStage` holds, a node ignores these events. */
const stuckAfter = (node, isAtStage, ignoredType) => ({
  ...node,
  step(before, event) {
    if (before.isStuck && event.type === ignoredType) return { state: before, effects: [] };
    const { state, effects } = node.step(before, event);
    const stepsDown = before.role === 'leader' && state.role !== 'leader';
    const isStuck = before.isStuck || (stepsDown && isAtStage(before));
    return { state: { ...state, isStuck }, effects };
  },
});

longTest('correct nodes pass, even one whose transfers often fail', (t) => {
  const nodes = [
    chapterNamed('11-membership').node,
    designWith({ changes: 'single' }),
    designWith({ changes: 'joint' }),
    designWith({ successor: 'asksFirst' }),
  ];

  for (const node of nodes) {
    t.deepEqual(failedSeeds(deposedDuringTransfer, node), []);
    t.deepEqual(failedSeeds(deposedDuringChange, node), []);
  }
  t.end();
});

longTest('a node that is stuck after any stage of a transfer fails', (t) => {
  const stages = {
    'before TimeoutNow': ({ transfer }) => transfer?.isTold === false,
    'after TimeoutNow': ({ transfer }) => transfer?.isTold === true,
  };

  for (const [stage, isAtStage] of Object.entries(stages)) {
    for (const ignoredType of ['ClientRequest', 'TransferLeadership']) {
      const node = stuckAfter(designWith(), isAtStage, ignoredType);
      t.notDeepEqual(failedSeeds(deposedDuringTransfer, node), [], `${stage}: ${ignoredType}`);
    }
  }
  t.end();
});

longTest('a node that is stuck after any stage of a change fails', (t) => {
  // The field `goal` is null once the new nodes have caught up.
  const stages = {
    'catching up': ({ change }) => typeof change?.goal === 'number',
    joint: ({ configuration }) => configuration.length === 2,
    'last entry': ({ change, configuration }) =>
      change?.goal === null && configuration.length === 1,
  };

  for (const [stage, isAtStage] of Object.entries(stages)) {
    for (const ignoredType of ['ClientRequest', 'ChangeConfiguration']) {
      const node = stuckAfter(designWith({ changes: 'joint' }), isAtStage, ignoredType);
      t.notDeepEqual(failedSeeds(deposedDuringChange, node), [], `${stage}: ${ignoredType}`);
    }
  }
  t.end();
});

test('the message names the steps in which the leader is asked, and in which it steps down', (t) => {
  const { node } = bugs.find(({ name }) => name === 'transfer-outlives-its-term');

  const { run, problem } = playTrial(deposedDuringTransfer, node, 0, [], {});

  const [, asked, deposed] =
    /transfer leadership to B in step (\d+), steps down in step (\d+)/.exec(problem);
  t.deepEqual(run.acts[asked - 1], { type: 'transfer', node: 'A', target: 'B' });
  t.deepEqual(run.acts[deposed - 1].message, { type: 'AppendEntries', from: 'B', to: 'A' });
  t.match(problem, /the leader A refuses y=1/);
  t.end();
});
