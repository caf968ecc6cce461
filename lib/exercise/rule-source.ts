// Finds the source lines of a rule's conditions and actions, including those that it inherits.

import { identifierOf, ruleListIn, todoCount, resolveConstant } from './gaps.ts';
import type { Binding, Declared } from './outline.ts';
import { outlineOf } from './outline.ts';
import type { Syntax } from './tree.ts';
import {
  allIn,
  argumentsOf,
  bare,
  calleeOf,
  childOf,
  itemsOf,
  keyOf,
  referenceIn,
  referencesIn,
  stringIn,
  treeOf,
  valueOf,
} from './tree.ts';

export interface Module {
  /** The path that its reader knows. */
  readonly file: string;
  readonly text: string;
  /** The module that an import in this one means, if its text is at hand. */
  readonly imported: (path: string) => Module | undefined;
  /** The chapter whose solution it is part of. Undefined for a student's file. */
  readonly ourChapter?: string | undefined;
  /** In an unfinished exercise, our solution, which has each name that this text lacks. */
  readonly standIn?: Module | undefined;
}

/** A file whose imports lead nowhere. */
export const alone = ({ file, text }: Pick<Module, 'file' | 'text'>): Module => ({
  file,
  text,
  imported: () => undefined,
});

/** A condition or an action, as it is written. */
export interface Excerpt {
  readonly file: string;
  /** Of its first line, from 1. */
  readonly line: number;
  /** Without the indentation of the first. */
  readonly lines: readonly string[];
}

export const hasTodo = ({ lines }: Excerpt): boolean => todoCount(lines.join('\n')) > 0;

export interface RuleSource {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly conditions: ReadonlyMap<string, Excerpt>;
  /** The latest `then`, and each `also` after it, in the order in which they run. */
  readonly actions: readonly Excerpt[];
  readonly otherwise: Excerpt | undefined;
}

export const actionsOf = ({ actions, otherwise }: RuleSource): Excerpt[] =>
  [...actions, otherwise ?? []].flat();

export const partsOf = (rule: RuleSource): Excerpt[] => [
  ...rule.conditions.values(),
  ...actionsOf(rule),
];

const rulesOf = new WeakMap<Module, readonly RuleSource[]>();

/** The rule with a name such as `grant-vote` that a module lists, or else declares. */
export function ruleNamed(name: string, module: Module): RuleSource | undefined {
  const rules = rulesOf.get(module) ?? rulesIn(module);
  rulesOf.set(module, rules);
  return rules.find((each) => each.name === name);
}

/** The same, also if the rule refines one whose text is not at hand. Then it has only what this module adds. */
export function ownPartOf(name: string, module: Module): RuleSource | undefined {
  const { declared } = outlineOf(module.text);
  const constant = declared.find((each) => each.name === identifierOf(name));
  return ruleNamed(name, module) ?? ruleFrom(constant?.value, module, 0, name);
}

/** A function or a variable at the top level of a module. */
export interface Declaration extends Excerpt {
  readonly name: string;
  readonly isRule: boolean;
  readonly isExported: boolean;
}

const isRuleCall = (syntax: Syntax) => ['rule', 'refine'].includes(calleeOf(syntax) ?? '');

/** Whether a text makes rules, also if it has other names for `rule` and `refine`. */
export const usesRules = (text: string): boolean =>
  allIn(treeOf(text)).some((each) => isRuleCall(each) || calleeOf(each) === 'rulesFor');

/** Each has the lines of its whole statement. The names in a pattern, such as `{ rule, refine }`, are left out. */
export function declarationsIn(module: Module): Declaration[] {
  const { declared, exports } = outlineOf(module.text);
  const exported = [...exports.values()].filter(({ from }) => from === undefined);
  return declared
    .filter(({ name, target }) => target.text === name)
    .map(({ name, statement, value = statement }) => ({
      ...excerptOf(statement, module),
      name,
      isRule: allIn(value).some(isRuleCall),
      isExported: exported.some((each) => each.name === name),
    }));
}

const syntaxOf = ({ lines }: Excerpt) => treeOf(lines.join('\n'));

/** The identifiers that a piece of code uses, without those of properties. */
export const namesIn = (code: Excerpt): string[] =>
  referencesIn(syntaxOf(code)).flatMap(([name]) => name ?? []);

/** The functions and methods that a piece of code calls. */
export const callsIn = (code: Excerpt): string[] =>
  allIn(syntaxOf(code)).flatMap((each) => calleeOf(each) ?? []);

function rulesIn(module: Module): RuleSource[] {
  const listed = itemsOf(ruleListIn(module.text));
  const made = allIn(treeOf(module.text)).filter(isRuleCall);
  return [...listed, ...made.reverse()].flatMap((each) => ruleFrom(each, module, 0) ?? []);
}

