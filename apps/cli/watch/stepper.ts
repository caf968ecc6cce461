// Opens the run that `watch` complains about in the stepper.

import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Lineup } from '../../../lib/exercise/attack-progress.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { clauseToSentence } from '../../../lib/grader/describe/sentences.ts';
import { buildLineupNode } from '../../../lib/grader/judge/lineup.ts';
import { dropFiredRulesIfDifferent } from '../../../lib/grader/render/trace.ts';
import type { ExerciseView } from '../../../lib/stepper/exercise.ts';
import { hideExerciseSpoilers, buildUnsolvedView } from '../../../lib/stepper/exercise.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { findStopOfStep, buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { stepThrough } from '../../../lib/stepper/terminal.ts';
import { parseTrace } from '../../../lib/trace/format.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import { loadChapterByName, parseChapterName } from '../common/chapter-names.ts';

/** Without a step, it opens at the last one. */
export async function openFailureInStepper(
  text: string,
  problem: Problem,
  step = Infinity,
  own?: ExerciseView,
): Promise<void> {
  const trace = parseTrace(text, 'the failing run');
  await openTraceInStepper(
    problem.answer ? withProblemAsFinding(problem, trace, step) : trace,
    step,
    own,
  );
}

export async function openTraceInStepper(
  trace: Trace,
  step: number,
  own?: ExerciseView,
): Promise<void> {
  const chapter = await loadChapterByName(parseChapterName(trace.header.chapter));
  const loaded = hideExerciseSpoilers(
    buildLoadedRun(chapter, trace),
    own ?? buildUnsolvedView(chapter),
  );
  const view = createStepperView(
    0,
    findStopOfStep(loaded.stops, Math.min(step, trace.header.steps)),
  );
  const at = () => makeRunInteractive(loaded);
  await stepThrough({ count: 1, at }, { interactive: at(), view, hints: 0 });
}

/** A move after an attack has to go on with the attack's mix of rules. The student's whole node would take other steps. */
export function withAttackLineup(
  view: ExerciseView,
  chapter: Chapter,
  name: string,
  lineup: Lineup,
): ExerciseView {
  const { student } = view;
  const attack = chapter.attacks?.find((each) => each.name === name);
  if (!student?.byRule || !attack) return view;
  const { node } = buildLineupNode(chapter, attack, lineup, {
    node: student.node,
    rules: student.byRule,
  });
  return { ...view, student: { ...student, node: dropFiredRulesIfDifferent(node, chapter.node) } };
}

/** A trace has the full verdict. This puts in its place what the screen of `watch` has said. */
export function withProblemAsFinding({ says, facts }: Problem, trace: Trace, step: number): Trace {
  const { story, steps } = trace.header;
  const told = [says, ...facts.map((fact) => clauseToSentence(fact.replace(/\.$/, '')))].join(' ');
  const findings = [
    { step: Math.min(step, steps), title: 'What the grader has found', says: told },
  ];
  return {
    ...trace,
    header: { ...trace.header, findings, ...(story && { story: { ...story, teaches: '' } }) },
  };
}
