// The last hint of an attack gives code. A student who copies it must not get a type error.

import test from 'tape';
import ts from 'typescript';
import { buildSubmittedFromText } from '../../apps/grader/intake/imports.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { exerciseFile } from '../../lib/chapter/files.ts';
import { findTypeMistakes } from '../../lib/grader/sandbox/type-mistakes.ts';
import { readPackageFile } from '../../lib/root.ts';

const isWholeCode = (code: string) =>
  /[(=<>]/.test(code) &&
  ts.transpileModule(code, { reportDiagnostics: true }).diagnostics.length === 0;

/** The expressions and statements between backticks. Single names and fragments are left out. */
function snippetsIn(hint: string): string[] {
  const pieces = [...hint.matchAll(/`(.+?)`/g)].map(([, code]) => code).filter(isWholeCode);

  // A piece may use what an earlier one declares, or a value that the prose names: "as conflictTerm".
  const namedInProse = [...hint.matchAll(/ as ([a-z]+[A-Z]\w*)/g)].map(
    ([, name]) => `const ${name} = 0;`,
  );
  return pieces.map((code, index) => {
    const declarations = pieces.slice(0, index).filter((each) => each.startsWith('const '));
    return `(() => { ${[...namedInProse, ...declarations, code].join(' ')} });`;
  });
}

for (const chapter of gradedChapters) {
  const snippets = (chapter.attacks ?? []).flatMap(({ rule, hints }) =>
    snippetsIn(hints?.[2] ?? '').map((line) => ({ rule, line })),
  );
  if (snippets.length === 0) continue;

  test(`the code in the hints of ${chapter.name} compiles at a todo of its rule`, (t) => {
    // Each todo gets a line for each snippet of its rule, so that one compilation checks them all.
    const text = readPackageFile(exerciseFile(chapter)).replace(
      /todo\('([\w-]+)'\)/g,
      (todo, rule) => {
        const lines = snippets.filter((each) => each.rule === rule).map(({ line }) => line);
        return `[() => {\n${lines.join('\n')}\n}].length ? ${todo} : ${todo}`;
      },
    );

    const mistakes = findTypeMistakes(buildSubmittedFromText(chapter, text));

    // After a syntax error, no types would be checked.
    t.false(mistakes.some(({ kind }) => kind === 'syntax'));
    const lines = text.split('\n');
    const messageAt = (index: number) => mistakes.find(({ line }) => line === index + 1)?.message;
    for (const { line } of snippets) {
      const messages = [...lines.keys()].filter((index) => lines[index] === line).map(messageAt);
      t.ok(messages.includes(undefined), `${line} ${[...new Set(messages)].join(' ')}`);
    }
    t.end();
  });
}