/** A half-typed file can refer to itself in a circle. */
const maxDepth = 60;

/** A longer chain of exports could overflow the stack. */
const maxLookups = 500;

/** The declaration that a name leads to. */
export interface Definition {
  readonly module: Module;
  readonly declared: Declared;
}

/** What a module exports under a name. `member` is for an export that is a whole module. */
function exportOf(
  [name = '', ...member]: readonly string[],
  module: Module | undefined,
  seen: Set<string>,
): Definition | undefined {
  if (!module || seen.size > maxLookups || seen.has(`${module.file} ${name}`)) return undefined;
  seen.add(`${module.file} ${name}`);
  const { exports, exportsAllOf } = outlineOf(module.text);
  const binding = exports.get(name);
  if (binding) return boundTo(binding, member, module, seen);
  for (const other of [module.standIn, ...exportsAllOf.map(module.imported)]) {
    const found = exportOf([name, ...member], other, seen);
    if (found) return found;
  }
  return undefined;
}

function boundTo(
  { name, from }: Binding,
  member: readonly string[],
  module: Module,
  seen: Set<string>,
): Definition | undefined {
  if (from === undefined) return definitionOf([name, ...member], module, seen);
  return exportOf(name === '*' ? member : [name, ...member], module.imported(from), seen);
}

/** What `grantVote` or `chapter3.grantVote` means in a module, through all imports. */
export function definitionOf(
  [name = '', ...member]: readonly string[],
  module: Module,
  seen = new Set<string>(),
): Definition | undefined {
  const outline = outlineOf(module.text);
  const declared = outline.declared.find((each) => each.name === name);
  if (declared) return { module, declared };
  const binding = outline.imports.get(name);
  return binding
    ? boundTo(binding, member, module, seen)
    : exportOf([name, ...member], module.standIn, seen);
}

/** The rule that a module exports under a name such as `grantVote`. */
export function ruleExported(name: string, module: Module): RuleSource | undefined {
  const found = exportOf([name], module, new Set());
  return found && ruleFrom(found.declared.value, found.module, 0);
}

/** The rule of an expression: a call of `rule` or `refine`, or a reference. */
export function ruleFrom(
  expression: Syntax | undefined,
  module: Module,
  depth = 0,
  knownName?: string,
): RuleSource | undefined {
  const call = bare(expression);
  if (!call || depth > maxDepth) return undefined;
  if (!isRuleCall(call)) {
    const found = definitionOf(referenceIn(call), module);
    return found && ruleFrom(found.declared.value, found.module, depth + 1);
  }
  const given = argumentsOf(call);
  const base = calleeOf(call) === 'refine' ? ruleFrom(given[0], module, depth + 1) : undefined;
  const fields = fieldsOf(given.at(-1), module);
  const action = (name: string) => {
    const field = fields?.get(name);
    return field && excerptOf(field, module);
  };
  const name =
    stringIn(resolveConstant(valueOf(fields?.get('name')), module.text)) ?? base?.name ?? knownName;
  if (!fields || name === undefined) return undefined;
  const when = fields.has('when')
    ? fieldsOf(valueOf(fields.get('when')), module)
    : new Map<string, Syntax>();
  // Conditions that are written elsewhere may replace any of the inherited ones.
  const conditions = new Map(when && base?.conditions);
  for (const [key, field] of when ?? []) conditions.set(key, excerptOf(field, module));
  return {
    name,
    file: module.file,
    line: excerptOf(call, module).line,
    conditions,
    actions: [action('then') ?? base?.actions ?? [], action('also') ?? []].flat(),
    otherwise: action('otherwise') ?? base?.otherwise,
  };
}

/** The fields of an object literal, or of the constant that holds one. Undefined if it is neither, or if it spreads another. */
function fieldsOf(
  expression: Syntax | undefined,
  { text }: Module,
): Map<string, Syntax> | undefined {
  const object = resolveConstant(bare(expression), text);
  if (object?.kind !== 'ObjectExpression') return undefined;
  const fields = itemsOf(object);
  if (fields.some((field) => childOf(field, 'Spread'))) return undefined;
  return new Map(fields.map((field) => [keyOf(field) ?? '', field]));
}

function excerptOf({ start, end }: Syntax, { file, text }: Module): Excerpt {
  const above = text.slice(0, start).split('\n');
  const indent = new RegExp(`^\\s{0,${above.at(-1)?.search(/\S|$/) ?? 0}}`);
  const lines = text.slice(start, end).split(/\r?\n/);
  return { file, line: above.length, lines: lines.map((line) => line.replace(indent, '')) };
}
