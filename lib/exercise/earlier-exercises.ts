// Each chapter's node reuses rules from earlier chapters. A student's own solutions to the earlier
// exercises can take the place of our reference solutions there. This file chooses which of them to
// use, and links their source texts, so that a rule can be traced to the file in which it is
// written. A "module path" is a path from the project's root without an extension (see imports.ts).

import { chapterRulesFile } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { RuleInfo } from '../rules/rule.ts';
import { listGaps, listRulesWithHints, findTodoLines } from './gaps.ts';
import type { EarlierExerciseSource, NamedSourceFile } from './imports.ts';
import { findEarlierExerciseFile, resolveImportPath } from './imports.ts';
import type { Excerpt, SourceModule, RuleSource } from './rule-source.ts';
import { hasTodo, findRuleInModule, usesRules } from './rule-source.ts';
import { findUnfinished } from './unfinished.ts';

/** Lists a rule, the rule that it refines or replaces, and so on back to the first version. */
const listVersions = (rule: RuleInfo | undefined): RuleInfo[] =>
  rule ? [rule, ...listVersions(rule.refines ?? rule.earlier)] : [];

/** Lists the earlier chapters that introduce some version of a rule of this chapter. */
export function listPrerequisiteChapters(chapter: Chapter, all: readonly Chapter[]): Chapter[] {
  const rules = chapter.node.rules.flatMap(listVersions);
  return all.filter(
    (each) =>
      each.name < chapter.name && listRulesWithHints(each).some(({ rule }) => rules.includes(rule)),
  );
}

/** Whether every rule that the student has to write still has a todo. */
export function isBlankExercise(chapter: Chapter, written: string): boolean {
  const todos = findTodoLines(written);
  return listGaps(chapter, written).every(({ rule }) => todos.has(rule.name));
}

/**
 * Selects the exercises with which the node still loads. An exercise that isn't made of rules, such
 * as a handwritten `step` function, has nothing to build on.
 */
export async function selectCompatibleExercises<Exercise extends EarlierExerciseSource>(
  candidates: readonly Exercise[],
  loadsWith: (exercises: readonly Exercise[]) => Promise<boolean>,
): Promise<Exercise[]> {
  const withRules = candidates.filter((exercise) => {
    const files = [exercise, ...(exercise.files?.values() ?? [])];
    return files.some(({ text }) => usesRules(text));
  });
  if (withRules.length === 0 || (await loadsWith(withRules))) return withRules;

  // If the node doesn't load on our solutions either, no earlier exercise is to blame.
  if (!(await loadsWith([]))) return withRules;

  // Some exercise breaks the node. Add them one by one, and skip each with which it fails to load.
  const selected: Exercise[] = [];
  for (const exercise of withRules) {
    if (await loadsWith([...selected, exercise])) selected.push(exercise);
  }
  return selected;
}

/** Supplies the files that aren't earlier exercises. */
type FindFile = (modulePath: string) => NamedSourceFile | undefined;

/** Returns the module path that an import refers to, if any. */
type ResolveImport = (path: string, importer: string) => string | undefined;

/** Blanks out the unfinished rules and helpers. All other lines keep their numbers. */
function eraseUnfinished(exercise: EarlierExerciseSource): EarlierExerciseSource {
  let { text } = exercise;
  for (const { statement } of findUnfinished(text).parts) {
    const blank = statement.text.replace(/\S/g, ' ');
    text = text.slice(0, statement.start) + blank + text.slice(statement.end);
  }
  return { ...exercise, text };
}

/** Returns a function that finds the module at a path. Imports resolve as they do at run time. */
function createModuleFinder(
  exercises: readonly EarlierExerciseSource[],
  findFile: FindFile,
  resolve: ResolveImport,
) {
  const cache = new Map<string, SourceModule>();
  const erased = exercises.map(eraseUnfinished);

  return function findModule(modulePath: string): SourceModule | undefined {
    if (cache.has(modulePath)) return cache.get(modulePath);
    const file = findEarlierExerciseFile(modulePath, erased) ?? findFile(modulePath);
    if (!file) return undefined;

    const findImportedModule = (path: string) => {
      const resolved = resolve(path, modulePath);
      return resolved === undefined ? undefined : findModule(resolved);
    };
    // The names that are erased from an exercise are looked up in `fallbackModule`, which is our
    // solution of the same chapter.
    const exercise = exercises.find((_, position) => erased[position] === file);
    const isUnfinished = exercise !== undefined && exercise.text !== file.text;
    const module = {
      file: file.name,
      text: file.text,
      findImportedModule,
      // The path of a reference solution looks like `chapters/03-voting/voting`.
      referenceChapter: file.isPackageFile ? modulePath.split('/')[1] : undefined,
      fallbackModule: isUnfinished
        ? findImportedModule(`../../${chapterRulesFile(exercise.chapter)}`)
        : undefined,
    };
    cache.set(modulePath, module);
    return module;
  };
}

/** An exercise, with the student's earlier ones that it builds on. */
export interface StudentSource extends SourceModule {
  /** The student's earlier exercises, the latest chapter first. */
  readonly earlier: readonly (SourceModule & { readonly chapter: string })[];
}

/** Links an exercise with the earlier `exercises`. Returns undefined if its file is missing. */
export function linkStudentSource(
  modulePath: string,
  exercises: readonly EarlierExerciseSource[],
  findFile: FindFile,
  resolve: ResolveImport = (path, importer) => resolveImportPath(path, importer, exercises),
): StudentSource | undefined {
  const findModule = createModuleFinder(exercises, findFile, resolve);
  const module = findModule(modulePath);

  const earlier: (SourceModule & { chapter: string })[] = [];
  for (const { chapter } of exercises.toReversed()) {
    const exercise = findModule(`chapters/${chapter}/exercise`);
    if (exercise) earlier.push({ ...exercise, chapter });
  }
  return module && { ...module, earlier };
}

/**
 * Finds a rule's source in an exercise, or else in the earlier exercises, because an exercise may
 * list only the rules that it changes.
 */
export function findRuleSource(
  name: string,
  source: SourceModule & Partial<StudentSource>,
): RuleSource | undefined {
  const modules = [source, ...(source.earlier ?? [])];
  const module = modules.find((each) => findRuleInModule(name, each));
  return module && findRuleInModule(name, module);
}

/** Finds a rule, with only the conditions and actions that the student wrote, in any chapter. */
export function findStudentRule(name: string, source: StudentSource): RuleSource | undefined {
  const modules = [source, ...source.earlier];
  const rule = findRuleSource(name, source);
  if (!rule) return undefined;

  const isByStudent = (part: Excerpt) =>
    modules.some(({ file }) => file === part.file) && !hasTodo(part);
  return {
    ...rule,
    conditions: new Map([...rule.conditions].filter(([, part]) => isByStudent(part))),
    actions: rule.actions.filter(isByStudent),
    otherwise: rule.otherwise && isByStudent(rule.otherwise) ? rule.otherwise : undefined,
  };
}
