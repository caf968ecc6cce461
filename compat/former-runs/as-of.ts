// A share link names only a scenario and a step. If that scenario has been revised since, the link gets the run as it was.

import type { Scenario } from '../../lib/chapter/scenario.ts';
import type { FormerRun } from './runs.ts';
import { formerRuns } from './runs.ts';

/** Up to revision 6, chapter 5 played its repairs with its own commit rule. Their scripts are unchanged, so they keep their captions. */
const formerVariants = new Map<Scenario['variant'], Pick<FormerRun, 'until' | 'variant'>>([
  ['own-term-commits', { until: 6 }],
  ['one-by-one-with-own-term-commits', { until: 6, variant: 'one-by-one' }],
]);

function variantAsOf(revision: number, scenario: Scenario): Scenario {
  const { variant, ...rest } = scenario;
  const former = formerVariants.get(variant);
  return former && revision <= former.until ? { ...rest, ...former } : scenario;
}

/** The scenario that a link of this revision means. */
export function scenarioAsOf(revision: number, chapter: string, scenario: Scenario): Scenario {
  const former = formerRuns.find(
    ({ chapters, name, until }) =>
      name === scenario.name && chapters.includes(chapter) && revision <= until,
  );
  if (!former) return variantAsOf(revision, scenario);
  return {
    ...former,
    title: scenario.title,
    script(run) {
      for (const act of former.acts) run.attempt(act);
    },
  };
}

/** True for a run as it was. Some of its acts may be possible only without the rules that came later. */
export const isFormer = (scenario: Scenario): scenario is Scenario & Partial<FormerRun> =>
  'until' in scenario;
