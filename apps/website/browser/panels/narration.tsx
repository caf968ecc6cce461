// Says what has just happened in a run.

import type { Violation } from '../../../../lib/checks/property.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import type { TraceStep, TurningPoint } from '../../../../lib/trace/trace.ts';
import { ViolationNote } from './properties.tsx';
import type { AnswerOutcome } from './question.tsx';
import { AnswerFeedback } from './question.tsx';

interface Told {
  readonly moment: Moment;
  /** The step as it was recorded, with what its author says. */
  readonly record?: TraceStep | undefined;
  readonly point?: TurningPoint | undefined;
}

/** The turning point or the step in bold, and why it matters. */
export function StepSentence({ moment, record, point }: Told) {
  const { what, outcome } = narrateStep(moment);
  const authors = [record?.question?.answer, record?.note].filter(Boolean).join(' ');
  return (
    <>
      <b>{point ? point.title.replace(/(?<![.?!])$/, '.') : what}</b>{' '}
      {point?.says || authors || outcome}
    </>
  );
}

interface Props extends Told {
  /** What has come of the question about this step, if the reader was asked. */
  readonly answered?: AnswerOutcome | undefined;
  readonly rightChoice?: string | undefined;
  /** Why the reader's choice is wrong. */
  readonly reason?: string | undefined;
  readonly outcome: string | undefined;
  /** The properties that this step violates for the first time. */
  readonly violations: readonly Violation[];
  readonly go: (step: number) => void;
}

export function StepNarration({
  answered,
  rightChoice,
  reason,
  outcome,
  violations,
  go,
  ...told
}: Props) {
  const { question } = told.record ?? {};
  // A trace from a file has no choices.
  const choice = `${rightChoice ? `${rightChoice}.` : question?.answer} `;
  return (
    <>
      <p>
        {/* A turning point explains the answer itself, so it needs only the right choice before it. */}
        {answered && question && (
          <AnswerFeedback
            {...{ answered, reason }}
            answer={told.point ? choice : question.answer}
          />
        )}
        {(!answered || !question || told.point) && <StepSentence {...told} />}
      </p>
      {/* A turning point says all that in its own words. */}
      {violations.slice(0, told.point ? 0 : 1).map((violation) => (
        <ViolationNote key={violation.property} violation={violation} go={go} />
      ))}
      {!told.point && violations.length === 0 && outcome && <p class="note">{outcome}</p>}
    </>
  );
}
