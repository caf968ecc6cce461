// Shows the stop of the tour that the address names. It has a small script of its own, so that a reader can click at once.

import { render } from 'preact';
import { TourFigure } from './tour/figure.tsx';
import { stops } from '../../../chapters/tour/stops.ts';

const sections = [...document.querySelectorAll<HTMLElement>('main > section')];

function show(): HTMLElement | undefined {
  const named = document.getElementById(location.hash.slice(1));
  const here =
    sections.find((each) => each.contains(named)) ??
    sections.find(({ hidden }) => !hidden) ??
    sections[0];
  for (const [place, section] of sections.entries()) {
    section.hidden = section !== (location.hash ? here : sections[0]);
    const stop = stops[place];
    const box = section.querySelector('.figure');
    const next = sections[place + 1]?.id ?? '';
    if (stop && box) render(section.hidden ? null : <TourFigure stop={stop} next={next} />, box);
    const link = document.querySelector(`.stops a[href="#${section.id}"]`);
    if (link) link.ariaCurrent = section.hidden ? null : 'step';
  }
  return here;
}

show();
addEventListener('hashchange', () => {
  const here = show();
  here?.querySelector('h2')?.focus({ preventScroll: true });
  (document.querySelector(':target') ?? here)?.scrollIntoView();
});
