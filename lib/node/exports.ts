// Finds the node that a module exports, under any name.

import type { RaftNode } from './contract.ts';

/**
 * The RaftNode that a module exports: its default export, or else the one with the preferred name, or else the only one,
 * or else the module itself, if it exports `init` and `step`. Throws if there is none or more than one.
 */
export function nodeIn(module: unknown, preferred?: string): RaftNode {
  const nodes = nodesIn(module);
  const chosen = nodes.get('default') ?? (preferred && nodes.get(preferred));
  if (chosen) return chosen;
  const [node, ...others] = new Set(nodes.values());
  if (!node) {
    if (isNode(module)) return module;
    const [name] = Object.values(module ?? {})
      .filter(isNodeClass)
      .map((each) => each.name);
    if (name !== undefined) {
      throw new Error(
        `Expected a node, found a class. Export an instance: export default new ${name}();`,
      );
    }
    throw new Error('Expected an export with the functions init and step (lib/node/contract.ts).');
  }
  if (others.length > 0) {
    const names = [...nodes.keys()].join(', ');
    throw new Error(`Expected one node, found ${names}; make one of them the default export.`);
  }
  return node;
}

/** Every exported node by its name. */
function nodesIn(module: unknown): Map<string, RaftNode> {
  const nodes = new Map<string, RaftNode>();
  const look = (exports: unknown, depth: number) => {
    if (typeof exports !== 'object' || exports === null) return;
    for (const [name, value] of Object.entries(exports)) {
      if (isNode(value)) nodes.set(name, value);
      // If the module is CommonJS, `import()` returns all its exports again as the default export.
      else if (name === 'default' && depth === 0) look(value, 1);
    }
  };
  look(module, 0);
  return nodes;
}

const isNode = (value: unknown): value is RaftNode =>
  typeof value === 'object' &&
  value !== null &&
  'init' in value &&
  typeof value.init === 'function' &&
  'step' in value &&
  typeof value.step === 'function';

const isNodeClass = (value: unknown): value is { readonly name: string } =>
  typeof value === 'function' && isNode(value.prototype);
