// Shows what the log of a real cluster tells: a file that a reader drops on a run. It is read here and sent nowhere.

import { useState } from 'preact/hooks';
import { checkEtcdTraces } from '../../../etcd-logs/merge.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { buildSceneAtStep } from '../../../../lib/presentation/picture/recorded.ts';
import type { SummarySection } from '../../../../lib/terminal/section.ts';
import { summarizeEtcdTraces } from '../../../etcd-logs/summary.ts';
import { logChapter, buildTraceFromKeyEvents } from '../../../etcd-logs/trace.ts';
import type { Trace } from '../../../../lib/trace/trace.ts';
import { NodeFieldsTable } from '../panels/fields.tsx';
import { openFileAsSource } from '../platform/file-source.ts';
import type { PlayedRun } from '../run/live-run.ts';
import { ClusterView } from '../stage/cluster-view.tsx';
import { StepNarration } from '../panels/narration.tsx';
import { Timeline } from '../panels/timeline.tsx';

export interface ClusterLog {
  readonly played: PlayedRun;
  readonly summary: readonly SummarySection[];
}

/** Reads a log, gzipped or not; undefined if the file is no such log. */
export async function readClusterLog(file: File): Promise<ClusterLog | undefined> {
  const { report, story } = await checkEtcdTraces([await openFileAsSource(file)], true);
  if (!story || report.events === 0) return undefined;
  return {
    played: playedOf(buildTraceFromKeyEvents(story, report, file.name)),
    summary: summarizeEtcdTraces(report),
  };
}

/** The trace as the parts of a live run show it. */
function playedOf(trace: Trace): PlayedRun {
  const moments = listTraceMoments(trace);
  return {
    ...{ trace, moments, points: [], violations: new Map(), choices: new Map() },
    node: logChapter.node,
    setting: { features: {} },
  };
}

export function ClusterLogView({
  log,
  close,
}: {
  readonly log: ClusterLog;
  readonly close: () => void;
}) {
  const { played, summary } = log;
  const { header, steps } = played.trace;
  const [step, setStep] = useState(0);
  const go = (to: number) => setStep(Math.max(0, Math.min(steps.length, to)));
  const scene = buildSceneAtStep(played.setting, played.moments, [], step);
  const { moment } = scene;
  return (
    <article
      class="live figure detailed"
      aria-label={header.title}
      onKeyDown={({ key, target }) => {
        if (target instanceof HTMLInputElement) return;
        if (key === 'ArrowRight') go(step + 1);
        if (key === 'ArrowLeft') go(step - 1);
      }}
    >
      <header>
        <strong>{header.title}</strong>
        <span class="quiet">
          step {step} of {steps.length} · line {moment.world.time}
        </span>
      </header>
      <ClusterView scene={scene} />
      <footer>
        <div class="story" aria-live="polite">
          <StepNarration
            moment={moment}
            record={steps[step - 1]}
            outcome={step === steps.length ? header.outcome.says : undefined}
            violations={[]}
            go={go}
          />
        </div>
        <div class="controls">
          <button type="button" onClick={() => go(step - 1)}>
            Back
          </button>
          <button type="button" onClick={() => go(step + 1)}>
            Forward
          </button>
          <button type="button" class="more" onClick={close}>
            Close the log
          </button>
        </div>
      </footer>
      <div class="details">
        <Timeline played={played} step={step} go={go} />
        <NodeFieldsTable played={played} moment={moment} />
      </div>
      {summary.map(({ heading, lines }) => (
        <section class="summary" key={heading}>
          <h4>{heading}</h4>
          {lines.map(([label, text]) => (
            <p key={text}>
              <span class="quiet">{label}</span> {text}
            </p>
          ))}
        </section>
      ))}
    </article>
  );
}
