// Shows the three answers about a set of Raft logs: whether they can occur, which nodes can win an
// election, and which entries are safe (every future leader has them). The summary doubles as the
// legend for the marks in the grid of logs. The explanation gives the reason for the node or entry
// that the reader picked, and can play a proof, which is a simulated run that shows it.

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

/** A subject that names no node and no entry asks whether the logs can occur. */
const logsAsWhole: AnswerSubject = {};

export function AnswerSummary({
  analysis,
  answers,
  pick,
}: LogsSolution & { readonly pick: (subject: AnswerSubject) => void }) {
  const isImpossible = analysis.possible.answer === 'impossible';
  // `safeUpTo` is the last safe index: 0 if no entry is safe, and undefined if that is not known.
  const hasSafeEntries = Boolean(analysis.safeUpTo);
  return (
    <ul class="log-summary">
      <li>
        <span class="sign" data-mark={isImpossible ? 'contradiction' : undefined} />
        <button type="button" onClick={() => pick(logsAsWhole)}>
          {answers.possible.verdict}
        </button>
      </li>
      {!isImpossible && (
        <>
          <li>
            <Crown /> {answers.winners}
          </li>
          <li>
            <span class="sign" data-mark={hasSafeEntries ? 'safe' : undefined} /> {answers.safety}
          </li>
        </>
      )}
    </ul>
  );
}

/** After it appears, an interactive figure measures itself and grows for about this long. */
const figureSettlingMs = 500;

function ProofRun({ grid, proof }: { readonly grid: Grid; readonly proof: Proof }) {
  // The figure opens at the run's first key step ("turning point"), or else at its start.
  const original = useMemo(() => {
    const live = createLiveRun(chapter, proofOf(grid, proof));
    const firstTurningPoint = playLiveRun(live).points[0];
    return { live, step: firstTurningPoint?.step ?? 0 };
  }, []);
  const container = useRef<HTMLDivElement>(null);

  // If the figure is taller than the screen, the reader needs its bottom, with the logs, the
  // caption, and Next. So we keep the footer in view while the figure grows.
  useEffect(() => {
    const observer = new ResizeObserver(() =>
      container.current?.querySelector('footer')?.scrollIntoView({ block: 'nearest' }),
    );
    if (container.current) observer.observe(container.current);
    setTimeout(() => observer.disconnect(), figureSettlingMs);
  }, []);
  return (
    <div ref={container}>
      <LiveFigure original={original} marker={{ run: original.live.scenario.name }} />
    </div>
  );
}

export function AnswerExplanation({
  grid,
  answers,
  picked,
}: LogsSolution & { readonly picked: AnswerSubject }) {
  const answer = findAnswerAbout(grid, answers, picked);
  const [shownProof, setShownProof] = useState<Proof>();
  const { verdict, reason, proof } = answer;
  // The summary already shows the verdict on whether the logs can occur.
  const isVerdictInSummary = answer === answers.possible;
  const isShown = proof !== undefined && proof === shownProof;
  return (
    <>
      <div class="log-answer">
        <p aria-live="polite">
          {!isVerdictInSummary && <strong>{verdict}</strong>} {reason}
        </p>
        {proof && (
          <button
            type="button"
            aria-expanded={isShown}
            onClick={() => setShownProof(isShown ? undefined : proof)}
          >
            {isShown ? 'Hide' : 'Show me'}
          </button>
        )}
      </div>
      {isShown && <ProofRun grid={grid} proof={proof} />}
    </>
  );
}
