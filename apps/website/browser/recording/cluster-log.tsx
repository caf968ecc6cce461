// Shows what the log of a real cluster tells: a file that a reader drops on a run. It is read here and sent nowhere.

import { useState } from 'preact/hooks';
import { judgeTraces } from '../../../etcd-logs/merge.ts';
import { momentsOf } from '../../../../lib/story/moment/moment.ts';
import { sceneAt } from '../../../../lib/story/picture/recorded.ts';
import type { Section } from '../../../../lib/terminal/section.ts';
import { summarizeEtcdLogs } from '../../../etcd-logs/summary.ts';
import { logChapter, traceOf } from '../../../etcd-logs/trace.ts';
import type { Trace } from '../../../../lib/trace/trace.ts';
import { Fields } from '../panels/fields.tsx';
import { sourceOf } from '../platform/file-source.ts';
import type { Played } from '../run/live-run.ts';
import { ClusterStage } from '../stage/stage.tsx';
import { Story } from '../panels/story.tsx';
import { Timeline } from '../panels/timeline.tsx';

export interface ShownLog {
  readonly played: Played;
  readonly summary: readonly Section[];
}

/** Reads a log, gzipped or not; undefined if the file is no such log. */
export async function logIn(file: File): Promise<ShownLog | undefined> {
  const { report, story } = await judgeTraces([await sourceOf(file)], true);
  if (!story || report.events === 0) return undefined;
  return {
    played: playedOf(traceOf(story, report, file.name)),
    summary: summarizeEtcdLogs(report),
  };
}

/** The trace as the parts of a live run show it. */
function playedOf(trace: Trace): Played {
  const moments = momentsOf(trace);
  return {
    ...{ trace, moments, points: [], violations: new Map(), choices: new Map() },
    node: logChapter.node,
    setting: { topics: {} },
  };
}

export function Log({ log, close }: { readonly log: ShownLog; readonly close: () => void }) {
  const { played, summary } = log;
  const { header, steps } = played.trace;
  const [step, setStep] = useState(0);
  const go = (to: number) => setStep(Math.max(0, Math.min(steps.length, to)));
  const scene = sceneAt(played.setting, played.moments, [], step);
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
      <ClusterStage scene={scene} />
      <footer>
        <div class="story" aria-live="polite">
          <Story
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
        <Fields played={played} moment={moment} />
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
