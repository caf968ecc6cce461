// Reads from a student's source what a run can't show: the variables outside of a node's state, and the fields that a guard reads.

import type { ShownCode } from '../../exercise/problem.ts';
import {
  listTopLevelDeclarations,
  createIsolatedModule,
  usesRules,
} from '../../exercise/rule-source.ts';
import type { SyntaxTreeNode } from '../../exercise/lezer-tree.ts';
import {
  calleeNameOf,
  childOf,
  flattenTree,
  itemsOf,
  lineAtOffset,
  parseSyntaxTree,
} from '../../exercise/lezer-tree.ts';
import type { GradedSource } from './source.ts';
import { hasEarlierExercises } from './source.ts';

const mutatingMethods = /^(push|pop|shift|unshift|splice|add|set|delete|clear)$/;

/** The variable at the start of `votes[id].length`. */
const rootOf = (target: SyntaxTreeNode | undefined): string | undefined =>
  target?.kind === 'MemberExpression' ? rootOf(target.children[0]) : target?.text;

const isMutation = (syntax: SyntaxTreeNode) =>
  syntax.kind === 'AssignmentExpression' ||
  syntax.children.some(({ text }) => text === '++' || text === '--') ||
  (syntax.children[0]?.kind === 'MemberExpression' &&
    mutatingMethods.test(calleeNameOf(syntax) ?? ''));

/** Warns of a top-level variable that a function changes. With one, a step can fail because of another node, or an earlier run. */
export function describeSharedVariable(source: GradedSource | undefined): string | undefined {
  if (!source || !usesRules(source.text)) return undefined;
  const tree = parseSyntaxTree(source.text);
  // A student's own `votes.add` need not change anything.
  const ownMethods = flattenTree(tree).flatMap(({ kind, text }) =>
    kind === 'PropertyDefinition' ? text : [],
  );
  const changed = tree.children.flatMap((statement) => {
    const inside = listInsideFunctions(statement);
    const locals = inside.flatMap(({ kind, text }) => (kind === 'VariableDefinition' ? text : []));
    return inside
      .filter((each) => isMutation(each) && !ownMethods.includes(calleeNameOf(each) ?? ''))
      .flatMap((each) => rootOf(itemsOf(each).find(({ kind }) => kind !== 'ArithOp')) ?? [])
      .filter((name) => !locals.includes(name));
  });
  const shared = listTopLevelDeclarations(createIsolatedModule(source)).find(({ name }) =>
    changed.includes(name),
  );
  if (!shared) return undefined;
  return `All nodes and all runs share the variable ${shared.name} (line ${shared.line}). What a node remembers belongs in \`me\`.`;
}

function listInsideFunctions(statement: SyntaxTreeNode): SyntaxTreeNode[] {
  let end = 0;
  return flattenTree(statement).filter((each) => {
    if (childOf(each, 'ParamList')) end = Math.max(end, each.end);
    return each.start < end;
  });
}

/** The names in the condition of each `if` in this code. A sandbox doesn't tell what an action reads. */
export function listNamesInGuards(code: readonly ShownCode[], source: GradedSource): string[] {
  const sources = hasEarlierExercises(source) ? [source, ...source.earlier] : [source];
  return code.flatMap(({ file, line, lines }) => {
    const text = sources.find((each) => each.file === file)?.text ?? '';
    const isShown = (at: number) => at >= line && at < line + lines.length;
    return flattenTree(parseSyntaxTree(text))
      .filter(({ kind, start }) => kind === 'IfStatement' && isShown(lineAtOffset(start, text)))
      .flatMap((guard) => childOf(guard, 'ParenthesizedExpression') ?? [])
      .flatMap(flattenTree)
      .flatMap((each) => (each.kind.endsWith('Name') ? each.text : []));
  });
}
