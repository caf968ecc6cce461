// Reveals the hints for the verdict's problem, one at a time. The hints start over with a new
// problem, but stay open across edits that leave the problem as it is.

import { useState } from 'preact/hooks';
import { chooseHints } from '../../../../lib/exercise/hints.ts';
import type { WorkshopVerdict } from './workshop-verdict.ts';
import { findShownProblem } from './rule-status.ts';
import { groupVerdictTypeErrors } from './type-errors.ts';
import { renderInlineCode } from '../panels/inline-code.tsx';

export function Hints({ verdict }: { readonly verdict: WorkshopVerdict }) {
  const [revealed, setRevealed] = useState({ problemKey: '', count: 0 });
  if (verdict.kind !== 'judged' || groupVerdictTypeErrors(verdict).blocking.length > 0) return null;

  // A problem with the student's earlier exercises gets the hints of the chapter at fault.
  const { grading, withEarlierExercises } = verdict;
  const earlier = withEarlierExercises?.kind === 'judged' ? withEarlierExercises : undefined;
  const problem = earlier?.problem ?? findShownProblem(grading);
  if (!problem) return null;

  const hints = chooseHints(problem, earlier?.faultyChapter ?? grading.assignment);
  if (hints.length === 0) return null;

  // Two problems count as the same if their hints come from the same source. That is the problem's
  // own list of hints if it has one, and otherwise the blamed rules and the start of the answer.
  const problemKey = JSON.stringify(problem.hints ?? [problem.rules, problem.answer?.[0]]);
  const count = revealed.problemKey === problemKey ? revealed.count : 0;
  const hint = count > 0 ? hints[count - 1] : undefined;
  // After the last hint, the count wraps around to 0, which hides the hints.
  const nextCount = (count + 1) % (hints.length + 1);
  return (
    <div class="hints">
      {hint && (
        <p class="hint" tabindex={0}>
          <b>{hint.heading}</b> {renderInlineCode([hint.text, ...hint.answer].join('\n'))}
        </p>
      )}
      <button type="button" onClick={() => setRevealed({ problemKey, count: nextCount })}>
        {chooseButtonLabel(count, hints.length)}
      </button>
    </div>
  );
}

function chooseButtonLabel(revealedCount: number, total: number): string {
  if (revealedCount === 0) return 'Hint';
  return revealedCount < total ? 'Next hint' : 'Hide hint';
}
