// Finds the rule that a line of an exercise belongs to. The text may be half typed, so this goes by indentation, and parses nothing.

import { declarationOf, todosIn, withoutComments } from './gaps.ts';

/** What is declared at the start of a line, with the comments above it. */
interface Declaration {
  /** Undefined for a type or an import. */
  readonly name: string | undefined;
  readonly code: string;
  readonly lastLine: number;
}

function declarationsIn(text: string): Declaration[] {
  const starts = /^(?=(?:export|import|const|let|function|type|interface)\b)/m;
  let line = 1;
  return withoutComments(text)
    .split(starts)
    .map((code) => {
      const lastLine = line + code.trimEnd().split('\n').length - 1;
      line += code.split('\n').length - 1;
      return { name: /^(?:export )?(?:const|let|function) (\w+)/.exec(code)?.[1], code, lastLine };
    });
}

/**
 * One of `rules`, or undefined between them. A helper belongs to the rule that its todo names, or named in the `blank` exercise. One
 * that the student has added belongs to the first rule that uses it.
 */
export function ruleAt(
  line: number,
  text: string,
  blank: string,
  rules: readonly string[],
): string | undefined {
  const written = declarationsIn(text);
  const given = declarationsIn(blank);
  const seen = new Set<Declaration>();
  const ruleOf = (declaration: Declaration | undefined): string | undefined => {
    if (declaration?.name === undefined || seen.has(declaration)) return undefined;
    seen.add(declaration);
    const { name, code } = declaration;
    const asGiven = given.find((each) => each.name === name)?.code ?? '';
    const named =
      rules.find((rule) => declarationOf(rule, code) !== undefined) ??
      [...todosIn(code + asGiven).keys()].find((rule) => rules.includes(rule));
    if (named !== undefined) return named;
    const uses = new RegExp(`(?<![\\w.])${name}\\b`);
    const users = written.filter((each) => uses.test(each.code)).map(ruleOf);
    return rules.find((rule) => users.includes(rule));
  };
  return ruleOf(written.find(({ lastLine }) => line <= lastLine));
}
