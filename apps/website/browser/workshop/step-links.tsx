// Turns each "step 12" in a text into a link that shows that step of the failing run.

import { splitAtInlineCode } from '../panels/inline-code.tsx';

/** Renders a message of the grader, which may also have code between backticks. */
export const renderVerdictText = (text: string, goToStep: ((step: number) => void) | undefined) =>
  splitAtInlineCode(text).map((part, position) => {
    const isCode = position % 2 === 1;
    return isCode ? <code>{part}</code> : renderStepLinks(part, goToStep);
  });

/** Without `goToStep`, there is no run to go to. `stepPattern` must capture just the number. */
export function renderStepLinks(
  text: string,
  goToStep: ((step: number) => void) | undefined,
  stepPattern = /\bstep (\d+)/,
) {
  if (!goToStep) return text;

  // Splitting "in step 12, A votes" gives ['in ', '12', ', A votes'].
  return text.split(stepPattern).map((part, position) => {
    const isStepNumber = position % 2 === 1;
    if (!isStepNumber) return part;
    return (
      <button type="button" class="link" onClick={() => goToStep(Number(part))}>
        step {part}
      </button>
    );
  });
}
