// Starts the notebook in a page: each still picture of a run becomes a live run. In a worker, it searches.

import { render } from 'preact';
import { chapters } from '../chapters/chapters.ts';
import { chapterNumber } from '../lib/scenario/files.ts';
import { allScenarios } from '../lib/scenario/scenario.ts';
import { prologueOf } from '../lib/trace/trace.ts';
import type { Place } from './address.ts';
import { placeIn } from './address.ts';
import { Live } from './live.tsx';
import { asRecorded, play } from './live-run.ts';
import { mythRun } from './myth.ts';
import { PageSearch } from './page-search.tsx';
import { answerSearch } from './search.ts';
import { solved } from './solved.ts';

/** `…/traces/03-voting/clean-election.svg`, `…/traces/myths/longest-log-leads.svg` */
const pictureOfRun = /(.*)traces\/([a-z0-9-]+)\/([a-z0-9-]+)\.svg$/;

function runNamed(folder: string, name: string) {
  if (folder === 'myths') return mythRun(name);
  const chapter = chapters.find((each) => each.name === folder);
  const scenario = chapter && allScenarios(chapter).find((each) => each.name === name);
  return scenario && { chapter, scenario };
}

async function startPage(): Promise<void> {
  const script =
    document.currentScript instanceof HTMLScriptElement ? document.currentScript.src : '';
  const images = [...document.querySelectorAll<HTMLImageElement>('main img')];
  let isFirst = true;
  for (const image of images) {
    const [, root = '', folder = '', name = ''] = pictureOfRun.exec(image.src) ?? [];
    const found = runNamed(folder, name);
    if (!found) continue;
    const { chapter, scenario } = found;
    const shared = placeIn(location.hash.slice(1), chapter);
    const isRunHere = images.some((each) =>
      each.src.endsWith(`/${shared?.live.scenario.name}.svg`),
    );
    // A fresh cluster has no picture, so it opens in place of the first one.
    const isShared = shared && (shared.live.scenario === scenario || (!isRunHere && isFirst));
    const live = asRecorded(chapter, scenario);
    // The page of a run has an anchor for each step.
    const [, step = prologueOf(play(live).trace)] = /^#step-(\d+)$/.exec(location.hash) ?? [];
    const original = { live, step: Number(step) };
    isFirst = false;
    const box = document.createElement('div');
    (image.closest('p') ?? image).replaceWith(box);
    // On the page of a run, the live run says this itself.
    for (const each of document.querySelectorAll('main > p'))
      if (each.textContent === scenario.about) each.remove();
    const protocol = `${root}traces/${chapter.name}/protocol.html`;
    render(
      <Live
        original={original}
        shared={isShared && works(shared) ? shared : undefined}
        protocol={protocol}
        script={script}
      />,
      box,
    );
    if (isShared) box.scrollIntoView();
    // Shows each run as soon as it is ready, unless the address leads to a place further down.
    if (location.hash === '') await new Promise((resolve) => setTimeout(resolve));
  }
}

/** A file that is dropped beside a run opens in the first one, instead of leaving the page. */
function openDroppedFiles(): void {
  document.addEventListener('dragover', (event) => event.preventDefault());
  document.addEventListener('drop', (event) => {
    if (event.defaultPrevented) return;
    event.preventDefault();
    const run = document.querySelector('.live');
    run?.dispatchEvent(new DragEvent('drop', { dataTransfer: event.dataTransfer }));
    run?.scrollIntoView();
  });
}

/** Adds what every page of the website has: the search, and how far the reader has come. */
function startFrame(): void {
  const search = document.querySelector<HTMLElement>('#search');
  const root = search?.dataset.root ?? '';
  if (search) render(<PageSearch root={root} />, search);
  for (const link of document.querySelectorAll<HTMLAnchorElement>('#chapters > ol > li > a')) {
    if (solved().some((name) => link.pathname.includes(`/${name}/`))) link.append(' ✓ solved');
  }
  continueReading();
  // Browsers store nothing for a page that was opened from a disk.
  if ('serviceWorker' in navigator && location.protocol !== 'file:') {
    addEventListener('load', () => void navigator.serviceWorker.register(`${root}offline.js`));
  }
}

/** Remembers the lesson that a reader opened last, and offers it on the first page. */
function continueReading(): void {
  const chapter = chapters.find(
    ({ name }) =>
      location.pathname.endsWith(`/${name}/index.html`) || location.pathname.endsWith(`/${name}/`),
  );
  if (chapter) return localStorage.setItem('last', chapter.name);
  const last = chapters.find(({ name }) => name === localStorage.getItem('last'));
  const heading = document.querySelector('main h1');
  if (!last || heading?.textContent !== 'The Raft notebook') return;
  const line = document.createElement('p');
  heading.after(line);
  render(
    <a href={`chapters/${last.name}/index.html`}>
      Continue with chapter {chapterNumber(last.name)}: {last.title}
    </a>,
    line,
  );
}

/** False if somebody has changed an address by hand so that its moves make no sense. */
function works({ live }: Place): boolean {
  try {
    play(live);
    return true;
  } catch {
    return false;
  }
}

if (typeof document === 'undefined') answerSearch(chapters);
else {
  startFrame();
  openDroppedFiles();
  void startPage();
  // A shared moment of a run on the page that is open.
  addEventListener('hashchange', () => location.hash.startsWith('#run=') && location.reload());
}
