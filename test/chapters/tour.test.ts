// The tour is the website's introduction to Raft. Each "stop" is a puzzle with a few steps, and a
// step may have a task, which the reader solves by clicking choices. A `Visit` is a reader's
// progress through one stop, and its `play` is the simulated cluster. These tests check that every
// choice leads on, that the nodes do what the captions say, and that no word comes too early.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { commandsOf, lostWriteIn } from '../../chapters/tour/play.ts';
import { labelOf, Visit } from '../../chapters/tour/stop.ts';
import { stops } from '../../chapters/tour/stops.ts';
import { termColor } from '../../lib/presentation/picture/colors.ts';
import { drawScenePicture } from '../../lib/presentation/picture/picture.ts';
import { buildTourScene } from '../../apps/website/browser/tour/scene.ts';
import { longTest } from '../tiers.ts';

/** The labels of the choices that the reader can click now, such as `Cut off A`. */
const listLabels = (visit) => visit.choices.filter(({ isOff }) => !isOff).map(labelOf);

/** Visits a stop, and makes the right choices up to the step with the index `place`. */
function visitAt(stopName, place = 0) {
  const visit = new Visit(stops.find((stop) => stop.name === stopName));
  while (visit.place < place) {
    if (visit.state === 'choosing') visit.showMe();
    else visit.goOn();
  }
  return visit;
}

/** Lets time pass as if the reader were thinking. Returns the frames that were not yet shown. */
function wait({ play }, rounds) {
  for (let round = 0; round < rounds; round++) play.rest();
  return play.takeFrames();
}

/** Makes a choice, and returns only the animation frames that it causes. */
function chooseAndTakeFrames(visit, label) {
  visit.play.takeFrames();
  visit.choose(label);
  return visit.play.takeFrames();
}

/**
 * Sums up a visit. `won: C | 1 - 12 | Ann done, Ben waiting` means that the task is won; that C
 * leads; that A's log has x=1, B's is empty, and C's has x=1 and x=2; and what became of each
 * client's write. `-` stands for none. The logs and the clients are left out if all are empty.
 */
function summarize({ state, play }) {
  const { world, exchanges } = play.moment;
  const leaders = play.leaders.join('') || '-';
  const logs = world.nodes.map((id) => commandsOf(world, id).join('').replaceAll('x=', '') || '-');
  const lostCommand = lostWriteIn(play.moment)?.command;
  const writes = exchanges.map(
    ({ client, command, status }) => `${client} ${command === lostCommand ? 'lost' : status}`,
  );

  const sections = [`${state}: ${leaders}`, logs.join(' '), writes.join(', ')];
  return sections.filter((section) => /\w/.test(section)).join(' | ');
}

/**
 * By stop and index of the step, the summary after each choice, in the order of the buttons. This
 * is what the captions in chapters/tour/ claim, so check them before you change a line.
 */
