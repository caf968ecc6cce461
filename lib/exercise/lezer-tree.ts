// Parses a student's TypeScript or JavaScript, even if it is half typed, into a plain tree, and has
// helpers for reading that tree. The parser is Lezer, because the TypeScript compiler takes too
// long to load for a response to a key press.

import { parser } from '@lezer/javascript';

/** A node of the syntax tree. Comments are left out. */
export interface SyntaxTreeNode {
  /** The name in Lezer's grammar, such as `CallExpression`, or the text of a keyword or bracket. */
  readonly kind: string;
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly children: readonly SyntaxTreeNode[];
}

const typeScript = parser.configure({ dialect: 'ts' });

/** Caches the trees of recent texts, because an editor asks several questions about each. */
const treeByText = new Map<string, SyntaxTreeNode>();
const maxCachedTrees = 200;

export function parseSyntaxTree(text: string): SyntaxTreeNode {
  const tree = treeByText.get(text) ?? buildTree(text);
  if (treeByText.size >= maxCachedTrees) treeByText.clear();
  treeByText.set(text, tree);
  return tree;
}

/** The parser's budget, in stack entries per character. Our own source needs less than 30. */
const maxWorkPerCharacter = 1000;

/** Lezer's types leave out the stacks of a parse that is under way. */
type Parsing = ReturnType<typeof typeScript.startParse> & {
  readonly stacks?: readonly { readonly stack?: readonly number[] }[];
};

/**
 * Lezer copies its stacks wherever the syntax is ambiguous, so thousands of open brackets would
 * keep a grader busy for minutes. This function stops reading such a text. It counts work instead
 * of time, so that every machine stops at the same offset.
 */
function parseWithinLimit(text: string) {
  const parsing: Parsing = typeScript.startParse(text);
  let workLeft = maxWorkPerCharacter * text.length;
  for (;;) {
    const tree = parsing.advance();
    if (tree) return tree;
    for (const { stack } of parsing.stacks ?? []) workLeft -= stack?.length ?? 0;
    // After `stopAt`, the parser still needs to advance in order to finish the partial tree.
    if (workLeft < 0 && parsing.stoppedAt === null) parsing.stopAt(parsing.parsedPos);
  }
}

function buildTree(text: string): SyntaxTreeNode {
  const statements: SyntaxTreeNode[] = [];
  // The lists of children of the nodes that have been entered but not yet left.
  const openChildLists = [statements];

  // Lezer can't parse the type predicate in `(x): x is Entry =>`. We turn it into the union
  // `x |  Entry`, which has the same length, so that all offsets stay valid.
  // The pattern matches `is`, and only then looks behind to check that `): name` precedes it.
  const parsableText = text.replace(/is(?<=\)\s*:\s*[\w$]+\s+is)(?=\s)/g, '| ');
  parseWithinLimit(parsableText).iterate({
    enter({ type, name: kind, from: start, to: end }) {
      // Returning false skips a node, and Lezer then doesn't call `leave` for it.
      if (kind.endsWith('Comment')) return false;
      // The root's children go straight into `statements`.
      if (type.isTop) return true;

      const children: SyntaxTreeNode[] = [];
      openChildLists.at(-1)?.push({ kind, start, end, text: text.slice(start, end), children });
      openChildLists.push(children);
      return true;
    },
    leave: () => void openChildLists.pop(),
  });
  return { kind: 'Script', start: 0, end: text.length, text, children: statements };
}

const flattenedByRoot = new WeakMap<SyntaxTreeNode, readonly SyntaxTreeNode[]>();

/** A syntax node and all of its descendants, in source order. */
export function flattenTree(root: SyntaxTreeNode): readonly SyntaxTreeNode[] {
  const known = flattenedByRoot.get(root);
  if (known) return known;
  const all: SyntaxTreeNode[] = [];

  const stack = [root];
  for (let next = stack.pop(); next; next = stack.pop()) {
    all.push(next);
    for (const child of next.children.toReversed()) stack.push(child);
  }
  flattenedByRoot.set(root, all);
  return all;
}

