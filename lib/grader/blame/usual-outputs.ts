// Notes what each rule of a chapter usually does, in its recorded runs.

import { Run } from '../../cluster/run.ts';
import type { Assignment } from '../../chapter/assignment.ts';
import { chapterOf } from '../../chapter/assignment.ts';
import type { Chapter } from '../../chapter/scenario.ts';
import { allScenarios, record } from '../../chapter/scenario.ts';
import { outputOfField, outputsOfRule } from './harm.ts';

const known = new WeakMap<Chapter, ReadonlyMap<string, ReadonlySet<string>>>();

/** A rule may get a number wrong, but one that makes a leader does not make a follower instead. */
export const outputOfValue = (field: string, value: unknown): string =>
  field === 'role' ? `role ${String(value)}` : outputOfField(field);

/** The fields that a rule sets after a type of event, or after 'any event', and the kinds of its effects. */
export function usualOutputs(chapter: Chapter, rule: string, event: string): ReadonlySet<string> {
  const outputs = known.get(chapter) ?? outputsByRule(chapter);
  known.set(chapter, outputs);
  return outputs.get(`${rule} ${event}`) ?? new Set();
}

function outputsByRule(assignment: Assignment): Map<string, Set<string>> {
  const chapter = chapterOf(assignment);
  const outputs = new Map<string, Set<string>>();
  for (const scenario of allScenarios(chapter).filter(({ variant }) => variant === undefined)) {
    const run = new Run(chapter.node, scenario);
    run.listen(({ event, before }) => {
      if (!event || !before) return;
      for (const explanation of chapter.node.explain(before, event)) {
        const values = Object.entries(explanation.changed).map((each) => outputOfValue(...each));
        const own = [...outputsOfRule(explanation), ...values];
        for (const type of [event.type, 'any event']) {
          const key = `${explanation.rule.name} ${type}`;
          outputs.set(key, new Set([...(outputs.get(key) ?? []), ...own]));
        }
      }
    });
    for (const act of record(chapter, scenario).run.acts) run.attempt(act);
  }
  return outputs;
}
