// Two of the grader's scripts depose a leader at each stage of a leadership transfer or a
// membership change, and then reelect it. It must serve clients and administrators again. They
// must catch a node that keeps state from the interrupted operation, and pass correct ones.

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

/** A correct node with all features, and with these design choices. */
const buildCorrectNode = (choices = {}) =>
  nodeWith({ ...hosts['with-everything'], names: 'usual', hidesOptionalFields: false, ...choices });

/** Plays all runs of a script, and returns the seeds of those that the node fails. */
const findFailedSeeds = (script, node) =>
  [...Array(script.runs).keys()].filter((seed) => playTrial(script, node, seed, [], {}).problem);

/**
 * Plants a mistake: once the node has stepped down from a state for which `isAtStage` holds, it
 * ignores all events of this type.
 */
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
  const correctNodes = {
    'our node': chapterNamed('11-membership').node,
    'one member changes at a time': buildCorrectNode({ changes: 'single' }),
    'joint consensus': buildCorrectNode({ changes: 'joint' }),
    // A transfer often fails if its target has to win a pre-vote first.
    'the successor asks for pre-votes': buildCorrectNode({ successor: 'asksFirst' }),
  };

  for (const [label, node] of Object.entries(correctNodes)) {
    t.deepEqual(findFailedSeeds(deposedDuringTransfer, node), [], `transfer: ${label}`);
    t.deepEqual(findFailedSeeds(deposedDuringChange, node), [], `change: ${label}`);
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
      const node = stuckAfter(buildCorrectNode(), isAtStage, ignoredType);

      t.notDeepEqual(findFailedSeeds(deposedDuringTransfer, node), [], `${stage}: ${ignoredType}`);
    }
  }
  t.end();
});

longTest('a node that is stuck after any stage of a change fails', (t) => {
  // The field `goal` is null once the new nodes have caught up. A joint configuration has two
  // groups of voters.
  const stages = {
    'catching up': ({ change }) => typeof change?.goal === 'number',
    joint: ({ configuration }) => configuration.length === 2,
    'last entry': ({ change, configuration }) =>
      change?.goal === null && configuration.length === 1,
  };

  for (const [stage, isAtStage] of Object.entries(stages)) {
    for (const ignoredType of ['ClientRequest', 'ChangeConfiguration']) {
      const node = stuckAfter(buildCorrectNode({ changes: 'joint' }), isAtStage, ignoredType);

      t.notDeepEqual(findFailedSeeds(deposedDuringChange, node), [], `${stage}: ${ignoredType}`);
    }
  }
  t.end();
});

test('the message names the steps in which the leader is asked, and in which it steps down', (t) => {
  const { node } = bugs.find(({ name }) => name === 'transfer-outlives-its-term');

  const { run, problem } = playTrial(deposedDuringTransfer, node, 0, [], {});

  // "A is asked to transfer leadership to B in step 20, steps down in step 34, and is reelected.
  // Then, after 2035 ms, the leader A refuses y=1."
  const [, askedStep, deposedStep] =
    /transfer leadership to B in step (\d+), steps down in step (\d+)/.exec(problem);
  const actInStep = (step) => run.acts[step - 1];
  t.deepEqual(actInStep(askedStep), { type: 'transfer', node: 'A', target: 'B' });
  t.deepEqual(actInStep(deposedStep).message, { type: 'AppendEntries', from: 'B', to: 'A' });
  t.match(problem, /the leader A refuses y=1/);
  t.end();
});
