// The gaps of a chapter's exercise: which rules a student writes, and which of them still hold a todo.

import type { RuleInfo } from '../rules/rule.ts';
import type { Chapter, Hint, Hints } from '../scenario/scenario.ts';

/** A rule that the exercise leaves to the student, and what helps with it. */
export interface Gap {
  readonly rule: RuleInfo;
  readonly hint: Hint;
}

/**
 * The gaps of a chapter's exercise, in the order of its hints. Given what someone has written, only those of that file: an exercise
 * from an earlier release has its own list of rules, without the newer ones.
 */
export function gapsOf({ node, hints, added, corrected }: Chapter, written = ''): Gap[] {
  const isNewerThanFile = (name: string) =>
    name in { ...added, ...corrected } &&
    /\brules: \[/.test(written) &&
    declarationOf(name, written) === undefined;
  return Object.entries(hints).flatMap(([name, hint]) => {
    const rule = node.rules.find((each) => each.name === name);
    return rule && !isNewerThanFile(name) ? [{ rule, hint }] : [];
  });
}

/**
 * The rules that still hold a todo in this text, in the order of these hints, each with the line of its first todo, from 1. A todo in
 * the rule itself comes before those in functions that stand above it.
 */
export function todosIn(text: string, hints: Hints = {}): ReadonlyMap<string, number> {
  const code = text.replace(/\/\*.*?\*\/|\/\/[^\n]*/gs, (comment) =>
    comment.replace(/[^\n]/g, ' '),
  );
  const found = new Map(Object.keys(hints).map((name) => [name, 0]));
  for (const { 1: name = '', index } of code.matchAll(/\btodo\(\s*['"`]([^'"`]*)['"`]/g)) {
    if ((found.get(name) ?? 0) < lineOf(name, code)) found.set(name, lineAt(index, code));
  }
  return new Map([...found].filter(([, line]) => line > 0));
}

/** The line with the declaration of a rule, or else the first one. */
export const lineOf = (rule: string, text: string): number => declarationOf(rule, text) ?? 1;

/** The line on which a text declares a rule, or one of its conditions: `grant-vote` is `grantVote`. */
export function declarationOf(rule: string, text: string, condition?: string): number | undefined {
  const name = rule.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const forms = rule === 'init' ? ['init:', 'init('] : [`const ${name} `, `name: '${rule}'`];
  const start = forms.map((form) => text.indexOf(form)).find((index) => index >= 0);
  if (start === undefined) return undefined;
  // A rule ends where its call is closed at the start of a line.
  const [body = ''] = text.slice(start).split(/^\}\)/m);
  return lineAt(start + Math.max(0, condition === undefined ? 0 : body.indexOf(condition)), text);
}

const lineAt = (index: number, text: string) => text.slice(0, index).split('\n').length;
