// Says what has just happened in a run. The text has three possible sources: a turning point (a key
// step, with a title and an explanation), the notes that the scenario's author wrote for the step,
// and the narrator, which generates sentences from the moment (the state after the step).

import type { Violation } from '../../../../lib/checks/property.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { narrateStep } from '../../../../lib/presentation/narrator/narrator.ts';
import type { TraceStep, TurningPoint } from '../../../../lib/trace/trace.ts';
import { renderInlineCode } from './inline-code.tsx';
import { ViolationNote } from './properties.tsx';
import type { AnswerOutcome } from './question.tsx';
import { AnswerFeedback } from './question.tsx';

interface StepProps {
  readonly moment: Moment;
  /** The step as it was recorded, with its author's note and question. */
  readonly record?: TraceStep | undefined;
  readonly point?: TurningPoint | undefined;
  /** A remark that the turning point or the note is about more steps than this one. */
  readonly scope?: string | undefined;
}

/** Shows a headline in bold, and then why the step matters. */
export function StepSentence({ moment, record, point, scope }: StepProps) {
  const narration = narrateStep(moment);
  const headline = point ? endWithPunctuation(point.title) : narration.what;
  const authorText = [record?.question?.answer, record?.note].filter(Boolean).join(' ');

  // The first source that has something to say wins.
  const explanation = point?.says || authorText || narration.outcome;
  return (
    <>
      <b>{headline}</b> {explanation}
      {scope && <small class="scope"> {scope}</small>}
    </>
  );
}

const endWithPunctuation = (title: string) => (/[.?!]$/.test(title) ? title : `${title}.`);

interface Props extends StepProps {
  /** How the reader did on the question about this step, if they were asked. */
  readonly answered?: AnswerOutcome | undefined;
  readonly rightChoice?: string | undefined;
  /** Why the reader's choice is wrong. */
  readonly reason?: string | undefined;
  /** The closing sentence of the scenario, if this is its last step. */
  readonly outcome: string | undefined;
  /** The properties that this step violates for the first time. */
  readonly violations: readonly Violation[];
  readonly go: (step: number) => void;
}

export function StepNarration(props: Props) {
  const { moment, record, point, answered, rightChoice, reason, outcome, violations, go } = props;
  const question = record?.question;
  const showsFeedback = answered && question;

  // Feedback replaces the step's sentence, because the question has already said what happens. At a
  // turning point, the sentence stays and explains the answer, so feedback only names the choice.
  const showsSentence = !showsFeedback || point;
  // A trace from a file has no choices, so the full answer must do.
  const shortAnswer = rightChoice ? `${rightChoice}.` : question?.answer;

  // A turning point also covers violations and the outcome in its own words.
  // At any other step, we show the first violation, or else the outcome.
  const shownViolations = point ? [] : violations.slice(0, 1);
  const showsOutcome = !point && violations.length === 0;

  return (
    <>
      <p>
        {showsFeedback && (
          <AnswerFeedback
            answered={answered}
            reason={reason}
            answer={point ? `${shortAnswer} ` : question.answer}
          />
        )}
        {showsSentence && <StepSentence {...{ moment, record, point }} scope={props.scope} />}
      </p>
      {shownViolations.map((violation) => (
        <ViolationNote key={violation.property} violation={violation} go={go} />
      ))}
      {showsOutcome && outcome && <p class="note">{renderInlineCode(outcome)}</p>}
    </>
  );
}
