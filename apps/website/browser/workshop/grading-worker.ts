// A worker that judges an exercise as the grader does: in the same sandbox, with the same checks, in the same words.

import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import { isReached } from '../../../../chapters/capstone/teaching/reached.ts';
import type { Violation } from '../../../../lib/checks/property.ts';
import { harmPagePathOf } from '../../../../lib/checks/stakes.ts';
import type { AttackResult } from '../../../../lib/exercise/attack-progress.ts';
import { judgeAttacks } from '../../../../lib/grader/judge/attacks.ts';
import type { PassedRuns } from '../../../../lib/grader/judge/lookahead.ts';
import { Lookahead } from '../../../../lib/grader/judge/lookahead.ts';
import { Precheck } from '../../../../lib/grader/judge/precheck.ts';
import { reportAttacks } from '../../../../lib/grader/report/attack-results.ts';
import { findFailingTest } from '../../../../lib/grader/exercise-status.ts';
import { assessNode } from '../../../../lib/grader/assess.ts';
import type { Diagnosis } from '../../../../lib/grader/diagnose/diagnose.ts';
import {
  buildSmokeTestOptions,
  isConclusiveVerdict,
} from '../../../../lib/grader/judge/smoke-test.ts';
import { buildDiagnostic } from '../../../../lib/grader/describe/describe.ts';
import { renderFullText } from '../../../../lib/grader/render/render.ts';
import { hasHarmRun } from '../../../../lib/grader/describe/harm-runs.ts';
import { Printout, collectPrintedLines } from '../../../../lib/grader/diagnose/printed-output.ts';
import type { Problem } from '../../../../lib/exercise/problem.ts';
import { hasThrown } from '../../../../lib/grader/diagnose/throw-stack.ts';
import { describeSymptom } from '../../../../lib/grader/describe/sentences.ts';
import type { SourceMap } from '../../../../lib/grader/sandbox/stack-locations.ts';
import { Sandbox } from '../../../../lib/grader/sandbox/sandbox.ts';
import type { Schedule } from '../../../../lib/search/shorten.ts';
import type { EarlierExerciseFiles } from './earlier-exercises.ts';
import { editorFileName, buildSourceWithEarlierExercises } from './earlier-exercises.ts';

export interface GradingRequest {
  readonly chapter: string;
  readonly program: string;
  /** The program before our rules have filled its todos. */
  readonly asWritten?: string;
  readonly map: SourceMap;
  /** What the student wrote. */
  readonly text: string;
  /** What the program builds on, if not on our chapters. */
  readonly earlier?: EarlierExerciseFiles;
  readonly seed: number;
  /** A smoke test plays only the shortest runs, and its answer is undefined if they have nothing to tell. */
  readonly plays: 'attacks' | 'smoke test' | 'all';
  /** The names of the assignments that will judge this program next. */
  readonly later?: readonly string[];
  /** The runs that it has passed already. */
  readonly passed?: readonly PassedRuns[];
}

export type GradingWorkerRequest = GradingRequest | { readonly prepare: string };

/** The run that shows a failure. */
export interface FailingRun extends Schedule {
  readonly title: string;
  /** What has failed to happen by its end. Empty if it ends with a violation, which speaks for itself. */
  readonly outcome: string;
  readonly violation: Violation | undefined;
  /** Whether the verdict opens with that violation, and not with an earlier mistake. */
  readonly isTold: boolean;
  /** The step to show first. */
  readonly step: number;
  /** The step with the mistake, and its rule if the node has that rule. */
  readonly cause?: { readonly step: number; readonly rule?: string };
}

/** The worst that has gone wrong. */
export interface GradingFailure {
  readonly problem: Problem;
  /** The verdict as `grade` has it. Undefined if the problem already is that. */
  readonly inFull: string | undefined;
  /** The page of a stored run in which this mistake does harm. */
  readonly harm: string | undefined;
  readonly run: FailingRun | undefined;
}

export interface GradingResponse {
  /** Empty if they were not played. */
  readonly attacks: readonly AttackResult[];
  readonly failed: GradingFailure | undefined;
  readonly wrongFunction?: Problem | undefined;
  /** Whether the next milestone is judged, too. A smoke test can't tell. */
  readonly isReached: boolean;
  readonly notes: readonly string[];
  /** The first lines that the rules wrote to the console: in the failing run, or else in any run. */
  readonly printed: readonly string[];
  /** What the later assignments need not play again. */
  readonly passed?: readonly PassedRuns[];
  /** Whether the clock has stopped a step, so that another attempt may end differently. */
  readonly wasTooSlow: boolean;
}

function prepare(name: string): void {
  const chapter = assignmentNamed(name);
  if (chapter) buildSmokeTestOptions(chapter);
}

