// The sandbox runs a submission as a Raft node, in the engine QuickJS. The node keeps nothing but
// its state between steps, and has limits on memory, on time, and on work, which is counted in
// "jumps and calls". The sandbox caches answers, so a repeated step does not run again.

import test from 'tape';
import { voting } from '../../../../chapters/03-voting/voting.ts';
import { Run } from '../../../../lib/cluster/run.ts';
import { bundleSubmission } from '../../../../lib/grader/sandbox/bundle.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import { readPackageFile } from '../../../../lib/files/root.ts';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { chapterNamed } from '../../../support.ts';
import { isNightly, longTest } from '../../../tiers.ts';
import { fakeClock } from './fake-clock.ts';

/** Loads a file as chapter 3's exercise. `onPrint` gets what the node writes to the console. */
async function load(text: string, onPrint?): Promise<Sandbox> {
  const submitted = buildSubmittedFromText(chapterNamed('03-voting'), text);
  return Sandbox.load(await bundleSubmission(submitted), onPrint);
}

/**
 * Loads a follower whose every step runs `stepCode` on `me`, a shallow copy of its `state`.
 * `topLevelCode` runs once, while the file loads.
 */
const loadNode = (stepCode: string, topLevelCode = '') =>
  load(`${topLevelCode}
    const init = (id, peers, saved) => ({ id, peers, role: 'follower', currentTerm: 0, ...saved });
    const step = (state, event) => { const me = { ...state }; ${stepCode}; return { state: me, effects: [] }; };
    export default { init, step };`);

const timeout = { type: 'ElectionTimeout' } as const;

/** Runs three nodes on a faulty network. Returns the run's steps, and then each final state. */
function runCluster(node) {
  const run = new Run(node, { nodes: ['A', 'B', 'C'], seed: 7 });
  run.runFor(1000, { drop: 0.2, duplicate: 0.2 });
  return [run.steps, ...run.cluster.nodes.map((id) => run.stateOf(id))];
}

longTest('a cluster of nodes in the sandbox runs like one of nodes outside', async (t) => {
  const sandboxed = await load(readPackageFile('chapters/03-voting/voting.ts'));

  const outside = runCluster(voting);
  const inside = runCluster(sandboxed);

  t.deepEqual(inside, outside);
});

test('an exported function can be called with a state, and its result comes as text', async (t) => {
  const node = await loadNode(
    '',
    `export const half = (me) => me.peers.length / 2, nothing = () => {}, broken = (me) => me / 2, three = 3;
     export const throws = (me) => me.missing.length;`,
  );
  const state = node.init('A', ['B', 'C', 'D']);
  const call = (name) => node.callExport(name, state);

  t.deepEqual(['half', 'nothing', 'broken'].map(call), ['1.5', 'undefined', 'NaN']);
  t.deepEqual(['three', 'absent'].map(call), [undefined, undefined], 'these are not functions');
  t.throws(() => call('throws'), /cannot read property 'length' of undefined/);
});

test('a listener gets the first 50 lines that each step writes to the console', async (t) => {
  const text = `export default {
    init: (id, peers) => ({ id, peers, role: 'follower' }),
    step(state) { for (let i = 0; i < 1000; i++) console.log(i, state.peers, undefined); return { state, effects: [] }; },
  };`;
  const lines: string[] = [];
  const node = await load(text, (line, id) => lines.push(`${id}: ${line}`));
  const state = node.init('A', ['B']);

  node.step(state, timeout);

  t.deepEqual([lines.length, lines[0]], [50, 'A: 0 ["B"] undefined']);

  node.clearAnswerCache();
  node.step(state, timeout);

  t.equal(lines.length, 100, 'the same step prints again once its answer is forgotten');
});

