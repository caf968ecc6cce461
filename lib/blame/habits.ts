// Notes what each rule of a chapter usually does, in its recorded runs.

import { Run } from '../cluster/run.ts';
import type { Assignment } from '../scenario/assignment.ts';
import { chapterOf } from '../scenario/assignment.ts';
import type { Chapter } from '../scenario/scenario.ts';
import { allScenarios, record } from '../scenario/scenario.ts';
import { workOf } from './harm.ts';

const known = new WeakMap<Chapter, ReadonlyMap<string, ReadonlySet<string>>>();

/** The fields that a rule sets after a type of event, and the kinds of its effects. */
export function usualWork(chapter: Chapter, rule: string, event: string): ReadonlySet<string> {
  const work = known.get(chapter) ?? workIn(chapter);
  known.set(chapter, work);
  return work.get(`${rule} ${event}`) ?? new Set();
}

function workIn(assignment: Assignment): Map<string, Set<string>> {
  const chapter = chapterOf(assignment);
  const work = new Map<string, Set<string>>();
  for (const scenario of allScenarios(chapter).filter(({ variant }) => variant === undefined)) {
    const run = new Run(chapter.node, scenario);
    run.listen(({ event, before }) => {
      if (!event || !before) return;
      for (const explanation of chapter.node.explain(before, event)) {
        const key = `${explanation.rule.name} ${event.type}`;
        work.set(key, new Set([...(work.get(key) ?? []), ...workOf(explanation)]));
      }
    });
    for (const act of record(chapter, scenario).run.acts) run.attempt(act);
  }
  return work;
}
