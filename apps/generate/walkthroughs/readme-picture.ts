// Draws the README's animated picture, in which a cluster survives the crash of its leader. The
// frames are moments of one simulated run. They are stacked in one SVG file, whose style sheet
// shows them in turn.

import { three } from '../../../chapters/tour/choices.ts';
import { Play } from '../../../chapters/tour/play.ts';
import { raft } from '../../../chapters/tour/rules.ts';
import { renderShapesSvg } from '../../../lib/presentation/picture/svg-file.ts';
import {
  measurePictureHeight,
  drawScenePicture,
} from '../../../lib/presentation/picture/picture.ts';
import { group, text } from '../../../lib/presentation/picture/shapes.ts';
import { buildBeginnerScene } from '../../website/browser/stage/beginner-scene.ts';

const width = 736;
const captionPx = 44;
const frameSeconds = 3;

/**
 * Maps the caption of each frame to the actions that lead up to that frame. A `Play` is a simulated
 * cluster: `settle` runs it until nothing changes, and `deliver` until a condition holds.
 */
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
  const scenes = playStory();
  const height = Math.max(...scenes.map(({ scene }) => measurePictureHeight(scene, width)));
  const captionCenter = { x: width / 2, y: height + captionPx / 2 - 6 };

  const frames = scenes.map(({ caption, scene }, position) => {
    const { shape } = drawScenePicture(scene, width, height);
    const captionShape = text(caption, captionCenter, { size: 19, isBold: true });

    // Without animation, only the last frame shows.
    const opacity = position === scenes.length - 1 ? 1 : 0;
    const style = `animation-delay:${position * frameSeconds}s`;
    return group({ ...shape.attributes, opacity, style }, shape, captionShape);
  });

  const style = buildAnimationCss(frames.length);
  const says = Object.keys(story).join(' ');
  return renderShapesSvg(
    { title: 'Raft survives a crash', says, width, height: height + captionPx, style },
    frames,
  );
}

/** Returns each caption with its scene, which is the data that the frame is drawn from. */
function playStory() {
  const play = new Play({ node: raft, nodes: three });
  // `features` selects what the picture draws: the clients and the logs.
  const features = { clients: true, logs: true, lastIndex: 2 };
  return Object.entries(story).map(([caption, advance]) => {
    advance(play);
    // A beginner's scene has features of its own, without the logs, so ours replace them.
    const scene = { ...buildBeginnerScene({ features, moment: play.moment }), features };
    return { caption, scene };
  });
}

/**
 * All frames run the same looping animation, which shows a frame for the first 1/frameCount of the
 * loop. Their different delays make them take turns.
 */
function buildAnimationCss(frameCount: number): string {
  const visiblePercent = 100 / frameCount;
  const loopSeconds = frameCount * frameSeconds;
  return (
    `@keyframes frame{0%{opacity:1}${visiblePercent}%,100%{opacity:0}}` +
    `@media (prefers-reduced-motion:no-preference){.picture>g{opacity:0;animation:frame ${loopSeconds}s step-end infinite}}`
  );
}
