// Lets a test change one of our functions from outside. Nobody can assign to the exports of an ES
// module, so we replace the module, as it loads, by one that passes on its other exports.

import { registerHooks } from 'node:module';

/**
 * Wraps the function `name` with the export `wrap` of the module at `wrapperUrl`. `path` has no
 * extension, so that it matches a source file as well as its compiled copy in a package. It has no
 * effect if that file is loaded already.
 */
export function wrapExport(path: string, name: string, wrapperUrl: string): void {
  const hooks = registerHooks({
    load(url, context, nextLoad) {
      if (!url.replace(/\.[jt]s$/, '').endsWith(`/${path}`)) return nextLoad(url, context);
      hooks.deregister();

      const original = JSON.stringify(`${url}?original`);
      const source = `
        import { ${name} as original } from ${original};
        import { wrap } from ${JSON.stringify(wrapperUrl)};
        export * from ${original};
        export const ${name} = wrap(original);`;
      return { format: 'module', source, shortCircuit: true };
    },
  });
}
