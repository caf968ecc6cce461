// Decides which exercises are tried inside our next chapter before they are called solved, and what a student is told of a failure there.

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
  /** Stands in for the next exercise. It only imports our node, so a diagnosis has none of our code to show. */
  readonly text: string;
}

/** The name of the next chapter's node. Other chapters are left out, because a correct answer to them can fail in a later one. */
const nextNodes: Readonly<Record<string, string>> = {
  '04-replication': 'conflictBackoff',
  '06-partitions': 'preVote',
};

const pathToSolution = ({ name }: Chapter) => `../../${chapterRulesFile(name)}`;

export function nextChapterCheckFor(chapter: Chapter): NextChapterCheck | undefined {
  const node = nextNodes[chapter.name];
  const next = gradedChapters[gradedChapters.indexOf(chapter) + 1];
  if (node === undefined || !next) return undefined;
  const text = `import { ${node} } from '${pathToSolution(next)}';\nexport default ${node};\n`;
  return { chapter, next, text };
}

/**
 * Whether all that the student has decided still runs in the next chapter. An added rule, another order, or a changed action that ours
 * replaces would be lost there, and then a failure proves nothing.
 */
export function isCarriedWhole(
  { chapter, next }: NextChapterCheck,
  exercise: EarlierExerciseSource,
  source: StudentSource,
): boolean {
  const [own] = source.earlier;
  const ours = own?.findImportedModule(pathToSolution(chapter));
  const later = source.findImportedModule(pathToSolution(next));
  if (!own || !ours || !later) return false;
  const listed = itemsOf(findRuleList(own.text)).map((each) => resolveRule(each, own));
  const choice = { below: [chapter], candidates: [exercise], carried: [exercise] };
  return (
    listed.length === chapter.node.rules.length &&
    chapter.node.rules.every(({ name }, at) => {
      const rule = listed[at];
      return rule?.name === name && losesOnlyOurCode(rule, ours, later);
    }) &&
    measureAuthorship(next, source, choice).standIns.length === 0
  );
}

function losesOnlyOurCode(rule: RuleSource, ours: SourceModule, later: SourceModule): boolean {
  const codeOf = ({ lines }: Excerpt) => lines.join('\n').replace(/\/\/.*|[\s;,'"]/g, '');
  const supplied = [findRuleInModule(rule.name, ours) ?? []].flat().flatMap(actionsOf).map(codeOf);
  const replaced = findReplacedActions(rule, findRuleInModule(rule.name, later));
  return replaced.every((action) => supplied.includes(codeOf(action)));
}

/** The rules that the next exercise asks for. Their code and their conditions must not show in a run. */
export const hiddenRulesOf = ({ next }: NextChapterCheck): string[] =>
  listGaps(next).map(({ rule }) => rule.name);

/** What may be told of a failure. Undefined unless it leads to the student's code in `file`, because they could do nothing about it. */
export function describeNextChapterFailure(
  check: NextChapterCheck,
  file: string,
  { says, facts, rules = [], code, printed }: Problem,
): Problem | undefined {
  const own = code.filter((each) => each.file === file);
  if (own.length === 0) return undefined;
  const told = rules.filter((name) => !hiddenRulesOf(check).includes(name));
  return {
    says: `Not solved yet: your rules fail inside our chapter ${parseChapterNumber(check.next.name)}. ${says}`,
    // What a rule of the next exercise reads and changes would give it away.
    facts: told.length === rules.length ? facts : [],
    rules: told,
    code: own,
    background: ["This costs no points: this chapter's own tests all pass."],
    ...(printed && { printed }),
  };
}
