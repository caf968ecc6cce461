// A chapter's node can build on the student's solutions to earlier exercises. Where those are
// missing, unfinished, or incompatible, code from our reference solution "stands in" for them. This
// file works out how much of the node is the student's, and says where and why ours stands in.

import { parseChapterNumber, stateFile } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { list } from '../trace/format-values.ts';
import type { StudentSource } from './earlier-exercises.ts';
import { findStudentRule } from './earlier-exercises.ts';
import type { EarlierExerciseSource } from './imports.ts';
import { parseModuleOutline } from './module-outline.ts';
import type { ResolvedDefinition, SourceModule } from './rule-source.ts';
import {
  createIsolatedModule,
  resolveDefinition,
  findPartialRule,
  conditionsAndActionsOf,
  resolveRule,
} from './rule-source.ts';
import type { SyntaxTreeNode } from './lezer-tree.ts';
import { listVariableReferences, parseSyntaxTree } from './lezer-tree.ts';
import { listUnwrittenRules } from './unfinished.ts';

export interface Authorship {
  /** How many rules have a condition or an action from the student's files. */
  readonly studentRuleCount: number;
  readonly totalRuleCount: number;
  readonly standIns: readonly StandIn[];
}

/** A declaration of our solution that a later chapter uses in place of the student's. */
interface Borrowed {
  /** The name under which the declaration is exported: `countVote`. */
  readonly exported: string;
  /** For a rule, `count-vote`. For anything else, the same as `exported`. */
  readonly name: string;
}

/**
 * Why our code stands in for all or part of an earlier chapter.
 *
 * - `unwritten`: the student has no exercise for the chapter.
 * - `unfit`: the node can't be built on the student's exercise.
 * - `unfinished`: the named rules and helpers have a todo, or use code that has one.
 * - `unexported`: later chapters need declarations that the student's exercise doesn't export.
 */
type StandIn = { readonly chapter: string } & (
  | { readonly why: 'unwritten' | 'unfit' }
  | { readonly why: 'unfinished'; readonly names: readonly string[] }
  | { readonly why: 'unexported'; readonly borrowed: readonly Borrowed[] }
);

type EarlierChapter = Pick<Chapter, 'name' | 'finished'>;

interface ExerciseSelection {
  /** The earlier chapters that this chapter builds on. */
  readonly below: readonly EarlierChapter[];
  /** The student's exercises for those chapters. */
  readonly candidates: readonly EarlierExerciseSource[];
  /** The candidates that the node is actually built on. */
  readonly carried: readonly EarlierExerciseSource[];
}

export function measureAuthorship(
  { node }: Chapter,
  source: StudentSource,
  { below, candidates, carried }: ExerciseSelection,
): Authorship {
  const studentRules = node.rules.filter(({ name }) => {
    const rule = findStudentRule(name, source);
    return rule && conditionsAndActionsOf(rule).length > 0;
  });

  const referenceUses = carried.length > 0 ? findReferenceUses(source) : [];
  const standIns: StandIn[] = [];
  for (const earlier of below) {
    const chapter = earlier.name;
    const exercise = carried.find((each) => each.chapter === chapter);
    if (exercise) {
      const borrowed = listBorrowed(earlier, exercise, referenceUses);
      standIns.push(...listPartialStandIns(exercise, borrowed));
    } else {
      const isWritten = candidates.some((each) => each.chapter === chapter);
      standIns.push({ chapter, why: isWritten ? 'unfit' : 'unwritten' });
    }
  }
  return { studentRuleCount: studentRules.length, totalRuleCount: node.rules.length, standIns };
}

/**
 * Follows all references from an exercise, and finds the declarations of the reference solution
 * that are used from outside their chapter: by a student's code, or by another chapter.
 */
function findReferenceUses(source: SourceModule): ResolvedDefinition[] {
  const uses = new Map<SyntaxTreeNode, ResolvedDefinition>();

  // This map is a work list: the loop also visits the declarations that it adds.
  const moduleByCode = new Map([[parseSyntaxTree(source.text), source]]);
  for (const [code, usingModule] of moduleByCode) {
    for (const reference of listVariableReferences(code)) {
      const definition = resolveDefinition(reference, usingModule);
      if (!definition) continue;
      const { module: declaringModule, declared } = definition;
      moduleByCode.set(declared.statement, declaringModule);

      // `referenceChapter` is undefined for a student's file.
      const isReferenceCode = declaringModule.referenceChapter !== undefined;
      const isUsedFromOutside = declaringModule.referenceChapter !== usingModule.referenceChapter;
      if (isReferenceCode && isUsedFromOutside) uses.set(declared.target, definition);
    }
  }
  return [...uses.values()];
}