longTest('a counter outside the state starts at 0 again in every step', async (t) => {
  const hidingPlaces = [
    { where: 'a variable', topLevel: 'let count = 0;', step: 'me.currentTerm = ++count' },
    {
      where: 'an array of zeros',
      topLevel: 'const hidden = new Uint8Array(1_000_000);',
      step: 'me.currentTerm = ++hidden[500_000]',
    },
    {
      where: 'a prototype',
      step: 'me.currentTerm = Object.prototype.hidden = (Object.prototype.hidden ?? 0) + 1',
    },
    {
      where: 'a global',
      step: 'me.currentTerm = globalThis.hidden = (globalThis.hidden ?? 0) + 1',
    },
  ];

  for (const { where, topLevel, step } of hidingPlaces) {
    const node = await loadNode(step, topLevel);

    const states = ['A', 'B', 'C'].map((id) => node.step(node.init(id, []), timeout).state);

    const counts = states.map(({ currentTerm }) => currentTerm);
    t.deepEqual(counts, [1, 1, 1], where);
  }
});

test('a node gets its log back in the form in which it wrote it', async (t) => {
  // Each step records the log that it got in `saw`, and then writes this one.
  const log = '{"lastIncludedIndex":0,"lastIncludedTerm":0,"entries":[]}';
  const node = await loadNode(`me.saw = JSON.stringify(me.log); me.log = ${log};`);

  const first = node.step(node.init('A', []), timeout);
  const second = node.step(first.state, timeout);

  t.equal(second.state.saw, log);
});

longTest(
  'a step that exceeds a limit or breaks a rule fails, and the next one works',
  async (t) => {
    const badSteps = [
      {
        code: 'for (;;);',
        error: /takes too long: more than 3,000,000 jumps and calls in one step/,
      },
      // "the node uses too much memory: more than 32 MB in one step"
      { code: 'new Array(10_000_000).fill(0)', error: /memory.* 32 MB/ },
      // This loop may reach the limit on memory or the limit on work first.
      {
        code: 'const all = []; for (;;) all.push(new Array(1000).fill(all))',
        error: /memory|too long/,
      },
      // "stack overflow: the limit is 200 kB"
      { code: 'const again = () => again() + 1; again()', error: /stack.*200 kB/ },
      { code: 'me.text = "x".repeat(1_000_000)', error: /too large: more than 300,000 characters/ },
      { code: 'me.role = Math.random() < 0.5 ? "leader" : "follower"', error: /random numbers/ },
      { code: 'me.time = Date.now()', error: /Date cannot be used/ },
      {
        code: 'me.votes = new Set()',
        error: /plain data in the state's field votes, but got a Set/,
      },
      // "… value that is nested too deeply … check for a circular reference"
      { code: 'me.self = me', error: /nested too deeply|circular/ },
    ];
    // One node has all of this code. A client's command selects a case, and a timeout runs none.
    const branches = badSteps.map(
      ({ code }, index) => `if (event.command === '${index}') { ${code} }`,
    );
    const node = await loadNode(branches.join('\n'));
    const state = node.init('A', ['B']);

    for (const [index, { code, error }] of badSteps.entries()) {
      const request = { type: 'ClientRequest', command: String(index) } as const;
      t.throws(() => node.step(state, request), error, code);

      node.clearAnswerCache();
      const next = node.step(state, timeout);
      t.equal(next.state, state, `the next step works after: ${code}`);
    }
  },
);

test('a step that changes its state in place changes only a copy, and sets `mutates`', async (t) => {
  const node = await loadNode('state.role = "leader"');
  const state = node.init('A', ['B']);
  t.notOk(node.mutates);

  node.step(state, timeout);

  t.deepEqual([state.role, node.mutates], ['follower', true]);
});

longTest('a file that cannot be loaded gets an error that says why', async (t) => {
  const brokenFiles = [
    { text: 'for (;;);', error: /takes too long: more than 20,000,000 jumps and calls to load/ },
    { text: 'throw new Error("no")', error: /^no$/ },
    { text: 'const all = []; for (;;) all.push([all])', error: /out of memory: the limit is 3 MB/ },
    {
      text: "import { readFileSync } from 'node:fs'; readFileSync('x')",
      error: /'node:fs' cannot be imported/,
    },
    // This is the chapter's solution.
    {
      text: "import { voting } from './voting.ts'; export default voting",
      error: /voting.ts cannot be imported/,
    },
    { text: 'export const x = 1', error: /Export an object with the functions `init` and `step`/ },
  ];

  for (const { text, error } of brokenFiles) {
    const outcome = await load(text).then(
      () => 'it was loaded',
      (thrown) => (thrown instanceof Error ? thrown.message : String(thrown)),
    );

    t.match(outcome, error, text);
  }
});

