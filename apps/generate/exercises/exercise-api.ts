// Lists the fields and functions that a student needs for a chapter's exercise, by looking at what
// the reference solution uses in the rules that the student must write (the "gaps"). This starts
// the TypeScript compiler, which is slow, so it is kept apart from the code that grading loads.

import { join } from 'node:path';
import ts from 'typescript';
import { isActionName } from '../../../lib/exercise/blanks.ts';
import { listGaps } from '../../../lib/exercise/gaps.ts';
import type { ApiEntry } from '../../../lib/exercise/api-reference.ts';
import { mergeApiEntries, buildApiReference } from '../../../lib/exercise/api-reference.ts';
import { listDeclaredNames } from '../../../lib/exercise/typescript-ast.ts';
import { packageRoot } from '../../../lib/files/root.ts';
import { chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import type { DeclaredRule } from './exercises.ts';
import { listDeclaredRules } from './exercises.ts';
import { readChapterRuleFiles } from './rule-files.ts';

let cachedProgram: ts.Program | undefined;

/** Returns one list for all gaps, because a list for each would reveal what its rule must check. */
export function listExerciseApiEntries(chapter: Chapter): ApiEntry[] {
  const program = loadSolutionsProgram();
  const checker = program.getTypeChecker();
  const statements = readChapterRuleFiles(chapter).flatMap(({ file }) => {
    const sourceFile = program.getSourceFile(join(packageRoot, file));
    return sourceFile?.statements ?? [];
  });

  const gapRules = listGaps(chapter).map(({ rule }) => rule);
  const entries = listDeclaredRules(chapter, statements)
    .filter(({ rule }) => gapRules.includes(rule))
    .flatMap((declared) => listEntriesForRule(chapter, declared, checker));
  return mergeApiEntries(entries);
}

function listEntriesForRule(
  chapter: Chapter,
  { rule, declaration, helpers, hiddenHelpers }: DeclaredRule,
  checker: ts.TypeChecker,
): ApiEntry[] {
  // A gap with a "task" comes partly written: `task.writes` names the actions (such as `then`) and
  // the helpers that are left to the student. Without a task, the student writes everything.
  const task = chapter.tasks?.[rule.name];
  const isWrittenByStudent = (name: string) => !task || (task.writes?.includes(name) ?? false);
  const isSuppliedAction = (node: ts.Node) =>
    ts.isMethodDeclaration(node) &&
    isActionName(node.name.getText()) &&
    !isWrittenByStudent(node.name.getText());

  // A hidden helper is a function of the solution that the exercise omits. The student can't call
  // it, and so needs whatever the helper itself uses.
  const hiddenNames = hiddenHelpers.flatMap(listDeclaredNames);
  const isCallable = (name: string) => !hiddenNames.includes(name);
  const helpersToWrite = helpers.filter(
    (helper) =>
      hiddenHelpers.includes(helper) || listDeclaredNames(helper).some(isWrittenByStudent),
  );
  return buildApiReference(checker, [...helpersToWrite, declaration], isCallable, isSuppliedAction);
}

function loadSolutionsProgram(): ts.Program {
  cachedProgram ??= ts.createProgram(
    chapters.map(({ name }) => join(packageRoot, chapterRulesFile(name))),
    {
      strict: true,
      target: ts.ScriptTarget.ES2023,
      module: ts.ModuleKind.NodeNext,
      lib: ['lib.es2023.d.ts'],
      types: [],
    },
  );
  return cachedProgram;
}
