// Shows what breaks without one rule: a figure with the run of a finding (see ../run/finding.ts),
// and a list to choose another of the rule's findings from. Such a run may replay one of the
// grader's trials, which are large, so what-breaks.tsx loads this file on demand.

import { useMemo, useState } from 'preact/hooks';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { MissingPartResult } from '../../../../lib/search/missing-part.ts';
import { describeMissingPart } from '../../../../lib/search/missing-part.ts';
import { countPrologueSteps } from '../../../../lib/trace/trace.ts';
import { openRunLink } from '../run/address.ts';
import { buildBrokenRun } from '../run/broken-run.ts';
import { isFindingLinked } from '../run/finding.ts';
import { playLiveRun } from '../run/live-run.ts';
import { withRubric } from '../run/rubrics.ts';
import { LiveFigure } from './live.tsx';

export interface BrokenRunPickerProps {
  readonly chapter: Chapter;
  /** The findings about one rule. */
  readonly findings: readonly MissingPartResult[];
  /** The part of the page's address after `#`. */
  readonly address: string;
}

export function BrokenRunPicker({ chapter, findings, address }: BrokenRunPickerProps) {
  const linkedPosition = findings.findIndex((each) => isFindingLinked(each, address));
  const [selected, setSelected] = useState(linkedPosition < 0 ? 0 : linkedPosition);
  const finding = findings[selected];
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
          {...linkProps}
        />
      )}
    </div>
  );
}