/**
 * Takes up to `maxSteps` different steps, and returns their errors. It stops at a final error,
 * with which the sandbox gives up on the node.
 */
function collectErrors(node: Sandbox, maxSteps: number) {
  const errors = [];
  const state = node.init('A', []);
  for (let step = 0; step < maxSteps && !errors.at(-1)?.isFinal; step++) {
    try {
      node.step(state, { type: 'ClientRequest', command: `${step}` });
    } catch (error) {
      errors.push(error);
    }
  }
  return errors;
}

longTest('an endless loop is stopped in 100 steps, however long they take together', async (t) => {
  const node = await loadNode('for (;;);');
  // The sandbox looks at the clock after every 10,000 jumps, so 3,000,000 jumps take 300 × 3 ms.
  // Each step thus stays below the limit of 5 s, but all steps together take longer.
  const clock = fakeClock(t);
  clock.msPerLook = 3;

  const errors = collectErrors(node, 200);

  // From the fourth loop on, a step gets only a tenth of the work.
  t.match(errors[2].message, /3,000,000 jumps and calls in one step/);
  t.match(errors[3].message, / 300,000 jumps and calls in one step \(3 earlier steps/);
  t.deepEqual(
    [errors.length, node.wasTooSlow, node.shareUsed()],
    [100, false, 1],
    'the 100th error is final, the clock is not to blame, and the limits count as used up',
  );
});

longTest('the clock stops a step after 5 s, and the node after two such steps', async (t) => {
  const node = await loadNode('for (;;);');
  // At this pace, 5 s pass long before the loop reaches the limit on work.
  const clock = fakeClock(t);
  clock.msPerLook = 200;

  const errors = collectErrors(node, 10);

  t.match(errors[0].message, /more than 5 s of CPU time in one step/);
  t.deepEqual([errors.length, node.wasTooSlow], [2, true]);
  t.equal(node.byRule(), undefined, 'asking the stopped node for its rules does not throw');
});

longTest('the clock stops a file that takes more than 5 s to load', async (t) => {
  const clock = fakeClock(t);
  clock.msPerLook = 200;

  const { message, wasTooSlow } = await load('for (;;);').catch((error) => error);

  t.match(message, /more than 5 s of CPU time to load/);
  t.ok(wasTooSlow);
});

longTest('copying or searching a list counts as work in proportion to its length', async (t) => {
  // The clock stands still, so only the limit on work can stop a step.
  fakeClock(t);
  const uses = [
    'log.slice()',
    '[...log]',
    'log.concat(1)',
    'log.includes(1)',
    'Object.values(log)',
  ];

  for (const use of uses) {
    // 30,000 rounds would be far below the limit if each use counted as only one call.
    const node = await loadNode(
      `const log = Array(2000).fill(0); for (let i = 0; i < 30_000; i++) me.made = ${use}`,
    );

    const [error] = collectErrors(node, 1);

    t.match(error.message, /3,000,000 jumps and calls/, use);
  }
});

test(
  'steps that each keep to their limit on work are stopped at the limit for all together',
  { skip: !isNightly },
  async (t) => {
    // The clock stands still, so only the limits on work can stop a step.
    fakeClock(t);
    const node = await loadNode('for (let left = 1_000_000; left > 0; left--);');

    // Each step makes at least a million jumps, so 1,100 steps would make more than a billion.
    const errors = collectErrors(node, 1100);

    t.deepEqual(
      errors.map(({ message }) => message),
      ["the node's steps take too long: more than 1,000,000,000 jumps and calls in total"],
    );
  },
);

longTest('a file may export init and step directly, but an exported node wins', async (t) => {
  const text = `export const init = (id) => ({ id, role: 'follower' });
    export function step(state) { return { state, effects: [] }; }`;
  const onlyFunctions = await load(text);
  const withNode = await load(
    `${text} export const node = { init: (id) => ({ id, role: 'leader' }), step };`,
  );

  const roleOf = (node) => node.step(node.init('A', []), timeout).state.role;

  t.deepEqual([roleOf(onlyFunctions), roleOf(withNode)], ['follower', 'leader']);
});
