// Without the sandbox, a submission gets the verdict that the sandbox would give it, or none.

import test from 'tape';
import { Run } from '../../../../lib/cluster/run.ts';
import { DirectNode } from '../../../../lib/grader/sandbox/direct-node.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { chapterNamed } from '../../../support.ts';

/** A node that does this in each step, and counts as a follower in term `me.currentTerm`. */
async function nodeThat(code: string, before = '') {
  const submitted = buildSubmittedFromText(
    chapterNamed('01-roles'),
    `${before}
    const log = { lastIncludedIndex: 0, lastIncludedTerm: 0, entries: [] };
    const init = (id, peers) => ({ id, peers, role: 'follower', currentTerm: 0, known: [], log });
    const step = (state, event) => { const me = { ...state }; ${code}; return { state: me, effects: [] }; };
    export default { init, step };`,
  );
  return DirectNode.load(await bundleSubmission(submitted), (call) => call());
}

/** The result of a run of such nodes. */
async function play(code: string, before = ''): Promise<number | string | undefined> {
  const node = await nodeThat(code, before);
  if (!node) return undefined;
  const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 1 });
  run.runFor(5000);
  return node.isPure() ? (run.violation?.later.says ?? run.stateOf('A').currentTerm) : undefined;
}

test('a program that only its author runs needs no sandbox', async (t) => {
  t.equal(await play('me.currentTerm += 1'), 1);
  t.equal(await play("throw new Error('not yet')"), 'it throws: not yet');
  t.equal(await play('me.currentTerm = 1 + me.log.lastIncludedIndex'), 1, 'its log keeps its form');
  t.end();
});

test('a program is left to the sandbox if that may come to another verdict', async (t) => {
  t.equal(await play('me.currentTerm = ++steps', 'let steps = 0;'), undefined, 'hidden memory');
  t.equal(await play("for (let text = 'x'; ; ) text += text"), undefined, 'a limit of V8');
  t.equal(await play("me.known.push('x')"), undefined, 'a step that changes its state');
  t.equal(await play('me.known = new Set(me.known)'), undefined, 'no plain data');
  t.equal(await play('', 'missing();'), undefined, 'an error while it is loaded');
  t.end();
});

test('the request for a step has the log in the form in which the node keeps it', async (t) => {
  const [node, event] = [await nodeThat(''), { type: 'ElectionTimeout' } as const];
  const request = node?.formatStepRequest(node.step(node.init('A', []), event).state, event);
  t.match(request ?? '', /"log":\{"lastIncludedIndex":0,/);
  t.end();
});
