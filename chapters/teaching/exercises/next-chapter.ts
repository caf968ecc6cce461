// An exercise can pass its own tests with a mistake that shows only once the next chapter builds on
// it. So before some exercises count as solved, our solution of the next chapter is graded on top
// of the student's rules. This file decides when that is done, and what the student may be told of
// a failure without giving the next exercise away.

import { parseChapterNumber, chapterRulesFile } from '../../../lib/chapter/files.ts';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { StudentSource } from '../../../lib/exercise/earlier-exercises.ts';
import { listGaps, findRuleList } from '../../../lib/exercise/gaps.ts';
import type { EarlierExerciseSource } from '../../../lib/exercise/imports.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { findReplacedActions } from '../../../lib/exercise/replaced-actions.ts';
import type { Excerpt, SourceModule, RuleSource } from '../../../lib/exercise/rule-source.ts';
import { actionsOf, resolveRule, findRuleInModule } from '../../../lib/exercise/rule-source.ts';
import { measureAuthorship } from '../../../lib/exercise/authorship.ts';
import { itemsOf } from '../../../lib/exercise/lezer-tree.ts';
import { gradedChapters } from '../../chapters.ts';

export interface NextChapterCheck {
  readonly chapter: Chapter;
  readonly next: Chapter;
  /**
   * The source text that stands in for the next exercise. It only imports the reference node, so
   * the explanation of a failure has no reference code to show.
   */
  readonly text: string;
}

/**
 * For each chapter that is checked, the name under which the next chapter exports its node. The
 * other chapters are left out, because a correct answer to them can fail in a later chapter.
 */
const nextNodeExports: Readonly<Record<string, string>> = {
  '04-replication': 'conflictBackoff',
  '06-partitions': 'preVote',
};

const pathToSolution = ({ name }: Chapter) => `../../${chapterRulesFile(name)}`;

export function nextChapterCheckFor(chapter: Chapter): NextChapterCheck | undefined {
  const node = nextNodeExports[chapter.name];
  const next = gradedChapters[gradedChapters.indexOf(chapter) + 1];
  if (node === undefined || !next) return undefined;

  const text = `import { ${node} } from '${pathToSolution(next)}';\nexport default ${node};\n`;
  return { chapter, next, text };
}

/**
 * Whether everything that the student has decided still runs in the next chapter. An added rule, a
 * different order, or a changed action that the next chapter replaces would be lost there, and then
 * a failure proves nothing. `source` is the check's `text`, linked with the student's `exercise`.
 */
export function isCarriedWhole(
  { chapter, next }: NextChapterCheck,
  exercise: EarlierExerciseSource,
  source: StudentSource,
): boolean {
  // The student's exercise is the only earlier one that `source` is linked with.
  const [studentModule] = source.earlier;
  const solution = studentModule?.findImportedModule(pathToSolution(chapter));
  const nextSolution = source.findImportedModule(pathToSolution(next));
  if (!studentModule || !solution || !nextSolution) return false;

  const listItems = itemsOf(findRuleList(studentModule.text));
  const studentRules = listItems.map((item) => resolveRule(item, studentModule));
  if (studentRules.length !== chapter.node.rules.length) return false;

  for (const [position, { name }] of chapter.node.rules.entries()) {
    const rule = studentRules[position];
    if (rule?.name !== name) return false;
    if (!losesOnlyReferenceCode(rule, solution, nextSolution)) return false;
  }

  // A stand-in is reference code that the next chapter would use in place of the student's. The
  // selection says that this exercise is the only earlier one, and that the node is built on it.
  const selection = { below: [chapter], candidates: [exercise], carried: [exercise] };
  return measureAuthorship(next, source, selection).standIns.length === 0;
}

/** Whether each action of a student's rule that the next chapter replaces is the same as ours. */
function losesOnlyReferenceCode(
  rule: RuleSource,
  solution: SourceModule,
  nextSolution: SourceModule,
): boolean {
  const referenceRule = findRuleInModule(rule.name, solution);
  const referenceActions = referenceRule ? actionsOf(referenceRule).map(normalizeCode) : [];
  const replacedActions = findReplacedActions(rule, findRuleInModule(rule.name, nextSolution));
  return replacedActions.every((action) => referenceActions.includes(normalizeCode(action)));
}

/** Drops line comments and what a formatter may change: `a = 'b'; // c` becomes `a=b`. */
function normalizeCode({ lines }: Excerpt): string {
  return lines.join('\n').replace(/\/\/.*|[\s;,'"]/g, '');
}

/**
 * Lists the rules that the next exercise asks for. A run must not show their code or conditions.
 */
export const hiddenRulesOf = ({ next }: NextChapterCheck): string[] =>
  listGaps(next).map(({ rule }) => rule.name);

/**
 * Reduces a failure to what the student may be told. Returns undefined unless the failure points to
 * their code in `file`, because they could do nothing about it.
 */
export function describeNextChapterFailure(
  check: NextChapterCheck,
  file: string,
  { says, facts, rules = [], code, printed }: Problem,
): Problem | undefined {
  const studentCode = code.filter((each) => each.file === file);
  if (studentCode.length === 0) return undefined;

  const visibleRules = rules.filter((name) => !hiddenRulesOf(check).includes(name));
  const involvesHiddenRule = visibleRules.length < rules.length;
  return {
    says: `Not solved yet: your rules fail when combined with our code for chapter ${parseChapterNumber(check.next.name)}. ${says}`,
    // The facts tell what a rule reads and changes, which would give a hidden rule away.
    facts: involvesHiddenRule ? [] : facts,
    rules: visibleRules,
    code: studentCode,
    background: [
      "You lose no points for this failure, because your rules pass all of this chapter's own tests.",
    ],
    ...(printed && { printed }),
  };
}
