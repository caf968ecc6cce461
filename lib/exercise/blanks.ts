// Generates an exercise from a chapter's solution, by replacing the code that a student has to
// write with `todo('rule-name')`. Each such hole is a "gap". A rule is an object with a description
// (`says`), a citation (`paper`), named conditions (`when`), and actions (`then`, `also`, and
// `otherwise`). A rule's "task", if it has one, says which of these parts the student writes.

import ts from 'typescript';
import type { ExerciseTask } from '../chapter/task.ts';
import type { RuleInfo } from '../rules/rule.ts';
import { copyEarlierStatements } from './earlier-action.ts';
import type { SourceText } from './typescript-ast.ts';
import {
  findEventParameter,
  listDeclaredNames,
  collectUsedNames,
  parseTypeScript,
} from './typescript-ast.ts';

/** What an exercise has around the gaps of a rule. */
export interface GapContext {
  /** The comment to put above a rule. */
  readonly comment: (rule: RuleInfo, code: string) => string;
  /** The statements of the earlier chapter's action, such as `then`, that the rule replaces. */
  readonly earlierStatements: (rule: RuleInfo, action: string) => readonly ts.Statement[];
  /** Tasks by rule name. Without a task, the student writes all of a rule, and its helpers. */
  readonly tasks: Readonly<Record<string, ExerciseTask>>;
  /**
   * Takes a condition's name or a statement's code. If students are given that part, returns the
   * comment to put above it.
   */
  readonly readyMadeComment?: (rule: RuleInfo, line: string) => string | undefined;
}

/** Turns a solution into an exercise. `rules` is keyed by the names of the exported constants. */
export function replaceWithTodos(
  file: SourceText,
  rules: ReadonlyMap<string, RuleInfo>,
  context: GapContext,
): SourceText {
  const { statements } = parseTypeScript(file);
  // A statement that declares nothing gets '', which matches no rule and no helper.
  const nameOf = (statement: ts.Statement) => listDeclaredNames(statement)[0] ?? '';

  // The todo in a helper names the first rule that needs the helper.
  const ruleNameByHelper = new Map<string, string>();
  for (const statement of statements) {
    const rule = rules.get(nameOf(statement));
    if (!rule) continue;
    const task = context.tasks[rule.name];
    // A task lists the helpers to write. Without a task, they are all that the rule uses.
    const helpers = task ? (task.writes ?? []) : collectUsedNames(statement);
    for (const helper of helpers) {
      if (!ruleNameByHelper.has(helper)) ruleNameByHelper.set(helper, rule.name);
    }
  }

  const texts = statements.map((statement) => {
    const rule = rules.get(nameOf(statement));
    if (rule) return printRule(statement, rule, context);

    const ruleName = ruleNameByHelper.get(nameOf(statement));
    if (ruleName === undefined) return statement.getFullText();
    const blanked = blankFunctions(statement, { ruleName });
    return statement.getFullText().replace(statement.getText(), blanked);
  });
  return { ...file, text: texts.join('') };
}

/** How to blank the functions of one rule or helper. The callbacks are as in `GapContext`. */
interface Blanking {
  readonly ruleName: string;
  readonly earlierStatements?: (action: string) => readonly ts.Statement[];
  readonly readyMadeComment?: (line: string) => string | undefined;
}

function printRule(statement: ts.Statement, rule: RuleInfo, context: GapContext): string {
  const blanking: Blanking = {
    ruleName: rule.name,
    earlierStatements: (action) => context.earlierStatements(rule, action),
    readyMadeComment: (line) => context.readyMadeComment?.(rule, line),
  };
  const task = context.tasks[rule.name];
  const code = task
    ? printRuleWithTask(statement, task, blanking)
    : blankFunctions(statement, blanking);
  return `\n\n${context.comment(rule, code)}\n${code}`;
}

/** Returns a node's text, in which each descendant is replaced if `replace` has a text for it. */
function replaceDescendants(root: ts.Node, replace: (node: ts.Node) => string | undefined): string {
  const { text } = root.getSourceFile();
  let output = '';
  let copiedUpTo = root.getStart();
  const visit = (node: ts.Node): void => {
    const replacement = replace(node);
    if (replacement === undefined) return ts.forEachChild(node, visit);
    output += text.slice(copiedUpTo, node.getStart()) + replacement;
    copiedUpTo = node.end;
  };
  ts.forEachChild(root, visit);
  return output + text.slice(copiedUpTo, root.end);
}

/** Replaces the body of each function with a todo, except for the parts that are ready-made. */
function blankFunctions(root: ts.Node, blanking: Blanking): string {
  return replaceDescendants(root, (node) => {
    if (ts.isPropertyAssignment(node)) {
      const comment = blanking.readyMadeComment?.(keyOf(node));
      if (comment) return `${comment}\n${node.getText()}`;
    }

    const { parent } = node;
    const isFunctionBody = ts.isFunctionLike(parent) && 'body' in parent && parent.body === node;
    if (!isFunctionBody) return undefined;
    return ts.isArrowFunction(parent) ? `todo('${blanking.ruleName}')` : blankBlock(node, blanking);
  });
}

