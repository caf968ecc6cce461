// The script that makes a function of a bundled submission: one that takes a question and returns an answer (guest-runtime.ts).

const noClock = 'a node has no clock. Remove it; to wait for something, restart a timer';
const noTimers = 'return the effect restartTimer, and handle the timeout as an event';

/** What a node must not use, and what it is told if it does. */
export const forbiddenGlobals: ReadonlyMap<string, string> = new Map(
  Object.entries({
    Date: noClock,
    performance: noClock,
    setTimeout: noTimers,
    setInterval: noTimers,
    'Math.random': 'a node must not use random numbers; the cluster draws the timeouts',
  }).map(([name, instead]) => [name, `${name} cannot be used: ${instead}`]),
);

/**
 * QuickJS counts a call of a built-in function as one jump, however much it copies or searches. This adds idle jumps in proportion
 * to that work, so that the counter stops a loop of such calls before the clock has to.
 */
const countingCopies = `
  const charge = (size, perTurn) => { for (let left = size; left > perTurn; left -= perTurn); };
  const count = (owner, names, perTurn, sizeOf = (made) => made.length) => {
    for (const name of names) {
      const builtIn = owner[name];
      owner[name] = function (...given) {
        const made = builtIn.apply(this, given);
        charge(sizeOf(made, this), perTurn);
        return made;
      };
    }
  };
  count(String.prototype, ['repeat', 'padStart', 'padEnd'], 200);
  count(Array.prototype, ['fill'], 200);
  count(Array.prototype, ['slice', 'concat', 'reverse', 'toReversed', 'toSpliced', 'with', 'flat', 'join'], 1);
  count(Array.prototype, ['indexOf', 'lastIndexOf', 'includes', 'splice', 'unshift'], 16, (_, list) => list.length);
  count(Object, ['keys', 'values', 'entries'], 1);
  // Spreading a list calls none of its methods, but does look this one up.
  const { values } = Array.prototype;
  Object.defineProperty(Array.prototype, Symbol.iterator, {
    get() { if (this.length > 8) charge(this.length, 2); return values },
    set(value) { Object.defineProperty(this, Symbol.iterator, { value, writable: true, configurable: true }) },
  });
`;

/** Takes away the clock and chance, lets debugging code do nothing, and removes the differences between QuickJS and Node.js. */
const prelude = `'use strict';
{
  const refusing = (refused, message) => {
    const refuse = function () { throw Object.assign(new Error(message), { breaksContract: true, refused }) };
    return Object.assign(refuse, { now: refuse });
  };
  ${[...forbiddenGlobals].map(([name, says]) => `globalThis.${name} = refusing('${name}', ${JSON.stringify(says)});`).join('\n')}
  const nothing = () => {};
  globalThis.console = new Proxy({}, { get: () => nothing });
  globalThis.process = { env: {}, argv: [], stdout: { write: nothing }, stderr: { write: nothing } };
  globalThis.module = {};
  delete globalThis.Intl;
  String.prototype.localeCompare = function (other) { return this < other ? -1 : this > other ? 1 : 0 };
  Number.prototype.toLocaleString = function () { return String(this) };
  // Only QuickJS has InternalError.
  if (typeof InternalError === 'function') {${countingCopies}}
}
globalThis.structuredClone = (value) =>
  typeof value !== 'object' || value === null ? value
  : Array.isArray(value) ? value.map(structuredClone)
  : Object.getPrototypeOf(value) === Object.prototype
    ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, structuredClone(each)]))
  : value instanceof Set || value instanceof Map ? new value.constructor(structuredClone([...value]))
  : value;
`;

/**
 * Goes before a program, and hands what it writes to the console to the global function `print`. In the sandbox, the count starts again
 * in each step, like all memory, so that a loop cannot keep the host busy.
 */
export const consoleShim = `{
  const { print } = globalThis;
  delete globalThis.print;
  let left = 50;
  const listed = (_, value) => (value instanceof Set || value instanceof Map ? [...value] : value);
  const show = (value) => {
    try { return typeof value === 'object' ? JSON.stringify(value, listed) : String(value) } catch { return '(cannot be shown)' }
  };
  const log = (...values) => { if (left-- > 0) print(values.map(show).join(' ').slice(0, 500)) };
  globalThis.console = new Proxy({}, { get: () => log });
  process.stdout.write = process.stderr.write = log;
}
`;

const saying = `typeof error === 'object' && error ? String(error.message) : String(error)`;

const opening = `${prelude} (() => { try {\n`;

/** The positions in the program that a stack trace of its script names, the innermost first. */
export const parseStackPositions = (stack: string) =>
  [...stack.matchAll(/\.js:(\d+):(\d+)/g)].map(([, line, column]) => ({
    line: Number(line) - (opening.split('\n').length - 1),
    column: Number(column),
  }));

/** The value of this script is the function, or a text that says why the program cannot be loaded. Then `stack` says where, and `refused` what it must not use. */
export const buildSandboxScript = (program: string): string =>
  `${opening}${program} return program.ask } catch (error) { globalThis.stack = String(error?.stack); globalThis.refused = String(error?.refused ?? ''); return ${saying} } })()`;
