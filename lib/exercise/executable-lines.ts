// Finds the lines of a student's file that hold executable code. When an excerpt is too long for
// the screen, the other lines are folded first: those with only comments, types, signatures,
// brackets, or a rule's metadata (`name`, `says`, and `paper`).

import { isRuleCall } from './rule-source.ts';
import type { SyntaxTreeNode } from './lezer-tree.ts';
import {
  argumentsOf,
  childOf,
  itemsOf,
  propertyKeyOf,
  parseSyntaxTree,
  propertyValueOf,
} from './lezer-tree.ts';

const isFunction = (syntax: SyntaxTreeNode) => childOf(syntax, 'ParamList') !== undefined;

const typeOnlyKinds = new Set([
  'TypeAnnotation',
  'TypePredicate',
  'TypeArgList',
  'TypeAliasDeclaration',
  'InterfaceDeclaration',
]);

/** Returns the event, the conditions, and the actions in a call of `rule` or `refine`. */
function executablePartsOfRule(call: SyntaxTreeNode): SyntaxTreeNode[] {
  const definition = argumentsOf(call).at(-1);
  if (definition?.kind !== 'ObjectExpression') return argumentsOf(call);

  const parts: SyntaxTreeNode[] = [];
  for (const field of itemsOf(definition)) {
    const key = propertyKeyOf(field) ?? '';
    if (['name', 'says', 'paper'].includes(key)) continue;
    // The line `when: {` only opens the conditions, so its key doesn't count.
    const conditions = key === 'when' ? propertyValueOf(field) : undefined;
    parts.push(conditions ?? field);
  }
  return parts;
}

/** Returns the parts of a syntax node in which to look for executable code. */
function executablePartsOf(syntax: SyntaxTreeNode): readonly SyntaxTreeNode[] {
  const { kind, children } = syntax;
  if (typeOnlyKinds.has(kind)) return [];
  if (kind === 'ExportDeclaration') return itemsOf(syntax);
  if (isRuleCall(syntax)) return executablePartsOfRule(syntax);

  if (isFunction(syntax)) {
    // Of a signature, only default values run. The parser lists `(a = 1)` flat, as `a`, `=`, `1`.
    const parameters = childOf(syntax, 'ParamList')?.children ?? [];
    const defaultValues = parameters.filter(
      (_, position) => parameters[position - 1]?.kind === 'Equals',
    );
    const body = children.slice(-1);
    return [...defaultValues, ...body];
  }

  // In `const name = () => …` or `name: rule(…)`, the name is part of the signature, so it is
  // skipped. With any other value, the whole declaration counts.
  const namesAValue = kind === 'Property' || kind === 'VariableDeclaration';
  const value = namesAValue ? propertyValueOf(syntax) : undefined;
  if (value && (isFunction(value) || isRuleCall(value))) return [value];
  return children;
}

/** Returns the line numbers, counted from 1. */
export function findExecutableLines(text: string): Set<number> {
  // Flag the characters of each executable token. Recursion would overflow on deeply nested code.
  const isExecutable = new Uint8Array(text.length);
  const stack = [parseSyntaxTree(text)];
  for (let syntax = stack.pop(); syntax; syntax = stack.pop()) {
    for (const part of executablePartsOf(syntax)) stack.push(part);
    const isToken = syntax.children.length === 0;
    const isPunctuation = /^[()[\]{},;]$/.test(syntax.kind);
    if (isToken && !isPunctuation) isExecutable.fill(1, syntax.start, syntax.end);
  }

  const lines = new Set<number>();
  for (let offset = 0, line = 1; offset < text.length; offset++) {
    if (text[offset] === '\n') line++;
    else if (isExecutable[offset]) lines.add(line);
  }
  return lines;
}