const expectedSummaries = {
  // Send Ann's write to any server.
  'why 0': Array(3).fill('won: - | 1 1 1 | Ann done'),
  // Send Ben's write so that all three logs stay the same.
  'why 1': [
    'failed: - | 132 123 123 | Ann done, Ann done, Ben done',
    'won: - | 123 123 123 | Ann done, Ann done, Ben done',
    'failed: - | 123 123 132 | Ann done, Ann done, Ben done',
  ],
  // Get the crown onto another server.
  'election 0': ['won: B', 'failed: A', 'failed: A'],
  // Get two leaders at once.
  'election 1': ['failed: B', 'failed: A', 'failed: B', 'won: AB', 'won: AB', 'won: BC'],
  // Set the number of votes so that exactly one candidate wins.
  'majority 0': ['failed: AC', 'failed: AC', 'won: C', 'failed: -', 'failed: -'],
  // Make Ann's write vanish.
  'commit 0': [
    'failed: A | 1 1 - 1 1 | Ann done',
    'failed: - | 1 1 - - - | Ann done',
    'won: - | 1 1 - - - | Ann lost',
  ],
  // Keep Ann's write, and get Ben's done.
  'commit 1': [
    'failed: C | 1 1 12 12 12 | Ann done, Ben waiting',
    'failed: C | 1 1 12 12 12 | Ann done, Ben waiting',
    'won: C | 1 1 12 12 12 | Ann done, Ben done',
  ],
  // Find what has to happen before Ben's write can be committed.
  'cut-off 0': [
    'failed: A | 12 12 - - - | Ann waiting, Ben waiting',
    'failed: A | 1 1 - - - | Ann waiting, Ben refused',
    'won: CA | 1 1 - - - | Ann waiting',
  ],
  // Get Ben's write committed.
  'cut-off 1': [
    'failed: CA | 12 12 - - - | Ann waiting, Ben waiting',
    'failed: CA | 1 1 - - - | Ann waiting, Ben refused',
    'won: CA | 1 1 2 2 2 | Ann waiting, Ben done',
    'failed: CA | 1 1 - - - | Ann waiting, Ben refused',
    'failed: CA | 1 1 - - - | Ann waiting, Ben refused',
  ],
  // Don't lose a write that is done.
  'heal 0': [
    'failed: A | 1 1 1 1 1 | Ann done, Ben lost',
    'won: C | 2 2 2 2 2 | Ann abandoned, Ben done',
  ],
  // Pick a new leader that loses Ann's write.
  'restriction 0': [
    'failed: B | 1 12 12 12 12 | Ann done, Ben done',
    'failed: C | 1 12 12 12 12 | Ann done, Ben done',
    'won: D | 1 2 2 2 2 | Ann lost, Ben done',
    'won: E | 1 2 2 2 2 | Ann lost, Ben done',
  ],
  // Keep Ann's write, and still get a leader.
  'restriction 1': [
    'failed: - | 1 1 1 - - | Ann done',
    'won: B | 1 12 12 12 12 | Ann done, Ben done',
    'failed: D | 1 2 2 2 2 | Ann lost, Ben done',
  ],
};

/** The tasks that one choice wins or fails. A task with a hint takes several choices. */
const oneChoiceTasks = stops.flatMap(({ name, steps }) =>
  steps.flatMap(({ task }, place) => (task && !task.hint ? { name, place } : [])),
);

longTest(
  'each choice does what its caption says, however long the reader waits before and after it',
  (t) => {
    for (const { name, place } of oneChoiceTasks) {
      for (const rounds of [0, 1, 30]) {
        const summaries = [];
        for (const label of listLabels(visitAt(name, place))) {
          const visit = visitAt(name, place);
          wait(visit, rounds);
          visit.choose(label);
          wait(visit, rounds);
          summaries.push(summarize(visit));
        }

        const task = `${name} ${place}`;
        t.deepEqual(summaries, expectedSummaries[task], `${task}, after ${rounds} rounds`);
      }
    }
    t.end();
  },
);

const isStepDone = ({ state }) => state === 'won' || state === 'reading';

/** Has each step's solution shown, and goes on, until the stop ends or a task stays unsolved. */
function followSolutions(visit) {
  for (;;) {
    if (!isStepDone(visit)) visit.showMe();
    if (visit.isLast || !isStepDone(visit)) return;
    visit.goOn();
  }
}

longTest(
  'after any choice, a reader can take it back, or follow the solutions to the end of the stop',
  (t) => {
    for (const { name, place } of oneChoiceTasks) {
      for (const label of listLabels(visitAt(name, place))) {
        const visit = visitAt(name, place);
        const before = summarize(visit);

        visit.choose(label);
        visit.tryAgain();
        t.equal(summarize(visit), before, `${name}: ${label} is taken back`);

        visit.choose(label);
        followSolutions(visit);
        t.ok(visit.isLast && isStepDone(visit), `${name}: ${label} leads on`);
      }
    }
    t.end();
  },
);

