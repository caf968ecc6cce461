// Prints an assigned rule as a blank has it. A rule has named conditions (`when`) and actions
// (`then`, `also`, and `otherwise`). Each of those becomes a todo, unless the rule has a "task",
// which says which ones do. The rule is written anew from its value, so the only code of the
// solution in it is what this file copies on purpose.

import ts from 'typescript';
import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { ExerciseTask } from '../../../lib/chapter/task.ts';
import { listOwnConditions, mapConditionsToWrite } from '../../../lib/chapter/task.ts';
import { toRuleIdentifier } from '../../../lib/exercise/gaps.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { copyEarlierStatements } from './earlier-action.ts';
import { formatRuleComment } from './exercise-comments.ts';
import { describeInherited } from './inherited.ts';
import type { Constant, ParsedFile } from './parsed-file.ts';
import {
  findImportedName,
  isImported,
  keyOf,
  listDeclarations,
  listDescendants,
  printCode,
  refusalAt,
  valueOf,
} from './parsed-file.ts';
import { findContainer, listMembers } from './reached-code.ts';

/** A blanked rule, or one of its conditions or actions. */
export interface BlankCode {
  readonly text: string;
  /** The code of the solution that `text` repeats. */
  readonly copied: readonly ts.Node[];
  /** The code of the solution that the student has to make up for. */
  readonly hidden: readonly ts.Node[];
}

/** The parts of `rule({ … })` or `refine(earlier, { … })`. */
interface RuleCall {
  readonly callee: ts.Expression;
  /** The rule that this one refines or replaces. */
  readonly earlier: ts.Expression | undefined;
  readonly fields: ReadonlyMap<string, ts.ObjectLiteralElementLike>;
}

interface RuleContext extends RuleCall {
  readonly chapter: Chapter;
  readonly file: ParsedFile;
  readonly rule: RuleInfo;
  readonly task: ExerciseTask | undefined;
  /** The comments on the conditions and statements that come ready-made, by name or by code. */
  readonly readyMade: Readonly<Record<string, string>>;
}

export const isActionName = (name: string): boolean => /^(then|also|otherwise)$/.test(name);

export const formatTodo = (rule: string): string => `todo(${quote(rule)})`;

export function blankRule(
  chapter: Chapter,
  file: ParsedFile,
  rule: RuleInfo,
  constant: Constant,
): BlankCode {
  const { callee, earlier, fields } = parseRuleCall(file, rule, constant);
  const task = chapter.tasks?.[rule.name];
  const readyMade = exercisePlans[chapter.name]?.readyMade?.[rule.name] ?? {};
  const context = { chapter, file, rule, task, readyMade, callee, earlier, fields };

  const refuse = (reason: string) => refusalAt(file, constant.statement, reason);
  const lacking = task?.writes?.find((name) => isActionName(name) && !fields.has(name));
  if (lacking) {
    throw refuse(
      `The task for ${rule.name} has students write \`${lacking}\`, but this rule has none. Correct \`writes\` in \`tasks\`.`,
    );
  }

  const conditions = blankConditions(context);
  const actions = [...fields]
    .filter(([name]) => isActionName(name))
    .map(([name, field]) => blankAction(context, name, field));
  if (!task && listOwnConditions(rule).length + actions.length === 0) {
    throw refuse(
      `The assigned rule ${rule.name} has no condition or action of its own, so students would have nothing to write. List it in \`given\` instead of \`hints\`.`,
    );
  }

  const earlierName = earlier && printCode(earlier);
  const when = conditions.flatMap(({ text }) => (text === '' ? [] : [`  ${text},`]));
  const lines = [
    ...listPlainFields(rule, task, earlierName),
    ...(when.length > 0 ? ['when: {', ...when, '},'] : []),
    ...actions.map(({ text }) => `${text},`),
    ...(rule.last === (rule.refines?.last ?? false) ? [] : [`last: ${rule.last},`]),
  ];
  const start = `${printCode(callee)}(${rule.refines ? `${earlierName}, ` : ''}{`;
  const parts = [...conditions, ...actions];
  return {
    text: [
      ...formatRuleComment(chapter, rule, describeInherited(chapter, rule, [...fields.keys()])),
      `export const ${constant.name} = ${start}`,
      ...lines.map((line) => `  ${line}`),
      '});',
    ].join('\n'),
    copied: [callee, ...(earlier ? [earlier] : []), ...parts.flatMap(({ copied }) => copied)],
    hidden: parts.flatMap(({ hidden }) => hidden),
  };
}

