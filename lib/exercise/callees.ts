// A mistake in a rule may be in a helper that the rule calls. This file finds the top-level
// functions that a piece of code calls, directly or indirectly, so that the grader can show them.

import type { TopLevelDeclaration, Excerpt, SourceModule } from './rule-source.ts';
import { listTopLevelDeclarations, resolveDefinition, hasTodo } from './rule-source.ts';
import { flattenTree, parseSyntaxTree, splitDottedName } from './lezer-tree.ts';

const callsOf = ({ lines }: Excerpt) =>
  flattenTree(parseSyntaxTree(lines.join('\n'))).filter(({ kind }) => kind === 'CallExpression');

/**
 * Lists the callees breadth first, without rules, and without functions that still have a todo.
 * Imports are followed as far as the module can resolve them.
 */
export function findCallees(code: Excerpt, module: SourceModule): TopLevelDeclaration[] {
  const callees: TopLevelDeclaration[] = [];

  // This is a queue: the loop also visits the callers that it adds.
  const callers = [{ code, module }];
  for (const caller of callers) {
    for (const { children } of callsOf(caller.code)) {
      const definition = resolveDefinition(splitDottedName(children[0]), caller.module);
      if (!definition) continue;

      const callee = listTopLevelDeclarations(definition.module).find(
        ({ name }) => name === definition.declared.name,
      );
      if (!callee || callee.isRule || hasTodo(callee)) continue;
      if (callees.some(({ file, name }) => file === callee.file && name === callee.name)) continue;

      callees.push(callee);
      callers.push({ code: callee, module: definition.module });
    }
  }
  return callees;
}

/** Whether the code has the call `name(me)`, where `me` is the node's state. */
export const callsWithState = (code: Excerpt, name: string): boolean =>
  callsOf(code).some(({ text }) => text === `${name}(me)`);
