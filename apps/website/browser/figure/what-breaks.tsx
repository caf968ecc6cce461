// Opens "What breaks without it" as a live run, right where the reader asks for it.

import { render } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Chapter } from '../../../../lib/chapter/scenario.ts';
import type { MissingPartResult } from '../../../../lib/search/missing-part.ts';
import { describeMissingPart } from '../../../../lib/search/missing-part.ts';
import { countPrologueSteps } from '../../../../lib/trace/trace.ts';
import { openRunLink } from '../run/address.ts';
import { buildBrokenRun, hasBrokenRun, formatBrokenRunName } from '../run/broken-run.ts';
import { isEmbedded } from '../lecture/embed.ts';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';
import { playLiveRun } from '../run/live-run.ts';
import { LiveFigure } from './live.tsx';

interface Props {
  readonly chapter: Chapter;
  /** Those about one rule. */
  readonly findings: readonly MissingPartResult[];
  /** The part of the page's address after `#`. */
  readonly address: string;
}

const isLinked = (finding: MissingPartResult, address: string) =>
  new URLSearchParams(address).get('run') === formatBrokenRunName(finding);

function Broken({ chapter, findings, address }: Props) {
  const [place, setPlace] = useState(
    Math.max(
      0,
      findings.findIndex((each) => isLinked(each, address)),
    ),
  );
  const finding = findings[place];
  const live = useMemo(() => finding && buildBrokenRun(chapter, finding), [finding]);
  const hasLink = finding !== undefined && isLinked(finding, address);
  const linked = useMemo(() => live && hasLink && openRunLink(address, live.chapter), [live]);
  return (
    <div class="broken-run">
      {findings.length > 1 && (
        <select
          aria-label="What is missing"
          onChange={({ currentTarget }) => setPlace(currentTarget.selectedIndex)}
        >
          {findings.map((each, index) => (
            <option key={index} selected={index === place}>
              {describeMissingPart(chapter, each)}
            </option>
          ))}
        </select>
      )}
      {live && (
        <LiveFigure
          key={place}
          original={{ live, step: countPrologueSteps(playLiveRun(live).trace) }}
          {...linked}
        />
      )}
    </div>
  );
}

/**
 * In a lesson, the links to the page open the run in place. On the page itself, each rule gets a button.
 * True if the address leads to one of the runs, which is then open.
 */
export function startWhatBreaks(
  chapter: Chapter,
  all: readonly MissingPartResult[],
  address: string,
): boolean {
  let isOpen = false;
  const offer = (opener: HTMLElement, rule: string, place: Element) => {
    const findings = all.filter((each) => each.rule === rule && hasBrokenRun(each));
    if (findings.length === 0) return;
    if (!opener.isConnected) place.after(opener);
    const box = document.createElement('div');
    const toggle = () => {
      opener.ariaExpanded = String(!box.isConnected);
      if (box.isConnected) return box.remove();
      (place.contains(opener) ? place : opener).after(box);
      render(<Broken {...{ chapter, findings, address }} />, box);
      if (!isEmbedded()) requestAnimationFrame(() => scrollToAndAnchor(box, 'nearest'));
    };
    opener.ariaExpanded = 'false';
    opener.addEventListener('click', (event) => {
      event.preventDefault();
      toggle();
    });
    if (isOpen || !findings.some((each) => isLinked(each, address))) return;
    isOpen = true;
    place.closest('details')?.setAttribute('open', '');
    toggle();
  };
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href*="what-breaks.html#"]')) {
    offer(link, link.hash.slice(1), link.closest('blockquote') ?? link);
  }
  if (!location.pathname.endsWith('what-breaks.html')) return isOpen;
  for (const heading of document.querySelectorAll('main h2')) {
    const button = Object.assign(document.createElement('button'), {
      textContent: 'Watch it break',
      className: 'action',
    });
    offer(button, heading.id, heading.nextElementSibling ?? heading);
  }
  return isOpen;
}