longTest(
  'while the reader waits, time passes, and there are messages only if a leader sends heartbeats',
  (t) => {
    // The first stop, "why", comes before leaders and elections.
    for (const { name, place } of oneChoiceTasks.filter((task) => task.name !== 'why')) {
      const visit = visitAt(name, place);
      wait(visit, 3); // This discards the frames of what led up to the task.

      const frames = wait(visit, 1);

      t.ok(frames.at(-1).untilMs > frames[0].moment.world.time, `${name}: time passes`);
      const hasMessages = frames.some(({ moment }) => moment.world.inFlight.length > 0);
      const hasLeader = visit.play.leaders.length > 0;
      t.equal(hasMessages, hasLeader, `${name}: there are messages if there is a leader`);
    }
    t.end();
  },
);

/** Makes these choices in the last stop, where the reader has to make a finished write vanish. */
function playChallenge(labels) {
  const visit = visitAt('challenge');
  for (const label of labels) visit.choose(label);
  return visit;
}

/** How many more moves the tour's own solution needs after these. It gives up at 20. */
function countMovesToWinAfter(labels) {
  const visit = playChallenge(labels);
  let moves = 0;
  while (visit.state !== 'won' && moves < 20) {
    visit.showMe();
    moves++;
  }
  return moves;
}

longTest(
  'the challenge takes five moves, and at most seven more after any one, two, or three',
  (t) => {
    t.equal(countMovesToWinAfter([]), 5);

    let openings = [[]];
    for (let length = 1; length <= 3; length++) {
      openings = openings.flatMap((opening) =>
        listLabels(playChallenge(opening)).map((label) => [...opening, label]),
      );

      const hardToWin = openings.filter((opening) => countMovesToWinAfter(opening) > 7);

      t.deepEqual(hardToWin, [], `${openings.length} ways to make ${length} moves`);
    }
    t.end();
  },
);

test("the challenge says that a new leader needs a write, as long as the old one's is to be replaced", (t) => {
  const advice = /B needs a new write to put in the place of A’s x=1/;
  const electB = ['Cut off A', 'Write to A', 'Time out B'];

  const afterElection = playChallenge(electB);
  const afterHealing = playChallenge([...electB, 'Heal the network']);
  const afterNewWrite = playChallenge([...electB, 'Heal the network', 'Write to B']);
  const withoutOldWrite = playChallenge(['Cut off A', 'Time out B']);

  t.match(afterElection.outcome, advice);
  t.match(afterHealing.outcome, advice);
  t.equal(afterNewWrite.state, 'won', 'following the advice wins');
  t.doesNotMatch(withoutOldWrite.outcome, /needs/, 'A has no write to replace');
  t.end();
});

longTest('while a choice plays out, there is always a caption', (t) => {
  /** `startVisit` returns a fresh visit, because each choice needs its own. */
  const listChoicesWithBlankFrame = (startVisit) =>
    listLabels(startVisit()).filter((label) => {
      const frames = chooseAndTakeFrames(startVisit(), label);
      return frames.some(({ says }) => says === '');
    });

  const inTasks = oneChoiceTasks.flatMap(({ name, place }) =>
    listChoicesWithBlankFrame(() => visitAt(name, place)),
  );
  const inChallenge = listChoicesWithBlankFrame(() => playChallenge(['Cut off A']));

  t.deepEqual([...inTasks, ...inChallenge], []);
  t.end();
});

test('the challenge has only kinds of moves that earlier stops have had', (t) => {
  const earlierLabels = oneChoiceTasks.flatMap(({ name, place }) =>
    listLabels(visitAt(name, place)),
  );

  // A label is a verb and its object, as in `Cut off` `A`. Without a verb, `what` is all of it.
  const untaught = visitAt('challenge').choices.filter(
    ({ verb, what }) => !earlierLabels.some((label) => label.startsWith(verb || what)),
  );

  t.deepEqual(untaught, []);
  t.end();
});

