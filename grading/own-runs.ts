// Records the scenarios of a chapter with a student's own node, for the stepper.

import { readFileSync } from 'node:fs';
import { explainedOnlyIfSame } from '../lib/grader/trace.ts';
import { todosIn } from '../lib/exercise/gaps.ts';
import { root } from '../lib/root.ts';
import { LimitError, ProgramError } from '../lib/sandbox/errors.ts';
import { programOf } from '../lib/sandbox/program.ts';
import { Sandbox } from '../lib/sandbox/sandbox.ts';
import type { Chapter, Scenario } from '../lib/scenario/scenario.ts';
import { aboutOf, mustHold, record, recordRun } from '../lib/scenario/scenario.ts';
import { describeViolation } from '../lib/checks/property.ts';
import { UsageError } from '../lib/terminal/flags.ts';
import type { Trace } from '../lib/trace/trace.ts';
import { placeOf } from './submissions.ts';

/** The node gets the same timeouts, requests, and faults as ours. A message that it does not send is not delivered. */
export async function recorderFor(
  chapter: Chapter,
  file: string,
): Promise<(scenario: Scenario) => Trace> {
  const node = explainedOnlyIfSame(await sandboxOf(chapter, file), chapter.node);
  return (scenario) => {
    const { acts } = record(chapter, scenario).run;
    const { variant: _, ...about } = aboutOf(chapter, scenario);
    const { trace, run } = recordRun(
      about,
      node,
      { ...scenario, properties: mustHold(chapter) },
      (run) => {
        for (const act of acts) run.attempt(act);
      },
    );
    const taken = `Your node took ${run.steps} of the ${acts.length} steps of this scenario.`;
    const says = run.violation
      ? `${taken} ${describeViolation(run.violation).replace(/\s*\n\s*/g, ' ')}`
      : taken;
    const header = {
      ...trace.header,
      title: `${about.title}, with your node`,
      outcome: { says, nodes: {} },
    };
    return { ...trace, header };
  };
}

async function sandboxOf(chapter: Chapter, file: string): Promise<Sandbox> {
  const written = readFileSync(file, 'utf8');
  const filledIn =
    todosIn(written).size > 0 &&
    (await import('./exercises.ts')).filledInExercise(chapter, written);
  try {
    return await Sandbox.load(
      await programOf({
        file,
        root,
        ...placeOf(chapter),
        ...(filledIn && { text: filledIn.text }),
      }),
    );
  } catch (error) {
    if (error instanceof ProgramError || error instanceof LimitError)
      throw new UsageError(`${file} cannot be loaded: ${error.message}`);
    throw error;
  }
}
