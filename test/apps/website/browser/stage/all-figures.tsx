// Runs in a browser: shows every turning point and the last step of every figure in one page, and finds what overlaps there.

import { render } from 'preact';
import { chapters } from '../../../../../chapters/chapters.ts';
import { createLiveRun, playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { LiveFigure } from '../../../../../apps/website/browser/figure/live.tsx';

const figures = chapters.flatMap((chapter) =>
  chapter.scenarios.flatMap((scenario) => {
    const live = createLiveRun(chapter, scenario);
    const { trace, points } = playLiveRun(live);
    return [...new Set([...points.map(({ step }) => step), trace.steps.length])].map((step) => ({
      name: `${chapter.name}/${scenario.name}@${step}`,
      original: { live, step },
    }));
  }),
);

/** Borders may touch. */
const slackPx = 1.5;

/** Different parts of the picture may not overlap, and neither may any two texts. No outline may run through a label. */
function faultsIn(figure: Element): string[] {
  const picture = figure.querySelector('.stage .picture');
  const frame = picture.getBoundingClientRect();
  const shapes = [...picture.querySelectorAll('text, .part :is(rect, circle, path)')].map(
    (shape) => {
      const { x, y, width, height } = shape.getBoundingClientRect();
      // The box of a text has room for accents and descenders.
      const spare = shape.matches('text') ? 0.15 * height : 0;
      const box = new DOMRect(x, y + spare, width, height - 2 * spare);
      return { shape, box, part: shape.closest('.part'), isText: shape.matches('text') };
    },
  );
  const say = ({ shape, part }) =>
    `${shape.tagName} of ${part?.classList[1] ?? 'the logs'} "${(part ?? shape).textContent}"`;
  const shared = (one: DOMRect, other: DOMRect) => ({
    width: Math.min(one.right, other.right) - Math.max(one.left, other.left),
    height: Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top),
  });
  const faults = shapes.flatMap((one, place) => {
    const seen = shared(one.box, frame);
    const isCutOff = seen.width < one.box.width - slackPx || seen.height < one.box.height - slackPx;
    const covered = shapes.slice(place + 1).filter((other) => {
      const { width, height } = shared(one.box, other.box);
      const mayTouch = one.part === other.part && !(one.isText && other.isText);
      return !mayTouch && width > slackPx && height > slackPx;
    });
    return [
      ...(isCutOff ? [`${say(one)} is cut off`] : []),
      ...covered.map((other) => `${say(one)} overlaps ${say(other)}`),
    ];
  });
  const cut = [...picture.querySelectorAll('.outline')].flatMap((outline) =>
    shapes.flatMap((one) => {
      if (!one.isText || !one.part?.matches('.label')) return [];
      const { width, height } = shared(one.box, outline.getBoundingClientRect());
      const isInside = width > one.box.width - 0.1 && height > one.box.height - 0.1;
      return width > 0 && height > 0 && !isInside ? `a border cuts ${say(one)}` : [];
    }),
  );
  return [...new Set([...faults, ...cut])].map((fault) => `${figure.id}: ${fault}`);
}

/** The texts that are shown smaller than about 10 pixels. */
const tinyIn = (figure: Element): string[] =>
  [...figure.querySelectorAll<SVGTextElement>('.picture text')].flatMap((text) => {
    const sizePx = Number(text.getAttribute('font-size')) * text.getScreenCTM().a;
    return sizePx < 9.8 ? `${figure.id}: "${text.textContent}" has ${sizePx} pixels` : [];
  });

async function overlaps(widthPx: number) {
  const box = document.createElement('div');
  box.style.width = `${widthPx}px`;
  document.body.replaceChildren(box);
  render(
    figures.map(({ name, original }) => (
      // Each figure is laid out by itself, or measuring one would lay out all.
      <div key={name} id={name} style={{ contain: 'strict', height: 900 }}>
        <LiveFigure original={original} />
      </div>
    )),
    box,
  );
  // A stage measures itself, then its parts do, and then it may grow.
  for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
  const all = [...box.children];
  return {
    drawn: all.filter((figure) => figure.querySelector('.node')).length,
    figures: figures.length,
    faults: all.flatMap(faultsIn),
    tiny: all.flatMap((figure) => tinyIn(figure).slice(0, 1)),
  };
}

Object.assign(globalThis, { overlaps });