/** Every value in a nested structure, as a string. */
const listLeaves = (value) =>
  typeof value === 'object' && value ? Object.values(value).flatMap(listLeaves) : [String(value)];

/** Draws a moment 900 pixels wide, and returns the picture's values, such as texts and colors. */
function listValuesInPicture(visit, moment) {
  const scene = { ...buildTourScene(visit, moment), progressOf: () => 0.5 };
  return listLeaves(drawScenePicture(scene, 900).shape);
}

/** All that a reader can see at a stop: its texts, and each choice's captions and pictures. */
function collectTextOfStop({ name, steps }) {
  const texts = [];
  for (const [place, { says, task }] of steps.entries()) {
    texts.push(says, task?.goal);
    for (const label of listLabels(visitAt(name, place))) {
      const visit = visitAt(name, place);
      const frames = chooseAndTakeFrames(visit, label);

      texts.push(label, visit.outcome, ...frames.map((frame) => frame.says));
      const moments = [...frames.map(({ moment }) => moment), visit.play.moment];
      for (const moment of moments) texts.push(listValuesInPicture(visit, moment).join('\n'));
    }
  }
  return texts.join('\n');
}

longTest(
  'a stop defines at most two words, and no caption or picture uses one before that stop',
  (t) => {
    const wordsInOrder = [
      'log',
      'leader',
      'heartbeat',
      'timed out',
      'majority',
      'committed',
      'term',
      'behind',
    ];
    const neverDefined = ['no-op', 'quorum', 'applied'];

    const definedSoFar = [];
    for (const stop of stops) {
      const text = collectTextOfStop(stop);

      // A word is **bold** where it is defined.
      const definedHere = wordsInOrder.filter((word) => text.includes(`**${word}`));
      t.ok(definedHere.length <= 2, `${stop.name} defines at most two words`);
      definedSoFar.push(...definedHere);

      const unknown = [...wordsInOrder, ...neverDefined].filter(
        (word) => !definedSoFar.includes(word),
      );
      // A word also counts as the start of a longer one, such as "leaders".
      const usedTooEarly = unknown.filter((word) => new RegExp(`\\b${word}`).test(text));
      t.deepEqual(usedTooEarly, [], `${stop.name} uses no word that is not yet defined`);
    }

    t.deepEqual(definedSoFar, wordsInOrder, 'the tour defines each word once, in this order');
    t.end();
  },
);

longTest(
  "until the tour has introduced terms, its pictures use only the first term's color",
  (t) => {
    // In these steps, a second leader has been elected, so the cluster has a second term.
    const steps = [
      { name: 'cut-off', place: 1 },
      { name: 'heal', place: 0 },
    ];

    for (const { name, place } of steps) {
      const visit = visitAt(name, place);
      visit.showMe();

      const frames = visit.play.takeFrames();
      const values = frames.flatMap(({ moment }) => listValuesInPicture(visit, moment));

      t.ok(values.includes(termColor(1)), `${name} has the color of term 1`);
      t.notOk(values.includes(termColor(2)), `${name} lacks the color of term 2`);
    }
    t.end();
  },
);

test("each chapter's summary for the first page begins with a short heading, and has no jargon", (t) => {
  // Stems, so that "entr" finds both "entry" and "entries".
  const jargon =
    /\b(node|term|log|entr|commit|quorum|majorit|candidate|follower|snapshot|cluster|Figure)/;
  // A sentence of 5 to 40 characters, then more: "Pick a leader. When the leader goes silent, …"
  const startsWithHeading = /^[^.]{5,40}\. \w/;

  const offending = chapters
    .filter(({ adds }) => jargon.test(adds) || !startsWithHeading.test(adds))
    .map(({ name }) => name);

  t.deepEqual(offending, []);
  t.end();
});
