// Finds the functions that parts of a rule call, directly or through others, in whichever module.

import type { TopLevelDeclaration, Excerpt, SourceModule } from './rule-source.ts';
import { listTopLevelDeclarations, resolveDefinition, hasTodo } from './rule-source.ts';
import { flattenTree, parseSyntaxTree, splitDottedName } from './lezer-tree.ts';

const callsOf = ({ lines }: Excerpt) =>
  flattenTree(parseSyntaxTree(lines.join('\n'))).filter(({ kind }) => kind === 'CallExpression');

/** The finished functions that code in this module calls, the nearest first. Imports are followed as far as the module can resolve them. */
export function findCallees(code: Excerpt, module: SourceModule): TopLevelDeclaration[] {
  const callees: TopLevelDeclaration[] = [];
  const callers = [{ code, module }];
  for (const caller of callers) {
    for (const { children } of callsOf(caller.code)) {
      const found = resolveDefinition(splitDottedName(children[0]), caller.module);
      if (!found) continue;
      const callee = listTopLevelDeclarations(found.module).find(
        ({ name }) => name === found.declared.name,
      );
      if (!callee || callee.isRule || hasTodo(callee)) continue;
      if (callees.some(({ file, name }) => file === callee.file && name === callee.name)) continue;
      callees.push(callee);
      callers.push({ code: callee, module: found.module });
    }
  }
  return callees;
}

/** Whether the code has the call `name(me)`. */
export const callsWithState = (code: Excerpt, name: string): boolean =>
  callsOf(code).some(({ text }) => text === `${name}(me)`);
