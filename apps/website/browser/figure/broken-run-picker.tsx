// Shows what breaks without one rule: a figure with the run of a finding (see ../run/finding.ts),
// and a list to choose another of the rule's findings from. Such a run may replay one of the
// grader's trials, which are large, so what-breaks.tsx loads this file on demand.

import { useMemo, useState } from 'preact/hooks';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { MissingPartResult } from '../../../../lib/search/missing-part.ts';
import { describeMissingPart } from '../../../../lib/search/missing-part.ts';
import { countPrologueSteps } from '../../../../lib/trace/trace.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { useSavedState } from '../platform/reader-state.ts';
import { openRunLink } from '../run/address.ts';
import { buildBrokenRun } from '../run/broken-run.ts';
import { formatBrokenRunName, isFindingLinked } from '../run/finding.ts';
import { playLiveRun } from '../run/live-run.ts';
import { withRubric } from '../run/rubrics.ts';
import { LiveFigure } from './live.tsx';

export interface BrokenRunPickerProps {
  readonly chapter: Chapter;
  /** The findings about one rule. */
  readonly findings: readonly MissingPartResult[];
  readonly state: ReaderState;
  /** The name under which `state` keeps the chosen finding. */
  readonly name: string;
}

export function BrokenRunPicker({ chapter, findings, state, name }: BrokenRunPickerProps) {
  const address = state.link;
  const [selected, setSelected] = useState(() => {
    const [runName = new URLSearchParams(address).get('run')] = state.read(name);
    return Math.max(
      0,
      findings.findIndex((each) => formatBrokenRunName(each) === runName),
    );
  });
  const finding = findings[selected];
  useSavedState(state, name, finding ? [formatBrokenRunName(finding)] : []);

  const live = useMemo(() => finding && buildBrokenRun(withRubric(chapter), finding), [finding]);
  const hasLink = finding !== undefined && isFindingLinked(finding, address);
  const linkProps = useMemo(() => live && hasLink && openRunLink(address, live.chapter), [live]);

  return (
    <div class="broken-run">
      {findings.length > 1 && (
        <select
          aria-label="What is missing"
          onChange={({ currentTarget }) => setSelected(currentTarget.selectedIndex)}
        >
          {findings.map((each, index) => (
            <option key={index} selected={index === selected}>
              {describeMissingPart(chapter, each)}
            </option>
          ))}
        </select>
      )}
      {live && (
        <LiveFigure
          key={selected}
          original={{ live, step: countPrologueSteps(playLiveRun(live).trace) }}
          keptIn={{ state, name: `${name}:${live.scenario.name}` }}
          {...linkProps}
        />
      )}
    </div>
  );
}
