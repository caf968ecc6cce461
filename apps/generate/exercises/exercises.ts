// Generates the exercise of one of the book's chapters. blank.ts writes its code, from the text
// that this file prepares: the solution's files as one, with the "finished" rules, which students
// don't write, taken from finished.ts. finished-rules.ts and bug-hunts.ts write the files next to
// the exercise.
//
// A "variant" is a rule or node that the solution exports, but that its node does not use.

import ts from 'typescript';
import { solutions } from '../../../chapters/teaching/exercises/solutions.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { ApiEntry } from '../../../lib/exercise/api-reference.ts';
import { listGaps } from '../../../lib/exercise/gaps.ts';
import type { SourceText } from '../../../lib/exercise/merge-sources.ts';
import { mergeSources } from '../../../lib/exercise/merge-sources.ts';
import type { InheritedRuleCode } from '../../../lib/exercise/rule-source.ts';
import { isExported, listDeclaredNames } from '../../../lib/exercise/typescript-ast.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { buildBlank, omitUnreached, printReachedImports } from './blank.ts';
import { listUsedApiEntries } from './exercise-api.ts';
import { formatApiEntry, formatExerciseHeader } from './exercise-comments.ts';
import { describeInherited } from './inherited.ts';
import {
  findConstant,
  keyOf,
  listConstants,
  listDescendants,
  parseFile,
  printCode,
} from './parsed-file.ts';
import { findReachedCode, isReference, listWholeStatement } from './reached-code.ts';
import { readChapterRuleFiles } from './rule-files.ts';

/** Returns the unformatted text of a chapter's exercise. */
export function generateExerciseSource(chapter: Chapter): string {
  const { code, apiEntries } = buildExercise(chapter);

  // The exercise itself has the declarations from the solution's files, with their comments.
  const imported = apiEntries.filter(({ file }) => !file.endsWith(exerciseFile(chapter)));
  return [
    `${formatExerciseHeader(chapter, readChapterRuleFiles(chapter))}\n`,
    code,
    '// Besides what this file declares, you can use these (docs/api.md has more):',
    ...imported.map(formatApiEntry),
    '',
  ].join('\n');
}

/** Lists the fields and functions that a student needs for a chapter's exercise. */
export const listExerciseApiEntries = (chapter: Chapter): ApiEntry[] =>
  buildExercise(chapter).apiEntries;

function buildExercise(chapter: Chapter) {
  const { file, constants } = parseSolution(chapter, importFinishedRules(chapter));
  const node = constants.find(({ value }) => value === chapter.node);
  if (!node) throw new Error(`the solution of ${chapter.name} does not export its node`);

  const { imports, declarations, answers, kept } = buildBlank(chapter, { file, constants, node });

  // The rules come in the order in which a student writes them, each below what it needs.
  const ordered = listGaps(chapter).flatMap(({ rule }) => {
    const roots = constants.filter(({ value }) => value === rule).map(({ statement }) => statement);
    const reached = findReachedCode(file, roots);
    return [...declarations].filter(([statement]) => reached.has(statement));
  });
  const body = [...new Map([...ordered, ...declarations]).values()].join('\n\n');
  const code = [
    "import { todo } from '../../lib/exercise/todo.ts';",
    `${imports}\n`,
    `${narrowState(chapter, body)}\n`,
    // A later exercise may build on this one, and then needs its finished rules, too.
    ...(chapter.finished?.length ? ["export * from './finished.ts';\n"] : []),
  ].join('\n');

  // The supplied conditions count, too, or the list would be a recipe for the missing ones.
  const conditions = [...kept].filter(
    (part) => ts.isPropertyAssignment(part) && ts.isStringLiteral(part.name),
  );
  const apiEntries = listUsedApiEntries(exerciseFile(chapter), code, [...answers, ...conditions]);
  return { code, apiEntries };
}

function parseSolution(chapter: Chapter, text = readMergedSolution(chapter)) {
  const file = parseFile(exerciseFile(chapter), text);
  return { file, constants: listConstants(file, solutions[chapter.name]) };
}

