// Finds the lines of a file on which something runs. The others have only comments, types, signatures, brackets, or what a rule says about itself.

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

/** Of a rule: its event, its conditions, and its actions. */
function partsOfRule(call: SyntaxTreeNode): SyntaxTreeNode[] {
  const fields = argumentsOf(call).at(-1);
  if (fields?.kind !== 'ObjectExpression') return argumentsOf(call);
  return itemsOf(fields).flatMap((field) => {
    const [key, value] = [propertyKeyOf(field), propertyValueOf(field)];
    if (key === 'when' && value) return [value];
    return ['name', 'says', 'paper'].includes(key ?? '') ? [] : [field];
  });
}

function runningPartsOf(syntax: SyntaxTreeNode): readonly SyntaxTreeNode[] {
  const { kind, children } = syntax;
  if (/^(Type(Annotation|Predicate|ArgList|AliasDeclaration)|InterfaceDeclaration)$/.test(kind)) {
    return [];
  }
  if (kind === 'ExportDeclaration') return itemsOf(syntax);
  if (isRuleCall(syntax)) return partsOfRule(syntax);
  if (isFunction(syntax)) {
    const parameters = childOf(syntax, 'ParamList')?.children ?? [];
    const defaults = parameters.filter((_, at) => parameters[at - 1]?.kind === 'Equals');
    return [...defaults, ...children.slice(-1)];
  }
  // The name of a function or a rule is part of its signature.
  const value = ['Property', 'VariableDeclaration'].includes(kind) && propertyValueOf(syntax);
  return value && (isFunction(value) || isRuleCall(value)) ? [value] : children;
}

/** The numbers of the lines, from 1. */
export function findExecutableLines(text: string): Set<number> {
  const isRunning = new Uint8Array(text.length);
  // A loop, because deeply nested code would overflow the stack.
  const left = [parseSyntaxTree(text)];
  for (let next = left.pop(); next; next = left.pop()) {
    for (const part of runningPartsOf(next)) left.push(part);
    if (next.children.length === 0 && !/^[()[\]{},;]$/.test(next.kind)) {
      isRunning.fill(1, next.start, next.end);
    }
  }
  const lines = new Set<number>();
  for (let at = 0, line = 1; at < text.length; at++) {
    if (text[at] === '\n') line++;
    else if (isRunning[at]) lines.add(line);
  }
  return lines;
}
