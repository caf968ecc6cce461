// Reads two things from a student's source that a run can't show: whether the code keeps data in a
// variable outside the node's state, and which fields its `if` statements read. Both are guesses
// from the syntax tree, whose kinds of node (such as `ParamList`) come from the Lezer parser.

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
import { listStudentFiles } from './source.ts';

const mutatingMethods = /^(push|pop|shift|unshift|splice|add|set|delete|clear)$/;

/**
 * Warns of a top-level variable that a function changes, in a node that is built from rules. With
 * such a variable, a step can fail because of another node, or because of an earlier run.
 */
export function describeSharedVariable(source: GradedSource | undefined): string | undefined {
  if (!source || !usesRules(source.text)) return undefined;
  const tree = parseSyntaxTree(source.text);

  // If the student defines a method `add`, then `votes.add(id)` need not change anything.
  const definedProperties = listTextsOfKind(flattenTree(tree), 'PropertyDefinition');
  const changedNames = tree.children.flatMap((statement) =>
    listChangedOuterVariables(statement, definedProperties),
  );

  const declarations = listTopLevelDeclarations(createIsolatedModule(source));
  const shared = declarations.find(({ name }) => changedNames.includes(name));
  if (!shared) return undefined;
  return `The variable ${shared.name} (line ${shared.line}) is shared by all nodes and all runs. Keep each node's state in \`me\` instead.`;
}

/** Lists the variables that the functions in a top-level statement change, but don't declare. */
function listChangedOuterVariables(
  statement: SyntaxTreeNode,
  ignoredMethods: readonly string[],
): string[] {
  const syntaxInFunctions = listSyntaxInFunctions(statement);
  const locals = listTextsOfKind(syntaxInFunctions, 'VariableDefinition');

  const names: string[] = [];
  for (const mutation of syntaxInFunctions.filter(isMutation)) {
    if (ignoredMethods.includes(calleeNameOf(mutation) ?? '')) continue;

    // The target comes first, except that in `++count`, it follows the operator.
    const target = itemsOf(mutation).find(({ kind }) => kind !== 'ArithOp');
    const name = rootVariableOf(target);
    if (name !== undefined && !locals.includes(name)) names.push(name);
  }
  return names;
}

function listSyntaxInFunctions(statement: SyntaxTreeNode): SyntaxTreeNode[] {
  // The nodes come in source order. A function is a node with a `ParamList`, and `functionEnd` is
  // the furthest end of any function so far. So a node that starts before it is inside a function.
  const inFunctions: SyntaxTreeNode[] = [];
  let functionEnd = 0;
  for (const syntax of flattenTree(statement)) {
    if (childOf(syntax, 'ParamList')) functionEnd = Math.max(functionEnd, syntax.end);
    if (syntax.start < functionEnd) inFunctions.push(syntax);
  }
  return inFunctions;
}

/** Recognizes `count = 1`, `count++`, and `votes.push(id)`. */
function isMutation(syntax: SyntaxTreeNode): boolean {
  if (syntax.kind === 'AssignmentExpression') return true;
  if (syntax.children.some(({ text }) => text === '++' || text === '--')) return true;

  const startsWithMember = syntax.children[0]?.kind === 'MemberExpression';
  return startsWithMember && mutatingMethods.test(calleeNameOf(syntax) ?? '');
}

/** For `votes[id].length`, returns `votes`. */
const rootVariableOf = (target: SyntaxTreeNode | undefined): string | undefined =>
  target?.kind === 'MemberExpression' ? rootVariableOf(target.children[0]) : target?.text;

const listTextsOfKind = (nodes: readonly SyntaxTreeNode[], kind: string): string[] =>
  nodes.filter((syntax) => syntax.kind === kind).map(({ text }) => text);

/**
 * Lists the names in the condition of each `if` in these excerpts. We need the source for this,
 * because the sandbox doesn't report which fields a rule's action reads.
 */
export function listNamesInGuards(code: readonly ShownCode[], source: GradedSource): string[] {
  const studentFiles = listStudentFiles(source);
  return code.flatMap(({ file, line: firstLine, lines }) => {
    const text = studentFiles.find((candidate) => candidate.file === file)?.text ?? '';
    const isInExcerpt = (line: number) => line >= firstLine && line < firstLine + lines.length;

    const conditions = flattenTree(parseSyntaxTree(text))
      .filter(({ kind, start }) => kind === 'IfStatement' && isInExcerpt(lineAtOffset(start, text)))
      .flatMap((guard) => childOf(guard, 'ParenthesizedExpression') ?? []);

    // The kinds include `VariableName` and `PropertyName`.
    const names = conditions.flatMap(flattenTree).filter(({ kind }) => kind.endsWith('Name'));
    return names.map((name) => name.text);
  });
}
