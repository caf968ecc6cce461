// A DirectNode runs a student's own code without the sandbox, which is faster. Its results count
// only if `isPure` says that the sandbox would have given the same. Otherwise, or if the code does
// not load, the grader falls back on the sandbox.

import test from 'tape';
import { Run } from '../../../../lib/cluster/run.ts';
import { DirectNode } from '../../../../lib/grader/in-process/direct-node.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { chapterNamed } from '../../../support.ts';

/**
 * Loads a follower whose every step runs `stepCode` on `me`, a shallow copy of its state.
 * `topLevelCode` runs once, while the file loads. Returns undefined if loading fails.
 */
async function loadNode(stepCode: string, topLevelCode = '') {
  const submitted = buildSubmittedFromText(
    chapterNamed('01-roles'),
    `${topLevelCode}
    const log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };
    const init = (id, peers) => ({ id, peers, role: 'follower', currentTerm: 0, known: [], log });
    const step = (state, event) => { const me = { ...state }; ${stepCode}; return { state: me, effects: [] }; };
    export default { init, step };`,
  );
  const callUnguarded = (call) => call();
  return DirectNode.load(await bundleSubmission(submitted), callUnguarded);
}

const needsSandbox = undefined;

/**
 * Runs three such nodes for 5 simulated seconds. Returns what went wrong in the run, or else A's
 * final term, or `needsSandbox` if the run does not count.
 */
async function runCluster(stepCode: string, topLevelCode = '') {
  const node = await loadNode(stepCode, topLevelCode);
  if (!node) return needsSandbox;

  const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 1 });
  run.runFor(5000);

  if (!node.isPure()) return needsSandbox;
  return run.violation?.later.says ?? run.stateOf('A').currentTerm;
}

test('a step that depends only on its state needs no sandbox, even if it throws', async (t) => {
  // These nodes never restart their election timers, so A takes just one step.
  t.equal(await runCluster('me.currentTerm += 1'), 1);
  t.equal(await runCluster("throw new Error('not yet')"), 'it fails: not yet');
  t.equal(await runCluster('me.currentTerm = 1 + me.log.lastIncludedIndex'), 1, 'it reads its log');
});

test('a program is left to the sandbox if it may behave differently there', async (t) => {
  const cases = [
    {
      why: 'it remembers more than its state',
      step: 'me.currentTerm = ++steps',
      topLevel: 'let steps = 0;',
    },
    { why: "it exceeds V8's limit on strings", step: "for (let text = 'x'; ; ) text += text" },
    { why: 'it changes its old state in place', step: "me.known.push('x')" },
    { why: 'its state is not plain data', step: 'me.known = new Set(me.known)' },
    { why: 'it throws while it loads', step: '', topLevel: 'missing();' },
  ];

  for (const { why, step, topLevel } of cases) {
    t.equal(await runCluster(step, topLevel), needsSandbox, why);
  }
});

test('the request for a step has the log in the form in which the node keeps it', async (t) => {
  const node = await loadNode('');
  const timeout = { type: 'ElectionTimeout' } as const;
  // In the state that a step returns to the grader, the log is an instance of the grader's class.
  const { state } = node.step(node.init('A', []), timeout);

  const request = node.formatStepRequest(state, timeout);

  t.match(request, /"log":\{"lastIncludedIndex":0,/);
});
