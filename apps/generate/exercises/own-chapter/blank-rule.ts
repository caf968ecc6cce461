// Prints an assigned rule of an own chapter with a todo in place of each function. The rule is
// written anew from its name, its description, and the names of its conditions. The only code that
// is copied from the solution is the imported name of the rule that it refines or replaces.

import ts from 'typescript';
import { isActionName } from '../../../../lib/exercise/blanks.ts';
import { toRuleIdentifier } from '../../../../lib/exercise/gaps.ts';
import type { Excerpt } from '../../../../lib/exercise/rule-source.ts';
import type { RuleInfo } from '../../../../lib/rules/rule.ts';
import { findPackageRuleSource } from '../../../../lib/stepper/sources.ts';
import { wrapAsComment } from '../exercise-comments.ts';
import type { ParsedFile } from './parsed-file.ts';
import {
  findImportedName,
  isImported,
  keyOf,
  listDeclarations,
  printWithoutComments,
  refusalAt,
  valueOf,
} from './parsed-file.ts';
import type { Constant } from './solution.ts';

export interface BlankRule {
  readonly text: string;
  /** The parts of the solution that `text` repeats, and whose names the blank has to declare. */
  readonly copied: readonly ts.Node[];
}

/** The parts of `rule({ … })` or `refine(earlier, { … })`. */
interface RuleCall {
  readonly callee: ts.Expression;
  /** The rule that this one refines or replaces. */
  readonly earlier: ts.Expression | undefined;
  readonly keys: readonly string[];
}

export function blankRule(file: ParsedFile, rule: RuleInfo, constant: Constant): BlankRule {
  const { callee, earlier, keys } = parseRuleCall(file, rule, constant);
  const actions = keys.filter(isActionName);
  const conditions = rule.conditions
    .filter((condition) => !rule.refines?.conditions.includes(condition))
    .map(({ name }) => name);
  if (conditions.length + actions.length === 0) {
    throw refusalAt(
      file,
      constant.statement,
      `The assigned rule ${rule.name} has no condition or action of its own, so students would have nothing to write. List it in \`given\` instead of \`hints\`.`,
    );
  }

  const earlierName = earlier && printWithoutComments(earlier);
  const todo = `todo(${quote(rule.name)})`;
  const fields = [
    ...listPlainFields(rule, earlierName),
    ...(conditions.length > 0
      ? ['when: {', ...conditions.map((name) => `  ${quote(name)}: (me, event) => ${todo},`), '},']
      : []),
    ...actions.flatMap((action) => [`${action}(me, event, act) {`, `  ${todo};`, '},']),
    ...(rule.last === (rule.refines?.last ?? false) ? [] : [`last: ${rule.last},`]),
  ];

  const start = `${printWithoutComments(callee)}(${rule.refines ? `${earlierName}, ` : ''}{`;
  const lines = [
    ...(rule.refines ? describeInherited(rule.refines, conditions, actions) : []),
    `export const ${constant.name} = ${start}`,
    ...fields.map((line) => `  ${line}`),
    '});',
  ];
  return { text: lines.join('\n'), copied: earlier ? [callee, earlier] : [callee] };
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
  const keys = object.properties.map((field) => {
    const key = keyOf(field);
    if (key === undefined) throw refuse(field, 'has a spread or a computed field', spellOut);
    return key;
  });

  const replaces = object.properties.find((field) => keyOf(field) === 'replaces');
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
  return { callee: call.expression, earlier, keys };
}

/** Whether a name is declared as in `const { rule, refine } = rulesFor<…>()`. */
function isFromRulesFor(file: ParsedFile, callee: ts.Expression): boolean {
  if (!ts.isIdentifier(callee)) return false;

  const element = listDeclarations(file, callee).find(ts.isBindingElement);
  const call = element?.parent.parent.initializer;
  if (!call || !ts.isCallExpression(call)) return false;
  return findImportedName(file, call.expression) === 'rulesFor';
}

function listPlainFields(rule: RuleInfo, earlierName: string | undefined): string[] {
  const { name, paper, says, on, refines } = rule;
  if (refines) {
    const citation = paper === refines.paper ? [] : [`paper: ${quote(paper)},`];
    return [...citation, `says: ${quote(says)},`];
  }

  return [
    `name: ${quote(name)},`,
    `paper: ${quote(paper)},`,
    `says: ${quote(says)},`,
    ...(earlierName === undefined ? [] : [`replaces: ${earlierName},`]),
    `on: ${quote(on)},`,
  ];
}

/** Prints a string literal, in single quotes unless the text has one. */
function quote(text: string): string {
  const literal = JSON.stringify(text);
  return /['"]/.test(text) ? literal : `'${literal.slice(1, -1)}'`;
}

/** Shows the code of the refined rule, which is the book's, and says how the new code joins it. */
function describeInherited(
  earlier: RuleInfo,
  conditions: readonly string[],
  actions: readonly string[],
): string[] {
  const source = findPackageRuleSource(earlier);
  const format = (excerpt: Excerpt) => `${excerpt.lines.join('\n')},`.split('\n');
  const when = [...(source?.conditions.values() ?? [])].flatMap(format).map((line) => `  ${line}`);
  const code = [
    `on: ${quote(earlier.on)},`,
    ...(when.length > 0 ? ['when: {', ...when, '},'] : []),
    ...(source?.actions ?? []).flatMap(format),
    ...(source?.otherwise ? format(source.otherwise) : []),
    ...(earlier.last ? ['last: true,'] : []),
  ];

  const isInherited = (name: string) => earlier.conditions.some((each) => each.name === name);
  const sentences = [
    ...conditions.map((name) =>
      isInherited(name)
        ? `Your condition ${quote(name)} replaces the one of that name.`
        : 'Conditions with new names are checked after the earlier ones.',
    ),
    ...actions.map((action) =>
      action === 'also'
        ? '`also` runs after the earlier action, so write only what is new.'
        : `Your \`${action}\` replaces any earlier one.`,
    ),
    ...(actions.length === 0 ? ['The earlier action stays.'] : []),
  ];

  return [
    '// The rule already has this code:',
    ...code.map((line) => `//   ${line}`.trimEnd()),
    wrapAsComment([...new Set(sentences)].join(' ')),
  ];
}