/** Returns the solution with `finished.grantVote` for each use of a finished rule `grantVote`. */
function importFinishedRules(chapter: Chapter): string {
  const { file, constants } = parseSolution(chapter);
  const finished = constants.filter(({ value }) =>
    chapter.finished?.some((rule) => rule === value),
  );
  const edit = (node: ts.Node) =>
    isReference(node) && findConstant(file, finished, node) ? `finished.${node.text}` : undefined;

  const statements = file.source.statements.map((each) =>
    printCode(each, { hasComments: true, edit }),
  );
  return ["import * as finished from './finished.ts';", ...statements].join('\n\n');
}

/**
 * Narrows the type of the state to this chapter's fields. NodeState has optional fields for later
 * chapters, which an editor would offer after `me.`. The solution keeps the full type, for the
 * programs that use those fields.
 */
function narrowState({ node }: Chapter, text: string): string {
  const fields = Object.keys(node.init('A', [])).map((field) => `'${field}'`);
  return text.replace('state: NodeState;', `state: Pick<NodeState, ${fields.join(' | ')}>;`);
}

/** Maps the name of each rule that a chapter writes to the code that it inherits, if any. */
export function collectInheritedCode(
  chapter: Chapter,
): Readonly<Record<string, InheritedRuleCode | undefined>> {
  const { rules } = classifySolutionExports(chapter);
  const codeByRule: Record<string, InheritedRuleCode | undefined> = {};
  for (const { name, initializer } of parseSolution(chapter).constants) {
    const rule = rules.get(name);
    const object = listDescendants(initializer).find(ts.isObjectLiteralExpression);
    if (!rule || !object) continue;

    const fields = object.properties.flatMap((field) => keyOf(field) ?? []);
    codeByRule[rule.name] = describeInherited(chapter, rule, fields);
  }
  return codeByRule;
}

/**
 * Sorts the exports of a chapter's solution. `rules` has the rules of the chapter's node by their
 * exported names, and `leftOut` has the names of the variants, which the exercise omits.
 */
export function classifySolutionExports({ name, node }: Chapter) {
  const rules = new Map<string, RuleInfo>();
  const leftOut = new Set<string>();
  for (const [exported, value] of Object.entries(solutions[name] ?? {})) {
    const rule = node.rules.find((each) => each === value);
    if (rule) rules.set(exported, rule);
    else if (value !== node && isRuleOrNode(value)) leftOut.add(exported);
  }
  return { rules, leftOut };
}

const isRuleOrNode = (value: unknown) =>
  typeof value === 'object' && value !== null && ('conditions' in value || 'step' in value);

/** Returns a chapter's solution as one text, even if it has several files. */
export const readMergedSolution = (chapter: Chapter): string =>
  mergeSources(readChapterRuleFiles(chapter));

/** Returns the exports of a chapter's solution that `isWanted` accepts, and what they need. */
export function extractFromSolution(chapter: Chapter, isWanted: (name: string) => boolean): string {
  const { file } = parseSolution(chapter);
  const { statements } = file.source;
  const roots = statements
    .filter((each) => isExported(each) && listDeclaredNames(each).some(isWanted))
    .flatMap((each) => listWholeStatement(file, each));
  const reached = findReachedCode(file, roots);

  const edit = (node: ts.Node) => omitUnreached(file, node, reached);
  const declarations = statements
    .filter((each) => reached.has(each))
    .map((each) => printCode(each, { hasComments: true, edit }));
  return `${[printReachedImports(file, reached), ...declarations].join('\n\n')}\n`;
}

/** Returns a chapter's solution without its variants, as one file at the exercise's path. */
export function buildReferenceRuleSource(chapter: Chapter): SourceText {
  const { leftOut } = classifySolutionExports(chapter);
  return {
    file: exerciseFile(chapter),
    text: extractFromSolution(chapter, (name) => !leftOut.has(name)),
  };
}
