// A run in a lesson may pause before a step, and ask the reader what will happen next. These
// components show that question, and then the feedback on the reader's answer.

import { sortChoicesForDisplay } from '../../../../lib/cluster/questions.ts';
import type { NodeId } from '../../../../lib/node/contract.ts';

/** If at least two of the choices are nodes, the reader can answer by clicking one of those. */
export const isAboutNodes = (choices: readonly string[], nodes: readonly NodeId[]): boolean =>
  nodes.filter((node) => choices.includes(node)).length > 1;

interface Props {
  /** What the narrator says about the step, which leads up to the question. */
  readonly note: string | undefined;
  /** The text of the question. */
  readonly asks: string;
  /** This is empty for a trace that was loaded from a file. */
  readonly choices: readonly string[];
  readonly nodes: readonly NodeId[];
  readonly answer: (choice: string) => void;
}

export function QuestionPanel({ note, asks, choices, nodes, answer }: Props) {
  return (
    <>
      <p>
        {note} <b>{asks}</b>{' '}
        {isAboutNodes(choices, nodes) && <span class="quiet">Click a node, or choose below.</span>}
      </p>
      <p class="choices" role="group" aria-label="Your answer">
        {sortChoicesForDisplay(choices).map((choice) => (
          <button type="button" key={choice} onClick={() => answer(choice)}>
            {choice}
          </button>
        ))}
      </p>
    </>
  );
}

const notQuite = '✗ Not quite.';
const theAnswer = 'The answer:';

/** `revealed` means that the reader went on to the answer without choosing. */
export const feedbackLabels = {
  right: '✓ Right:',
  wrong: `${notQuite} ${theAnswer}`,
  revealed: theAnswer,
};

export type AnswerOutcome = keyof typeof feedbackLabels;

interface FeedbackProps {
  readonly answered: AnswerOutcome;
  readonly answer: string;
  /** Why the reader's own choice is wrong. */
  readonly reason?: string | undefined;
}

/** Shows the verdict and the answer. A reason goes between "Not quite" and "The answer". */
export const AnswerFeedback = ({ answered, answer, reason }: FeedbackProps) => (
  <>
    <b class={answered}>{reason ? notQuite : feedbackLabels[answered]}</b>{' '}
    {reason && (
      <>
        {reason} <b>{theAnswer}</b>{' '}
      </>
    )}
    {answer}
  </>
);
