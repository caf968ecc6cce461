// Turns a list of rules into plain functions: a handler for each event, and a function for each rule that several events share.

import ts from 'typescript';
import type { FinalRule } from '../../apps/website/markdown/final-rule.ts';
import { identifierOf } from '../../lib/exercise/gaps.ts';
import type { RuleInfo } from '../../lib/rules/rule.ts';
import type { Copier } from './copier.ts';

export type WrittenRule = RuleInfo & Pick<FinalRule, 'syntax'>;

/** A function of the file, and the statement that calls it. */
export interface Callable {
  readonly text: string;
  readonly call: string;
}

/** The rules at the end of the list that listen to any event. `step` calls them after the handler. */
export const closingRules = (rules: readonly WrittenRule[]): WrittenRule[] =>
  rules.slice(rules.findLastIndex(({ on }) => on !== 'any event') + 1);

export const isShared = ({ on }: RuleInfo): boolean => on === 'any event' || on === 'any message';

/**
 * The rules that can fire on an event, in order. A rule for any message needs a term. A rule for any event is called only
 * where the handler has just assigned a field that its conditions read. Neither holds for every conceivable rule, so a test
 * compares the result with the rules.
 */
export function handler(
  copier: Copier,
  rules: readonly WrittenRule[],
  type: string,
  hasTerm: boolean,
): Callable {
  const event = type.endsWith('Reply') ? 'reply' : 'request';
  const closing = closingRules(rules);
  const paragraphs: string[] = [];
  let codeSoFar = '';
  const mayBeDue = ({ syntax }: WrittenRule) =>
    syntax.conditions
      .flatMap((each) => bodyOf(copier, each, event).match(/\bme\.\w+/g) ?? [])
      .some((field) => codeSoFar.includes(`${field} = `));
  for (const rule of rules.filter((each) => !closing.includes(each))) {
    if (rule.on === 'any message' && hasTerm) {
      paragraphs.push(sharedRule(copier, rule, event).call);
    } else if (rule.on === type || (rule.on === 'any event' && mayBeDue(rule))) {
      const code = statementsOf(copier, rule, event);
      paragraphs.push(isShared(rule) ? sharedRule(copier, rule).call : heading(rule) + code);
      codeSoFar += code;
    }
  }
  return callable(`on${type}`, { name: event, type, argument: 'event' }, paragraphs.join('\n\n'));
}

/** `become-leader` as the function `maybeBecomeLeader`. */
export function sharedRule(copier: Copier, rule: WrittenRule, argument = 'event'): Callable {
  if (rule.last) throw new Error(`${rule.name} becomes a function, which cannot end its caller`);
  const name = identifierOf(`maybe-${rule.name}`);
  const event = { name: 'message', type: '{ term: number }', argument };
  const { text, call } = callable(name, event, statementsOf(copier, rule, event.name));
  return { text: heading(rule) + text, call };
}

/** A function with only the parameters that its body uses. */
function callable(
  name: string,
  event: Record<'name' | 'type' | 'argument', string>,
  body: string,
): Callable {
  const code = body.replace(/\/\/.*/g, '');
  const used = [
    { name: 'me', type: 'State', argument: 'me' },
    event,
    { name: 'act', type: 'Actions', argument: 'act' },
  ].filter((each) => new RegExp(`(?<!\\w\\.)\\b${each.name}\\b`).test(code));
  return {
    text: `function ${name}(${used.map((each) => `${each.name}: ${each.type}`).join()}): void {\n${body}\n}`,
    call: `${name}(${used.map(({ argument }) => argument).join()});`,
  };
}

const heading = ({ name, says, paper }: RuleInfo) => `// ${name} (${paper})\n// ${says}\n`;

function statementsOf(copier: Copier, rule: WrittenRule, event: string): string {
  const { conditions, actions, otherwise } = rule.syntax;
  const code = (part: ts.Node) => bodyOf(copier, part, event);
  const then = [...actions.map(code), ...(rule.last ? ['return;'] : [])].join('\n');
  if (conditions.length === 0) return then;
  const tests = conditions.map((each, index) =>
    conditions.length > 1 ? `\n// ${rule.conditions[index]?.name}\n(${code(each)})` : code(each),
  );
  return `if (${tests.join(' && ')}) {\n${then}\n}${otherwise ? ` else {\n${code(otherwise)}\n}` : ''}`;
}

/** The body of a condition or an action, with the handler's names for its parameters. */
function bodyOf(copier: Copier, part: ts.Node, event: string): string {
  const code = ts.isPropertyAssignment(part) ? part.initializer : part;
  if (
    !(ts.isArrowFunction(code) || ts.isMethodDeclaration(code)) ||
    !code.body ||
    /\breturn\b.*;/.test(code.getText())
  )
    throw new Error(
      `expected a function without a return, which would end the handler: ${part.getText()}`,
    );
  const names = new Map<ts.Node, string>();
  for (const [index, name] of ['me', event, 'act'].entries()) {
    const parameter = code.parameters[index];
    if (!parameter) break;
    names.set(parameter, name);
    if (!ts.isObjectBindingPattern(parameter.name)) continue;
    for (const field of parameter.name.elements)
      names.set(field, `${name}.${(field.propertyName ?? field.name).getText()}`);
  }
  const text = copier.copy(code.body, names);
  return ts.isBlock(code.body) ? text.slice(1, -1).trim() : text;
}
