// Each chapter has a page "What breaks without it". It lists "findings": what went wrong when a
// rule, or one of its conditions, was removed. This file opens a finding as an interactive run,
// right where the reader asks for it.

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
  /** The findings about one rule. */
  readonly findings: readonly MissingPartResult[];
  /** The part of the page's address after `#`. */
  readonly address: string;
}

const isLinked = (finding: MissingPartResult, address: string) =>
  new URLSearchParams(address).get('run') === formatBrokenRunName(finding);

function BrokenRunPicker({ chapter, findings, address }: Props) {
  const linkedPosition = findings.findIndex((each) => isLinked(each, address));
  const [selected, setSelected] = useState(linkedPosition < 0 ? 0 : linkedPosition);
  const finding = findings[selected];
  const live = useMemo(() => finding && buildBrokenRun(chapter, finding), [finding]);
  const hasLink = finding !== undefined && isLinked(finding, address);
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

/**
 * In a lesson, makes the links to "What breaks without it" open the run in place. On that page
 * itself, gives each rule a button. Returns true if the address leads to a run, which is then open.
 */
export function startWhatBreaks(
  chapter: Chapter,
  allFindings: readonly MissingPartResult[],
  address: string,
): boolean {
  let hasOpenedLink = false;
  for (const { opener, rule, section } of listOpeners()) {
    const findings = allFindings.filter((each) => each.rule === rule && hasBrokenRun(each));
    if (findings.length === 0) continue;

    const toggle = attachRun(opener, section, { chapter, findings, address });
    if (!hasOpenedLink && findings.some((each) => isLinked(each, address))) {
      hasOpenedLink = true;
      section.closest('details')?.setAttribute('open', '');
      toggle();
    }
  }
  return hasOpenedLink;
}

/** Yields a link or a new button for each rule, with the `section` below which its run opens. */
function* listOpeners(): Generator<{ opener: HTMLElement; rule: string; section: Element }> {
  for (const link of document.querySelectorAll<HTMLAnchorElement>('a[href*="what-breaks.html#"]')) {
    yield { opener: link, rule: link.hash.slice(1), section: link.closest('blockquote') ?? link };
  }
  if (!location.pathname.endsWith('what-breaks.html')) return;

  for (const heading of document.querySelectorAll('main h2')) {
    const button = document.createElement('button');
    button.textContent = 'Watch it break';
    button.className = 'action';
    yield { opener: button, rule: heading.id, section: heading.nextElementSibling ?? heading };
  }
}

/** Makes a click on `opener` show or hide the run. Returns a function that does the same. */
function attachRun(opener: HTMLElement, section: Element, props: Props): () => void {
  // A link is already in the page, but a new button from `listOpeners` is not.
  if (!opener.isConnected) section.after(opener);

  const box = document.createElement('div');
  const toggle = () => {
    opener.ariaExpanded = String(!box.isConnected);
    if (box.isConnected) return box.remove();

    // The run opens below the section that contains a link, or right below a button.
    const elementAbove = section.contains(opener) ? section : opener;
    elementAbove.after(box);
    render(<BrokenRunPicker {...props} />, box);
    if (!isEmbedded()) requestAnimationFrame(() => scrollToAndAnchor(box, 'nearest'));
  };

  opener.ariaExpanded = 'false';
  opener.addEventListener('click', (event) => {
    event.preventDefault();
    toggle();
  });
  return toggle;
}
