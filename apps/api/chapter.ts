// The part of the API with which you describe a chapter of your own, in its chapter.ts.

import type { ChapterDefinition } from '../../lib/chapter/extend.ts';
import { OwnChapter } from '../../lib/chapter/extend.ts';
import type { NodeState } from '../../lib/node/contract.ts';

export type {
  ChapterDefinition,
  OwnChapter,
  OwnGoal as Goal,
  OwnScenario as Scenario,
} from '../../lib/chapter/extend.ts';
export { everyStep } from '../../lib/checks/property.ts';
export type { Check } from '../../lib/checks/stakes.ts';
export { departure, difference, guarantee, unsafe } from '../../lib/checks/stakes.ts';
export { missGoal } from '../../lib/trials/trial.ts';

/**
 * Describes a chapter that builds on one of ours, such as `7` or `'prevote'`, and inherits its
 * checks, goals, and runs. Make the result the default export of your chapter.ts.
 */
export const chapterAfter = <State extends NodeState>(
  base: number | string,
  definition: ChapterDefinition<State>,
): OwnChapter => new OwnChapter(base, definition);
