// Puts a live figure in place of each still picture in a lesson, or into a walkthrough, and opens the moment in the page's address.

import { render } from 'preact';
import { chapters } from '../../../../chapters/chapters.ts';
import { invitationsIn } from '../../../../chapters/teaching/invitations.ts';
import { listAllScenarios } from '../../../../lib/chapter/scenario.ts';
import { parseFigureMarker } from './marker.ts';
import { openRunLink } from '../run/address.ts';
import { isEmbedded } from '../lecture/embed.ts';
import { createLiveRun, playLiveRun } from '../run/live-run.ts';
import { LiveFigure } from './live.tsx';
import { scrollToAndAnchor } from '../platform/scroll-anchor.ts';
import { replaceStillPicture } from '../platform/still-picture.ts';
import { loadChapterScenarios } from '../run/load-scenarios.ts';

/** `…/traces/03-voting/one-vote-a-term.step-8.svg` */
const pictureOfRun = /traces\/([a-z0-9-]+\/[a-z0-9-]+)\.step-\d+\.svg$/;

/** The elements that stand for runs, each with `folder/name`. A walkthrough keeps its pictures. */
function placesInPage(): [Element, string][] {
  const own = document.querySelector<HTMLElement>('[data-run]');
  if (own) return [[own, own.dataset.run ?? '']];
  return [...document.querySelectorAll<HTMLImageElement>('main img')].map((image) => [
    image.closest('p') ?? image,
    pictureOfRun.exec(image.src)?.[1] ?? '',
  ]);
}

/** The marker of a lesson stays in its page, as a comment before the picture. */
function markerBefore(place: Element) {
  let node = place.previousSibling;
  while (node instanceof Text) node = node.previousSibling;
  const [, argument] = /^ picture: (.+)/.exec(node instanceof Comment ? node.data : '') ?? [];
  return argument === undefined ? undefined : parseFigureMarker(argument);
}

async function runNamed(folder: string, name: string, linked: string | null) {
  if (folder === 'myths') return (await import('../run/myth.ts')).readMythRunFromPage(name);
  const bare = chapters.find((each) => each.name === folder);
  const chapter = bare && (await loadChapterScenarios(bare, linked));
  const scenario = chapter && listAllScenarios(chapter).find((each) => each.name === name);
  return scenario && { chapter, scenario };
}

/** `address` is the part after `#`. */
export async function startFigures(address: string): Promise<void> {
  const fields = new URLSearchParams(address);
  const run = fields.get('run');
  const loading = placesInPage().map(async ([place, path]) => {
    const [folder = '', name = ''] = path.split('/');
    const marker = markerBefore(place);
    const [found, invited] = await Promise.all([
      runNamed(folder, name, run),
      marker && invitationsIn(folder),
    ]);
    if (!found) return [];
    const [rule, invitation] = [invited?.switches[name], invited?.invitations[name]];
    return { ...found, place, marker: marker && { ...marker, rule }, invitation };
  });
  const figures = (await Promise.all(loading)).flat();
  // A lesson may borrow a figure from another chapter, whose nodes have other rules.
  const lesson = /\/chapters\/([\w-]+)\/[^/]*$/.exec(location.pathname)?.[1];
  const meant = figures.filter(({ chapter }) => chapter.name === (fields.get('from') ?? lesson));
  const among = meant.length > 0 ? meant : figures;
  // A fresh cluster has no picture, so it opens in place of the first one.
  const linked = among.find(({ scenario }) => scenario.name === run) ?? among[0];
  // An old link may name a chapter from which the page no longer borrows.
  const lender = meant.length === 0 && chapters.find(({ name }) => name === fields.get('from'));
  const formerChapter = lender ? await loadChapterScenarios(lender, run) : undefined;
  for (const figure of figures) {
    if (isEmbedded() && figure !== linked) continue;
    const { chapter, scenario, place, marker, invitation } = figure;
    const live = createLiveRun(chapter, scenario);
    // The page of a run has an anchor for each step.
    const [, step = playLiveRun(live).points[0]?.step ?? 0] = /^step-(\d+)$/.exec(address) ?? [];
    const box = replaceStillPicture(place);
    render(
      <LiveFigure
        original={{ live, step: Number(step) }}
        {...(figure === linked && openRunLink(address, formerChapter ?? chapter))}
        {...{ marker, invitation }}
        isBorrowed={lesson !== undefined && lesson !== chapter.name}
      />,
      box,
    );
    // Shows each run as soon as it is ready, unless the address leads to a place further down.
    if (location.hash === '') await new Promise((resolve) => setTimeout(resolve));
    else if (figure === linked && run !== null && !isEmbedded()) {
      requestAnimationFrame(() => scrollToAndAnchor(box));
    }
  }
}
