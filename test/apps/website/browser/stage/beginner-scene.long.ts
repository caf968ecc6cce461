// The website's front page shows a running cluster to readers who know nothing about Raft. These
// tests make a reader's moves, such as `crash A`, and check the caption and the picture, frame by
// frame. A "scene" is everything that is needed to draw one frame.

import test from 'tape';
import { persistence } from '../../../../../chapters/08-persistence/persistence.ts';
import { boxesOverlap } from '../../../../../lib/presentation/picture/geometry.ts';
import { drawScenePicture } from '../../../../../lib/presentation/picture/picture.ts';
import { Simulation } from '../../../../../apps/website/browser/playground/simulation.ts';
import {
  buildBeginnerScene,
  describeForBeginner,
} from '../../../../../apps/website/browser/stage/beginner-scene.ts';

const fiveServers = { node: persistence, rules: persistence.rules, size: 5 };

const [wideWidthPx, phoneWidthPx] = [640, 358];

/** The current scene, with each message as far along its way as it has traveled. */
const sceneWithMovingMessages = (simulation) => ({
  ...buildBeginnerScene(simulation.scene),
  progressOf: simulation.wayOf,
});

test('the front page says in plain words who leads, and when too few servers are left', (t) => {
  const simulation = new Simulation(fiveServers);
  let allFrames = '';
  /** Makes the moves, and plays 120 frames of 7 ms. Returns the distinct captions, in order. */
  const playAfter = (...moves) => {
    for (const move of moves) simulation.make(move);
    const captions = new Set();
    for (let frame = 0; frame < 120; frame++) {
      simulation.advance(7);
      const scene = sceneWithMovingMessages(simulation);
      allFrames += JSON.stringify(drawScenePicture(scene, wideWidthPx).shape);
      captions.add(describeForBeginner(scene.moment.world));
    }
    return [...captions];
  };

  // The caption starts with the leader's letter: "A leads, and copies every write to the others."
  const leader = playAfter().at(-1)[0];
  const [second, third] = ['A', 'B', 'C'].filter((id) => id !== leader);

  const [beforeElection, afterElection] = playAfter(`crash ${leader}`);
  t.match(beforeElection, /The servers that can talk have no leader/);
  // "C leads. 4 of 5 servers are enough to keep going."
  t.match(afterElection, /^[A-E] leads. 4 of 5 servers/);

  const withTwoServersLeft = playAfter(`crash ${second}`, `crash ${third}`);
  // "You stopped them. New writes wait until a majority can talk, and no finished write is lost."
  // The pattern allows only one comma, so no other caption may be joined to this one.
  t.match(withTwoServersLeft.join(), /^You stopped them[^,]*, [^,]*$/);

  const afterRestart = playAfter(`restart ${leader}`);
  t.match(afterRestart.at(-1), /leads. 3 of 5 servers/);

  t.match(allFrames, /would you vote\?/, 'a PreVote message has a plain label');
  t.doesNotMatch(allFrames, /term \d|pre-|no-op|commit|majority|entries/, 'there is no jargon');
  t.end();
});

test('on the front page, nodes stay in place, labels cover nothing, and x only goes up', (t) => {
  // With `isSimple`, the client waits for each write (x=1, x=2, …), and each node that is cut off
  // is alone. The picture shows a break in the network as a "crack".
  const simulation = new Simulation({ ...fiveServers, isSimple: true });
  const moves = ['', 'cut A', 'cut D', 'heal', 'crash B', 'restart B']; // '' does nothing.
  const nodeLayouts = new Set();
  const labels = new Set();
  const overlappingLabels = new Set();
  const writtenValues = [];
  const cracksAfterEachMove = [];

  for (const move of moves) {
    simulation.make(move);
    let picture;
    for (let frame = 0; frame < 70; frame++) {
      simulation.advance(11);
      const scene = sceneWithMovingMessages(simulation);
      picture = drawScenePicture(scene, frame % 2 ? wideWidthPx : phoneWidthPx);
      nodeLayouts.add(JSON.stringify(picture.nodes.map(({ at }) => at)));

      const takenBoxes = picture.nodes.flatMap((node) => node.boxes);
      for (const { label, box } of picture.messageGroups.filter((group) => group.label)) {
        if (takenBoxes.some((taken) => boxesOverlap(box, taken))) overlappingLabels.add(label);
        takenBoxes.push(box);
        labels.add(label);
      }

      for (const { command } of scene.moment.exchanges) {
        writtenValues.push(Number(command.slice('x='.length)));
      }
    }
    cracksAfterEachMove.push(JSON.stringify(picture.shape).split('"crack"').length - 1);
  }

  t.equal(nodeLayouts.size, 2, 'one layout for each width');
  t.deepEqual(cracksAfterEachMove, [0, 1, 2, 0, 0, 0], 'one crack for each node that is cut off');
  t.deepEqual([...overlappingLabels], [], 'no label covers a node or another label');
  t.ok(labels.has('x=10'), 'the run gets as far as labels with two digits');
  const neverGoesDown = writtenValues.every(
    (value, index) => value >= (writtenValues[index - 1] ?? 1),
  );
  t.ok(neverGoesDown, 'x only goes up');
  t.end();
});

test('once the leader has crashed, no server is said to have voted for it', (t) => {
  const simulation = new Simulation(fiveServers);
  simulation.advance(840); // This is long enough to elect a leader.
  // The caption starts with the leader's letter.
  const leader = describeForBeginner(simulation.scene.moment.world)[0];

  simulation.make(`crash ${leader}`);
  const votedFor = new Set();
  for (let frame = 0; frame < 120; frame++) {
    simulation.advance(7);
    const { shape } = drawScenePicture(buildBeginnerScene(simulation.scene), wideWidthPx);
    // "voted for C"
    for (const [, node] of JSON.stringify(shape).matchAll(/voted for (\w)/g)) votedFor.add(node);
  }

  t.ok(votedFor.size > 0 && !votedFor.has(leader), `votes are shown for ${[...votedFor]}`);
  t.end();
});
