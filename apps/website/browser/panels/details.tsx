// This folder has the panels and controls around the picture of a simulated run. This file is the
// Details panel of a figure (an interactive run in a lesson), which combines several of them.
//
// - timeline.tsx, fields.tsx, and properties.tsx show the whole run, the nodes, and the invariants.
// - rules.tsx (with run-rules.ts and paper.tsx) shows what Raft's rules did, and lets the reader
//   switch them off.
// - what-if.tsx (with part-picker.tsx) searches for what breaks without them.
// - narration.tsx, question.tsx, slider.tsx, and speed.tsx are used outside the Details panel.

import { useState } from 'preact/hooks';
import { chapters } from '../../../../chapters/chapters.ts';
import type { Act } from '../../../../lib/cluster/step.ts';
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
import { describeRuleDifferences, listRunRules, listTaughtRules } from './run-rules.ts';
import { downloadFile } from '../platform/download.ts';
import { alertError, loadOnDemand } from '../platform/on-demand.ts';
import { searchedNodes } from '../run/violation-search.ts';
import { Timeline } from './timeline.tsx';
import { WhatIf } from './what-if.tsx';

interface Props {
  /** The description of the run: a scenario, the reader's moves, and what they switched off. */
  readonly live: LiveRun;
  /** The result of simulating `live`. */
  readonly played: PlayedRun;
  /** The state of the cluster after the step that is shown. */
  readonly moment: Moment;
  /** The address of the page with the code of all rules. */
  readonly protocol: string;
  readonly go: (step: number) => void;
  /** Replaces the run, and goes to a step of the new one. */
  readonly change: (to: RunPosition) => void;
  /** Opens a saved run. */
  readonly open: (file: File | undefined) => void;
  /** Whether the figure follows a real cluster instead of a simulated one. */
  readonly isWatching: boolean;
  readonly watch: (shouldWatch: boolean) => void;
}

export function DetailsPanel(props: Props) {
  const { live, played, moment, protocol, go, change, open, isWatching, watch } = props;
  const [showsConditions, setShowsConditions] = useState(true);
  // `without` lists the parts (rules, or single conditions) that the reader has switched off. A
  // student's node, if there is one, runs instead of the chapter's.
  const { chapter, without, own: studentNode } = live;
  const { step } = moment;

  // Searches and saved runs refer to rules by their chapter, so they need its unmodified rules. A
  // figure about a myth (a misconception about Raft) has modified ones.
  const hasChapterRules = chapters.some(({ node }) => node === chapter.node);
  // The search knows nothing of a scenario's variant, so it would report on other rules.
  const canSearch = hasChapterRules && !studentNode && live.scenario.variant === undefined;
  // The conditions of a rule that the student has to write would give the exercise away.
  // `tasks` has such rules by their names.
  const isLeftToStudent = (ruleName: string) => studentNode && chapter.tasks?.[ruleName];

  const save = async () => {
    const { formatTraceUnchecked } = await loadOnDemand(import('../../../../lib/trace/format.ts'));
    downloadFile(`${live.scenario.name}.trace.jsonl`, formatTraceUnchecked(played.trace));
  };

  /** Switches a rule or a condition off or on, and goes to the first step that this changes. */
  const toggle = (part: Part) => {
    const changedRun = { ...live, without: togglePart(without, part) };
    const firstDifference = findFirstDifferingStep(played, playLiveRun(changedRun));
    change({ live: changedRun, step: firstDifference ?? step });
  };

  /** Opens what the search has found: a list of acts (single inputs) on a new cluster. */
  const showFoundRun = (acts: readonly Act[]) => {
    const fresh = createLiveRun(chapter, freshClusterScenario(searchedNodes.length));
    change({ live: { ...fresh, without, moves: acts }, step: acts.length });
  };

  return (
    <div class="details" role="group" aria-label="Details">
      <Timeline played={played} step={step} go={go} />
      <RulesPanel
        played={played}
        rules={listRunRules(live).filter(({ name }) => !isLeftToStudent(name))}
        taughtRules={listTaughtRules(live)}
        differences={describeRuleDifferences(live)}
        moment={moment}
        without={without}
        toggle={studentNode ? undefined : toggle}
        showsConditions={showsConditions}
        toggleConditions={() => setShowsConditions(!showsConditions)}
        codePageUrl={protocol}
      />
      <NodeFieldsTable played={played} moment={moment} />
      <PropertiesPanel
        names={chapter.properties.map(({ name }) => name)}
        played={played}
        step={step}
        go={go}
      />
      {canSearch && (
        <WhatIf chapter={chapter} without={without} toggle={toggle} show={showFoundRun} />
      )}
      <section class="others" aria-label="Other runs">
        {hasChapterRules && (
          <button
            type="button"
            title="For the stepper in the terminal"
            onClick={() => void save().catch(alertError)}
          >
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
