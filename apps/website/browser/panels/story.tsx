// Says what has just happened in a run.

import type { Violation } from '../../../../lib/checks/property.ts';
import type { Moment } from '../../../../lib/story/moment/moment.ts';
import { tell } from '../../../../lib/story/narrator/narrator.ts';
import type { TraceStep, TurningPoint } from '../../../../lib/trace/trace.ts';
import { Contradiction } from './properties.tsx';
import type { Answered } from './question.tsx';
import { Feedback } from './question.tsx';

interface Told {
  readonly moment: Moment;
  /** The step as it was recorded, with what its author says. */
  readonly record?: TraceStep | undefined;
  readonly point?: TurningPoint | undefined;
}

/** The turning point or the step in bold, and why it matters. */
export function Sentence({ moment, record, point }: Told) {
  const { what, outcome } = tell(moment);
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
  readonly answered?: Answered | undefined;
  readonly rightChoice?: string | undefined;
  /** Why the reader's choice is wrong. */
  readonly reason?: string | undefined;
  readonly outcome: string | undefined;
  /** The properties that this step violates for the first time. */
  readonly violations: readonly Violation[];
  readonly go: (step: number) => void;
}

export function Story({ answered, rightChoice, reason, outcome, violations, go, ...told }: Props) {
  const { question } = told.record ?? {};
  // A trace from a file has no choices.
  const choice = `${rightChoice ? `${rightChoice}.` : question?.answer} `;
  return (
    <>
      <p>
        {/* A turning point explains the answer itself, so it needs only the right choice before it. */}
        {answered && question && (
          <Feedback {...{ answered, reason }} answer={told.point ? choice : question.answer} />
        )}
        {(!answered || !question || told.point) && <Sentence {...told} />}
      </p>
      {/* A turning point says all that in its own words. */}
      {violations.slice(0, told.point ? 0 : 1).map((violation) => (
        <Contradiction key={violation.property} violation={violation} go={go} />
      ))}
      {!told.point && violations.length === 0 && outcome && <p class="note">{outcome}</p>}
    </>
  );
}
