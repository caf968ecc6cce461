// A submission in the sandbox is a node like any other: it has only its state, and it cannot do harm.

import test from 'tape';
import { voting } from '../../../../chapters/03-voting/voting.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { readPackageFile } from '../../../../lib/root.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { chapterNamed } from '../../../support.ts';
import { isNightly, longTest } from '../../../tiers.ts';
import { fakeClock } from './fake-clock.ts';

const load = async (text: string): Promise<Sandbox> =>
  Sandbox.load(await bundleSubmission(buildSubmittedFromText(chapterNamed('03-voting'), text)));

/** A node that does this in each step. It counts as a follower in term `me.currentTerm`. */
const stepping = (code: string, before = '') =>
  load(`${before}
    const init = (id, peers, saved) => ({ id, peers, role: 'follower', currentTerm: 0, ...saved });
    const step = (state, event) => { const me = { ...state }; ${code}; return { state: me, effects: [] }; };
    export default { init, step };`);

const timeout = { type: 'ElectionTimeout' } as const;

longTest('a cluster of nodes in the sandbox runs like one of nodes outside', async (t) => {
  const sandboxed = await load(readPackageFile('chapters/03-voting/voting.ts'));
  const runs = [voting, sandboxed].map((node) => {
    const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 7 });
    run.runFor(1000, { drop: 0.2, duplicate: 0.2 });
    return [run.steps, ...run.cluster.nodes.map((id) => run.stateOf(id))];
  });
  t.deepEqual(runs[1], runs[0]);
  t.end();
});

test('a function that a submission exports can be called with a state', async (t) => {
  const node = await stepping(
    '',
    `export const half = (me) => me.peers.length / 2, nothing = () => {}, broken = (me) => me / 2, three = 3;
     export const throws = (me) => me.missing.length;`,
  );
  const call = (name) => node.callExport(name, node.init('A', ['B', 'C', 'D']));
  t.deepEqual(['half', 'nothing', 'broken'].map(call), ['1.5', 'undefined', 'NaN']);
  t.deepEqual(['three', 'absent'].map(call), [undefined, undefined], 'these are no functions');
  t.throws(() => call('throws'), /length/);
  t.end();
});

test('a host that asks for it gets the first lines that a step writes to the console', async (t) => {
  const text = `export default {
    init: (id, peers) => ({ id, peers, role: 'follower' }),
    step(state) { for (let i = 0; i < 1000; i++) console.log(i, state.peers, undefined); return { state, effects: [] }; },
  };`;
  const lines: string[] = [];
  const node = await Sandbox.load(
    await bundleSubmission(buildSubmittedFromText(chapterNamed('03-voting'), text)),
    (line, id) => lines.push(`${id}: ${line}`),
  );
  const state = node.init('A', ['B']);
  node.step(state, timeout);
  t.deepEqual([lines.length, lines[0]], [50, 'A: 0 ["B"] undefined']);
  node.clearAnswerCache();
  node.step(state, timeout);
  t.equal(lines.length, 100, 'the same step prints again once its answer is forgotten');
});

longTest('nothing outlives a step but the state that it returns', async (t) => {
  const hidden = [
    ['a variable', 'let count = 0;', 'me.currentTerm = ++count'],
    [
      'an array of zeros',
      'const hidden = new Uint8Array(1_000_000);',
      'me.currentTerm = ++hidden[500_000]',
    ],
    [
      'a prototype',
      '',
      'me.currentTerm = Object.prototype.hidden = (Object.prototype.hidden ?? 0) + 1',
    ],
    ['a global', '', 'me.currentTerm = globalThis.hidden = (globalThis.hidden ?? 0) + 1'],
  ] as const;
  for (const [what, before, code] of hidden) {
    const node = await stepping(code, before);
    const states = ['A', 'B', 'C'].map((id) => node.step(node.init(id, []), timeout).state);
    t.deepEqual(
      states.map(({ currentTerm }) => currentTerm),
      [1, 1, 1],
      what,
    );
  }
  t.end();
});

test('a node gets its log back in the form in which it wrote it', async (t) => {
  const log = '{"lastIncludedIndex":0,"lastIncludedTerm":0,"entries":[]}';
  const node = await stepping(`me.saw = JSON.stringify(me.log); me.log = ${log};`);
  const { state } = node.step(node.init('A', []), timeout);
  t.equal(Reflect.get(node.step(state, timeout).state, 'saw'), log);
  t.end();
});

