// Puts the rules of a chapter into one text, and fills the gaps of an exercise with them. Also runs in the browser.

import ts from 'typescript';
import { todoCount } from './gaps.ts';
import type { Binding } from './outline.ts';
import { outlineOf } from './outline.ts';
import type { SourceText } from './syntax.ts';
import { isExported, namesDeclared, namesUsed, parse } from './syntax.ts';

export type { SourceText };

/** Matches the left side of `const { rule, refine } = rulesFor<…>`. */
const typedRules = /^const \{.*\}(?= = rulesFor<)/;

/** The contents of source files, keyed by their paths in the project. */
export type TextsByPath = Readonly<Record<string, string>>;

/** What a browser needs to check and run an exercise. */
export interface ExerciseTexts {
  /** The exercise, and every file that it imports. */
  readonly files: TextsByPath;
  /** Our rules, for those that a student has not written yet. */
  readonly filling: SourceText;
}

/** One name that a file imports. */
interface Import {
  readonly keyword: string;
  /** The import specifier as written: `refine`, or `* as chapter3`. */
  readonly name: string;
  /** The local name: `chapter3` for `* as chapter3`. */
  readonly local: string;
  readonly from: string;
}

/**
 * Puts the declarations of several files into one text, without `leftOut` and without anything private that is not
 * used. What `kept` names stays declared or imported, even if nothing uses it yet.
 */
export function mergeSources(
  files: readonly SourceText[],
  leftOut: ReadonlySet<string> = new Set(),
  kept: ReadonlySet<string> = new Set(),
): { readonly text: string } {
  const statements = files.flatMap((file) => [...parse(file).statements]);
  const declarations = new Map(
    statements
      .flatMap((each) => namesDeclared(each).map((name) => [name, each] as const))
      .reverse(),
  );
  const isWanted = (each: ts.Statement) =>
    namesDeclared(each).some((name) => kept.has(name) || (isExported(each) && !leftOut.has(name)));
  const needed = new Set(statements.filter(isWanted));
  const used = new Set(kept);
  for (const each of needed) {
    for (const name of namesUsed(each)) {
      used.add(name);
      const declaration = declarations.get(name);
      if (declaration) needed.add(declaration);
    }
  }

  const isOwn = ({ from }: Import) =>
    files.some(({ file }) => from === `./${file.split('/').at(-1)}`);
  const isUsed = ({ local }: Import) => used.has(local);
  const imports = statements.flatMap(importsIn);
  const isValueToo = ({ keyword, name, from }: Import) =>
    keyword === 'import type' &&
    imports.some((each) => each.keyword === 'import' && each.name === name && each.from === from);
  const foreign = imports.filter((each) => !isOwn(each) && !isValueToo(each));
  // Each file gets its `rule` and `refine` from one call; the joined text needs that call once.
  const calls = statements.filter((each) => needed.has(each) && typedRules.test(each.getText()));
  const names = [...new Set(calls.flatMap(namesDeclared))]
    .filter((name) => used.has(name))
    .join(', ');
  const text = statements
    .filter((each) => needed.has(each) && !calls.slice(1).includes(each))
    .map((each) => each.getFullText().trim().replace(typedRules, `const { ${names} }`))
    .join('\n\n');
  // The rules that were `transfer.abortTransfer` in another file are now in the same text.
  const own = imports.filter(isOwn).map(({ local }) => local);
  const prefix = new RegExp(`(?<![\\w.])(${own.join('|')})\\.(?=\\w)`, 'g');
  return {
    text: `${importLines(foreign.filter(isUsed))}\n\n${own.length > 0 ? text.replace(prefix, '') : text}\n`,
  };
}

/** One line for each module, in the order of their paths. */
function importLines(imports: readonly Import[]): string {
  const lineOf = ({ keyword, name, from }: Import) => `${from} ${keyword} ${name.startsWith('*')}`;
  return [...new Map(imports.map((each) => [lineOf(each), each]))]
    .sort(([one], [other]) => (one < other ? -1 : 1))
    .map(([line, { keyword, from }]) => {
      const those = imports.filter((each) => lineOf(each) === line);
      const names = [...new Set(those.map(({ name }) => name))].sort().join(', ');
      return `${keyword} ${names.startsWith('*') ? names : `{ ${names} }`} from '${from}';`;
    })
    .join('\n');
}

/** The text with the declarations of these names in this order. All others stay where they are. */
export function reorderDeclarations(source: SourceText, order: readonly string[]): string {
  const statements = [...parse(source).statements];
  const moved = new Set(
    order.flatMap((name) => statements.filter((each) => namesDeclared(each).includes(name))),
  );
  const sorted = moved.values();
  return statements
    .map((each) => (moved.has(each) ? (sorted.next().value ?? each) : each).getFullText())
    .join('');
}

/** An exercise, with the solution of its chapter wherever a todo is left. */
export function fillTodos(exercise: SourceText, solution: SourceText): string {
  const textOf = (statements: readonly ts.Statement[]) =>
    statements.map((each) => each.getFullText()).join('');
  const written = parse(exercise).statements.filter((each) => todoCount(each.getText()) === 0);
  const imported = written.flatMap(importsIn).map(({ local }) => local);
  const names = new Set([...written.flatMap(namesDeclared), ...imported]);
  const missing = parse(solution).statements.filter(
    (each) =>
      typedRules.test(each.getText()) || !namesDeclared(each).some((name) => names.has(name)),
  );
  // Merging keeps only declarations, so the exports in a list such as `export { a as b }` are added again below them.
  const marked = new Set(written.filter(isExported).flatMap(namesDeclared));
  const listed = [...outlineOf(textOf(written)).exports].filter(([name]) => !marked.has(name));
  const isListed = (statement: ts.Statement) =>
    listed.some(([name]) => namesDeclared(statement).includes(name));
  const ours = missing.map((each) =>
    isListed(each) ? each.getFullText().replace(/^export /m, '') : each.getFullText(),
  );
  const { file } = exercise;
  const kept = listed.flatMap(([, { name, from }]) => (from === undefined ? name : []));
  const { text } = mergeSources(
    [
      { file, text: ours.join('') },
      { file, text: textOf(written) },
    ],
    new Set(),
    new Set(kept),
  );
  return text + listed.map(([name, binding]) => exportLine(name, binding)).join('');
}

function exportLine(alias: string, { name, from }: Binding): string {
  const names = name === '*' ? `* as ${alias}` : `{ ${name} as ${alias} }`;
  return `export ${names}${from === undefined ? '' : ` from ${JSON.stringify(from)}`};\n`;
}

function importsIn(statement: ts.Statement): Import[] {
  if (!ts.isImportDeclaration(statement) || !statement.importClause?.namedBindings) return [];
  const { isTypeOnly, namedBindings } = statement.importClause;
  const names = ts.isNamedImports(namedBindings) ? namedBindings.elements : [namedBindings];
  const keyword = isTypeOnly ? 'import type' : 'import';
  const from = statement.moduleSpecifier.getText().slice(1, -1);
  return names.map((each) => ({ keyword, name: each.getText(), local: each.name.text, from }));
}
