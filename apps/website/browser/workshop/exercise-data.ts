// What the website has for the workshop of each chapter, in `exercise.json`.

import type { ApiEntry } from '../../../../lib/exercise/api-reference.ts';
import type { ExerciseTexts } from '../../../../lib/exercise/merge-sources.ts';
import type { InheritedRuleCode } from '../../../grader/exercises/inherited.ts';

/** What a lesson says about one rule. */
export interface RuleLesson {
  /** Of the heading under which the rule stands. */
  readonly anchor: string;
  /** Empty if the exercise leaves decisions to the student. */
  readonly html: string;
  /** The edge cases of the rule. The exercise has them as a comment, but work that was saved earlier may not. */
  readonly note: string | undefined;
  readonly inherited: InheritedRuleCode | undefined;
}

export interface ExerciseData extends ExerciseTexts {
  /** By the name of the rule. */
  readonly lessons: Readonly<Record<string, RuleLesson>>;
  /** What the student can use, in any rule. */
  readonly needs: readonly Omit<ApiEntry, 'file'>[];
}
