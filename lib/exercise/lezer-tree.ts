// Parses a user's TypeScript or JavaScript, also if it is half typed. The parser is Lezer, because TypeScript takes too long to load
// for a key press.

import { parser } from '@lezer/javascript';

/** A node of the syntax tree. Comments are left out. */
export interface SyntaxTreeNode {
  /** As Lezer's grammar calls it, such as `CallExpression`. For a keyword or a bracket, that is its text. */
  readonly kind: string;
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly children: readonly SyntaxTreeNode[];
}

const typeScript = parser.configure({ dialect: 'ts' });

/** Caches the trees of recent texts, because an editor asks several questions about each. */
const trees = new Map<string, SyntaxTreeNode>();
const maxTrees = 200;

export function parseSyntaxTree(text: string): SyntaxTreeNode {
  const tree = trees.get(text) ?? buildTree(text);
  if (trees.size >= maxTrees) trees.clear();
  trees.set(text, tree);
  return tree;
}

/** The parser's budget, in stack entries per character. Our own source needs less than 30. */
const maxWorkPerCharacter = 1000;

/** Lezer's types leave out the stacks of a parse that is under way. */
type Parsing = ReturnType<typeof typeScript.startParse> & {
  readonly stacks?: readonly { readonly stack?: readonly number[] }[];
};

/**
 * Lezer copies its stacks wherever the syntax is ambiguous, so thousands of open brackets would keep a grader busy for minutes. This
 * stops reading such a text. It counts work instead of time, so that every machine stops at the same place.
 */
function parseWithinLimit(text: string) {
  const parsing: Parsing = typeScript.startParse(text);
  let workLeft = maxWorkPerCharacter * text.length;
  for (;;) {
    const tree = parsing.advance();
    if (tree) return tree;
    for (const { stack } of parsing.stacks ?? []) workLeft -= stack?.length ?? 0;
    if (workLeft < 0 && parsing.stoppedAt === null) parsing.stopAt(parsing.parsedPos);
  }
}

function buildTree(text: string): SyntaxTreeNode {
  const statements: SyntaxTreeNode[] = [];
  const open = [statements];
  // Lezer doesn't know the result type in `(x): x is Entry =>`. As the union `x |  Entry`, it has the same length.
  const readable = text.replace(/is(?<=\)\s*:\s*[\w$]+\s+is)(?=\s)/g, '| ');
  parseWithinLimit(readable).iterate({
    enter({ type, name: kind, from: start, to: end }) {
      if (kind.endsWith('Comment')) return false;
      if (type.isTop) return true;
      const children: SyntaxTreeNode[] = [];
      open.at(-1)?.push({ kind, start, end, text: text.slice(start, end), children });
      open.push(children);
      return true;
    },
    leave: () => void open.pop(),
  });
  return { kind: 'Script', start: 0, end: text.length, text, children: statements };
}

const flattened = new WeakMap<SyntaxTreeNode, readonly SyntaxTreeNode[]>();

/** A syntax node and all of its descendants, in source order. */
export function flattenTree(root: SyntaxTreeNode): readonly SyntaxTreeNode[] {
  const known = flattened.get(root);
  if (known) return known;
  const all: SyntaxTreeNode[] = [];
  const left = [root];
  for (let next = left.pop(); next; next = left.pop()) {
    all.push(next);
    for (const child of next.children.toReversed()) left.push(child);
  }
  flattened.set(root, all);
  return all;
}

export const childOf = (
  parent: SyntaxTreeNode | undefined,
  kind: string,
): SyntaxTreeNode | undefined => parent?.children.find((each) => each.kind === kind);

/** What stands between the commas of a list, an object, or the arguments of a call. */
export const itemsOf = (list: SyntaxTreeNode | undefined): SyntaxTreeNode[] =>
  list?.children.filter(({ kind }) => /^[A-Z]/.test(kind)) ?? [];

