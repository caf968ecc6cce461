// Generates a chapter's exercise from its reference solution, by replacing code with `todo` calls.
// Read this file first, and then:
// - exercise-comments.ts, inherited.ts, and exercise-api.ts, for the comments in an exercise;
// - finished-rules.ts and bug-hunts.ts, for the files finished.ts and bug.ts next to it.
//
// A node is a list of rules, each with conditions (`when`) and actions (`then`, `also`,
// `otherwise`). A "gap" is a rule that the student writes, and a "finished" rule is imported from
// finished.ts. A gap with a "task" comes written, except for the parts that the task names. A
// "variant" is a rule or node that the solution exports, but that the chapter's node does not use.
// An "attack" is a scripted test of one rule.

import ts from 'typescript';
import { gradedChapters as chapters } from '../../../chapters/chapters.ts';
import { exercisePlans } from '../../../chapters/teaching/exercises/exercise-plans.ts';
import { solutions } from '../../../chapters/teaching/exercises/solutions.ts';
import { replaceWithTodos } from '../../../lib/exercise/blanks.ts';
import { findActionBody } from '../../../lib/exercise/earlier-action.ts';
import { listGaps, listRulesWithHints, countTodos } from '../../../lib/exercise/gaps.ts';
import type { ApiEntry } from '../../../lib/exercise/api-reference.ts';
import type { SourceText } from '../../../lib/exercise/merge-sources.ts';
import { reorderDeclarations, mergeSources } from '../../../lib/exercise/merge-sources.ts';
import {
  listHelperStatements,
  isExported,
  listDeclaredNames,
  collectUsedNames,
  parseTypeScript,
} from '../../../lib/exercise/typescript-ast.ts';
import { flattenTree, stringValueOf, parseSyntaxTree } from '../../../lib/exercise/lezer-tree.ts';
import type { RuleInfo } from '../../../lib/rules/rule.ts';
import { exerciseFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { ExerciseTask } from '../../../lib/chapter/task.ts';
import {
  formatExerciseHeader,
  formatReadyMadeComment,
  formatRuleComment,
  formatApiReferenceComment,
} from './exercise-comments.ts';
import { collectInheritedCode } from './inherited.ts';
import { readChapterRuleFiles } from './rule-files.ts';

/** The source code of one rule in a chapter's solution. */
export interface DeclaredRule {
  readonly rule: RuleInfo;
  readonly declaration: ts.Statement;
  /** The chapter's functions and constants that the rule uses. */
  readonly helpers: readonly ts.Statement[];
  /** The helpers that the exercise omits, because only the code that becomes a todo needs them. */
  readonly hiddenHelpers: readonly ts.Statement[];
}

/**
 * Returns the unformatted text of a chapter's exercise. Without `apiEntries`, the code is the same,
 * but the comments list neither the API nor the code that rules inherit.
 */
export function generateExerciseSource(chapter: Chapter, apiEntries?: readonly ApiEntry[]): string {
  const inherited = apiEntries && collectInheritedCode(chapter);
  const { rules, leftOut: variants } = classifySolutionExports(chapter);
  const finishedNames = [...rules]
    .filter(([, rule]) => chapter.finished?.includes(rule))
    .map(([name]) => name);
  const solution = {
    file: exerciseFile(chapter),
    text: buildSolutionImportingFinished(chapter, finishedNames, variants),
  };
  const declaredRules = listDeclaredRules(chapter, parseTypeScript(solution).statements);

  // A chapter with attacks lists its rules in the order in which a student writes them.
  const ordered = chapter.attacks?.length ? sortDeclarations(solution, declaredRules) : solution;
  const withTodos = replaceWithTodos(ordered, rules, {
    comment: (rule, code) => formatRuleComment(chapter, rule, code, inherited?.[rule.name]),
    // A rule may refine a rule of an earlier chapter. Its `then` or `otherwise` replaces the
    // earlier statements, but its `also` runs after them, and so replaces none.
    earlierStatements: ({ refines }, action) =>
      action === 'also' ? [] : listActionStatements(refines, action),
    tasks: chapter.tasks ?? {},
    readyMadeComment: (rule, line) => formatReadyMadeComment(chapter, rule, line),
  });
  const code = removeHiddenDeclarations(withTodos, declaredRules, variants);

  const solutionFiles = readChapterRuleFiles(chapter);
  return [
    `${formatExerciseHeader(chapter, solutionFiles)}\n`,
    "import { todo } from '../../lib/exercise/todo.ts';",
    narrowState(chapter, code),
    // A later exercise may build on this one, and then needs its finished rules, too.
    ...(finishedNames.length > 0 ? ["export * from './finished.ts';\n"] : []),
    ...formatApiReferenceComment(solutionFiles, apiEntries ?? []),
    '',
  ].join('\n');
}

/** Puts the rules in the given order, and each helper above the first rule that uses it. */
function sortDeclarations(source: SourceText, declaredRules: readonly DeclaredRule[]): SourceText {
  const order = declaredRules
    .flatMap(({ declaration, helpers }) => [...helpers, declaration])
    .flatMap(listDeclaredNames);
  return { ...source, text: reorderDeclarations(source, order) };
}

/** Removes the variants, and each helper that is hidden in all rules that use it. */
function removeHiddenDeclarations(
  exercise: SourceText,
  declaredRules: readonly DeclaredRule[],
  variants: ReadonlySet<string>,
): string {
  const shownHelpers = declaredRules.flatMap(({ helpers, hiddenHelpers }) =>
    helpers.filter((helper) => !hiddenHelpers.includes(helper)),
  );
  const hiddenNames = declaredRules
    .flatMap(({ hiddenHelpers }) => hiddenHelpers)
    .filter((helper) => !shownHelpers.includes(helper))
    .flatMap(listDeclaredNames);

  // Whatever else the solution uses stays for the student, even if the exercise doesn't use it yet.
  const usedNames = declaredRules
    .flatMap(({ declaration, helpers }) => [declaration, ...helpers])
    .flatMap((statement) => [...collectUsedNames(statement)]);
  const keptNames = new Set(usedNames.filter((name) => !hiddenNames.includes(name)));
  return mergeSources([exercise], new Set([...variants, ...hiddenNames]), keptNames).text;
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

/** Returns the solution as one text, which imports its finished rules and doesn't declare them. */
function buildSolutionImportingFinished(
  chapter: Chapter,
  finishedNames: readonly string[],
  variants: ReadonlySet<string>,
): string {
  const { file, text } = buildReferenceRuleSource(chapter);
  if (finishedNames.length === 0) return text;

  const statements = [...parseTypeScript({ file, text }).statements];
  const isFinished = (statement: ts.Statement) =>
    finishedNames.includes(firstDeclaredName(statement));
  const helpersOfFinished = statements
    .filter(isFinished)
    .flatMap((statement) => listHelperStatements(statement, statements))
    .flatMap(listDeclaredNames);

  // This turns `grantVote` into `finished.grantVote`, but leaves `other.grantVote` alone.
  const references = new RegExp(`(?<![\\w.])(${finishedNames.join('|')})\\b`, 'g');
  const remainingCode = statements
    .filter((statement) => !isFinished(statement))
    .map((statement) => statement.getFullText().replace(references, 'finished.$1'))
    .join('');

  const source = { file, text: `import * as finished from './finished.ts';\n${remainingCode}` };
  return mergeSources([source], new Set([...variants, ...helpersOfFinished])).text;
}

/**
 * Lists the rules that these statements of a chapter's solution declare: the gaps in the order in
 * which a student writes them, and then the finished rules.
 */
export function listDeclaredRules(
  chapter: Chapter,
  statements: readonly ts.Statement[],
): DeclaredRule[] {
  const { rules } = classifySolutionExports(chapter);
  const possibleHelpers = statements.filter(
    (statement) => !isAboutTypes(statement) && !rules.has(firstDeclaredName(statement)),
  );
  // The gaps and the finished rules all have hints. The Set keeps the gaps first.
  const orderedRules = new Set(
    [...listGaps(chapter), ...listRulesWithHints(chapter)].map(({ rule }) => rule),
  );

  const declaredRules: DeclaredRule[] = [];
  for (const rule of orderedRules) {
    const declaration = statements.find((each) => rules.get(firstDeclaredName(each)) === rule);
    if (!declaration) continue;

    const helpers = listHelperStatements(declaration, possibleHelpers);
    const task = chapter.tasks?.[rule.name];
    const hiddenHelpers = helpers.filter((helper) => isHelperHidden(helper, declaration, task));
    declaredRules.push({ rule, declaration, helpers, hiddenHelpers });
  }
  return declaredRules;
}

/** True for a type, and for the call of `rulesFor<…>()`, which gives the rules their types. */
const isAboutTypes = (statement: ts.Statement) =>
  ts.isInterfaceDeclaration(statement) ||
  ts.isTypeAliasDeclaration(statement) ||
  statement.getText().includes('rulesFor<');

function isHelperHidden(
  helper: ts.Statement,
  ruleDeclaration: ts.Statement,
  task: ExerciseTask | undefined,
): boolean {
  // Without a task, the student writes the whole rule, including its private functions.
  if (!task) return isFunction(helper) && !isExported(helper);

  // A task shows the helpers that it asks for (`writes`) or hands over (`given`). It hides all
  // other functions.
  const names = listDeclaredNames(helper);
  const namesInTask = [...(task.writes ?? []), ...(task.given ?? [])];
  if (names.some((name) => namesInTask.includes(name))) return false;
  if (isFunction(helper)) return true;

  // If a task names conditions, the exercise spells them out in the rule. It then omits the
  // constant that the solution refers to with `when: someConstant`.
  if (!task.when) return false;
  const whenCode = findWhenCode(ruleDeclaration);
  return names.some((name) => name === whenCode);
}

/** Finds the code after a rule's `when:`. */
const findWhenCode = (node: ts.Node): string | undefined =>
  ts.isPropertyAssignment(node) && node.name.getText() === 'when'
    ? node.initializer.getText()
    : ts.forEachChild(node, findWhenCode);

const isFunction = (statement: ts.Statement) =>
  ts.isFunctionDeclaration(statement) ||
  (ts.isVariableStatement(statement) &&
    statement.declarationList.declarations.some(
      ({ initializer }) => initializer && ts.isArrowFunction(initializer),
    ));

const firstDeclaredName = (statement: ts.Statement) => listDeclaredNames(statement)[0] ?? '';

/** True if someone has worked on the exercise in `text`, or may have. */
export function isExerciseBegun(chapter: Chapter, text: string): boolean {
  const strings = flattenTree(parseSyntaxTree(text)).map(stringValueOf);
  if (countTodos(text) < countTodos(generateExerciseSource(chapter))) return true;

  // An exercise from an earlier release may have begun with more todos, so their number proves
  // nothing. Each of the following is a sign of such an exercise.
  if (lacksReadyMadeComment(chapter, text)) return true;
  if (listGaps(chapter, text).length > listGaps(chapter).length) return true;
  return Object.values(chapter.tasks ?? {}).some(({ purpose }) => !strings.includes(purpose));
}

/** The current exercise supplies some lines of its gaps ready-made, each with a known comment. */
function lacksReadyMadeComment({ name }: Chapter, text: string): boolean {
  const commentsByRule = exercisePlans[name]?.readyMade ?? {};
  const comments = Object.values(commentsByRule).flatMap((byLine) => Object.values(byLine));
  return comments.some((comment) => !text.includes(comment));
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

/**
 * Lists the statements that a rule runs as its `then` or its `otherwise`, including those that it
 * inherits from the rules that it refines.
 */
function listActionStatements(rule: RuleInfo | undefined, action: string): readonly ts.Statement[] {
  const declaration = rule && findRuleDeclaration(rule);
  if (!declaration) return [];

  const body = findActionBody(declaration, action) ?? listActionStatements(rule.refines, action);
  const alsoBody = action === 'then' ? findActionBody(declaration, 'also') : undefined;
  return [...body, ...(alsoBody ?? [])];
}

/** Finds a rule's declaration in the first chapter whose node has the rule. */
function findRuleDeclaration(rule: RuleInfo): ts.Statement | undefined {
  const chapter = chapters.find(({ node }) => node.rules.includes(rule));
  if (!chapter) return undefined;

  const { rules } = classifySolutionExports(chapter);
  return readChapterRuleFiles(chapter)
    .flatMap((file) => [...parseTypeScript(file).statements])
    .find((statement) => rules.get(firstDeclaredName(statement)) === rule);
}

/** Returns a chapter's solution as one text, even if it has several files. */
export const readMergedSolution = (chapter: Chapter): string =>
  mergeSources(readChapterRuleFiles(chapter)).text;

/** Returns the code that fills the gaps of an exercise: the solution without its variants. */
export function buildReferenceRuleSource(chapter: Chapter): SourceText {
  const { leftOut } = classifySolutionExports(chapter);
  return {
    file: exerciseFile(chapter),
    text: mergeSources(readChapterRuleFiles(chapter), leftOut).text,
  };
}
