// Takes out of a chapter's rules what a student has to write, and puts a todo in its place.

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
  /** The statements that an action of the rule, such as `then`, replaces. */
  readonly earlierStatements: (rule: RuleInfo, action: string) => readonly ts.Statement[];
  /** Tasks by rule name. If a rule has none, the student writes all of its functions and the helpers that it uses. */
  readonly tasks: Readonly<Record<string, ExerciseTask>>;
  /** The comment above a condition or a statement that comes ready-made, by its name or its code. Undefined if it is to be written. */
  readonly readyMadeComment?: (rule: RuleInfo, line: string) => string | undefined;
}

/** Turns a solution into an exercise, with todos for the student. `rules` is keyed by export name. */
export function replaceWithTodos(
  file: SourceText,
  rules: ReadonlyMap<string, RuleInfo>,
  { comment, earlierStatements: earlier, tasks, readyMadeComment: readyMade }: GapContext,
): SourceText {
  const { statements } = parseTypeScript(file);
  const ruleIn = (statement: ts.Statement) => rules.get(listDeclaredNames(statement)[0] ?? '');
  const gaps = new Map<string, string>();
  for (const statement of statements) {
    const rule = ruleIn(statement);
    if (!rule) continue;
    const task = tasks[rule.name];
    for (const name of task ? (task.writes ?? []) : collectUsedNames(statement)) {
      gaps.set(name, gaps.get(name) ?? rule.name);
    }
  }
  const texts = statements.map((statement) => {
    const rule = ruleIn(statement);
    const gap = rule?.name ?? gaps.get(listDeclaredNames(statement)[0] ?? '');
    if (gap === undefined) return statement.getFullText();
    const blank = blankFor(
      gap,
      (action) => (rule ? earlier(rule, action) : []),
      (line) => rule && readyMade?.(rule, line),
    );
    if (!rule) return statement.getFullText().replace(statement.getText(), blank(statement));
    const task = tasks[gap];
    const text = task ? asTask(statement, gap, task, blank) : blank(statement);
    return `\n\n${comment(rule, text)}\n${text}`;
  });
  return { ...file, text: texts.join('') };
}

type Blank = (node: ts.Node) => string;

/** The text of a node, with the replacement that `change` has for any node below it. */
function rewrite(node: ts.Node, change: (node: ts.Node) => string | undefined): string {
  const { text } = node.getSourceFile();
  let written = '';
  let end = node.getStart();
  const visit = (each: ts.Node): void => {
    const replacement = change(each);
    if (replacement === undefined) return ts.forEachChild(each, visit);
    written += text.slice(end, each.getStart()) + replacement;
    end = each.end;
  };
  ts.forEachChild(node, visit);
  return written + text.slice(end, node.end);
}

/** Makes the body of each function a todo, except for the lines that have a comment in `readyMade`. */
const blankFor =
  (
    gap: string,
    earlier: (action: string) => readonly ts.Statement[],
    readyMade: (line: string) => string | undefined,
  ): Blank =>
  (node) =>
    rewrite(node, (each) => {
      const why = ts.isPropertyAssignment(each) && readyMade(keyOf(each) ?? '');
      if (why) return `${why}\n${each.getText()}`;
      const { parent } = each;
      if (!ts.isFunctionLike(parent) || !('body' in parent) || parent.body !== each) {
        return undefined;
      }
      if (ts.isArrowFunction(parent)) return `todo('${gap}')`;
      const start = ts.isMethodDeclaration(parent)
        ? copyEarlierStatements(parent, earlier(parent.name.getText()))
        : [];
      const todo = `todo('${gap}');`;
      const lines = (ts.isBlock(each) ? [...each.statements] : []).map((statement) => {
        const comment = readyMade(statement.getText());
        return comment ? `${comment}\n${statement.getText()}` : todo;
      });
      // One todo stands for all the statements that are left to write.
      const body = lines.length === 0 ? [todo] : new Set(lines);
      return `${['{', ...start, ...body].join('\n    ')}\n  }`;
    });

const keyOf = ({ name }: ts.ObjectLiteralElementLike) =>
  name && 'text' in name ? name.text : undefined;

/** The comments of our solution explain its decisions, so the finished parts come without them. */
const printer = ts.createPrinter({ removeComments: true });
const withoutComments = (node: ts.Node) =>
  printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile());

/** Resolves a constant to its value, because two rules may share their conditions, as in `when: refusedInTime`. */
function inlineConstant(value: ts.Expression): ts.Expression | undefined {
  if (!ts.isIdentifier(value)) return value;
  return value
    .getSourceFile()
    .statements.filter(ts.isVariableStatement)
    .find((each) => listDeclaredNames(each).includes(value.text))?.declarationList.declarations[0]
    ?.initializer;
}

/** A rule with its purpose, and with a todo only where the task asks for one. */
function asTask(statement: ts.Statement, gap: string, task: ExerciseTask, blank: Blank): string {
  const { purpose, when = {}, writes = [] } = task;
  const parameters = ['me', findEventParameter(statement) ?? []].flat().join(', ');
  const unused = new Set([...Object.values(when).flat(), ...writes.filter(isActionName)]);
  const conditionOf = (condition: ts.ObjectLiteralElementLike) => {
    const key = keyOf(condition) ?? '';
    const [name, ours] = Object.entries(when).find(([, each]) => each.includes(key)) ?? [];
    if (!unused.delete(key)) return withoutComments(condition);
    return ours?.[0] === key ? `${JSON.stringify(name)}: (${parameters}) => todo('${gap}')` : [];
  };
  const fieldOf = (field: ts.ObjectLiteralElementLike) => {
    const key = keyOf(field) ?? '';
    const value = ts.isPropertyAssignment(field) ? inlineConstant(field.initializer) : undefined;
    if (key === 'when' && value && ts.isObjectLiteralExpression(value)) {
      return `when: {\n${value.properties.flatMap(conditionOf).join(',\n')}\n}`;
    }
    return isActionName(key) && unused.delete(key) ? blank(field) : withoutComments(field);
  };
  const text = rewrite(statement, (node) => {
    if (!ts.isObjectLiteralExpression(node)) return undefined;
    // A refinement keeps the earlier reference to the paper, because its own would say what is new.
    const isNew = node.properties.some((each) => keyOf(each) === 'name');
    const omitted = isNew ? ['says'] : ['says', 'paper'];
    const fields = node.properties.filter((each) => !omitted.includes(keyOf(each) ?? ''));
    const head = fields.filter((each) => /^(name|paper)$/.test(keyOf(each) ?? ''));
    const rest = fields.filter((each) => !head.includes(each));
    const says = `says: ${JSON.stringify(purpose)}`;
    return `{\n${[...head.map(fieldOf), says, ...rest.map(fieldOf)].join(',\n')}\n}`;
  });
  if (unused.size > 0) {
    throw new Error(`The task of ${gap} names what the rule lacks: ${[...unused].join(', ')}.`);
  }
  return text;
}

export const isActionName = (name: string): boolean => /^(then|also|otherwise)$/.test(name);
