// The format of `exercise.json`, which the website's build writes for each exercise. It has the
// files that the editor needs for compiling, and the texts of the task pane.

import type { ApiEntry } from '../../../../lib/exercise/api-reference.ts';
import type { ExerciseTexts } from '../../../../lib/exercise/merge-sources.ts';
import type { InheritedRuleCode } from '../../../../lib/exercise/rule-source.ts';

/** What a lesson says about one rule. */
export interface RuleLesson {
  /** The id of the lesson's heading under which the rule stands. */
  readonly anchor: string;
  /** The lesson's text about the rule. Empty if the exercise leaves decisions to the student. */
  readonly html: string;
  /** The rule's edge cases. The exercise has them as a comment, but older saved work may not. */
  readonly note: string | undefined;
  /** The code that the rule already has from earlier chapters. */
  readonly inherited: InheritedRuleCode | undefined;
}

export interface ExerciseData extends ExerciseTexts {
  /** By the name of the rule. */
  readonly lessons: Readonly<Record<string, RuleLesson>>;
  /** The functions and fields that the student can use, in any rule. */
  readonly needs: readonly Omit<ApiEntry, 'file'>[];
  /** What each built-in test is worth, by its ID. The capstone shows no points, and has none. */
  readonly points?: Readonly<Record<string, number>>;
}
