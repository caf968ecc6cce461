// Checks that an own chapter's chapter.ts can go into the handout. There, it imports the blank
// instead of the solution. Students can read it, so it must not have any rules, and their copy
// lacks the names of the conditions that a task hides.

import { posix } from 'node:path';
import ts from 'typescript';
import { chapterRulesFile } from '../../../../lib/chapter/files.ts';
import { definitionFileName } from '../../../../lib/chapter/own-chapter.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { mapConditionsToWrite } from '../../../../lib/chapter/task.ts';
import { resolvePackageImport } from '../../../../lib/exercise/imports.ts';
import type { ParsedFile } from '../parsed-file.ts';
import { findImportedName, keyOf, listDescendants, refusalAt } from '../parsed-file.ts';
import { parseChapterFile } from './solution.ts';

const functionsForRules = ['rulesFor', 'nodeFromRules', 'replacing', 'inserting'];

const parseDefinition = (chapter: Chapter) =>
  parseChapterFile(chapter, `chapters/${chapter.name}/${definitionFileName}`);

/** The loader accepts no imports but those of our package and of the solution. */
const listSolutionImports = ({ source }: ParsedFile) =>
  source.statements
    .filter(ts.isImportDeclaration)
    .filter(
      ({ moduleSpecifier: path }) =>
        !ts.isStringLiteral(path) || resolvePackageImport(path.text) === undefined,
    );

export const listImportsFromSolution = (chapter: Chapter): string[] =>
  listSolutionImports(parseDefinition(chapter))
    .flatMap(listDescendants)
    .filter(ts.isImportSpecifier)
    .map(({ propertyName, name }) => (propertyName ?? name).text);

/**
 * Returns the students' chapter.ts. Throws UsageError, with the place, if students can't get it.
 * `namesInBlank` are the exports whose code the blank has.
 */
export function readPublicDefinition(chapter: Chapter, namesInBlank: readonly string[]): string {
  const file = parseDefinition(chapter);
  const solution = posix.basename(chapterRulesFile(chapter.name));

  for (const statement of listSolutionImports(file)) {
    const bindings = statement.importClause?.namedBindings;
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
  return removeHiddenNames(chapter, file);
}

/** Turns `when: { 'may vote': ['a', 'b'] }` into `when: { 'may vote': [] }`. */
function removeHiddenNames({ node, tasks = {} }: Chapter, file: ParsedFile): string {
  const hiddenNames = node.rules.flatMap((rule) => {
    const task = tasks[rule.name];
    return task ? [...mapConditionsToWrite(rule, task).keys()] : [];
  });
  const todoNames = Object.values(tasks).flatMap(({ when = {} }) => Object.keys(when));

  const lists = new Set<ts.Node>();
  for (const name of listDescendants(file.source).filter(ts.isStringLiteralLike)) {
    if (!hiddenNames.includes(name.text)) continue;

    const { parent: list } = name;
    const field =
      ts.isArrayLiteralExpression(list) && ts.isPropertyAssignment(list.parent) ? list.parent : {};
    if (todoNames.includes(keyOf(field) ?? '')) {
      lists.add(list);
    } else if (!todoNames.includes(name.text)) {
      const reason = `Students can read this file, but a task hides the condition '${name.text}'. Name it only in the task's \`when\`, where the handout omits it.`;
      throw refusalAt(file, name, reason);
    }
  }

  // Going from the end keeps the positions of the earlier lists.
  let { text } = file.source;
  for (const list of [...lists].reverse()) {
    text = `${text.slice(0, list.getStart())}[]${text.slice(list.end)}`;
  }
  return text;
}
