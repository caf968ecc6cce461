// Finds the run of a myth on its page, and the rules that believe the myth.

import type { Chapter, Scenario } from '../../../../lib/chapter/scenario.ts';
import type { VariantMyth } from '../../../../myths/myth.ts';
import { chapterOf, variantMyths } from '../../../../myths/myths.ts';
import { paperProperties } from '../../../../myths/runs.ts';
import { parseLiveRun } from './open-trace.ts';

interface MythRun {
  /** The chapter with the rules of the myth in place of its own. */
  readonly chapter: Chapter;
  readonly scenario: Scenario;
}

/** Undefined if the page is not about a myth. A search has found its run, so the page contains the trace. */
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