function blankConditions(context: RuleContext): BlankCode[] {
  const { file, rule, task, readyMade, fields } = context;
  const when = fields.get('when');
  const value = when && valueOf(when);
  const object = value && findContainer(file, value);
  const toWrite = mapConditionsToWrite(rule, task);

  const own = listOwnConditions(rule).map((name): BlankCode & { names: readonly string[] } => {
    const [code] = object ? listMembers(object, name) : [];
    const names = Object.hasOwn(readyMade, name) ? undefined : toWrite.get(name);
    if (names) {
      const parameters = formatParameters(context, task ? undefined : code, 'me, event');
      const todos = names.map(
        (each) => `${quote(each)}: (${parameters}) => ${formatTodo(rule.name)}`,
      );
      const hidden = code ?? when;
      return { names, text: todos.join(',\n    '), copied: [], hidden: hidden ? [hidden] : [] };
    }

    if (code) {
      const text = formatGivenComment(readyMade[name]) + printCode(code);
      return { names: [name], text, copied: [code], hidden: [] };
    }
    const reason = `The task for ${rule.name} gives students the condition '${name}', but it comes from a spread or a call. Write it out here.`;
    throw refusalAt(file, when ?? context.callee, reason);
  });

  // The blank has to remove an earlier condition that the rule removes, or that it replaces with
  // one whose name the task hides.
  const removals = (rule.refines?.conditions ?? [])
    .filter((earlier) => !rule.conditions.includes(earlier))
    .filter(({ name }) => !own.some(({ names }) => names.includes(name)))
    .map(({ name }) => ({ text: `${quote(name)}: null`, copied: [], hidden: [] }));
  return [...removals, ...own];
}

function blankAction(context: RuleContext, name: string, field: ts.Node): BlankCode {
  const { chapter, rule, task, readyMade } = context;
  if (task && !task.writes?.includes(name)) {
    return { text: printCode(field), copied: [field], hidden: [] };
  }

  // Which earlier statements still fit depends on the solution, so a secret one gets none.
  const method = ts.isMethodDeclaration(field) && !chapter.isSecret ? field : undefined;
  const earlierLines = method ? copyEarlierStatements(rule, method) : [];

  // Ready-made statements stay. The first of the others becomes the todo, and the rest are dropped,
  // because a Set ignores a repeated todo.
  const todo = `${formatTodo(rule.name)};`;
  const statements = [...(method?.body?.statements ?? [])];
  const copied = statements.filter((each) => Object.hasOwn(readyMade, each.getText()));
  const lines = statements.map((each) =>
    copied.includes(each) ? formatGivenComment(readyMade[each.getText()]) + each.getText() : todo,
  );

  const body = [...earlierLines, ...(lines.length > 0 ? new Set(lines) : [todo])].join('\n    ');
  const parameters = formatParameters(context, field, 'me, event, act');
  return { text: `${name}(${parameters}) {\n    ${body}\n  }`, copied, hidden: [field] };
}

const formatGivenComment = (why: string | undefined) => (why ? `// Given: ${why}\n` : '');

/**
 * Formats the parameters of a function that becomes a todo. Those of a secret solution would tell
 * what it needs, so it gets `neutral`. A task's condition has no `code` of its own.
 */
