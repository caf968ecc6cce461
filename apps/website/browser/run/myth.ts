// A myth is a misconception about Raft. Its page shows how nodes that believe the myth fail. This
// file reads that run from the page, and pairs it with the myth's faulty rules.

import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import type { VariantMyth } from '../../../../chapters/myths/myth.ts';
import { chapterOf, variantMyths } from '../../../../chapters/myths/myths.ts';
import { paperProperties } from '../../../../chapters/myths/runs.ts';
import { parseLiveRun } from './open-trace.ts';

interface MythRun {
  /** The chapter with the rules of the myth in place of its own. */
  readonly chapter: Chapter;
  readonly scenario: Scenario;
}

/**
 * Returns undefined if the page is not about a myth. The run was found by a search and has no
 * script, so the page contains its trace.
 */
export function readMythRunFromPage(name: string): MythRun | undefined {
  const text = document.querySelector('#trace')?.textContent;
  const myth = variantMyths.find((each) => each.name === name);
  return text && myth ? parseMythRun(text, myth) : undefined;
}

export function parseMythRun(text: string, myth: VariantMyth): MythRun {
  const believing = { ...chapterOf(myth), node: myth.node, properties: paperProperties };
  const recorded = parseLiveRun(text, myth.name, [believing]).scenario;
  // The figure may be shown without its page, which says that the title is wrong.
  const scenario = { ...recorded, title: `Myth: ${recorded.title}` };
  return { chapter: { ...believing, scenarios: [scenario], testScenarios: [] }, scenario };
}
