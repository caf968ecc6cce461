// Opens the failing run that `watch` has described in the stepper, our terminal viewer for traces
// (recorded runs). There, the student can also make moves, and so continue the run differently.
// An `ExerciseView` gives the stepper the student's rules, and says which of ours it must not show.

import { dirname } from 'node:path';
import type { Chapter } from '../../../lib/chapter/scenario.ts';
import type { Lineup } from '../../../lib/exercise/attack-progress.ts';
import type { Problem } from '../../../lib/exercise/problem.ts';
import { clauseToSentence } from '../../../lib/grader/describe/sentences.ts';
import { buildLineupNode } from '../../../lib/grader/judge/lineup.ts';
import { linkRequirementToCheck } from '../../../lib/grader/render/trace-findings.ts';
import { dropFiredRulesIfDifferent } from '../../../lib/grader/render/trace.ts';
import type { ExerciseView } from '../../../lib/stepper/exercise.ts';
import { hideExerciseSpoilers, buildUnsolvedView } from '../../../lib/stepper/exercise.ts';
import { createStepperView } from '../../../lib/stepper/keys.ts';
import { findStopOfStep, buildLoadedRun } from '../../../lib/stepper/loaded-run.ts';
import { makeRunInteractive } from '../../../lib/stepper/interactive-run.ts';
import { stepThrough } from '../../../lib/stepper/terminal.ts';
import { parseTrace } from '../../../lib/trace/format.ts';
import type { Trace } from '../../../lib/trace/trace.ts';
import { inferProgramFlags } from '../../grader/capstone.ts';
import { formatNodeArguments } from '../../grader/debug/node-arguments.ts';
import type { OpenNodeOptions } from '../../grader/submission/open-node.ts';
import { openNode } from '../../grader/submission/open-node.ts';
import { findLoadedOwnChapter } from '../../own-chapter/load.ts';
import { loadChapterByName, parseChapterName } from '../common/chapter-names.ts';
import { isPythonOrGoFile } from '../common/program-file.ts';
import { takeOverTrace } from '../common/run-node.ts';

/** Without a step, the stepper opens at the last one. With `ownNode`, that node makes the moves. */
export async function openFailureInStepper(
  traceText: string,
  problem: Problem,
  step = Infinity,
  exercise?: ExerciseView,
  ownNode?: OpenNodeOptions,
): Promise<void> {
  const trace = parseTrace(traceText, 'the failing run');

  // If `watch` holds back the fix (`problem.answer`) as a hint, the trace must not give it away.
  const shownTrace = problem.answer ? withProblemAsFinding(problem, trace, step) : trace;
  if (!ownNode) return openTraceInStepper(shownTrace, step, exercise);

  await using opened = await openNode(inPlace(ownNode));
  const shownStep = Math.min(step, trace.header.steps);
  const args = formatNodeArguments(ownNode.path, ownNode);
  const named = { ...opened, title: ownNode.path };
  await takeOverTrace(shownTrace, ownNode.assignment, named, { step: `${shownStep}` }, args);
}

/**
 * `watch` runs a Python or Go file where it is, so that is where its run goes on. A copy in the
 * sandbox may lack something that the program uses, such as a package in a virtual environment.
 */
function inPlace(node: OpenNodeOptions): OpenNodeOptions {
  if (node.exec !== undefined || !isPythonOrGoFile(node.path)) return node;
  return { ...node, ...inferProgramFlags(node.path), path: dirname(node.path) };
}

/** Resolves when the student leaves the stepper. */
export async function openTraceInStepper(
  trace: Trace,
  step: number,
  exercise?: ExerciseView,
): Promise<void> {
  const name = trace.header.chapter;
  const chapter = findLoadedOwnChapter(name) ?? (await loadChapterByName(parseChapterName(name)));
  const run = hideExerciseSpoilers(
    buildLoadedRun(chapter, trace),
    exercise ?? buildUnsolvedView(chapter),
  );

  // The stepper can page through a list of runs. Here, that list has only this run.
  const createInteractiveRun = () => makeRunInteractive(run);
  const runs = { count: 1, at: createInteractiveRun };
  const runPosition = 0;

  // A "stop" is a point of the run at which the stepper can pause.
  const stop = findStopOfStep(run.stops, Math.min(step, trace.header.steps));
  const view = createStepperView(runPosition, stop);
  await stepThrough(runs, { interactive: createInteractiveRun(), view, hints: 0 });
}

/**
 * An attack mixes the student's rules with ours, as its `lineup` says. A move after an attack has
 * to go on with that mix, because the student's whole node would take other steps.
 */
export function withAttackLineup(
  view: ExerciseView,
  chapter: Chapter,
  attackName: string,
  lineup: Lineup,
): ExerciseView {
  const { student } = view;
  const attack = chapter.attacks?.find(({ name }) => name === attackName);
  if (!student || !attack) return view;

  const { node } = buildLineupNode(chapter, attack, lineup, {
    node: student.node,
    rules: student.byRule,
  });
  return { ...view, student: { ...student, node: dropFiredRulesIfDifferent(node, chapter.node) } };
}

/**
 * A trace has the grader's full verdict, in the `findings` that the stepper shows at certain steps,
 * and in the closing text, `story.teaches`. This replaces them with what `watch` has shown.
 */
export function withProblemAsFinding(problem: Problem, trace: Trace, step: number): Trace {
  const { says, facts, requirement } = problem;
  const { story, steps, violation } = trace.header;
  const sentences = facts.map((fact) => clauseToSentence(fact.replace(/\.$/, '')));
  const finding = {
    step: Math.min(step, steps),
    title: 'What the grader found',
    says: [says, ...linkRequirementToCheck(requirement, violation), ...sentences].join(' '),
  };

  const header = { ...trace.header, findings: [finding] };
  return { ...trace, header: story ? { ...header, story: { ...story, teaches: '' } } : header };
}
