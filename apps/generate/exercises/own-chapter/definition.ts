// Checks that an own chapter's chapter.ts can go into the handout as it is. There, it imports the
// blank instead of the solution. Students can read it, so it must not have any rules.

import { posix } from 'node:path';
import ts from 'typescript';
import { chapterRulesFile } from '../../../../lib/chapter/files.ts';
import { definitionFileName } from '../../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { resolvePackageImport } from '../../../../lib/exercise/imports.ts';
import { findImportedName, listDescendants, refusalAt } from './parsed-file.ts';
import { parseChapterFile } from './solution.ts';

const functionsForRules = ['rulesFor', 'nodeFromRules', 'replacing', 'inserting'];

/**
 * Returns the text of chapter.ts. Throws UsageError, with the place, if students can't get it.
 * `namesInBlank` are the exports whose code the blank has.
 */
export function readPublicDefinition(chapter: Chapter, namesInBlank: readonly string[]): string {
  const file = parseChapterFile(chapter, `chapters/${chapter.name}/${definitionFileName}`);
  const solution = posix.basename(chapterRulesFile(chapter.name));

  for (const statement of file.source.statements.filter(ts.isImportDeclaration)) {
    // The loader accepts no imports but those of our package and of the solution.
    const { moduleSpecifier: path, importClause } = statement;
    if (ts.isStringLiteral(path) && resolvePackageImport(path.text) !== undefined) continue;

    const bindings = importClause?.namedBindings;
    if (!bindings || !ts.isNamedImports(bindings)) {
      const reason = `Students get only a part of ${solution}, so import what you need from it by name.`;
      throw refusalAt(file, statement, reason);
    }

    for (const specifier of bindings.elements) {
      const name = (specifier.propertyName ?? specifier.name).text;
      if (namesInBlank.includes(name)) continue;
      const reason = `Students get this file, but not the code of \`${name}\`, because their blank of ${solution} has only what the given code needs. If they may read \`${name}\`, declare it in this file. Otherwise, move the test that uses it to course.ts.`;
      throw refusalAt(file, specifier, reason);
    }
  }

  for (const { expression: callee } of listDescendants(file.source).filter(ts.isCallExpression)) {
    if (callee.kind === ts.SyntaxKind.ImportKeyword || callee.getText() === 'require') {
      const reason = 'In a handout, this code may not find what it loads. Use a plain `import`.';
      throw refusalAt(file, callee, reason);
    }

    const editsRule = ts.isPropertyAccessExpression(callee) && callee.name.text === 'edited';
    if (editsRule || functionsForRules.includes(findImportedName(file, callee) ?? '')) {
      const reason = `Students can read this file, so it must not define rules or nodes. Move that code to ${solution}.`;
      throw refusalAt(file, callee, reason);
    }
  }
  return file.source.text;
}
