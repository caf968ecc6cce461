// Puts a rule together from all the chapters that wrote or refined it, as if it had been written in one place.

import ts from 'typescript';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { SourceDeclaration } from './declarations.ts';
import { resolveDeclaration } from './declarations.ts';

/** A piece of a rule, and the file that it comes from. */
interface Part {
  readonly file: string;
  readonly node: ts.Node;
  readonly text: string;
}

interface Action extends Part {
  readonly parameters: readonly string[];
}

export interface FinalRule {
  /** Its conditions and what it does. A comment names the chapter where another one begins. */
  readonly code: string;
  /** The chapters that wrote these parts, in order. */
  readonly chapters: readonly number[];
  /** The functions of the chapters that these parts call. */
  readonly functions: readonly SourceDeclaration[];
}

/** `declarationOf` finds the exported constant of a rule, which must be written with `rule` or `refine`. */
export function assembleFinalRule(
  declarationOf: (rule: RuleInfo) => SourceDeclaration,
  rule: RuleInfo,
): FinalRule {
  const conditions = new Map<string, Part>();
  const others = new Map<string, Part>();
  let actions: Action[] = [];
  for (const { file, statement } of layersOf(rule).map(declarationOf)) {
    for (const property of definitionIn(statement, rule).properties) {
      const name = property.name?.getText();
      const part = { file, node: property, text: formatUnindentedSource(property) };
      if (name === 'when') {
        for (const condition of conditionsIn(file, property)) {
          const text = formatUnindentedSource(condition);
          conditions.set(condition.name?.getText() ?? '', { file, node: condition, text });
        }
      } else if (name === 'then' || name === 'also') {
        const action = { ...part, ...actionIn(property) };
        actions = name === 'then' ? [action] : [...actions, action];
      } else if (name === 'otherwise' || name === 'last') {
        others.set(name, part);
      }
    }
  }
  const parts = [...conditions.values(), ...actions, ...others.values()];
  const chapters = [...new Set(parts.map(chapterOf))].sort((a, b) => a - b);
  const commented = (some: readonly Part[]) =>
    some.flatMap((part, index) => {
      const previous = some[index - 1];
      const isNew = previous ? chapterOf(previous) !== chapterOf(part) : chapters.length > 1;
      return [...(isNew ? [`// chapter ${chapterOf(part)}`] : []), part.text];
    });
  const inBraces = (lines: readonly string[]) => `{\n${indented(lines.join('\n'))}\n}`;
  const listed = [...conditions.values()].map((part) => ({ ...part, text: `${part.text},` }));
  const method = merged(actions);
  const code = [
    ...(listed.length > 0 ? [`when: ${inBraces(commented(listed))},`] : []),
    `then(${method.parameters}) ${inBraces(commented(method.actions))},`,
    ...commented([...others.values()]).map((text) => (text.startsWith('//') ? text : `${text},`)),
  ].join('\n');
  return { code, chapters, functions: functionsUsed(parts) };
}

/** The rule as each chapter had it, the first one first. */
function layersOf(rule: RuleInfo): RuleInfo[] {
  return [...(rule.refines ? layersOf(rule.refines) : []), rule];
}

const chapterOf = ({ file }: { readonly file: string }) =>
  parseChapterNumber(file.split('/')[1] ?? '');

/** The object in `rule({…})` or `refine<P>()(base, {…})`. */
function definitionIn(statement: ts.Statement, { name }: RuleInfo): ts.ObjectLiteralExpression {
  const [constant] = ts.isVariableStatement(statement)
    ? statement.declarationList.declarations
    : [];
  const call = constant?.initializer;
  const definition = call && ts.isCallExpression(call) ? call.arguments.at(-1) : undefined;
  if (definition && ts.isObjectLiteralExpression(definition)) return definition;
  throw new Error(`expected ${name} to be written as rule({…}) or refine<…>()(…, {…})`);
}

