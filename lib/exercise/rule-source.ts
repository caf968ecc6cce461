// Finds the source lines of a rule's conditions and actions, including those that it inherits. It only matches brackets, because
// loading TypeScript takes too long for a key press.

import { identifierOf, todosIn } from './gaps.ts';

export interface Module {
  /** The path that its reader knows. */
  readonly file: string;
  readonly text: string;
  /** The module that an import in this one means, if its text is at hand. */
  readonly imported: (path: string) => Module | undefined;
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

export const hasTodo = ({ lines }: Excerpt): boolean => todosIn(lines.join('\n')).size > 0;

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
  const start = valueOfConstant(identifierOf(name), codeOf(module));
  return (
    ruleNamed(name, module) ?? (start === undefined ? undefined : ruleFrom(start, module, 0, name))
  );
}

/** A function or a variable at the top level of a module. */
export interface Declaration extends Excerpt {
  readonly name: string;
  readonly isRule: boolean;
}

export function declarationsIn(module: Module): Declaration[] {
  const code = codeOf(module);
  const starts: number[] = [];
  let depth = 0;
  const tokens =
    /[()[\]{}]|(?<=^[ \t]*)(?:export|import|const|let|var|function|class|type|interface)\s/gm;
  for (const { 0: token, index } of code.matchAll(tokens)) {
    if (token.length === 1) depth += '([{'.includes(token) ? 1 : -1;
    else if (depth === 0) starts.push(index);
  }
  return starts.flatMap((start, at) => {
    const statement = code.slice(start, starts[at + 1]).trimEnd();
    const name = /^(?:export )?(?:const|let|var|function) ([\w$]+)/.exec(statement)?.[1];
    if (name === undefined) return [];
    const isRule = /\b(?:rule|refine)\(/.test(statement);
    return { ...excerptOf({ start, end: start + statement.length }, module), name, isRule };
  });
}

/** The identifiers that a piece of code uses, without those of properties. */
export const namesIn = ({ file, lines }: Excerpt): string[] =>
  codeOf(alone({ file, text: lines.join('\n') })).match(/(?<![\w$]|[^.]\.)[\w$]+(?![\w$:])/g) ?? [];

function rulesIn(module: Module): RuleSource[] {
  const code = codeOf(module);
  const list = /\brules:\s*\[/.exec(code);
  const listed = list ? itemsIn(code, list.index + list[0].length).map(({ start }) => start) : [];
  const declared = [...code.matchAll(/\b(?:rule|refine)\(/g)].map(({ index }) => index);
  return [...listed, ...declared.reverse()].flatMap((start) => ruleFrom(start, module, 0) ?? []);
}

/** A half-typed file can refer to itself in a circle. */
const maxDepth = 60;

/** The rule that `grantVote` or `chapter3.grantVote` means in a module. */
export function ruleMeant(reference: string, module: Module, depth = 0): RuleSource | undefined {
  if (depth > maxDepth) return undefined;
  const [name = '', member] = reference.split('.');
  const code = codeOf(module);
  const declared = valueOfConstant(name, code);
  if (declared !== undefined) return ruleFrom(declared, module, depth);
  const links = code.matchAll(/\b(?:import|export)\s*(\*|\* as \w+|\{[^}]*\})\s*from\s*(?=['"])/g);
  for (const { 0: link, 1: names = '', index } of links) {
    const named = new RegExp(`[{,]\\s*(?:(\\w+) as )?${name}\\s*[,}]`).exec(names);
    const there =
      names === `* as ${name}` ? member : (named || names === '*') && (named?.[1] ?? name);
    if (!there) continue;
    const other = module.imported(nameAt(index + link.length, module));
    const found = other && ruleMeant(there, other, depth + 1);
    if (found) return found;
  }
  return undefined;
}

/** The rule of the expression that starts here: a call of `rule` or `refine`, or a reference. */
function ruleFrom(
  start: number,
  module: Module,
  depth: number,
  knownName?: string,
): RuleSource | undefined {
  const code = codeOf(module);
  const call = /^(?:[\w<>().]+\.)?(rule|refine)\(/.exec(code.slice(start));
  if (!call) {
    const reference = /^\w+(\.\w+)?(?![\w.(<])/.exec(code.slice(start))?.[0];
    return reference === undefined ? undefined : ruleMeant(reference, module, depth + 1);
  }
  const given = itemsIn(code, start + call[0].length);
  const base =
    call[1] === 'refine' && given[0] ? ruleFrom(given[0].start, module, depth) : undefined;
  const fields = fieldsAt(given.at(-1)?.start, module);
  const valueOf = (field: string) => {
    const item = fields?.get(field);
    return item && item.start + code.slice(item.start, item.end).search(/(?<=:\s*)\S|$/);
  };
  const action = (field: string) => {
    const item = fields?.get(field);
    return item && excerptOf(item, module);
  };
  const nameStart = valueOf('name');
  const name = nameStart === undefined ? (base?.name ?? knownName) : nameAt(nameStart, module);
  if (!fields || name === undefined) return undefined;
  const when = fields.has('when') ? fieldsAt(valueOf('when'), module) : new Map<string, Span>();
  // Conditions that are written elsewhere may replace any of the inherited ones.
  const conditions = new Map(when && base?.conditions);
  for (const [key, item] of when ?? []) conditions.set(key, excerptOf(item, module));
  return {
    name,
    file: module.file,
    line: excerptOf({ start, end: start }, module).line,
    conditions,
    actions: [action('then') ?? base?.actions ?? [], action('also') ?? []].flat(),
    otherwise: action('otherwise') ?? base?.otherwise,
  };
}

interface Span {
  readonly start: number;
  readonly end: number;
}

/** Where the value of a constant starts. */
function valueOfConstant(name: string, code: string): number | undefined {
  for (const { 0: declaration, 1: declared, index } of code.matchAll(
    /\b(?:const|let) (\w+)[^=;]*=\s*/g,
  ))
    if (declared === name) return index + declaration.length;
  return undefined;
}

/** The fields of the object literal that starts here, or is named here. Undefined if there is none, or if it spreads another. */
function fieldsAt(at: number | undefined, module: Module): Map<string, Span> | undefined {
  const code = codeOf(module);
  const start =
    at === undefined || code[at] === '{' ? at : valueOfConstant(nameAt(at, module), code);
  if (start === undefined || code[start] !== '{') return undefined;
  const items = itemsIn(code, start + 1);
  if (items.some((item) => code.startsWith('...', item.start))) return undefined;
  return new Map(items.map((item) => [nameAt(item.start, module), item]));
}

/** What stands between the commas, from just inside a bracket to where it closes. */
function itemsIn(code: string, from: number): Span[] {
  const items: Span[] = [];
  let start = from;
  for (let at = from, depth = 0; at < code.length && depth >= 0; at++) {
    const character = code.charAt(at);
    if ('([{'.includes(character)) depth++;
    if (')]}'.includes(character)) depth--;
    if (depth > 0 || (depth === 0 && character !== ',')) continue;
    const item = code.slice(start, at).trimEnd();
    if (item) items.push({ start: start + item.search(/\S/), end: start + item.length });
    start = at + 1;
  }
  return items;
}

/** The identifier, or the content of the string, that starts here. */
function nameAt(start: number, module: Module): string {
  const [token = '', quote] = /^(?:(['"`]) *\1|\w+)/.exec(codeOf(module).slice(start)) ?? [];
  if (!quote) return token;
  return module.text.slice(start + 1, start + token.length - 1).replace(/\\(.)/g, '$1');
}

function excerptOf({ start, end }: Span, { file, text }: Module): Excerpt {
  const above = text.slice(0, start).split('\n');
  const indent = new RegExp(`^\\s{0,${above.at(-1)?.search(/\S|$/) ?? 0}}`);
  const lines = text.slice(start, end).split(/\r?\n/);
  return { file, line: above.length, lines: lines.map((line) => line.replace(indent, '')) };
}

const codes = new WeakMap<Module, string>();

/** The text with spaces for its comments and for the content of its strings, in which brackets don't count. */
function codeOf(module: Module): string {
  const code =
    codes.get(module) ??
    module.text.replace(
      /\/\*.*?\*\/|\/\/[^\n]*|(['"])(?:\\.|[^\\\n])*?\1|`(?:\\.|[^\\`])*`/gs,
      (found) =>
        found.startsWith('/') ? ' '.repeat(found.length) : `'${' '.repeat(found.length - 2)}'`,
    );
  codes.set(module, code);
  return code;
}
