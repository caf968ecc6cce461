// The stepper may show a run of an instructor's own chapter without the rules that made it: a
// handout has no solution, and opening a trace never loads a chapter's code. This file has what the
// stepper uses and says in those cases.

import { nodeFromRules } from '../rules/node.ts';
import { rubricOf } from '../chapter/rubric.ts';
import type { LoadedRun } from './loaded-run.ts';
import type { OpenedChapter } from './opened-chapter.ts';

/** Stands in for an own chapter of which we know only the name, from a trace's header. */
export const buildUnloadedChapter = (name: string): OpenedChapter => ({
  name,
  title: name.slice('21-'.length),
  adds: '',
  keywords: '',
  node: nodeFromRules({ init: (id, peers) => ({ id, peers, role: 'follower' }), rules: [] }),
  properties: [],
  rubric: rubricOf([], { idea: [] }),
  scenarios: [],
  hints: {},
  isUnloaded: true,
});

export const describeUnloadedChapter = ({ name }: OpenedChapter): string =>
  `To see the rules behind each step, add \`--chapter\` with the path of the folder ${name}.`;

/** Says why no rules can explain or continue this run. Undefined if we have its rules. */
export function describeMissingRules({ chapter, exercise }: LoadedRun): string | undefined {
  if (chapter.isUnloaded) return describeUnloadedChapter(chapter);
  if (!chapter.recorded || exercise?.student) return undefined;

  return 'A handout has no solution that could explain or continue this run. To step through the scenarios with your own rules, use `--exercise`.';
}
