// Plays runs with a student's own node: the scenarios of a chapter for the stepper, and the steps of an exercise.

import { explainedOnlyIfSame } from '../../lib/grader/trace.ts';
import { todosIn } from '../../lib/exercise/gaps.ts';
import type { TriedStep } from '../../lib/exercise/steps.ts';
import { triedSteps, writtenSteps } from '../../lib/exercise/steps.ts';
import type { RaftNode } from '../../lib/node/contract.ts';
import { withText } from '../../lib/sandbox/submitted.ts';
import type { Chapter, Scenario } from '../../lib/scenario/scenario.ts';
import { aboutOf, mustHold, record, recordRun } from '../../lib/scenario/scenario.ts';
import { describeViolation } from '../../lib/checks/property.ts';
import { UsageError } from '../../lib/terminal/flags.ts';
import type { Trace } from '../../lib/trace/trace.ts';
import { namedNode } from './load.ts';
import type { Submission } from './submissions.ts';
import { submissionAt, textIn } from './submissions.ts';

/** The node gets the same timeouts, requests, and faults as ours. A message that it does not send is not delivered. */
export async function recorderFor(
  chapter: Chapter,
  file: string,
): Promise<(scenario: Scenario) => Trace> {
  const node = explainedOnlyIfSame(
    await sandboxOf(chapter, await submissionAt(file, { chapters: [chapter] }), file),
    chapter.node,
  );
  return (scenario) => {
    const { acts } = record(chapter, scenario).run;
    // Our story tells what our node does.
    const { variant: _, story: __, ...about } = aboutOf(chapter, scenario);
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
      ...(run.violation && { violation: run.violation }),
    };
    return { ...trace, header };
  };
}

/** How far the steps of an exercise are. A node that is not a list of rules has none. */
export async function stepsIn(submission: Submission, chapter: Chapter): Promise<TriedStep[]> {
  const text = textIn(submission, chapter);
  if (!/\brules: \[/.test(text)) return [];
  if (writtenSteps(chapter, text).length === 0) return triedSteps(chapter, text);
  const node = await sandboxOf(chapter, submission, submission.title).catch((error: unknown) => {
    // The grade says why it cannot be loaded.
    if (!(error instanceof UsageError)) throw error;
    return undefined;
  });
  return triedSteps(chapter, text, node);
}

async function sandboxOf(
  chapter: Chapter,
  submission: Submission,
  file: string,
): Promise<RaftNode> {
  const [submitted, written] = [
    submission.exercises.get(chapter)?.submitted,
    textIn(submission, chapter),
  ];
  if (!submitted || 'command' in submitted || todosIn(written).size === 0)
    return namedNode(submitted, file);
  const { filledInExercise } = await import('./exercises.ts');
  return namedNode(withText(submitted, filledInExercise(chapter, written).text), file);
}