/**
 * Lists what is borrowed from one chapter. What students are given anyway doesn't count: the file
 * that defines the state, and the rules that come `finished` with the exercise, unless the student
 * has rewritten them.
 */
function listBorrowed(
  { name: chapter, finished = [] }: EarlierChapter,
  { name: file, text }: EarlierExerciseSource,
  referenceUses: readonly ResolvedDefinition[],
): Borrowed[] {
  const exercise = createIsolatedModule({ file, text });
  const isGiven = (rule: string) =>
    finished.some(({ name }) => name === rule) && !findPartialRule(rule, exercise);

  return referenceUses
    .filter(({ module }) => module.referenceChapter === chapter)
    .filter(({ module }) => module.file !== stateFile(chapter))
    .map(({ module, declared }) => ({
      exported: declared.name,
      name: resolveRule(declared.value, module)?.name ?? declared.name,
    }))
    .filter(({ name }) => !isGiven(name));
}

/** Gives the reasons why our code replaces parts of an exercise that the node is built on. */
function listPartialStandIns(
  { chapter, text }: EarlierExerciseSource,
  borrowed: readonly Borrowed[],
): StandIn[] {
  const unwrittenRules = listUnwrittenRules(text);
  const otherBorrowed = borrowed.filter(({ name }) => !unwrittenRules.includes(name));

  // Any other declaration is borrowed for one of two reasons. If the exercise has todos and does
  // export the name, the declaration has a todo, or shares a statement with one. Otherwise, the
  // export is missing.
  const isUnfinished = ({ exported }: Borrowed) =>
    unwrittenRules.length > 0 && parseModuleOutline(text).exports.has(exported);
  const unfinishedHelpers = otherBorrowed.filter(isUnfinished).map(({ name }) => name);
  const unfinished = [...unwrittenRules, ...unfinishedHelpers];
  const unexported = otherBorrowed.filter((each) => !isUnfinished(each));

  const standIns: StandIn[] = [];
  if (unfinished.length > 0) standIns.push({ chapter, why: 'unfinished', names: unfinished });
  if (unexported.length > 0) standIns.push({ chapter, why: 'unexported', borrowed: unexported });
  return standIns;
}

/** Names chapters by their numbers: `chapter 8`, or `chapters 1 and 2`. */
export function formatChapterNumbers(names: readonly string[]): string {
  const noun = names.length > 1 ? 'chapters' : 'chapter';
  const numbers = names.map((name) => String(parseChapterNumber(name)));
  return `${noun} ${list(numbers)}`;
}

/** Says how many rules have the student's code, and then each reason why our code stands in. */
export function describeAuthorship(authorship: Authorship): string[] {
  const { studentRuleCount, totalRuleCount, standIns } = authorship;
  const chaptersThatAre = (reason: StandIn['why']) =>
    standIns.filter(({ why }) => why === reason).map(({ chapter }) => chapter);
  const unwritten = chaptersThatAre('unwritten');
  const unfit = chaptersThatAre('unfit');

  const sentences = [`Your code is in ${studentRuleCount} of this node's ${totalRuleCount} rules.`];
  if (unwritten.length > 0) {
    const chapters = formatChapterNumbers(unwritten);
    sentences.push(`Our code is used for ${chapters}, which you haven't written.`);
  }
  sentences.push(...standIns.flatMap(describeStandIn));
  if (unfit.length > 0) {
    const chapters = formatChapterNumbers(unfit);
    sentences.push(
      `Our code is used for ${chapters}, because the current chapter can't build on your code there.`,
    );
  }
  return sentences;
}

/** Says which parts of a chapter our code replaces. Empty if it replaces the whole chapter. */
function describeStandIn(standIn: StandIn): string[] {
  const chapter = `chapter ${parseChapterNumber(standIn.chapter)}`;
  if (standIn.why === 'unfinished') {
    return [
      `Our code is used for what still reaches a todo in ${chapter}: ${list(standIn.names)}.`,
    ];
  }
  if (standIn.why !== 'unexported') return [];
  const names = list(standIn.borrowed.map(({ name }) => name));
  const exports = list(standIn.borrowed.map(({ exported }) => exported));
  return [`Our code is used for ${names}, because your ${chapter} doesn't export ${exports}.`];
}
