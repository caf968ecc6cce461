// Steps through the moment of a stress run: the stage, with each node's standard error beside it, and the diagram below.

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
  readonly moment: RecordingExcerpt;
  readonly close?: (() => void) | undefined;
}

export function ExcerptStepper({ moment, close }: Props) {
  const { rows, nodes } = moment;
  const isProof = ({ kind, message }: ExcerptRow) =>
    message?.exhibit !== undefined && kind === 'send';
  const [step, setStep] = useState(rows.some(isProof) ? rows.findIndex(isProof) : rows.length - 1);
  // These escape whatever a program has written.
  const [verdict, rest] = useMemo(
    () => [
      { __html: renderExcerptVerdict(moment) },
      {
        __html:
          renderExcerptLogs(moment) +
          renderExcerptDiagram(moment) +
          renderRemainingSections(moment),
      },
    ],
    [moment],
  );
  const go = (to: number) => setStep(Math.max(0, Math.min(rows.length - 1, to)));
  const row = rows[step];
  const past = rows.slice(0, step + 1);
  if (!row) return null;
  const { kind, message, says } = row;
  const next = rows.findIndex((each, place) => place > step && isProof(each));
  return (
    <div class="moment">
      <style>{style}</style>
      <div dangerouslySetInnerHTML={verdict} />
      <article
        class="live"
        aria-label="The moment, step by step"
        onKeyDown={({ key, target }) => {
          if (target instanceof HTMLInputElement) return;
          if (key === 'ArrowRight') go(step + 1);
          if (key === 'ArrowLeft') go(step - 1);
        }}
      >
        <header>
          <span>{describeActiveFaults(row.faults)}</span>
          <span class="quiet">
            step {step} of {rows.length - 1} · {formatMsAsSeconds(row.ms)}
          </span>
        </header>
        <ClusterView
          scene={buildExcerptScene(moment, past)}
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
            <button type="button" onClick={() => go(step - 1)}>
              Back
            </button>
            <button type="button" class="main" onClick={() => go(step + 1)}>
              Forward
            </button>
            {rows.some(isProof) && (
              <button type="button" aria-disabled={next < 0} onClick={() => next >= 0 && go(next)}>
                Next in the proof
              </button>
            )}
            <StepSlider
              {...{ step, go }}
              first={0}
              last={rows.length - 1}
              marks={rows.flatMap((each, at) => {
                const exhibit = isProof(each) && each.message?.exhibit;
                if (!exhibit) return [];
                return {
                  step: at,
                  sign: String(exhibit.number),
                  label: `${exhibit.number}: ${exhibit.shows}`,
                  isAlarming: true,
                };
              })}
            />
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
                  {[formatLabServerName(moment, node), describeLastSeen(row, node)]
                    .filter(Boolean)
                    .join(' · ')}
                </span>
              </p>
              <Written node={node} past={past} />
            </section>
          ))}
        </div>
      </article>
      <div dangerouslySetInnerHTML={rest} />
    </div>
  );
}

/** What a node has written so far. The lines of the last row stand out. */
function Written({ node, past }: { readonly node: string; readonly past: readonly ExcerptRow[] }) {
  const lines = past.flatMap((row) =>
    row.stderr
      .filter((output) => output.node === node)
      .flatMap(listStderrLines)
      .map((line) => ({ ...line, isNew: row === past.at(-1) })),
  );
  return (
    <div role="log" aria-live="off" aria-label={`Standard error of ${node}`} tabIndex={0}>
      <div>
        {lines.length === 0 && <samp>Nothing so far.</samp>}
        {lines.map(({ time, text, isNew }, place) => (
          <samp key={place} class={isNew ? 'new' : ''}>
            <span class="quiet">{time}</span> {text}
          </samp>
        ))}
      </div>
    </div>
  );
}