export const childOf = (
  parent: SyntaxTreeNode | undefined,
  kind: string,
): SyntaxTreeNode | undefined => parent?.children.find((each) => each.kind === kind);

/**
 * Returns the items of an array, an object, or an argument list. It drops the children that are
 * punctuation or keywords, whose kinds do not start with a capital letter.
 */
export const itemsOf = (list: SyntaxTreeNode | undefined): SyntaxTreeNode[] =>
  list?.children.filter(({ kind }) => /^[A-Z]/.test(kind)) ?? [];

/** Strips parentheses, and syntax that affects only types: `as`, `satisfies`, `!`, and `<T>`. */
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

/** Returns the content of a string literal in any quotes. An escape just loses its backslash. */
export function stringValueOf(syntax: SyntaxTreeNode | undefined): string | undefined {
  const isString = syntax?.kind === 'String' || syntax?.kind === 'TemplateString';
  if (!isString || childOf(syntax, 'Interpolation')) return undefined;
  return syntax.text.slice(1, -1).replace(/\\(.)/g, '$1');
}

/** Returns the key in `{ key: 1 }` or `object.key`. Undefined if the key is computed. */
export function propertyKeyOf(field: SyntaxTreeNode): string | undefined {
  const parts = itemsOf(field);
  const key = field.kind === 'MemberExpression' ? parts.at(-1) : parts[0];
  // This matches kinds such as `PropertyName`, `PropertyDefinition`, and `VariableDefinition`.
  if (key && /^Property|Definition$/.test(key.kind)) return key.text;
  return stringValueOf(key);
}

/** Returns the value of an object's field. For the shorthand `{ rules }`, that is the name. */
export const propertyValueOf = (field: SyntaxTreeNode | undefined): SyntaxTreeNode | undefined =>
  unwrapExpression(itemsOf(field).at(-1));

/** Splits `chapter3.grantVote` into its two names, and `grantVote` into one. Otherwise, `[]`. */
export function splitDottedName(expression: SyntaxTreeNode | undefined): string[] {
  const inner = unwrapExpression(expression);
  if (inner?.kind === 'VariableName' || inner?.kind === 'PropertyDefinition') return [inner.text];
  if (inner?.kind !== 'MemberExpression') return [];

  const owner = unwrapExpression(inner.children[0]);
  const member = propertyKeyOf(inner);
  return owner?.kind === 'VariableName' && member !== undefined ? [owner.text, member] : [];
}

/** Lists the variables that some code uses. `a.b` gives both `['a', 'b']` and `['a']`. */
export function listVariableReferences(code: SyntaxTreeNode): string[][] {
  const references: string[][] = [];
  for (const syntax of flattenTree(code)) {
    const isShorthandProperty = syntax.kind === 'Property' && syntax.children.length === 1;
    if (isShorthandProperty) {
      references.push([syntax.text]);
    } else if (syntax.kind === 'VariableName' || syntax.kind === 'MemberExpression') {
      const names = splitDottedName(syntax);
      if (names.length > 0) references.push(names);
    }
  }
  return references;
}

/** Returns `f` for the call `f()` or `object.f()`. Undefined for anything but a call. */
export function calleeNameOf(call: SyntaxTreeNode | undefined): string | undefined {
  const callee = call?.kind === 'CallExpression' ? unwrapExpression(call.children[0]) : undefined;
  return callee?.kind === 'MemberExpression' ? propertyKeyOf(callee) : splitDottedName(callee)[0];
}

export const argumentsOf = (call: SyntaxTreeNode | undefined): SyntaxTreeNode[] =>
  itemsOf(childOf(call, 'ArgList'));

/** Whether a variable or field has this name. Words in comments or in sentences don't count. */
export const mentionsIdentifier = (text: string, name: string): boolean =>
  text.includes(name) &&
  flattenTree(parseSyntaxTree(text)).some((each) =>
    each.kind === 'Property' ? propertyKeyOf(each) === name : each.text === name,
  );

/** Returns the line number, counted from 1, of a character offset. */
export const lineAtOffset = (offset: number, text: string): number =>
  text.slice(0, offset).split('\n').length;
