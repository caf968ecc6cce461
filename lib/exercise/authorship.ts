// Says how much of a node that builds on earlier exercises is the student's, and where our code stands in.

import { parseChapterNumber, stateFile } from '../chapter/files.ts';
import type { Chapter } from '../chapter/scenario.ts';
import { list } from '../trace/format-values.ts';
import type { StudentSource } from './earlier-exercises.ts';
import { findStudentRule } from './earlier-exercises.ts';
import { findTodoLines } from './gaps.ts';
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

type StandIn = { readonly chapter: string } & (
  | { readonly why: 'unwritten' | 'unfit' }
  | { readonly why: 'unfinished'; readonly names: readonly string[] }
  | { readonly why: 'unexported'; readonly borrowed: readonly Borrowed[] }
);

type Earlier = Pick<Chapter, 'name' | 'finished'>;

interface CarryChoice {
  readonly below: readonly Earlier[];
  readonly candidates: readonly EarlierExerciseSource[];
  readonly carried: readonly EarlierExerciseSource[];
}

export function measureAuthorship(
  { node }: Chapter,
  source: StudentSource,
  choice: CarryChoice,
): Authorship {
  const own = node.rules.filter(({ name }) => {
    const rule = findStudentRule(name, source);
    return rule && conditionsAndActionsOf(rule).length > 0;
  });
  const ours = choice.carried.length > 0 ? oursUsedBy(source) : [];
  const standIns = choice.below.flatMap((earlier): StandIn[] => {
    const { name: chapter } = earlier;
    const isIt = (each: EarlierExerciseSource) => each.chapter === chapter;
    const exercise = choice.carried.find(isIt);
    if (!exercise) return [{ chapter, why: choice.candidates.some(isIt) ? 'unfit' : 'unwritten' }];
    return standInsFor(exercise, borrowedFrom(earlier, exercise, ours));
  });
  return { studentRuleCount: own.length, totalRuleCount: node.rules.length, standIns };
}

/** The declarations of our solutions that an exercise uses, directly or not, across the border of a chapter. */
function oursUsedBy(source: SourceModule): ResolvedDefinition[] {
  const used = new Map<SyntaxTreeNode, ResolvedDefinition>();
  const users = new Map([[parseSyntaxTree(source.text), source]]);
  for (const [code, user] of users) {
    for (const reference of listVariableReferences(code)) {
      const found = resolveDefinition(reference, user);
      if (!found) continue;
      const { module, declared } = found;
      users.set(declared.statement, module);
      if (
        module.referenceChapter !== undefined &&
        module.referenceChapter !== user.referenceChapter
      ) {
        used.set(declared.target, found);
      }
    }
  }
  return [...used.values()];
}

/** The declarations of `ours` from one chapter, except what students are given: the state, and finished rules that they haven't rewritten. */
function borrowedFrom(
  { name: chapter, finished = [] }: Earlier,
  { name: file, written }: EarlierExerciseSource,
  ours: readonly ResolvedDefinition[],
): Borrowed[] {
  const exercise = createIsolatedModule({ file, text: written });
  const isGiven = (rule: string) =>
    finished.some(({ name }) => name === rule) && !findPartialRule(rule, exercise);
  return ours
    .filter(
      ({ module }) => module.referenceChapter === chapter && module.file !== stateFile(chapter),
    )
    .map(({ module, declared: { name: exported, value } }) => ({
      exported,
      name: resolveRule(value, module)?.name ?? exported,
    }))
    .filter(({ name }) => !isGiven(name));
}

function standInsFor(
  { chapter, written }: EarlierExerciseSource,
  borrowed: readonly Borrowed[],
): StandIn[] {
  const todos = [...findTodoLines(written).keys()];
  const others = borrowed.filter(({ name }) => !todos.includes(name));
  // If our code replaces a name that the student exports, that helper has a todo, or shares a statement with one.
  const isUnfinished = ({ exported }: Borrowed) =>
    todos.length > 0 && parseModuleOutline(written).exports.has(exported);
  const names = [...todos, ...others.filter(isUnfinished).map(({ name }) => name)];
  const unexported = others.filter((each) => !isUnfinished(each));
  return [
    ...(names.length > 0 ? [{ chapter, why: 'unfinished', names } as const] : []),
    ...(unexported.length > 0
      ? [{ chapter, why: 'unexported', borrowed: unexported } as const]
      : []),
  ];
}

/** Names chapters by their numbers: `chapter 8`, or `chapters 1 and 2`. */
export const formatChapterNumbers = (names: readonly string[]): string =>
  `chapter${names.length > 1 ? 's' : ''} ${list(names.map((name) => String(parseChapterNumber(name))))}`;

/** Says how many rules have the student's code, and then gives each reason why our code stands in. */
export function describeAuthorship({
  studentRuleCount: ownRules,
  totalRuleCount: allRules,
  standIns,
}: Authorship): string[] {
  const whole = (reason: StandIn['why'], sentence: (chapters: string) => string) => {
    const chapters = standIns.filter(({ why }) => why === reason).map(({ chapter }) => chapter);
    return chapters.length > 0 ? [sentence(formatChapterNumbers(chapters))] : [];
  };
  return [
    `Your code is in ${ownRules} of this node's ${allRules} rules.`,
    ...whole('unwritten', (them) => `Our code stands in for ${them}, which you haven't written.`),
    ...standIns.flatMap(describeStandIn),
    ...whole(
      'unfit',
      (them) => `Our code stands in for ${them}: this chapter can't build on yours.`,
    ),
  ];
}

/** Says which parts of a chapter our code replaces. Empty if it replaces the whole chapter. */
function describeStandIn(standIn: StandIn): string[] {
  const chapter = `chapter ${parseChapterNumber(standIn.chapter)}`;
  if (standIn.why === 'unfinished') {
    return [`Our code stands in for the todos in ${chapter}: ${list(standIn.names)}.`];
  }
  if (standIn.why !== 'unexported') return [];
  const names = list(standIn.borrowed.map(({ name }) => name));
  const exports = list(standIn.borrowed.map(({ exported }) => exported));
  return [`Our code stands in for ${names}, because your ${chapter} doesn't export ${exports}.`];
}
