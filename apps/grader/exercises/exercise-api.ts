// What a student can use in a chapter's exercise. This starts the compiler, so grading does without it.

import { join } from 'node:path';
import ts from 'typescript';
import { isActionName } from '../../../lib/exercise/blanks.ts';
import { listGaps } from '../../../lib/exercise/gaps.ts';
import type { ApiEntry } from '../../../lib/exercise/api-reference.ts';
import { mergeApiEntries, buildApiReference } from '../../../lib/exercise/api-reference.ts';
import { listDeclaredNames } from '../../../lib/exercise/typescript-ast.ts';
import { packageRoot } from '../../../lib/root.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { listDeclaredRules, readChapterRuleFiles } from './exercises.ts';

let program: ts.Program | undefined;

/** One list for the whole file, because a list for each rule would say what the rule has to check. */
export function listExerciseApiEntries(chapter: Chapter): ApiEntry[] {
  program ??= ts.createProgram(
    chapters.map(({ name }) => join(packageRoot, chapterRulesFile(name))),
    {
      strict: true,
      target: ts.ScriptTarget.ES2023,
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.es2023.d.ts'],
      types: [],
    },
  );
  const checker = program.getTypeChecker();
  const statements = readChapterRuleFiles(chapter).flatMap(({ file }) => [
    ...(program?.getSourceFile(join(packageRoot, file))?.statements ?? []),
  ]);
  const asked = listGaps(chapter).map(({ rule }) => rule);
  const parts = listDeclaredRules(chapter, statements).filter(({ rule }) => asked.includes(rule));
  const needs = parts.flatMap(({ rule, declaration, helpers, hidden }) => {
    const task = chapter.tasks?.[rule.name];
    const isGiven = (name: string) => !hidden.flatMap(listDeclaredNames).includes(name);
    const isWritten = (name: string) => !task || (task.writes?.includes(name) ?? false);
    const isFinished = (part: ts.Node) =>
      ts.isMethodDeclaration(part) &&
      isActionName(part.name.getText()) &&
      !isWritten(part.name.getText());
    const own = helpers.filter(
      (each) => hidden.includes(each) || listDeclaredNames(each).some(isWritten),
    );
    return buildApiReference(checker, [...own, declaration], isGiven, isFinished);
  });
  return mergeApiEntries(needs);
}
