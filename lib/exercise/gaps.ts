// The gaps of a chapter's exercise: which rules a student writes, and which of them still hold a todo.

import { isLaterRule } from '../../compat/revisions.ts';
import type { RuleInfo } from '../rules/rule.ts';
import type { Chapter, Hint } from '../chapter/scenario.ts';

/** A rule that the exercise leaves to the student, and what helps with it. */
export interface Gap {
  readonly rule: RuleInfo;
  readonly hint: Hint;
}

/** Every rule that a chapter writes: those of its steps in their order, and then the others in the order of the hints. */
export function rulesWrittenIn({ node, hints, steps = [] }: Chapter): Gap[] {
  const names = new Set([...steps.flatMap(({ rules }) => rules), ...Object.keys(hints)]);
  return [...names].flatMap((name) => {
    const rule = node.rules.find((each) => each.name === name);
    const hint = hints[name];
    return rule && hint ? [{ rule, hint }] : [];
  });
}

/** False for an exercise from an earlier release, which left every rule of its chapter to the student. */
export const importsFinished = (text: string): boolean =>
  /\/finished(\.[jt]s)?['"]/i.test(withoutComments(text));

/** False for a node that is written in another way. */
export const listsRules = (text: string): boolean => /\brules: \[/.test(text);

/**
 * The gaps of a chapter's exercise. Given what someone has written, those of that file: an exercise from an earlier release also
 * asks for the rules that now come finished, and lacks the rules that are newer.
 */
export function gapsOf(chapter: Chapter, written?: string): Gap[] {
  const { finished = [] } = chapter;
  const all = rulesWrittenIn(chapter);
  const unfinished = all.filter(({ rule }) => !finished.includes(rule));
  if (written === undefined) return unfinished;
  const isNewerThanFile = (name: string) =>
    isLaterRule(name, chapter) && listsRules(written) && declarationOf(name, written) === undefined;
  return (importsFinished(written) ? unfinished : all).filter(
    ({ rule }) => !isNewerThanFile(rule.name),
  );
}

/** Why a file asks for more rules than the lesson says. Undefined if it does not. */
export function whyMoreGaps(chapter: Chapter, written: string): string | undefined {
  const own = gapsOf(chapter, written).length;
  const today = gapsOf(chapter).length;
  if (own <= today || !listsRules(written)) return undefined;
  return `This file has ${own} rules to write, as exercises did before release 0.3.0. The lesson says ${today}, because the others now come finished. You can keep working on it.`;
}

/** The same text with spaces for its comments, so that every line and column stays. */
export const withoutComments = (text: string): string =>
  text.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, (comment) => comment.replace(/[^\n]/g, ' '));

/**
 * The rules that still hold a todo in this text, in the order of the chapter's gaps, each with the line of its first todo, from 1. A todo in
 * the rule itself comes before those in functions that stand above it.
 */
export function todosIn(text: string, chapter?: Chapter): ReadonlyMap<string, number> {
  const code = withoutComments(text);
  const found = new Map(chapter && rulesWrittenIn(chapter).map(({ rule }) => [rule.name, 0]));
  for (const { 1: name = '', index } of code.matchAll(/\btodo\(\s*['"`]([^'"`]*)['"`]/g)) {
    if ((found.get(name) ?? 0) < lineOf(name, code)) found.set(name, lineAt(index, code));
  }
  return new Map([...found].filter(([, line]) => line > 0));
}

/** The line with the declaration of a rule, or else the first one. */
export const lineOf = (rule: string, text: string): number => declarationOf(rule, text) ?? 1;

/** What the code calls a rule: `grant-vote` is `grantVote`. */
export const identifierOf = (rule: string): string =>
  rule.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

/** The line on which a text declares a rule, or one of its conditions. */
export function declarationOf(rule: string, text: string, condition?: string): number | undefined {
  const name = identifierOf(rule);
  const forms = rule === 'init' ? ['init:', 'init('] : [`const ${name} `, `name: '${rule}'`];
  const start = forms.map((form) => text.indexOf(form)).find((index) => index >= 0);
  if (start === undefined) return undefined;
  // A rule ends where its call is closed at the start of a line.
  const [body = ''] = text.slice(start).split(/^\}\)/m);
  return lineAt(start + Math.max(0, condition === undefined ? 0 : body.indexOf(condition)), text);
}

const lineAt = (index: number, text: string) => text.slice(0, index).split('\n').length;
