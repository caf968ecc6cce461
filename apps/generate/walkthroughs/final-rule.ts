// One chapter writes a rule with `rule({…})`, and later chapters change it with `refine`, so its
// source is spread over several files. This file merges those versions into one listing for the
// reader, as if the rule had been written in one place. A definition has named conditions (`when`),
// an action (`then`) or an addition to the earlier action (`also`). It may also have `otherwise`
// and `last`, which this file calls options, and copies as they are.

import ts from 'typescript';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { parseChapterNumber } from '../../../lib/chapter/files.ts';
import type { SourceDeclaration } from './declarations.ts';
import { resolveDeclaration } from './declarations.ts';

/** A condition or a property from the definition of a rule. */
interface Snippet {
  readonly file: string;
  readonly node: ts.Node;
  readonly text: string;
}

/** A `then` or `also` method. Its `text` is the body, without the braces. */
interface Action extends Snippet {
  readonly parameters: readonly string[];
}

/** The snippets that are still in force after the last refinement. */
interface RuleSnippets {
  readonly conditions: readonly Snippet[];
  readonly actions: readonly Action[];
  /** The properties `otherwise` and `last`. */
  readonly options: readonly Snippet[];
}

export interface FinalRule {
  /** The merged listing. If several chapters contribute, comments say which wrote what. */
  readonly code: string;
  /** The numbers of the chapters that contribute to the listing, in ascending order. */
  readonly chapters: readonly number[];
  /** The chapters' functions and constants that the listing uses, directly or not. */
  readonly functions: readonly SourceDeclaration[];
}

/**
 * `declarationOf` finds a rule's exported constant, which must be written with `rule` or `refine`.
 */
export function assembleFinalRule(
  declarationOf: (rule: RuleInfo) => SourceDeclaration,
  rule: RuleInfo,
): FinalRule {
  const snippets = collectSnippets(listVersions(rule).map(declarationOf), rule);
  const allSnippets = [...snippets.conditions, ...snippets.actions, ...snippets.options];
  const chapters = [...new Set(allSnippets.map(chapterOf))].sort((a, b) => a - b);
  const code = printRule(snippets, { hasSeveralChapters: chapters.length > 1 });
  return { code, chapters, functions: listFunctionsUsed(allSnippets) };
}

/** Lists the original rule, and then each refinement up to this one. */
function listVersions(rule: RuleInfo): RuleInfo[] {
  return rule.refines ? [...listVersions(rule.refines), rule] : [rule];
}

/** Takes the number from a path such as `chapters/03-voting/voting.ts`. */
const chapterOf = ({ file }: Snippet) => parseChapterNumber(file.split('/')[1] ?? '');

/**
 * Applies the versions in order, as `refine` does: a condition or an option replaces an earlier one
 * of the same name, `then` replaces all earlier actions, and `also` adds to them.
 */
function collectSnippets(versions: readonly SourceDeclaration[], rule: RuleInfo): RuleSnippets {
  const conditions = new Map<string, Snippet>();
  const options = new Map<string, Snippet>();
  let actions: Action[] = [];

  for (const { file, statement } of versions) {
    for (const property of getDefinition(statement, rule).properties) {
      const name = property.name?.getText();
      if (name === 'when') {
        const written = getConditions(file, property);
        written.forEach((condition) => {
          const conditionName = condition.name?.getText() ?? '';
          conditions.set(conditionName, toSnippet(file, condition));
        });
      } else if (name === 'then') {
        actions = [toAction(file, property)];
      } else if (name === 'also') {
        actions.push(toAction(file, property));
      } else if (name === 'otherwise' || name === 'last') {
        options.set(name, toSnippet(file, property));
      }
    }
  }
  return { conditions: [...conditions.values()], actions, options: [...options.values()] };
}

/** Returns the object in `rule({…})` or `refine<P>()(base, {…})`. */
function getDefinition(statement: ts.Statement, { name }: RuleInfo): ts.ObjectLiteralExpression {
  const call = findInitializer(statement);
  const definition = call && ts.isCallExpression(call) ? call.arguments.at(-1) : undefined;
  if (definition && ts.isObjectLiteralExpression(definition)) return definition;
  throw new Error(`expected ${name} to be written as rule({…}) or refine<…>()(…, {…})`);
}

/** Reads `when: {…}`, or `when: name` if a constant of that name holds the conditions. */
function getConditions(
  file: string,
  property: ts.ObjectLiteralElementLike,
): readonly ts.ObjectLiteralElementLike[] {
  let value = ts.isPropertyAssignment(property) ? property.initializer : undefined;
  if (value && ts.isIdentifier(value)) {
    value = findInitializer(resolveDeclaration(file, value.text)?.statement);
  }
  if (value && ts.isObjectLiteralExpression(value)) return value.properties;
  throw new Error(`${file}: expected conditions to be written as when: {…}`);
}

function findInitializer(statement: ts.Statement | undefined): ts.Expression | undefined {
  if (!statement || !ts.isVariableStatement(statement)) return undefined;
  return statement.declarationList.declarations[0]?.initializer;
}

function toSnippet(file: string, node: ts.Node): Snippet {
  return { file, node, text: formatUnindentedSource(node) };
}

