// Lets a reader step through an excerpt, which is the part of a recorded stress run that leads to
// the proof of a bug, or else the end of the run. Each step is one row of the excerpt, such as a
// message being sent. The page shows the cluster, each node's standard error beside it, and a
// diagram of the messages below.
//
// The "proof" of a bug is a few messages. Each has an `exhibit`: a number, and what it shows.

import { useMemo, useState } from 'preact/hooks';
import type { RecordingExcerpt } from '../../../stress/report/excerpt.ts';
import type { ExcerptRow } from '../../../stress/report/excerpt-rows.ts';
import { describeActiveFaults } from '../../../stress/report/excerpt-rows.ts';
import { renderRemainingSections, renderExcerptVerdict } from '../../../stress/report/page.ts';
import { renderExcerptDiagram, listStderrLines } from '../../../stress/report/page-diagram.ts';
import { renderExcerptLogs } from '../../../stress/report/page-logs.ts';
import { excerptCss } from '../../../stress/report/page-style.ts';
import { formatLabServerName } from '../../../stress/report/servers.ts';
import { formatMsAsSeconds } from '../../../stress/report/format.ts';
import { StepSlider } from '../panels/slider.tsx';
import { ClusterView } from '../stage/cluster-view.tsx';
import { describeLastSeen, buildExcerptScene } from './excerpt-scene.ts';

const style = `${excerptCss}
.moment { --below: 3.2rem; container-type: inline-size; }
.moment .live { --stage-height: clamp(15rem, 100dvh - 30.5rem, 24rem); display: grid; grid-template-columns: minmax(0, 1fr); margin: 0.6rem 0; }
.moment .live > footer { overflow-wrap: normal; }
.moment .live .cluster { overflow-wrap: normal; }
.moment .outputs { display: grid; grid-auto-rows: minmax(5rem, 1fr); border-top: 1px solid var(--line); }
.moment .outputs section { display: flex; flex-direction: column; padding: 0.1rem 0.7rem; contain: size; }
.moment .outputs section + section { border-top: 1px solid var(--line); }
.moment .outputs section p { margin: 0; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; font-size: 0.8rem; }
.moment .outputs [role='log'] { display: flex; flex-direction: column-reverse; min-height: 0; overflow-y: auto; }
.moment .outputs samp { padding: 0; color: var(--dim); }
.moment .outputs .new { background: light-dark(#f6f1e4, #26210f); color: var(--ink); }
@container (min-width: 52rem) {
  .moment .live { grid-template-columns: minmax(0, 6fr) minmax(0, 5fr); grid-template-rows: auto auto 1fr; }
  .moment .live > header { border-top-right-radius: 0; }
  .moment .outputs { grid-area: 1 / 2 / 4; border-top: 0; border-left: 1px solid var(--line); }
}`;

interface Props {
  /** The excerpt to step through. */
  readonly moment: RecordingExcerpt;
  readonly close?: (() => void) | undefined;
}

