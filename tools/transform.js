// Compiles one TypeScript file to CommonJS, for dist/ (compile.js) and for the tests (register.js).

/**
 * Code that replaces a module's export getters with plain values. esbuild's getters are called at
 * every use of an import, which makes grading much slower. Plain values mean the same here, because
 * no files import each other in a circle, and none exports a `let`. The brackets in
 * `module["exports"]` hide the assignment from Node's search for the names that an ES module may
 * import.
 */
const plainExportsFooter =
  'if (module.exports.__esModule) module["exports"] = Object.defineProperty({ ...module.exports }, "__esModule", { value: true });';

/** Returns the JavaScript. Throws esbuild's error if the text has a syntax error. */
const transform = (text, sourcefile, options) =>
  require('esbuild').transformSync(text, {
    loader: sourcefile.endsWith('.tsx') ? 'tsx' : 'ts',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    format: 'cjs',
    platform: 'node',
    target: 'node26',
    supported: { 'dynamic-import': false },
    banner: '"use strict";',
    footer: plainExportsFooter,
    sourcefile,
    ...options,
  }).code;

module.exports = { transform };
