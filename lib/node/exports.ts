// A user's module may export its Raft node under any name. This file finds the node among the
// exports. A node is any object with the functions `init` and `step`.

import type { RaftNode } from './contract.ts';

/**
 * Returns the node that a module exports. The candidates are, in order: the default export, the
 * export with the preferred name, the only exported node, and the module itself, if it exports
 * `init` and `step`. Throws if there is no node, or if the choice is ambiguous.
 */
export function nodeIn(module: unknown, preferred?: string): RaftNode {
  const nodes = findExportedNodes(module);
  const defaultNode = nodes.get('default');
  if (defaultNode) return defaultNode;

  const preferredNode = preferred ? nodes.get(preferred) : undefined;
  if (preferredNode) return preferredNode;

  // The same node may be exported under several names.
  const [node, ...others] = new Set(nodes.values());
  if (others.length > 0) {
    const names = [...nodes.keys()].join(', ');
    throw new Error(
      `The file exports more than one node (${names}). Make one of them the default export.`,
    );
  }
  if (node) return node;
  if (isNode(module)) return module;

  const className = Object.values(module ?? {}).find(isNodeClass)?.name;
  if (className !== undefined) {
    throw new Error(
      `The file exports a class instead of a node. Export an instance: \`export default new ${className}();\``,
    );
  }
  throw new Error(
    'The file does not export a node. Export an object with the functions `init` and `step` (see lib/node/contract.ts).',
  );
}

function findExportedNodes(module: unknown): Map<string, RaftNode> {
  const nodesByName = new Map<string, RaftNode>();

  const collect = (exports: unknown, { isTopLevel }: { isTopLevel: boolean }) => {
    if (typeof exports !== 'object' || exports === null) return;

    for (const [name, value] of Object.entries(exports)) {
      if (isNode(value)) {
        nodesByName.set(name, value);
      } else if (name === 'default' && isTopLevel) {
        // For a CommonJS module, `import()` returns all exports again as the default export.
        collect(value, { isTopLevel: false });
      }
    }
  };

  collect(module, { isTopLevel: true });
  return nodesByName;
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