export function ExcerptStepper({ moment: excerpt, close }: Props) {
  const { rows, nodes } = excerpt;
  const lastStep = rows.length - 1;
  const hasProof = rows.some(isProofRow);
  const [step, setStep] = useState(hasProof ? rows.findIndex(isProofRow) : lastStep);
  const goToStep = (target: number) => setStep(Math.max(0, Math.min(lastStep, target)));

  // This HTML is safe to insert, because the renderers escape whatever a program has written.
  const { verdictHtml, detailsHtml } = useMemo(
    () => ({
      verdictHtml: { __html: renderExcerptVerdict(excerpt) },
      detailsHtml: {
        __html:
          renderExcerptLogs(excerpt) +
          renderExcerptDiagram(excerpt) +
          renderRemainingSections(excerpt),
      },
    }),
    [excerpt],
  );

  const row = rows[step];
  if (!row) return null;
  const { kind, message, says } = row;
  const rowsSoFar = rows.slice(0, step + 1);
  const proofMarks = listProofMarks(rows);
  const nextInProof = proofMarks.find((mark) => mark.step > step);

  return (
    <div class="moment">
      <style>{style}</style>
      <div dangerouslySetInnerHTML={verdictHtml} />
      <article
        class="live"
        aria-label="The moment, step by step"
        onKeyDown={({ key, target }) => {
          // The slider handles the arrow keys itself.
          if (target instanceof HTMLInputElement) return;
          if (key === 'ArrowRight') goToStep(step + 1);
          if (key === 'ArrowLeft') goToStep(step - 1);
        }}
      >
        <header>
          <span>{describeActiveFaults(row.faults)}</span>
          <span class="quiet">
            step {step} of {lastStep} · {formatMsAsSeconds(row.ms)}
          </span>
        </header>
        <ClusterView
          scene={buildExcerptScene(excerpt, rowsSoFar)}
          describe={(node) => `${node}, ${describeLastSeen(row, node)}`}
        />
        <footer>
          <div class={`story is-${kind}`} aria-live="polite">
            {message?.exhibit && (
              <p>
                <b class="number">{message.exhibit.number}</b> <b>{message.exhibit.shows}</b>
              </p>
            )}
            <p>
              {says}
              {kind === 'send' && message?.fields && `: ${message.fields}`}
            </p>
            {kind === 'send' && message?.code && <samp>{message.code}</samp>}
          </div>
          <div class="controls">
            <button type="button" onClick={() => goToStep(step - 1)}>
              Back
            </button>
            <button type="button" class="main" onClick={() => goToStep(step + 1)}>
              Forward
            </button>
            {hasProof && (
              <button
                type="button"
                aria-disabled={!nextInProof}
                onClick={() => {
                  if (nextInProof) goToStep(nextInProof.step);
                }}
              >
                Next in the proof
              </button>
            )}
            <StepSlider step={step} go={goToStep} first={0} last={lastStep} marks={proofMarks} />
            {close && (
              <button type="button" onClick={close}>
                Close the recording
              </button>
            )}
          </div>
        </footer>
        <div class="outputs">
          {nodes.map((node) => (
            <section key={node}>
              <p>
                <b>{node} stderr</b>{' '}
                <span class="quiet">
                  ·{' '}
                  {[formatLabServerName(excerpt, node), describeLastSeen(row, node)]
                    .filter(Boolean)
                    .join(' · ')}
                </span>
              </p>
              <StderrLog node={node} rowsSoFar={rowsSoFar} />
            </section>
          ))}
        </div>
      </article>
      <div dangerouslySetInnerHTML={detailsHtml} />
    </div>
  );
}

/** True for the row in which a message of the proof is sent. */
function isProofRow({ kind, message }: ExcerptRow): boolean {
  return message?.exhibit !== undefined && kind === 'send';
}

/** Lists a mark on the slider for each message of the proof. */
function listProofMarks(rows: readonly ExcerptRow[]) {
  const marks = [];
  for (const [step, row] of rows.entries()) {
    const exhibit = row.message?.exhibit;
    if (!exhibit || !isProofRow(row)) continue;

    const { number, shows } = exhibit;
    marks.push({ step, sign: String(number), label: `${number}: ${shows}`, isAlarming: true });
  }
  return marks;
}

/** Shows a node's standard error so far. The lines of the current row stand out. */
function StderrLog({
  node,
  rowsSoFar,
}: {
  readonly node: string;
  readonly rowsSoFar: readonly ExcerptRow[];
}) {
  const lines = rowsSoFar.flatMap((row) =>
    row.stderr
      .filter((output) => output.node === node)
      .flatMap(listStderrLines)
      .map((line) => ({ ...line, isNew: row === rowsSoFar.at(-1) })),
  );
  return (
    <div role="log" aria-live="off" aria-label={`Standard error of ${node}`} tabIndex={0}>
      <div>
        {lines.length === 0 && <samp>Nothing so far.</samp>}
        {lines.map(({ time, text, isNew }, position) => (
          <samp key={position} class={isNew ? 'new' : ''}>
            <span class="quiet">{time}</span> {text}
          </samp>
        ))}
      </div>
    </div>
  );
}
