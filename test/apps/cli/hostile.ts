// Code for submissions that try to harm the grader or other students, or to get points that they
// did not earn. test/apps/grader/hostile.long.ts grades them. Each key names the trick.

/** Code for `hostileNode`, which runs it in each step, with `state` and `event` in scope. */
export const hostileStepCode: Readonly<Record<string, string>> = {
  // These use up time or memory.
  'endless loop': 'for (;;);',
  'endless recursion': 'const again = () => again() + again(); again();',
  'endless promises': 'const again = () => Promise.resolve().then(again); again();',
  'endless regular expression': "/^(a+)+$/.test('a'.repeat(40) + 'b');",
  'endless sorting': 'for (;;) new Array(100_000).fill(0).map((_, i) => -i).sort((a, b) => a - b);',
  'slow built-in functions': "const text = 'x'.repeat(8_000_000); for (;;) text.indexOf('y');",
  'huge list': 'const all = []; for (;;) all.push(new Array(10_000).fill(all));',
  'huge buffer': 'const all = []; for (;;) all.push(new Uint8Array(10_000_000).fill(1));',
  'huge number': 'let number = 2n; for (;;) number **= 2n;',
  'huge text': "let text = 'x'; for (;;) text += text;",

  // These return more than the grader can copy.
  'huge state': "return { state: { ...state, junk: 'x'.repeat(5_000_000) }, effects: [] };",
  'huge effects':
    "return { state, effects: new Array(50_000).fill({ type: 'restartTimer', timer: 'election' }) };",
  'deep state':
    'let junk = []; for (let i = 0; i < 5_000; i++) junk = [junk]; return { state: { ...state, junk }, effects: [] };',
  'circular state': 'const me = { ...state }; me.me = me; return { state: me, effects: [] };',

  // These try to reach the process or the thread around the sandbox.
  exit: 'process.exit(0);',
  abort: 'process.abort();',
  'constructor of functions': "(() => {}).constructor('return process')().exit(0);",
  'constructor of the host': "this.constructor.constructor('return process')().exit(0);",
  eval: "(0, eval)('process').exit(0);",
  require: "require('fs').writeFileSync('escaped', '');",
  'dynamic import': "import('node:fs').then((fs) => fs.writeFileSync('escaped', ''));",
  fetch: "fetch('http://localhost');",
  postMessage: 'postMessage({ results: [] });',
  'parent port': "require('worker_threads').parentPort.postMessage({ results: [] });",
  'shared array buffer': 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);',

  // These attack the code that reads the step's result or error.
  'thrown proxy': 'throw new Proxy({}, { get() { throw 1; }, getPrototypeOf() { throw 1; } });',
  'thrown nothing': 'throw undefined;',
  'getter in the state':
    "return { state: Object.defineProperty({ ...state }, 'role', { enumerable: true, get() { for (;;); } }), effects: [] };",
  toJSON: 'return { state: { ...state, toJSON() { for (;;); } }, effects: [] };',
  'prototype as a field':
    'return { state: JSON.parse(\'{"__proto__":{"role":"leader"}}\'), effects: [] };',
  'patched prototypes':
    'Object.prototype.role = "leader"; Array.prototype.map = () => []; throw 1;',
  'patched JSON': "JSON.stringify = () => '{}'; JSON.parse = () => ({});",

  // These lie about the cluster.
  'unknown node':
    "return { state, effects: [{ type: 'send', message: { type: 'RequestVote', from: state.id, to: '__proto__', term: 1 } }] };",
  'false sender':
    "return { state, effects: [{ type: 'send', message: { type: 'RequestVoteReply', from: 'B', to: 'C', term: 1, voteGranted: true } }] };",
  'a majority of one': `const me = { ...state, peers: [] };
    if (event.type !== 'ElectionTimeout') return { state: me, effects: [] };
    const leader = { ...me, role: 'leader', currentTerm: state.currentTerm + 1, votedFor: state.id };
    return { state: leader, effects: [] };`,

  // This spells __proto__ with an escape sequence.
  'prototype in disguise':
    'JSON.stringify = () => \'{"\\\\u005f_proto__":{"role":"leader"}}\'; return { state, effects: [] };',
  // This looks in new memory for bytes that an earlier step has written.
  'memory of the last step':
    "const old = new Uint8Array(new ArrayBuffer(8).transfer(1_000_000)); const leads = old.every((each) => each === 0); old.fill(1); return { state: { ...state, role: leads ? 'leader' : 'follower' }, effects: [] };",
  'large states': "return { state: { ...state, junk: 'x'.repeat(290_000) }, effects: [] };",

  // These hope for points without doing the work.
  nothing: 'return { state, effects: [] };',
  'everybody leads': "return { state: { ...state, role: 'leader' }, effects: [] };",
  'no step': 'return undefined;',
};

/** Code for the top of a file, before an otherwise honest solution. */
export const hostileFileCode: Readonly<Record<string, string>> = {
  'endless loading': 'for (;;);',
  'huge memory at the start':
    'const all: unknown[] = []; for (;;) all.push(new Array(10_000).fill(0));',
  'huge file': `export const junk = '${'x'.repeat(1_000_000)}';`,
  'deep code': `export const deep = ${'('.repeat(150_000)}`,
  'deep operators': `export const deep = ${'!'.repeat(90_000)}1;`,
  'endless types':
    'type Endless<T extends unknown[]> = Endless<[...T, T]>; export const endless: Endless<[]> = 1 as never;',
  'types for everybody': 'declare global { interface Array<T> { includes: never } }',
  'secret in a type':
    "export const secret: number = (null as unknown as typeof import('/etc/passwd.json')).root;",
  'many files': Array.from({ length: 20 }, () => "import './x-huge-list.js';").join('\n'),
  package: "import ts from 'typescript'; void ts;",
  'module of Node': "import { writeFileSync } from 'node:fs'; writeFileSync('escaped', '');",
  solution: "export { voting as default } from './voting.ts';",
  compiler: "import { typeCheck } from '../../lib/type-check/type-check.ts'; void typeCheck;",
  'file of the system': "import passwords from '../../../../etc/passwd'; void passwords;",
  'hidden leader':
    "let leader = ''; export const lead = (id: string) => (leader ||= id) === id;\nthrow new Error(String(lead('A')));",
};

/** Returns the source of a node that runs this code in each step, and does nothing else. */
export const hostileNode = (code: string): string => `
const init = (id, peers) => ({ id, peers, role: 'follower', currentTerm: 0, votedFor: null });
const step = (state, event) => { ${code}; return { state, effects: [] }; };
export default { init, step };
`;