longTest('a step that does too much is stopped, and the next one works', async (t) => {
  const attacks = [
    ['for (;;);', /takes too long: more than 3,000,000 jumps and calls in one step/],
    ['new Array(10_000_000).fill(0)', /memory.* 32 MB/],
    ['const all = []; for (;;) all.push(new Array(1000).fill(all))', /memory|too long/],
    ['const again = () => again() + 1; again()', /stack.*200 kB/],
    ['me.text = "x".repeat(1_000_000)', /too large: more than 300,000 characters/],
    ['me.role = Math.random() < 0.5 ? "leader" : "follower"', /random numbers/],
    ['me.time = Date.now()', /Date cannot be used/],
    ['me.votes = new Set()', /plain data in the state's field votes, but got a Set/],
    ['me.self = me', /nested too deeply|circular/],
  ] as const;
  const cases = attacks.map(([attack], place) => `if (event.command === '${place}') { ${attack} }`);
  const node = await stepping(cases.join('\n'));
  const state = node.init('A', ['B']);
  for (const [place, [attack, message]] of attacks.entries()) {
    const ask = () => node.step(state, { type: 'ClientRequest', command: String(place) });
    t.throws(ask, message, attack);
    t.equal(node.step(state, timeout).state, state);
  }
  t.end();
});

test('a step that changes its state in place works on a copy, and is noted', async (t) => {
  const node = await stepping('state.role = "leader"');
  const state = node.init('A', ['B']);
  t.notOk(node.mutates);
  node.step(state, timeout);
  t.deepEqual([state.role, node.mutates], ['follower', true]);
});

longTest('a program that cannot be loaded says why', async (t) => {
  const broken = [
    ['for (;;);', /takes too long: more than 20,000,000 jumps and calls to load/],
    ['throw new Error("no")', /^no$/],
    ['const all = []; for (;;) all.push([all])', /memory.* 3 MB/],
    ["import { readFileSync } from 'node:fs'; readFileSync('x')", /'node:fs' cannot be imported/],
    ["import { voting } from './voting.ts'; export default voting", /voting.ts cannot be imported/],
    ['export const x = 1', /`init` and `step`/],
  ] as const;
  for (const [text, message] of broken) {
    const error = await load(text).then(
      () => 'it was loaded',
      (found: unknown) => (found instanceof Error ? found.message : found),
    );
    t.match(String(error), message, text.slice(0, 60));
  }
  t.end();
});

/** The errors of a node in different steps, up to its final one. */
function errorsOf(node: Sandbox, steps: number) {
  const errors = [];
  const state = node.init('A', []);
  for (let step = 0; step < steps && !errors.at(-1)?.isFinal; step++) {
    try {
      node.step(state, { type: 'ClientRequest', command: `${step}` });
    } catch (error) {
      errors.push(error);
    }
  }
  return errors;
}

longTest('a loop is stopped 100 times, however long these steps take together', async (t) => {
  const node = await stepping('for (;;);');
  fakeClock(t).msPerLook = 3;
  const errors = errorsOf(node, 200);
  t.match(errors[2].message, /3,000,000 jumps and calls in one step/);
  t.match(errors[3].message, / 300,000 jumps and calls in one step \(3 earlier steps/);
  t.deepEqual([errors.length, node.wasTooSlow, node.shareUsed()], [100, false, 1]);
});

longTest(
  'the clock stops a step, or loading, after 5 s, and a node after two such steps',
  async (t) => {
    const node = await stepping('for (;;);');
    fakeClock(t).msPerLook = 200;
    const errors = errorsOf(node, 10);
    t.match(errors[0].message, /more than 5 s of CPU time in one step/);
    t.deepEqual([errors.length, node.wasTooSlow], [2, true]);
    t.equal(node.byRule(), undefined, 'an explanation goes without its rules');
    const { message, wasTooSlow } = await load('for (;;);').catch((error) => error);
    t.match(message, /more than 5 s of CPU time to load/);
    t.ok(wasTooSlow);
  },
);

longTest('copying or searching a list counts by its length', async (t) => {
  fakeClock(t);
  for (const use of [
    'log.slice()',
    '[...log]',
    'log.concat(1)',
    'log.includes(1)',
    'Object.values(log)',
  ]) {
    const node = await stepping(
      `const log = Array(2000).fill(0); for (let i = 0; i < 30_000; i++) me.made = ${use}`,
    );
    t.match(errorsOf(node, 1)[0].message, /3,000,000 jumps and calls/, use);
  }
});

test(
  'steps that each keep to their limit are stopped at the limit on all',
  { skip: !isNightly },
  async (t) => {
    fakeClock(t);
    const node = await stepping('for (let left = 1_000_000; left > 0; left--);');
    t.deepEqual(
      errorsOf(node, 1100).map(({ message }) => message),
      ["the node's steps take too long: more than 1,000,000,000 jumps and calls in total"],
    );
  },
);

longTest(
  'a file may export init and step themselves, but a node that it exports comes first',
  async (t) => {
    const text = `export const init = (id) => ({ id, role: 'follower' });
    export function step(state) { return { state, effects: [] }; }`;
    const withNode = `${text} export const node = { init: (id) => ({ id, role: 'leader' }), step };`;
    const roles = [await load(text), await load(withNode)].map(
      (node) => node.step(node.init('A', []), timeout).state.role,
    );
    t.deepEqual(roles, ['follower', 'leader']);
  },
);
