// The script that makes a function of a bundled submission: one that takes a question and returns an answer (inside.ts).

/** Takes away the clock and chance, and adds what the sandbox lacks. */
const prelude = `'use strict';
delete globalThis.Date;
delete globalThis.performance;
Math.random = () => { throw new Error('a node must not use random numbers; the cluster draws the timeouts') };
globalThis.console = { log() {}, info() {}, warn() {}, error() {}, debug() {} };
globalThis.structuredClone = (value) =>
  Array.isArray(value) ? value.map(structuredClone)
  : value && Object.getPrototypeOf(value) === Object.prototype
    ? Object.fromEntries(Object.entries(value).map(([name, each]) => [name, structuredClone(each)]))
  : value;
`;

const saying = `typeof error === 'object' && error ? String(error.message) : String(error)`;

/** The value of this script is the function, or a text that says why the program cannot be loaded. */
export const scriptOf = (program: string): string =>
  `${prelude} (() => { try { ${program} return program.ask } catch (error) { return ${saying} } })()`;
