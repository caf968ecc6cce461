// The tour introduces Raft in a series of "stops", which are the sections of one page. This script
// shows the stop that the address names, and hides the others. It is a small script of its own, so
// that a reader can click at once.

import { render } from 'preact';
import { TourFigure } from './tour/figure.tsx';
import { stops } from '../../../chapters/tour/stops.ts';

const sections = [...document.querySelectorAll<HTMLElement>('main > section')];

function findCurrentSection(): HTMLElement | undefined {
  const target = document.getElementById(location.hash.slice(1));
  const linked = sections.find((each) => each.contains(target));
  if (linked) return linked;

  // If the address names something outside the stops, stay at the stop that is open.
  return sections.find(({ hidden }) => !hidden) ?? sections[0];
}

function showStop(): HTMLElement | undefined {
  const current = findCurrentSection();
  // Without an anchor, as after going back to the start, the tour shows its first stop.
  const visible = location.hash ? current : sections[0];
  for (const [position, section] of sections.entries()) {
    section.hidden = section !== visible;

    const stop = stops[position];
    const box = section.querySelector('.figure');
    const next = sections[position + 1]?.id ?? '';
    if (stop && box) render(section.hidden ? null : <TourFigure stop={stop} next={next} />, box);

    const link = document.querySelector(`.stops a[href="#${section.id}"]`);
    if (link) link.ariaCurrent = section.hidden ? null : 'step';
  }
  return current;
}

showStop();
addEventListener('hashchange', () => {
  const current = showStop();
  current?.querySelector('h2')?.focus({ preventScroll: true });
  (document.querySelector(':target') ?? current)?.scrollIntoView();
});
