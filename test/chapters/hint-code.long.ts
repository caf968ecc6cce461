// The last of an attack's three hints gives code. A student who copies that code to a `todo` of the
// rule must not get a type error.

import test from 'tape';
import ts from 'typescript';
import { buildSubmittedFromText } from '../../apps/grader/intake/imports.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { findTypeMistakes } from '../../lib/type-check/type-mistakes.ts';
import { readPackageFile } from '../../lib/files/root.ts';

/** True for an expression or a statement. False for a single name, and for a fragment. */
function isWholeCode(code: string) {
  const hasCallOrOperator = /[(=<>]/.test(code);
  if (!hasCallOrOperator) return false;
  return ts.transpileModule(code, { reportDiagnostics: true }).diagnostics.length === 0;
}

/** Turns each piece of code between a hint's backticks into one line that can be compiled. */
function extractSnippets(hint: string): string[] {
  const pieces = [...hint.matchAll(/`(.+?)`/g)].map(([, code]) => code).filter(isWholeCode);

  // A piece may use a value that the prose names ("as conflictTerm"), or an earlier piece declares.
  const namedInProse = [...hint.matchAll(/ as ([a-z]+[A-Z]\w*)/g)].map(
    ([, name]) => `const ${name} = 0;`,
  );
  return pieces.map((code, index) => {
    const declarations = pieces.slice(0, index).filter((piece) => piece.startsWith('const '));
    return `(() => { ${[...namedInProse, ...declarations, code].join(' ')} });`;
  });
}

/**
 * Puts the snippets of a rule at each of its todos, such as `todo('grant-vote')`, so that one
 * compilation checks them all. Each snippet gets its own line.
 */
function insertAtTodos(exercise: string, snippets) {
  return exercise.replace(/todo\('([\w-]+)'\)/g, (todo, rule) => {
    const lines = snippets.filter((snippet) => snippet.rule === rule).map(({ line }) => line);
    // A todo may be an expression, so this is an expression of the same type.
    return `[() => {\n${lines.join('\n')}\n}].length ? ${todo} : ${todo}`;
  });
}

for (const chapter of gradedChapters) {
  const snippets = (chapter.attacks ?? []).flatMap(({ rule, hints }) => {
    const lastHint = hints?.[2] ?? '';
    return extractSnippets(lastHint).map((line) => ({ rule, line }));
  });
  if (snippets.length === 0) continue;

  test(`the code in the hints of ${chapter.name} compiles at a todo of its rule`, (t) => {
    const text = insertAtTodos(readPackageFile(exerciseFile(chapter)), snippets);

    const mistakes = findTypeMistakes(buildSubmittedFromText(chapter, text));

    const hasSyntaxError = mistakes.some(({ kind }) => kind === 'syntax');
    t.false(hasSyntaxError, 'there is no syntax error, after which no types would be checked');

    const lines = text.split('\n');
    const errorAt = (index: number) => mistakes.find(({ line }) => line === index + 1)?.message;
    for (const snippet of snippets) {
      const copies = [...lines.keys()].filter((index) => lines[index] === snippet.line);
      const errors = copies.map(errorAt);
      // The todos of a rule have different names in scope, so one copy without an error is enough.
      const compilesSomewhere = errors.includes(undefined);
      t.ok(compilesSomewhere, `${snippet.line} ${[...new Set(errors)].join(' ')}`);
    }
    t.end();
  });
}