function toAction(file: string, property: ts.ObjectLiteralElementLike): Action {
  if (!ts.isMethodDeclaration(property) || !property.body) {
    throw new Error(`expected ${property.getText()} to be a method`);
  }

  // The first line keeps its indentation, so that `tidySource` can measure it.
  const betweenBraces = property.body.getText().slice(1, -1);
  const body = betweenBraces.replace(/^\s*\n/, '').trimEnd();
  const parameters = property.parameters.map((parameter) => parameter.getText());
  return { file, node: property, parameters, text: tidySource(body) };
}

function printRule(
  { conditions, actions, options }: RuleSnippets,
  { hasSeveralChapters }: { readonly hasSeveralChapters: boolean },
): string {
  // A snippet gets a comment unless it is from the same chapter as the one before it in its list.
  const printList = (snippets: readonly Snippet[], suffix = '') =>
    snippets.map((snippet, position) => {
      const previous = snippets[position - 1];
      const continuesChapter = previous && chapterOf(previous) === chapterOf(snippet);
      const needsComment = hasSeveralChapters && !continuesChapter;
      const comment = needsComment ? `// chapter ${chapterOf(snippet)}\n` : '';
      return comment + snippet.text + suffix;
    });

  const { parameters, bodies } = mergeActions(actions);
  const lines: string[] = [];
  if (conditions.length > 0) lines.push(`when: ${wrapInBraces(printList(conditions, ','))},`);
  lines.push(`then(${parameters.join(', ')}) ${wrapInBraces(printList(bodies))},`);
  lines.push(...printList(options, ','));
  return lines.join('\n');
}

function wrapInBraces(lines: readonly string[]): string {
  const indented = lines.join('\n').replace(/^(?=.)/gm, '  ');
  return `{\n${indented}\n}`;
}

/**
 * Gives the actions one list of parameters, so that their bodies fit into one method. Each
 * parameter takes its name from the last action that names it.
 */
function mergeActions(actions: readonly Action[]): {
  parameters: readonly string[];
  bodies: readonly Snippet[];
} {
  if (actions.length <= 1) return { parameters: actions[0]?.parameters ?? [], bodies: actions };

  const sharedNames: string[] = [];
  for (const { parameters } of actions) {
    for (const [position, parameter] of parameters.entries()) {
      if (!isDestructuring(parameter)) sharedNames[position] = parameter;
    }
  }

  const bodies = actions.map((action) => renameParameters(action, sharedNames));
  return { parameters: sharedNames, bodies };
}

function renameParameters({ file, node, text, parameters }: Action, newNames: string[]): Snippet {
  let body = text;
  for (const [position, parameter] of parameters.entries()) {
    const newName = newNames[position] ?? '';
    if (isDestructuring(parameter)) {
      // The parameter `{ term }` becomes a first line such as `const { term } = reply;`.
      body = `const ${parameter} = ${newName};\n${body}`;
    } else {
      // For the parameter `reply`, this matches `reply.term`, but not `me.reply`.
      const usage = new RegExp(`(?<!\\.)\\b${parameter}\\b`, 'g');
      body = body.replace(usage, newName);
    }
  }
  return { file, node, text: body };
}

const isDestructuring = (parameter: string) => !/^\w+$/.test(parameter);

function listFunctionsUsed(snippets: readonly Snippet[]): SourceDeclaration[] {
  const used = new Map<ts.Statement, SourceDeclaration>();

  const visit = (file: string, node: ts.Node): void => {
    const isName = ts.isIdentifier(node) || ts.isPropertyAccessExpression(node);
    const declaration = isName ? resolveDeclaration(file, node.getText()) : undefined;
    if (declaration && isFunctionOrConstant(declaration) && !used.has(declaration.statement)) {
      used.set(declaration.statement, declaration);
      visit(declaration.file, declaration.statement);
    }
    ts.forEachChild(node, (child) => visit(file, child));
  };

  for (const { file, node } of snippets) visit(file, node);
  return [...used.values()];
}

const isFunctionOrConstant = ({ statement }: SourceDeclaration) =>
  ts.isFunctionDeclaration(statement) || ts.isVariableStatement(statement);

/** Returns the source of a syntax node with its doc comment, tidied as `tidySource` describes. */
export function formatUnindentedSource(node: ts.Node): string {
  const { text } = node.getSourceFile();
  const includeJsDoc = true;
  const start = node.getStart(undefined, includeJsDoc);

  // Any code before the node on its first line counts as indentation.
  const lineStart = text.lastIndexOf('\n', start) + 1;
  const indentation = text.slice(lineStart, start).replace(/\S/g, ' ');
  return tidySource(indentation + text.slice(start, node.end));
}

/**
 * Removes the first line's indentation from all lines, and shortens a name such as
 * `chapter3.majority` to `majority`.
 */
function tidySource(text: string): string {
  const indent = countLeadingSpaces(text);
  const lines = text
    .split('\n')
    .map((line) => line.slice(Math.min(indent, countLeadingSpaces(line))));
  return lines.join('\n').replace(/\bchapter\d+\./g, '');
}

const countLeadingSpaces = (text: string) => /^ */.exec(text)?.[0].length ?? 0;
