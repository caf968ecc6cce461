// Gives the hints for a verdict's problem, one at a time. They start over with a new problem, and stay across edits that leave it as it is.

import { useState } from 'preact/hooks';
import { chooseHints } from '../../../../lib/exercise/hints.ts';
import type { WorkshopVerdict } from './checker.ts';
import { findShownProblem } from './rule-status.ts';
import { groupVerdictTypeErrors } from './type-errors.ts';
import { renderInlineCode } from './inline-code.tsx';

export function Hints({ verdict }: { readonly verdict: WorkshopVerdict }) {
  const [asked, setAsked] = useState({ topic: '', count: 0 });
  if (verdict.kind !== 'judged' || groupVerdictTypeErrors(verdict).blocking.length > 0) return null;
  const { tried, own } = verdict;
  const onOwn = own?.kind === 'judged' ? own : undefined;
  const problem = onOwn?.problem ?? findShownProblem(tried);
  if (!problem) return null;
  const hints = chooseHints(problem, onOwn?.faulty ?? tried.assignment);
  if (hints.length === 0) return null;
  const topic = JSON.stringify(problem.hints ?? [problem.rules, problem.answer?.[0]]);
  const count = asked.topic === topic ? asked.count : 0;
  const hint = hints[count - 1];
  return (
    <div class="hints">
      {hint && (
        <p class="hint" tabindex={0}>
          <b>{hint.heading}</b> {renderInlineCode([hint.text, ...hint.answer].join('\n'))}
        </p>
      )}
      <button
        type="button"
        onClick={() => setAsked({ topic, count: (count + 1) % (hints.length + 1) })}
      >
        {count === 0 ? 'Hint' : count < hints.length ? 'Next hint' : 'Hide hint'}
      </button>
    </div>
  );
}
