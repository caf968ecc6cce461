// The three answers about logs, which are also the key to the grid's marks, and the reason for the one that the reader picks.

import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { proofOf } from '../../../../chapters/06-partitions/scenarios/proofs.ts';
import { chapter } from '../../../../chapters/06-partitions/teaching/chapter.ts';
import type { Grid } from '../../../../lib/log-puzzles/grid.ts';
import type { Proof, AnswerSubject } from '../../../../lib/log-puzzles/answers.ts';
import { findAnswerAbout } from '../../../../lib/log-puzzles/answers.ts';
import { createLiveRun, playLiveRun } from '../run/live-run.ts';
import { LiveFigure } from '../figure/live.tsx';
import { Crown } from './table.tsx';
import type { LogsSolution } from './worker.ts';

export function AnswerSummary({
  analysis,
  answers,
  pick,
}: LogsSolution & { readonly pick: (subject: AnswerSubject) => void }) {
  const isImpossible = analysis.possible.answer === 'impossible';
  return (
    <ul class="log-summary">
      <li>
        <span class="sign" data-mark={isImpossible ? 'contradiction' : undefined} />
        <button type="button" onClick={() => pick({})}>
          {answers.possible.verdict}
        </button>
      </li>
      {!isImpossible && (
        <>
          <li>
            <Crown /> {answers.winners}
          </li>
          <li>
            <span class="sign" data-mark={analysis.safeUpTo ? 'safe' : undefined} />{' '}
            {answers.safety}
          </li>
        </>
      )}
    </ul>
  );
}

/** A figure measures itself and grows for this long. */
const settlingMs = 500;

function ProofRun({ grid, proof }: { readonly grid: Grid; readonly proof: Proof }) {
  const original = useMemo(() => {
    const live = createLiveRun(chapter, proofOf(grid, proof));
    return { live, step: playLiveRun(live).points[0]?.step ?? 0 };
  }, []);
  const box = useRef<HTMLDivElement>(null);
  // Of a figure that is taller than the screen, the reader needs the bottom: the logs, the caption, and Next.
  useEffect(() => {
    const observer = new ResizeObserver(() =>
      box.current?.querySelector('footer')?.scrollIntoView({ block: 'nearest' }),
    );
    if (box.current) observer.observe(box.current);
    setTimeout(() => observer.disconnect(), settlingMs);
  }, []);
  return (
    <div ref={box}>
      <LiveFigure original={original} marker={{ run: original.live.scenario.name }} />
    </div>
  );
}

/** "Show me" plays the run that proves the answer. */
export function AnswerExplanation({
  grid,
  answers,
  picked,
}: LogsSolution & { readonly picked: AnswerSubject }) {
  const answer = findAnswerAbout(grid, answers, picked);
  const [shown, show] = useState<Proof>();
  const { verdict, reason, proof } = answer;
  const isShown = proof !== undefined && proof === shown;
  return (
    <>
      <div class="log-answer">
        <p aria-live="polite">
          {answer !== answers.possible && <strong>{verdict}</strong>} {reason}
        </p>
        {proof && (
          <button
            type="button"
            aria-expanded={isShown}
            onClick={() => show(isShown ? undefined : proof)}
          >
            {isShown ? 'Hide' : 'Show me'}
          </button>
        )}
      </div>
      {isShown && <ProofRun grid={grid} proof={proof} />}
    </>
  );
}