function blankBlock(body: ts.Node, blanking: Blanking): string {
  const { ruleName, earlierStatements, readyMadeComment } = blanking;
  const owner = body.parent;
  const earlierLines = ts.isMethodDeclaration(owner)
    ? copyEarlierStatements(owner, earlierStatements?.(owner.name.getText()) ?? [])
    : [];

  // Ready-made statements stay. The first of the others becomes the todo, and the rest are dropped,
  // because the set ignores a repeated todo. An empty body gets a todo, too.
  const lines = new Set<string>();
  const todo = `todo('${ruleName}');`;
  const statements = ts.isBlock(body) ? body.statements : [];
  for (const statement of statements) {
    const comment = readyMadeComment?.(statement.getText());
    lines.add(comment ? `${comment}\n${statement.getText()}` : todo);
  }
  if (lines.size === 0) lines.add(todo);

  return ['{', ...earlierLines, ...lines].join('\n    ') + '\n  }';
}

/** Prints a rule with the task's purpose as its `says`, and with todos where the task asks. */
function printRuleWithTask(
  statement: ts.Statement,
  task: ExerciseTask,
  blanking: Blanking,
): string {
  // The task's `when` maps a neutral name to the keys of the conditions that it replaces.
  const { purpose, when: keysByNeutralName = {}, writes = [] } = task;
  const { ruleName } = blanking;
  const eventName = findEventParameter(statement);
  const parameters = eventName === undefined ? 'me' : `me, ${eventName}`;

  // The conditions and actions that the student is to write. Printing crosses each off, so any that
  // remain at the end are missing from the rule.
  const pending = new Set([
    ...Object.values(keysByNeutralName).flat(),
    ...writes.filter(isActionName),
  ]);

  // A task may replace several of our conditions with one, whose name gives nothing away. The todo
  // takes the place of the first condition that the task lists, and the others are dropped. So
  // `when: { 'may vote': ['a', 'b'] }` turns `a` into a todo named `may vote`, and drops `b`.
  // This crosses the condition off `pending`, and returns its text, or undefined to drop it.
  const printOrDropCondition = (condition: ts.ObjectLiteralElementLike): string | undefined => {
    const key = keyOf(condition);
    if (!pending.has(key)) return printWithoutComments(condition);
    pending.delete(key);

    const replacement = Object.entries(keysByNeutralName).find(([, keys]) => keys.includes(key));
    if (!replacement) return undefined;
    const [neutralName, [firstReplacedKey]] = replacement;
    if (key !== firstReplacedKey) return undefined;
    return `${JSON.stringify(neutralName)}: (${parameters}) => todo('${ruleName}')`;
  };

  const printField = (field: ts.ObjectLiteralElementLike): string => {
    const key = keyOf(field);
    const value = ts.isPropertyAssignment(field) ? inlineConstant(field.initializer) : undefined;
    if (key === 'when' && value && ts.isObjectLiteralExpression(value)) {
      const conditions = value.properties
        .map(printOrDropCondition)
        .filter((text) => text !== undefined);
      return `when: {\n${conditions.join(',\n')}\n}`;
    }

    if (!isActionName(key) || !pending.has(key)) return printWithoutComments(field);
    pending.delete(key);
    return blankFunctions(field, blanking);
  };

  const code = replaceDescendants(statement, (node) => {
    // The code around the rule's object stays as it is.
    if (!ts.isObjectLiteralExpression(node)) return undefined;

    // A rule without a name refines an earlier rule. It keeps the earlier citation, because its own
    // would give away what is new.
    const isNewRule = node.properties.some((field) => keyOf(field) === 'name');
    const omitted = isNewRule ? ['says'] : ['says', 'paper'];
    const fields = node.properties.filter((field) => !omitted.includes(keyOf(field)));
    const leading = fields.filter((field) => ['name', 'paper'].includes(keyOf(field)));
    const rest = fields.filter((field) => !leading.includes(field));

    const says = `says: ${JSON.stringify(purpose)}`;
    const lines = [...leading.map(printField), says, ...rest.map(printField)];
    return `{\n${lines.join(',\n')}\n}`;
  });

  if (pending.size > 0) {
    throw new Error(
      `The task for the rule ${ruleName} refers to parts that the rule does not have: ${[...pending].join(', ')}.`,
    );
  }
  return code;
}

export const isActionName = (name: string): boolean => /^(then|also|otherwise)$/.test(name);

const keyOf = ({ name }: ts.ObjectLiteralElementLike) => (name && 'text' in name ? name.text : '');

/** The comments of our solution explain its decisions, so the finished parts come without them. */
const printer = ts.createPrinter({ removeComments: true });
const printWithoutComments = (node: ts.Node) =>
  printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile());

/** Resolves a constant to its value, because rules may share conditions: `when: refusedInTime`. */
function inlineConstant(value: ts.Expression): ts.Expression | undefined {
  if (!ts.isIdentifier(value)) return value;

  const variables = value.getSourceFile().statements.filter(ts.isVariableStatement);
  const statement = variables.find((each) => listDeclaredNames(each).includes(value.text));
  return statement?.declarationList.declarations[0]?.initializer;
}
