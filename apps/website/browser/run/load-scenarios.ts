// Loads the runs and the challenges of a chapter when a page needs them. In the notebook, `chapters` comes without any
// (apps/website/html/bundle.ts), because together they are larger than the rest of its code.

import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';

/** The chapter with the runs that it shows. An old link may name one that only the tests have now. */
export async function loadChapterScenarios(
  chapter: Chapter,
  wanted: string | null,
): Promise<Chapter> {
  const { name } = chapter;
  const { scenarios } = (await import(
    `../../../../chapters/${name}/scenarios/index.ts`
  )) as Chapter;
  const isShown = wanted === null || scenarios.some((each) => each.name === wanted);
  if (isShown || !chapter.testScenarios) return { ...chapter, scenarios };
  const rare = (await import(`../../../../chapters/${name}/scenarios/for-tests.ts`)) as Chapter;
  return { ...chapter, scenarios, testScenarios: rare.testScenarios ?? [] };
}

export async function loadChapterChallenges({ name }: Chapter): Promise<readonly Challenge[]> {
  const { challenges = [] } = (await import(
    `../../../../chapters/${name}/scenarios/challenges.ts`
  )) as Chapter;
  return challenges;
}
