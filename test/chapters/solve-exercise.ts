// Writes an exercise as a student would hand it in who had found exactly our solution.

import ts from 'typescript';
import { buildReferenceRuleSource } from '../../apps/generate/exercises/exercises.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import { countTodos } from '../../lib/exercise/gaps.ts';
import { listDeclaredNames, parseTypeScript } from '../../lib/exercise/typescript-ast.ts';
import { listDescendants } from '../../apps/generate/exercises/parsed-file.ts';
import { isReference } from '../../apps/generate/exercises/reached-code.ts';

/** Replaces each declaration that has a todo with ours, and adds what ours needs above it. */
export function solveExercise(chapter: Chapter, text: string): string {
  const ours = indexByName(parseTypeScript(buildReferenceRuleSource(chapter)).statements);
  const { statements } = parseTypeScript({ file: 'exercise.ts', text });
  const present = new Set(indexByName(statements).keys());

  function printWithNeeds(name: string): string {
    const declaration = ours.get(name);
    if (!declaration) return '';
    if (ts.isImportDeclaration(declaration)) return printImportOf(name, declaration);

    const used = new Set(
      listDescendants(declaration)
        .filter(isReference)
        .map((each) => each.text),
    );
    const missing = [...used].filter((each) => !present.has(each));
    for (const each of missing) present.add(each);
    return `${missing.map(printWithNeeds).join('')}\n\n${declaration.getText()}`;
  }

  const solved = statements.map((statement) => {
    if (countTodos(statement.getText()) === 0) return statement.getFullText();
    return printWithNeeds(listDeclaredNames(statement)[0]);
  });
  return `${solved.join('')}\n`;
}

/** The bindings of `import { a, b as c }`, or of `import * as a`. */
function listBindings({ importClause }: ts.ImportDeclaration) {
  const bindings = importClause?.namedBindings;
  if (!bindings) return [];
  return ts.isNamedImports(bindings) ? [...bindings.elements] : [bindings];
}

function indexByName(statements: readonly ts.Statement[]): Map<string, ts.Statement> {
  const namesOf = (statement: ts.Statement) =>
    ts.isImportDeclaration(statement)
      ? listBindings(statement).map(({ name }) => name.text)
      : listDeclaredNames(statement);
  return new Map(statements.flatMap((each) => namesOf(each).map((name) => [name, each])));
}

function printImportOf(name: string, declaration: ts.ImportDeclaration): string {
  const binding = listBindings(declaration).find((each) => each.name.text === name);
  const clause = ts.isNamespaceImport(binding) ? binding.getText() : `{ ${binding.getText()} }`;
  const keyword = declaration.importClause.isTypeOnly ? 'import type' : 'import';
  return `\n${keyword} ${clause} from ${declaration.moduleSpecifier.getText()};`;
}
