// Lets a reader step through the log of a real etcd cluster, which they have dropped on a figure.
// The log's key events become a trace (a recorded run), so that the components for simulated runs
// can show them. The file is read in the browser, and sent nowhere.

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

/** Reads a log, gzipped or not. Returns undefined if the file is not a log of etcd's Raft. */
export async function readClusterLog(file: File): Promise<ClusterLog | undefined> {
  const source = await openFileAsSource(file);
  // The check counts the events that it recognizes, and on request also lists the key ones.
  const wantsKeyEvents = true;
  const { report, story: keyEvents } = await checkEtcdTraces([source], wantsKeyEvents);
  if (!keyEvents || report.events === 0) return undefined;

  return {
    played: toPlayedRun(buildTraceFromKeyEvents(keyEvents, report, file.name)),
    summary: summarizeEtcdTraces(report),
  };
}

/** The panels expect a simulated run, so the fields that only a simulation fills stay empty. */
function toPlayedRun(trace: Trace): PlayedRun {
  return {
    trace,
    moments: listTraceMoments(trace),
    points: [],
    violations: new Map(),
    choices: new Map(),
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
  const goToStep = (target: number) => setStep(Math.max(0, Math.min(steps.length, target)));

  const scene = buildSceneAtStep(played.setting, played.moments, played.points, step);
  const { moment } = scene;
  // In a trace that was made from a log, the time of a step is its line in the file.
  const lineNumber = moment.world.time;

  return (
    <article
      class="live figure detailed"
      aria-label={header.title}
      onKeyDown={({ key, target }) => {
        // A slider handles the arrow keys itself.
        if (target instanceof HTMLInputElement) return;
        if (key === 'ArrowRight') goToStep(step + 1);
        if (key === 'ArrowLeft') goToStep(step - 1);
      }}
    >
      <header>
        <strong>{header.title}</strong>
        <span class="quiet">
          step {step} of {steps.length} · line {lineNumber}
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
            go={goToStep}
          />
        </div>
        <div class="controls">
          <button type="button" onClick={() => goToStep(step - 1)}>
            Back
          </button>
          <button type="button" onClick={() => goToStep(step + 1)}>
            Forward
          </button>
          <button type="button" class="more" onClick={close}>
            Close the log
          </button>
        </div>
      </footer>
      <div class="details">
        <Timeline played={played} step={step} go={goToStep} />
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