function formatParameters(
  { chapter, fields }: RuleContext,
  code: ts.Node | undefined,
  neutral: string,
): string {
  if (chapter.isSecret) return neutral;

  const parameters = code && listDescendants(code).find(ts.isFunctionLike)?.parameters;
  if (parameters) return parameters.map((parameter) => parameter.getText()).join(', ');

  // The rule's other functions tell what it calls its event, such as `request`.
  const event = [...fields.values()]
    .flatMap(listDescendants)
    .filter(ts.isFunctionLike)
    .map((each) => each.parameters[1]?.name)
    .find((name) => name && ts.isIdentifier(name));
  return event ? `me, ${event.getText()}` : 'me';
}

function parseRuleCall(file: ParsedFile, rule: RuleInfo, constant: Constant): RuleCall {
  const refuse = (node: ts.Node, problem: string, advice: string) =>
    refusalAt(
      file,
      node,
      `The assigned rule ${rule.name} ${problem}, so students can't get a blank of it. ${advice}`,
    );

  const call = constant.initializer;
  if (!ts.isCallExpression(call) || !isFromRulesFor(file, call.expression)) {
    throw refuse(
      call,
      'is not a plain call of `rule` or `refine`',
      'Take those from `const { rule, refine } = rulesFor<…>()`, and call one of them here.',
    );
  }

  const object = call.arguments.at(-1) ?? call;
  const spellOut = 'Write out each of its fields here.';
  if (!ts.isObjectLiteralExpression(object)) {
    throw refuse(object, 'has its fields somewhere else', spellOut);
  }
  const unnamed = object.properties.find((field) => keyOf(field) === undefined);
  if (unnamed) throw refuse(unnamed, 'has a spread or a computed field', spellOut);
  const fields = new Map(object.properties.map((field) => [keyOf(field) ?? '', field]));

  const replaces = fields.get('replaces');
  const earlier = rule.refines ? call.arguments[0] : replaces && valueOf(replaces);
  if (earlier && !isImported(file, earlier)) {
    throw refuse(
      earlier,
      'builds on a rule that is not imported',
      "Make all of its changes in one `refine` of the earlier chapter's rule.",
    );
  }

  // A refinement has no field `name`, so `watch` and `hint` find it by the name of its constant.
  const identifier = toRuleIdentifier(rule.name);
  if (rule.refines && constant.name !== identifier) {
    throw refuse(call, `is declared as \`${constant.name}\``, `Rename it to \`${identifier}\`.`);
  }
  return { callee: call.expression, earlier, fields };
}

/** Whether a name is declared as in `const { rule, refine } = rulesFor<…>()`. */
function isFromRulesFor(file: ParsedFile, callee: ts.Expression): boolean {
  if (!ts.isIdentifier(callee)) return false;

  const element = listDeclarations(file, callee).find(ts.isBindingElement);
  const call = element?.parent.parent.initializer;
  if (!call || !ts.isCallExpression(call)) return false;
  return findImportedName(file, call.expression) === 'rulesFor';
}

function listPlainFields(
  { name, paper, says, on, refines }: RuleInfo,
  task: ExerciseTask | undefined,
  earlierName: string | undefined,
): string[] {
  const description = `says: ${quote(task?.purpose ?? says)},`;
  if (refines) {
    // A task keeps the earlier citation, because the new one would give away what is new.
    return task || paper === refines.paper
      ? [description]
      : [`paper: ${quote(paper)},`, description];
  }

  return [
    `name: ${quote(name)},`,
    `paper: ${quote(paper)},`,
    description,
    ...(earlierName === undefined ? [] : [`replaces: ${earlierName},`]),
    `on: ${quote(on)},`,
  ];
}

/** Prints a string literal, in single quotes unless the text has one. */
export function quote(text: string): string {
  const literal = JSON.stringify(text);
  return /['"]/.test(text) ? literal : `'${literal.slice(1, -1)}'`;
}
