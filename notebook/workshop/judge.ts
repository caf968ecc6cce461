// A worker that judges an exercise as the grader does: in the same sandbox, with the same checks, in the same words.

import { assignmentNamed } from '../../chapters/assignments.ts';
import { explain } from '../../lib/grader/explain.ts';
import type { Failure } from '../../lib/grader/judge.ts';
import { judge } from '../../lib/grader/judge.ts';
import { resultsOf } from '../../lib/grader/results.ts';
import { Sandbox } from '../../lib/sandbox/sandbox.ts';

export interface Exercise {
  readonly chapter: string;
  readonly program: string;
  /** What the student wrote. */
  readonly text: string;
  readonly seed: number;
}

export interface Judged {
  readonly results: readonly {
    readonly name: string;
    readonly passed: boolean;
    readonly verdict: string;
    readonly details: string;
    readonly isMain: boolean;
  }[];
  readonly notes: readonly string[];
  /** The rule that is responsible for the worst failure. */
  readonly rule?: string;
  /** The run that shows it, and the step at which it went wrong. */
  readonly run?: Pick<Failure, 'nodes' | 'start' | 'acts'> & {
    readonly title: string;
    readonly step: number;
  };
}

async function judged({ chapter: name, program, text, seed }: Exercise): Promise<Judged> {
  const chapter = assignmentNamed(name);
  if (!chapter) throw new Error(`there is no chapter ${name}`);
  const node = await Sandbox.load(program);
  const verdict = judge(chapter, node, seed);
  const explanation = explain(chapter, node, verdict, () => node.byRule());
  const results = resultsOf(chapter, verdict, {
    explanation,
    source: { file: 'exercise.ts', text },
  });
  const { shortest, cause } = explanation ?? {};
  return {
    results: results.map(({ name, status, verdict, details, isMain = false }) => ({
      name,
      passed: status === 'passed',
      verdict,
      details,
      isMain,
    })),
    notes: results.flatMap(({ notes = [] }) => notes),
    ...(cause && { rule: cause.rule }),
    ...(shortest &&
      shortest.acts.length > 0 && {
        run: {
          nodes: shortest.nodes,
          acts: shortest.acts,
          ...(shortest.start && { start: shortest.start }),
          title: shortest.harm,
          step: cause?.step ?? shortest.acts.length,
        },
      }),
  };
}

onmessage = ({ data }: MessageEvent<{ readonly id: number; readonly asks: Exercise }>) => {
  const { id, asks } = data;
  judged(asks).then(
    (answer) => postMessage({ id, answer }),
    (error: unknown) => postMessage({ id, error: String(error) }),
  );
};