/** The conditions of a rule, which may stand in a constant of the same file. */
function conditionsIn(
  file: string,
  property: ts.ObjectLiteralElementLike,
): readonly ts.ObjectLiteralElementLike[] {
  let when = ts.isPropertyAssignment(property) ? property.initializer : undefined;
  if (when && ts.isIdentifier(when)) {
    const statement = resolveDeclaration(file, when.text)?.statement;
    when =
      statement && ts.isVariableStatement(statement)
        ? statement.declarationList.declarations[0]?.initializer
        : undefined;
  }
  if (when && ts.isObjectLiteralExpression(when)) return when.properties;
  throw new Error(`${file}: expected conditions to be written as when: {…}`);
}

function actionIn(property: ts.ObjectLiteralElementLike): Pick<Action, 'parameters' | 'text'> {
  if (!ts.isMethodDeclaration(property) || !property.body) {
    throw new Error(`expected ${property.getText()} to be a method`);
  }
  const text = property.body.getText().slice(1, -1);
  return {
    parameters: property.parameters.map((each) => each.getText()),
    text: withoutIndent(text.replace(/^\s*\n|\s+$/g, '')),
  };
}

/** One method with all the actions, which may call its parameters by different names. */
function merged(actions: readonly Action[]): { parameters: string; actions: readonly Part[] } {
  const [first, ...others] = actions;
  if (!first || others.length === 0) {
    return { parameters: first?.parameters.join(', ') ?? '', actions };
  }
  const names: string[] = [];
  for (const { parameters } of actions) {
    for (const [index, name] of parameters.entries()) if (isName(name)) names[index] = name;
  }
  const renamed = actions.map((action) => {
    let { text } = action;
    for (const [index, name] of action.parameters.entries()) {
      const shared = names[index] ?? '';
      text = isName(name)
        ? text.replace(new RegExp(`(?<!\\.)\\b${name}\\b`, 'g'), shared)
        : `const ${name} = ${shared};\n${text}`;
    }
    return { ...action, text };
  });
  return { parameters: names.join(', '), actions: renamed };
}

/** False for a parameter that takes an object apart. */
const isName = (parameter: string) => /^\w+$/.test(parameter);

/** Every function of the chapters that these parts call, directly or not, each once. */
function functionsUsed(
  parts: readonly { readonly file: string; readonly node: ts.Node }[],
): SourceDeclaration[] {
  const found = new Map<ts.Statement, SourceDeclaration>();
  const visit = (file: string, node: ts.Node): void => {
    const name = ts.isIdentifier(node) || ts.isPropertyAccessExpression(node) ? node.getText() : '';
    const used = name === '' ? undefined : resolveDeclaration(file, name);
    if (used && isFunction(used.statement) && !found.has(used.statement)) {
      found.set(used.statement, used);
      visit(used.file, used.statement);
    }
    ts.forEachChild(node, (child) => visit(file, child));
  };
  for (const { file, node } of parts) visit(file, node);
  return [...found.values()];
}

const isFunction = (statement: ts.Statement) =>
  ts.isFunctionDeclaration(statement) || ts.isVariableStatement(statement);

/** The text of a node without the indentation of its place, and without the names of modules in it. */
export const formatUnindentedSource = (node: ts.Node): string => {
  const { text } = node.getSourceFile();
  const start = node.getStart(undefined, true);
  const line = text.lastIndexOf('\n', start) + 1;
  return withoutIndent(text.slice(line, start).replace(/\S/g, ' ') + text.slice(start, node.end));
};

function withoutIndent(text: string): string {
  const width = /^ */.exec(text)?.[0].length ?? 0;
  const lines = text
    .split('\n')
    .map((line) => line.slice(Math.min(width, /^ */.exec(line)?.[0].length ?? 0)));
  return lines.join('\n').replace(/\bchapter\d+\./g, '');
}

const indented = (text: string) => text.replace(/^(?=.)/gm, '  ');
