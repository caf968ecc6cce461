// Chooses which of a student's earlier exercises a chapter builds on, and finds the source of each rule in them.

import { chapterRulesFile } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import type { RuleInfo } from '../rules/rule.ts';
import { listGaps, listRulesWithHints, countTodos, findTodoLines } from './gaps.ts';
import type { EarlierExerciseSource, NamedSourceFile } from './imports.ts';
import { findEarlierExerciseFile, resolveImportPath } from './imports.ts';
import type { Excerpt, SourceModule, RuleSource } from './rule-source.ts';
import {
  createIsolatedModule,
  listTopLevelDeclarations,
  hasTodo,
  findRuleInModule,
  usesRules,
} from './rule-source.ts';

const versionsOf = (rule: RuleInfo | undefined): RuleInfo[] =>
  rule ? [rule, ...versionsOf(rule.refines ?? rule.earlier)] : [];

/** The earlier chapters from which a chapter has a rule. */
export function listPrerequisiteChapters(chapter: Chapter, all: readonly Chapter[]): Chapter[] {
  const rules = chapter.node.rules.flatMap(versionsOf);
  return all.filter(
    (each) =>
      each.name < chapter.name && listRulesWithHints(each).some(({ rule }) => rules.includes(rule)),
  );
}

/** Whether every rule of an exercise still has a todo. */
export function isBlankExercise(chapter: Chapter, written: string): boolean {
  const todos = findTodoLines(written);
  return listGaps(chapter, written).every(({ rule }) => todos.has(rule.name));
}

/** The exercises with which the node still loads. A node that isn't made of rules has nothing to build on. */
export async function selectCompatibleExercises<Exercise extends EarlierExerciseSource>(
  candidates: readonly Exercise[],
  loads: (carried: readonly Exercise[]) => Promise<boolean>,
): Promise<Exercise[]> {
  const withRules = candidates.filter(({ text, files = new Map<string, NamedSourceFile>() }) =>
    [{ text }, ...files.values()].some((each) => usesRules(each.text)),
  );
  if (withRules.length === 0 || (await loads(withRules))) return withRules;
  // If it doesn't load on our chapters either, no earlier exercise is to blame.
  if (!(await loads([]))) return withRules;
  const carried: Exercise[] = [];
  for (const each of withRules) if (await loads([...carried, each])) carried.push(each);
  return carried;
}

type FileAt = (place: string) => NamedSourceFile | undefined;

/** Returns the place that an import means, if any. */
type Resolve = (path: string, importer: string) => string | undefined;

/** The text of an exercise in which each line keeps its number, without the declarations that have a todo. */
function eraseUnfinished({ name, written }: EarlierExerciseSource): string {
  const lines = written.split('\n');
  const all = listTopLevelDeclarations(createIsolatedModule({ file: name, text: written }));
  for (const each of all.filter(hasTodo)) {
    lines.fill('', each.line - 1, each.line - 1 + each.lines.length);
  }
  return lines.join('\n');
}

/** The module at a path, with imports resolved as at run time. `fileAt` supplies the files that aren't earlier exercises. */
function moduleAt(
  place: string,
  carried: readonly EarlierExerciseSource[],
  fileAt: FileAt,
  resolve: Resolve,
  known: Map<string, SourceModule>,
): SourceModule | undefined {
  if (known.has(place)) return known.get(place);
  const file = findEarlierExerciseFile(place, carried) ?? fileAt(place);
  if (!file) return undefined;
  const exercise = carried.find((each) => each === file);
  const imported = (path: string) => {
    const meant = resolve(path, place);
    return meant === undefined ? undefined : moduleAt(meant, carried, fileAt, resolve, known);
  };
  const isUnfinished = exercise && countTodos(exercise.written) > 0;
  known.set(place, {
    file: file.name,
    text: exercise ? eraseUnfinished(exercise) : file.text,
    findImportedModule: imported,
    referenceChapter: file.isPackageFile ? place.split('/')[1] : undefined,
    fallbackModule: isUnfinished
      ? imported(`../../${chapterRulesFile(exercise.chapter)}`)
      : undefined,
  });
  return known.get(place);
}

/** An exercise, with the student's earlier ones that it builds on. */
export interface StudentSource extends SourceModule {
  /** The student's earlier exercises, the latest chapter first. */
  readonly earlier: readonly (SourceModule & { readonly chapter: string })[];
}

/** Links the exercise at `place` with the earlier ones that it builds on. Undefined if there is no such file. */
export function linkStudentSource(
  place: string,
  carried: readonly EarlierExerciseSource[],
  fileAt: FileAt,
  resolve: Resolve = (path, importer) => resolveImportPath(path, importer, carried),
): StudentSource | undefined {
  const known = new Map<string, SourceModule>();
  const module = moduleAt(place, carried, fileAt, resolve, known);
  const earlier = carried.toReversed().flatMap(({ chapter }) => {
    const exercise = moduleAt(`chapters/${chapter}/exercise`, carried, fileAt, resolve, known);
    return exercise ? { ...exercise, chapter } : [];
  });
  return module && { ...module, earlier };
}

/** Finds a rule's source in an exercise, or else in the earlier ones, because an exercise may list only the rules that it changes. */
export function findRuleSource(
  name: string,
  source: SourceModule & Partial<StudentSource>,
): RuleSource | undefined {
  const listing = [source, ...(source.earlier ?? [])].find((each) => findRuleInModule(name, each));
  return listing && findRuleInModule(name, listing);
}

/** A rule with only those of its conditions and actions that the student has written, in whichever chapter. */
export function findStudentRule(name: string, source: StudentSource): RuleSource | undefined {
  const modules = [source, ...source.earlier];
  const rule = findRuleSource(name, source);
  const isOwn = (part: Excerpt) => modules.some(({ file }) => file === part.file) && !hasTodo(part);
  return (
    rule && {
      ...rule,
      conditions: new Map([...rule.conditions].filter(([, part]) => isOwn(part))),
      actions: rule.actions.filter(isOwn),
      otherwise: rule.otherwise && isOwn(rule.otherwise) ? rule.otherwise : undefined,
    }
  );
}
