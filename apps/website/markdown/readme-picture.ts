// Makes the README's moving picture: moments of one run, stacked in an SVG file whose style sheet shows them in turn.

import { three } from '../../../chapters/tour/choices.ts';
import { Play } from '../../../chapters/tour/play.ts';
import { raft } from '../../../chapters/tour/rules.ts';
import { renderShapesSvg } from '../../../lib/presentation/picture/svg-file.ts';
import {
  measurePictureHeight,
  drawScenePicture,
} from '../../../lib/presentation/picture/picture.ts';
import { group, text } from '../../../lib/presentation/picture/shapes.ts';
import { buildBeginnerScene } from '../browser/stage/beginner-scene.ts';

const width = 736;
const captionPx = 44;
const frameSeconds = 3;

/** Each caption, and what happens before its frame. */
const story: Record<string, (play: Play) => void> = {
  'Three servers need a leader. A asks the others for their votes.': (play) => play.timeOut('A'),
  'A is elected. Ann writes x=1, and A sends copies to the others.': (play) => {
    play.settle();
    play.write('Ann', 'A', 'x=1');
  },
  'A hears that most servers have a copy, and commits x=1: it is final.': (play) => play.settle(),
  'The leader crashes.': (play) => play.crash('A'),
  'B no longer hears from A, so it asks for votes. C votes for B.': (play) => {
    play.timeOut('B');
    play.deliver(() => play.world.states.C?.votedFor === 'B');
  },
  'A has crashed, but B leads now, and Ann’s write is still there.': (play) => play.settle(),
};

export function drawReadmePicture(): string {
  const play = new Play({ node: raft, nodes: three });
  const topics = { clients: true, logs: true, lastIndex: 2 };
  const scenes = Object.entries(story).map(([caption, happen]) => {
    happen(play);
    return {
      caption,
      scene: { ...buildBeginnerScene({ features: topics, moment: play.moment }), features: topics },
    };
  });
  const height = Math.max(...scenes.map(({ scene }) => measurePictureHeight(scene, width)));
  const frames = scenes.map(({ caption, scene }, place) => {
    const { shape } = drawScenePicture(scene, width, height);
    const font = { size: 19, isBold: true };
    const words = text(caption, { x: width / 2, y: height + captionPx / 2 - 6 }, font);
    // Without animation, only the last frame shows.
    const opacity = place === scenes.length - 1 ? 1 : 0;
    const style = `animation-delay:${place * frameSeconds}s`;
    return group({ ...shape.attributes, opacity, style }, shape, words);
  });
  const style =
    `@keyframes frame{0%{opacity:1}${100 / frames.length}%,100%{opacity:0}}` +
    `@media (prefers-reduced-motion:no-preference){.picture>g{opacity:0;animation:frame ${frames.length * frameSeconds}s step-end infinite}}`;
  const says = Object.keys(story).join(' ');
  return renderShapesSvg(
    { title: 'Raft survives a crash', says, width, height: height + captionPx, style },
    frames,
  );
}
