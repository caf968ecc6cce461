// What a figure shows on request: the course of the run, the tables, the rules with their switches, and other runs.

import { useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import type { Part } from '../../../../lib/rules/node.ts';
import type { RunPosition } from '../run/address.ts';
import { NodeFieldsTable } from './fields.tsx';
import { freshClusterScenario } from '../run/fresh-cluster.ts';
import type { LiveRun, PlayedRun } from '../run/live-run.ts';
import { createLiveRun, playLiveRun } from '../run/live-run.ts';
import type { Moment } from '../../../../lib/presentation/moment/moment.ts';
import { findFirstDifferingStep } from '../run/moves.ts';
import { togglePart } from './part-picker.tsx';
import { PropertiesPanel } from './properties.tsx';
import { runsOnRealCluster } from '../run/real-cluster.ts';
import { RulesPanel } from './rules.tsx';
import { downloadFile } from '../platform/download.ts';
import { searchedNodes } from '../run/violation-search.ts';
import { Timeline } from './timeline.tsx';
import { WhatIf } from './what-if.tsx';

interface Props {
  readonly live: LiveRun;
  readonly played: PlayedRun;
  readonly moment: Moment;
  /** Where the page with the code of all rules is. */
  readonly protocol: string;
  readonly go: (step: number) => void;
  readonly change: (to: RunPosition) => void;
  readonly open: (file: File | undefined) => void;
  readonly isWatching: boolean;
  readonly watch: (isNow: boolean) => void;
}

export function DetailsPanel(props: Props) {
  const { live, played, moment, protocol, go, change, open, isWatching, watch } = props;
  const [saysWhy, setWhy] = useState(true);
  const { chapter, without, own } = live;
  const { step } = moment;
  /** Searches and saved runs know only the chapters, not the rules that a myth changes. */
  const isChapter = chapters.some(({ node }) => node === chapter.node);
  const save = async () => {
    const { formatTraceUnchecked: traceText } = await import('../../../../lib/trace/format.ts');
    downloadFile(`${live.scenario.name}.trace.jsonl`, traceText(played.trace));
  };
  const toggle = (part: Part) => {
    const to = { ...live, without: togglePart(without, part) };
    change({ live: to, step: findFirstDifferingStep(played, playLiveRun(to)) ?? step });
  };
  return (
    <div class="details" role="group" aria-label="Details">
      <Timeline played={played} step={step} go={go} />
      {/* Our conditions would give away what the exercise leaves to the student. */}
      <RulesPanel
        played={played}
        rules={chapter.node.rules.filter(({ name }) => !(own && chapter.tasks?.[name]))}
        moment={moment}
        without={without}
        toggle={own ? undefined : toggle}
        saysWhy={saysWhy}
        askWhy={() => setWhy(!saysWhy)}
        protocol={protocol}
      />
      <NodeFieldsTable played={played} moment={moment} />
      <PropertiesPanel
        names={chapter.properties.map(({ name }) => name)}
        played={played}
        step={step}
        go={go}
      />
      {!own && isChapter && (
        <WhatIf
          chapter={chapter}
          without={without}
          toggle={toggle}
          show={(acts) => {
            const fresh = createLiveRun(chapter, freshClusterScenario(searchedNodes.length));
            change({ live: { ...fresh, without, moves: acts }, step: acts.length });
          }}
        />
      )}
      <section class="others" aria-label="Other runs">
        {isChapter && (
          <button type="button" title="For the stepper in the terminal" onClick={() => void save()}>
            Save this run
          </button>
        )}
        <label class="button">
          Open a saved run
          <input
            type="file"
            accept=".jsonl,.ndjson,.gz"
            onChange={({ currentTarget }) => open(currentTarget.files?.[0])}
          />
        </label>
        {runsOnRealCluster(chapter) && (
          <button type="button" onClick={() => watch(!isWatching)}>
            {isWatching ? 'Stop watching' : 'Watch a real cluster'}
          </button>
        )}
      </section>
    </div>
  );
}