/** An expression without parentheses, and without what only concerns its type: `as`, `satisfies`, `!`, or `<T>`. */
export function unwrapExpression(
  expression: SyntaxTreeNode | undefined,
): SyntaxTreeNode | undefined {
  const isWrapper = ({ kind, children: [, operator] }: SyntaxTreeNode) =>
    ['ParenthesizedExpression', 'InstantiationExpression'].includes(kind) ||
    (kind === 'BinaryExpression' && ['as', 'satisfies'].includes(operator?.text ?? '')) ||
    (kind === 'PostfixExpression' && operator?.text === '!');
  let inner = expression;
  while (inner && isWrapper(inner)) [inner] = itemsOf(inner);
  return inner;
}

/** The content of a string in any quotes. Undefined for anything else. */
export function stringValueOf(syntax: SyntaxTreeNode | undefined): string | undefined {
  const isString = syntax?.kind === 'String' || syntax?.kind === 'TemplateString';
  if (!isString || childOf(syntax, 'Interpolation')) return undefined;
  return syntax.text.slice(1, -1).replace(/\\(.)/g, '$1');
}

/** The name of a field of an object, of an object pattern, or after a dot. Undefined if it is computed. */
export function propertyKeyOf(field: SyntaxTreeNode): string | undefined {
  const parts = itemsOf(field);
  const key = field.kind === 'MemberExpression' ? parts.at(-1) : parts[0];
  return key && /^Property|Definition$/.test(key.kind) ? key.text : stringValueOf(key);
}

/** What follows the colon of an object's field. For the short form `{ rules }`, the name. */
export const propertyValueOf = (field: SyntaxTreeNode | undefined): SyntaxTreeNode | undefined =>
  unwrapExpression(itemsOf(field).at(-1));

/** The names in `grantVote` or `chapter3.grantVote`. None for any other expression. */
export function splitDottedName(expression: SyntaxTreeNode | undefined): string[] {
  const inner = unwrapExpression(expression);
  if (inner?.kind === 'VariableName' || inner?.kind === 'PropertyDefinition') return [inner.text];
  if (inner?.kind !== 'MemberExpression') return [];
  const [owner, member] = [unwrapExpression(inner.children[0]), propertyKeyOf(inner)];
  return owner?.kind === 'VariableName' && member !== undefined ? [owner.text, member] : [];
}

/** Each variable that a piece of code uses, split at its dot. `a.b` gives both ['a', 'b'] and ['a']. */
export const listVariableReferences = (code: SyntaxTreeNode): string[][] =>
  flattenTree(code).flatMap((each) => {
    if (each.kind === 'Property' && each.children.length === 1) return [[each.text]];
    const isUse = each.kind === 'VariableName' || each.kind === 'MemberExpression';
    return isUse && splitDottedName(each).length > 0 ? [splitDottedName(each)] : [];
  });

/** The name of the function or the method in a call. Undefined if it is no call. */
export function calleeNameOf(call: SyntaxTreeNode | undefined): string | undefined {
  const callee = call?.kind === 'CallExpression' ? unwrapExpression(call.children[0]) : undefined;
  return callee?.kind === 'MemberExpression' ? propertyKeyOf(callee) : splitDottedName(callee)[0];
}

export const argumentsOf = (call: SyntaxTreeNode | undefined): SyntaxTreeNode[] =>
  itemsOf(childOf(call, 'ArgList'));

/** Whether the code has this name, for a variable or a field. A comment or a sentence in a string doesn't count. */
export const mentionsIdentifier = (text: string, name: string): boolean =>
  text.includes(name) &&
  flattenTree(parseSyntaxTree(text)).some((each) =>
    each.kind === 'Property' ? propertyKeyOf(each) === name : each.text === name,
  );

/** The number of the line that has a character offset, from 1. */
export const lineAtOffset = (index: number, text: string): number =>
  text.slice(0, index).split('\n').length;
