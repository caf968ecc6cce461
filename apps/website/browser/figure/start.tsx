// A lesson is built with still pictures of runs. This file replaces each with a figure, which is
// the interactive version of the same run. A walkthrough (the page of a single run) gets one
// figure. If the page's address links to a moment of a run, the figure for that run opens at that
// moment.

import { render } from 'preact';
import { chapters } from '../../../../chapters/chapters.ts';
import { invitationsIn } from '../../../../chapters/teaching/invitations.ts';
import { listAllScenarios } from '../../../../lib/chapter/scenario.ts';
import { parseFigureMarker } from './marker.ts';
import { openRunLink } from '../run/address.ts';
import { isEmbedded } from '../lecture/embed.ts';
import type { LiveRun } from '../run/live-run.ts';
import { createLiveRun, playLiveRun } from '../run/live-run.ts';
import { LiveFigure } from './live.tsx';
import { loadOnDemand } from '../platform/on-demand.ts';
import type { ReaderState } from '../platform/reader-state.ts';
import { isAtLink } from '../platform/reader-state.ts';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';
import { replaceStillPicture } from '../platform/still-picture.ts';
import { loadChapterScenarios } from '../run/load-scenarios.ts';

/** `…/traces/03-voting/one-vote-a-term.step-8.svg` */
const pictureOfRun = /traces\/([a-z0-9-]+\/[a-z0-9-]+)\.step-\d+\.svg$/;

/** Lists the elements that figures may replace, each with the `folder/name` of its run, or ''. */
function listPlaceholders(): [Element, string][] {
  // A walkthrough has a special element for its figure, and keeps its pictures.
  const walkthrough = document.querySelector<HTMLElement>('[data-run]');
  if (walkthrough) return [[walkthrough, walkthrough.dataset.run ?? '']];

  return [...document.querySelectorAll<HTMLImageElement>('main img')].map((image) => [
    image.closest('p') ?? image,
    pictureOfRun.exec(image.src)?.[1] ?? '',
  ]);
}

/** A lesson's marker (see marker.ts) stays in its page, as a comment before the picture. */
function readMarkerBefore(placeholder: Element) {
  let node = placeholder.previousSibling;
  while (node instanceof Text) node = node.previousSibling;
  const [, argument] = /^ picture: (.+)/.exec(node instanceof Comment ? node.data : '') ?? [];
  return argument === undefined ? undefined : parseFigureMarker(argument);
}

async function loadRun(folder: string, name: string, linkedRun: string | null) {
  if (folder === 'myths') {
    const { readMythRunFromPage } = await loadOnDemand(import('../run/myth.ts'));
    return readMythRunFromPage(name);
  }

  const withoutScenarios = chapters.find((each) => each.name === folder);
  const chapter = withoutScenarios && (await loadChapterScenarios(withoutScenarios, linkedRun));
  const scenario = chapter && listAllScenarios(chapter).find((each) => each.name === name);
  return scenario && { chapter, scenario };
}

async function loadFigure(placeholder: Element, path: string, linkedRun: string | null) {
  const [folder = '', name = ''] = path.split('/');
  const marker = readMarkerBefore(placeholder);
  const [run, teaching] = await Promise.all([
    loadRun(folder, name, linkedRun),
    marker && loadOnDemand(invitationsIn(folder)),
  ]);
  if (!run) return undefined;

  const rule = teaching?.switches[name];
  const invitation = teaching?.invitations[name];
  return { ...run, placeholder, marker: marker && { ...marker, rule }, invitation };
}

/** A walkthrough has an anchor such as `step-8` for each step. Without it, skip the run's setup. */
function chooseOpeningStep(live: LiveRun, address: string): number {
  const anchoredStep = /^step-(\d+)$/.exec(address)?.[1];
  if (anchoredStep !== undefined) return Number(anchoredStep);
  return playLiveRun(live).points[0]?.step ?? 0;
}

export async function startFigures(state: ReaderState): Promise<void> {
  const address = state.link;
  const fields = new URLSearchParams(address);
  const linkedRun = fields.get('run');
  const loading = listPlaceholders().map(([element, path]) => loadFigure(element, path, linkedRun));
  const figures = (await Promise.all(loading)).filter((figure) => figure !== undefined);

  // A lesson may borrow a figure from another chapter, whose nodes have other rules. A link to such
  // a figure names that chapter in `from`.
  const pageChapter = /\/chapters\/([\w-]+)\/[^/]*$/.exec(location.pathname)?.[1];
  const linkedChapter = fields.get('from');
  const wantedChapter = linkedChapter ?? pageChapter;
  const ofChapter = figures.filter(({ chapter }) => chapter.name === wantedChapter);
  // If the page has no figure of that chapter, any figure may show the link.
  const candidates = ofChapter.length > 0 ? ofChapter : figures;
  // A run without a picture, such as a fresh cluster, opens in the first figure.
  const linked = candidates.find(({ scenario }) => scenario.name === linkedRun) ?? candidates[0];

  // An old link may name a chapter from which the page borrows nothing today. That chapter is then
  // loaded just for the link.
  const lender =
    ofChapter.length === 0 ? chapters.find(({ name }) => name === linkedChapter) : undefined;
  const formerChapter = lender ? await loadChapterScenarios(lender, linkedRun) : undefined;

  for (const [position, figure] of figures.entries()) {
    // A page that is embedded in another site shows only the linked figure.
    if (isEmbedded() && figure !== linked) continue;

    const { chapter, scenario, placeholder, marker, invitation } = figure;
    const live = createLiveRun(chapter, scenario);
    const step = chooseOpeningStep(live, address);
    const box = replaceStillPicture(placeholder);
    render(
      <LiveFigure
        original={{ live, step }}
        {...(figure === linked && openRunLink(address, formerChapter ?? chapter))}
        {...{ marker, invitation }}
        keptIn={{ state, name: `${position}:${scenario.name}` }}
        isBorrowed={pageChapter !== undefined && pageChapter !== chapter.name}
      />,
      box,
    );

    // Let the browser paint each figure as soon as it is ready, unless the address leads to
    // something further down in the page.
    if (location.hash === '') {
      await new Promise((resolve) => setTimeout(resolve));
    } else if (figure === linked && linkedRun !== null && isAtLink('run') && !isEmbedded()) {
      requestAnimationFrame(() => scrollToAndAnchor(box));
    }
  }
}