async function judged(exercise: GradingRequest): Promise<GradingResponse | undefined> {
  const { chapter: name, program, map, text, earlier, seed, plays, asWritten = program } = exercise;
  const isSmokeTest = plays === 'smoke test';
  const chapter = assignmentNamed(name);
  if (!chapter) throw new Error(`there is no chapter ${name}`);
  const source = earlier
    ? buildSourceWithEarlierExercises(earlier, chapter, text)
    : { file: editorFileName, text };
  const attacked = await Sandbox.load(asWritten);
  // Only all runs of a finished exercise can change how its attacks stand.
  const needsAttacks = plays === 'attacks' || (plays === 'all' && asWritten === program);
  const outcomes = needsAttacks ? judgeAttacks(chapter, attacked, text) : [];
  // An ending may be stopped by the clock, too, but that changes no result.
  const { wasTooSlow } = attacked;
  if (plays === 'attacks') {
    const attacks = reportAttacks(chapter, outcomes, attacked, source);
    return { attacks, failed: undefined, isReached: false, notes: [], printed: [], wasTooSlow };
  }
  const sample = new Printout();
  const node = await Sandbox.load(program, sample.print);
  const { later = [], passed: known = [] } = exercise;
  const lookahead = new Lookahead(
    later.flatMap((each) => assignmentNamed(each) ?? []),
    seed,
  );
  const precheck = new Precheck({
    shareUsed: () => node.shareUsed(),
    passed: known.filter(({ assignment }) => assignment === name),
  });
  const { verdict, explained } = assessNode(chapter, node, seed, {
    ...(isSmokeTest && buildSmokeTestOptions(chapter)),
    precheck,
    lookahead,
    source,
    attacks: outcomes,
  });
  if (precheck.mayHaveChangedVerdict(verdict)) return judged({ ...exercise, passed: [] });
  // A skipped run prints nothing, and the student may be waiting for just those lines.
  const passed = sample.lines.length > 0 ? [] : lookahead.listPassedRuns(node.shareUsed());
  if (isSmokeTest && !isConclusiveVerdict(verdict)) return undefined;
  const traced = hasThrown(verdict) ? await Sandbox.loadTraced(program, map) : undefined;
  const { diagnosis, results } = explained({ traced });
  // A todo that our rule has filled is no failure.
  const main = findFailingTest(results, { excusesTodos: verdict.gap === undefined });
  const run = diagnosis && runOf(diagnosis);
  const check = main?.isMain ? diagnosis?.original.check : undefined;
  // The page links to a check's harm run, so the text leaves out the command for it.
  const full =
    diagnosis && check
      ? renderFullText(buildDiagnostic(chapter, diagnosis, source), 'harm run')
      : main;
  return {
    attacks: results.flatMap(({ attacks = [] }) => attacks),
    failed: main && {
      problem: main.problem ?? {
        says: main.verdict,
        facts: main.details ? [main.details] : [],
        code: [],
      },
      inFull: main.problem && full && `${full.verdict}\n${full.details}`.trimEnd(),
      harm:
        check && hasHarmRun(chapter, check)
          ? harmPagePathOf(check.property).replace(/md$/, 'html')
          : undefined,
      run,
    },
    wrongFunction: results.find(({ wrongFunction }) => wrongFunction)?.wrongFunction,
    isReached: !isSmokeTest && isReached(chapter, results),
    notes: isSmokeTest ? [] : results.flatMap(({ notes = [], attacks }) => (attacks ? [] : notes)),
    printed: await collectPrintedLines(program, diagnosis, sample.lines, 'run'),
    passed,
    wasTooSlow: node.wasTooSlow || wasTooSlow,
  };
}

function runOf({ shortest, cause }: Diagnosis): FailingRun | undefined {
  const { nodes, start, acts, check, violation } = shortest;
  if (acts.length === 0) return undefined;
  return {
    nodes,
    acts,
    ...(start && { start }),
    ...(cause && {
      cause: { step: cause.step, ...(cause.isInSubmission && { rule: cause.rule }) },
    }),
    title: shortest.harm,
    // The name of a lesser property says what the rule has to do, which is for a hint to tell.
    violation:
      violation && check && check.stake !== 'guarantee'
        ? { ...violation, property: 'A rule of the protocol' }
        : violation,
    isTold: !cause?.line || cause.line.name === violation?.property,
    outcome: violation
      ? ''
      : shortest.isCut
        ? 'From here on, nothing new happens.'
        : describeSymptom(shortest),
    // The step in which a rule leaves something out looks healthy. Only the end shows what fails to happen.
    step: violation && cause ? cause.step : acts.length,
  };
}

onmessage = ({
  data,
}: MessageEvent<{ readonly id: number; readonly asks: GradingWorkerRequest }>) => {
  const { id, asks } = data;
  const answering = 'prepare' in asks ? Promise.resolve(asks.prepare).then(prepare) : judged(asks);
  answering.then(
    (answer) => postMessage({ id, answer }),
    (error: unknown) =>
      postMessage({ id, error: error instanceof Error ? error.message : String(error) }),
  );
};
