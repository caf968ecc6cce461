// Loads a chapter's scenarios (scripted runs) and challenges when a page needs them. The browser's
// copy of `chapters` comes without them (see apps/website/html/bundle.ts), because together they
// are larger than the rest of the code.

import type { Challenge } from '../../../../lib/chapter/challenge.ts';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import { loadOnDemand } from '../platform/on-demand.ts';

/**
 * Returns the chapter with the scenarios of its lesson. An old link may name a `wanted` scenario
 * that only the tests use today, and then the tests' scenarios are loaded, too.
 */
export async function loadChapterScenarios(
  chapter: Chapter,
  wanted: string | null,
): Promise<Chapter> {
  const { name } = chapter;
  const { scenarios } = (await loadOnDemand(
    import(`../../../../chapters/${name}/scenarios/index.ts`),
  )) as Chapter;
  const lessonSuffices = wanted === null || scenarios.some((each) => each.name === wanted);
  const hasTestScenarios = chapter.testScenarios !== undefined;
  if (lessonSuffices || !hasTestScenarios) return { ...chapter, scenarios };
  const forTests = (await loadOnDemand(
    import(`../../../../chapters/${name}/scenarios/for-tests.ts`),
  )) as Chapter;
  return { ...chapter, scenarios, testScenarios: forTests.testScenarios ?? [] };
}

export async function loadChapterChallenges({ name }: Chapter): Promise<readonly Challenge[]> {
  const { challenges = [] } = (await loadOnDemand(
    import(`../../../../chapters/${name}/scenarios/challenges.ts`),
  )) as Chapter;
  return challenges;
}
