// Turns one TypeScript file into CommonJS, for dist/ and for the tests.

/**
 * esbuild exports each name through a getter, which is then called at every use of an import, and makes judging much slower.
 * Plain values mean the same here, because no files import each other in a circle, and none exports a `let`. The brackets hide
 * the assignment from Node's search for the names that an ES module may import.
 */
const withPlainExports =
  'if (module.exports.__esModule) module["exports"] = Object.defineProperty({ ...module.exports }, "__esModule", { value: true });';

/** The JavaScript of a file. Throws esbuild's error if it has a syntax error. */
const transform = (text, sourcefile, options) =>
  require('esbuild').transformSync(text, {
    loader: sourcefile.endsWith('.tsx') ? 'tsx' : 'ts',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    format: 'cjs',
    platform: 'node',
    target: 'node20',
    supported: { 'dynamic-import': false },
    banner: '"use strict";',
    footer: withPlainExports,
    sourcefile,
    ...options,
  }).code;

module.exports = { transform };
