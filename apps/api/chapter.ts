// The part of the API with which you describe a chapter of your own, in its chapter.ts.

import type { ChapterDefinition } from '../../lib/chapter/extend.ts';
import { OwnChapter } from '../../lib/chapter/extend.ts';

export type { ChapterDefinition, OwnChapter } from '../../lib/chapter/extend.ts';
export type { Scenario } from '../../lib/chapter/scenario.ts';
export { everyStep } from '../../lib/checks/property.ts';
export type { Check } from '../../lib/checks/stakes.ts';
export { departure, difference, guarantee, unsafe } from '../../lib/checks/stakes.ts';
export type { Trial as Goal } from '../../lib/trials/trial.ts';
export { missGoal } from '../../lib/trials/trial.ts';

/**
 * Describes a chapter that builds on one of ours, such as `7` or `'prevote'`, and inherits its
 * checks, goals, and runs. Make the result the default export of your chapter.ts.
 */
export const chapterAfter = (base: number | string, definition: ChapterDefinition): OwnChapter =>
  new OwnChapter(base, definition);
