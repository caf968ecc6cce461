// Every choice in the tour leads on, and what the tour says of it is what the nodes have done.

import test from 'tape';
import { chapters } from '../../chapters/chapters.ts';
import { commandsOf, lostWriteIn } from '../../chapters/tour/play.ts';
import { labelOf, Visit } from '../../chapters/tour/stop.ts';
import { stops } from '../../chapters/tour/stops.ts';
import { termColor } from '../../lib/presentation/picture/colors.ts';
import { drawScenePicture } from '../../lib/presentation/picture/picture.ts';
import { buildTourScene } from '../../apps/website/browser/tour/scene.ts';
import { longTest } from '../tiers.ts';

const labelsIn = (visit) => visit.choices.filter(({ isOff }) => !isOff).map(labelOf);

/** A visit that has been shown the way to a step. */
function visitAt(name, place = 0) {
  const visit = new Visit(stops.find((stop) => stop.name === name));
  while (visit.place < place) {
    if (visit.state === 'choosing') visit.showMe();
    else visit.goOn();
  }
  return visit;
}

function rest({ play }, rounds) {
  for (let round = 0; round < rounds; round++) play.rest();
  return play.takeFrames();
}

/** `won: C | 1 1 12 12 12 | Ann done, Ben done`: the verdict, the leaders, the logs, and what the clients were told. */
function summaryOf({ state, play }) {
  const { world, exchanges } = play.moment;
  const logs = world.nodes.map((id) => commandsOf(world, id).join('').replaceAll('x=', '') || '-');
  const lost = lostWriteIn(play.moment)?.command;
  const told = exchanges.map(
    (each) => `${each.client} ${each.command === lost ? 'lost' : each.status}`,
  );
  return [`${state}: ${play.leaders.join('') || '-'}`, logs.join(' '), told.join(', ')]
    .filter((part) => /\w/.test(part))
    .join(' | ');
}

/** For each task with one move, what each choice comes to. The captions claim this. */
const expected = {
  'why 0': Array(3).fill('won: - | 1 1 1 | Ann done'),
  'why 1': [
    'failed: - | 132 123 123 | Ann done, Ann done, Ben done',
    'won: - | 123 123 123 | Ann done, Ann done, Ben done',
    'failed: - | 123 123 132 | Ann done, Ann done, Ben done',
  ],
  'election 0': ['won: B', 'failed: A', 'failed: A'],
  'election 1': ['failed: B', 'failed: A', 'failed: B', 'won: AB', 'won: AB', 'won: BC'],
  'majority 0': ['failed: AC', 'failed: AC', 'won: C', 'failed: -', 'failed: -'],
  'commit 0': [
    'failed: A | 1 1 - 1 1 | Ann done',
    'failed: - | 1 1 - - - | Ann done',
    'won: - | 1 1 - - - | Ann lost',
  ],
  'commit 1': [
    'failed: C | 1 1 12 12 12 | Ann done, Ben waiting',
    'failed: C | 1 1 12 12 12 | Ann done, Ben waiting',
    'won: C | 1 1 12 12 12 | Ann done, Ben done',
  ],
  'cut-off 0': [
    'failed: A | 12 12 - - - | Ann waiting, Ben waiting',
    'failed: A | 1 1 - - - | Ann waiting, Ben refused',
    'won: CA | 1 1 - - - | Ann waiting',
  ],
  'cut-off 1': [
    'failed: CA | 12 12 - - - | Ann waiting, Ben waiting',
    'failed: CA | 1 1 - - - | Ann waiting, Ben refused',
    'won: CA | 1 1 2 2 2 | Ann waiting, Ben done',
    'failed: CA | 1 1 - - - | Ann waiting, Ben refused',
    'failed: CA | 1 1 - - - | Ann waiting, Ben refused',
  ],
  'heal 0': [
    'failed: A | 1 1 1 1 1 | Ann done, Ben lost',
    'won: C | 2 2 2 2 2 | Ann abandoned, Ben done',
  ],
  'restriction 0': [
    'failed: B | 1 12 12 12 12 | Ann done, Ben done',
    'failed: C | 1 12 12 12 12 | Ann done, Ben done',
    'won: D | 1 2 2 2 2 | Ann lost, Ben done',
    'won: E | 1 2 2 2 2 | Ann lost, Ben done',
  ],
  'restriction 1': [
    'failed: - | 1 1 1 - - | Ann done',
    'won: B | 1 12 12 12 12 | Ann done, Ben done',
    'failed: D | 1 2 2 2 2 | Ann lost, Ben done',
  ],
};

const tasks = stops.flatMap(({ name, steps }) =>
  steps.flatMap(({ task }, place) => (task && !task.hint ? { name, place } : [])),
);

longTest(
  'each choice does what its caption says, however long the reader waits before and after it',
  (t) => {
    for (const { name, place } of tasks) {
      for (const rounds of [0, 1, 30]) {
        const found = labelsIn(visitAt(name, place)).map((label) => {
          const visit = visitAt(name, place);
          rest(visit, rounds);
          visit.choose(label);
          rest(visit, rounds);
          return summaryOf(visit);
        });
        t.deepEqual(
          found,
          expected[`${name} ${place}`],
          `${name} ${place}, after ${rounds} rounds`,
        );
      }
    }
    t.end();
  },
);

longTest(
  'after any choice, a reader can try again, be shown, and reach the end of the stop',
  (t) => {
    for (const { name, place } of tasks) {
      for (const label of labelsIn(visitAt(name, place))) {
        const visit = visitAt(name, place);
        const before = summaryOf(visit);
        visit.choose(label);
        visit.tryAgain();
        t.equal(summaryOf(visit), before, `${name}: ${label} is taken back`);
        visit.choose(label);
        for (;;) {
          if (/choosing|failed/.test(visit.state)) visit.showMe();
          if (visit.isLast || !/won|reading/.test(visit.state)) break;
          visit.goOn();
        }
        t.ok(visit.isLast && /won|reading/.test(visit.state), `${name}: ${label} leads on`);
      }
    }
    t.end();
  },
);

longTest('while the reader waits, time passes, and a leader sends heartbeats', (t) => {
  for (const { name, place } of tasks.filter((each) => each.name !== 'why')) {
    const visit = visitAt(name, place);
    rest(visit, 3);
    const frames = rest(visit, 1);
    t.ok(frames.at(-1).untilMs > frames[0].moment.world.time, name);
    const hasMessages = frames.some(({ moment }) => moment.world.inFlight.length > 0);
    t.equal(hasMessages, visit.play.leaders.length > 0, name);
  }
  t.end();
});

function challengeAfter(labels) {
  const visit = visitAt('challenge');
  for (const label of labels) visit.choose(label);
  return visit;
}

function movesToWin(visit) {
  let moves = 0;
  for (; visit.state !== 'won' && moves < 20; moves++) visit.showMe();
  return moves;
}

longTest('the challenge takes five moves, and no three moves make it hard to win', (t) => {
  t.equal(movesToWin(challengeAfter([])), 5);
  let ways = [[]];
  for (let count = 1; count <= 3; count++) {
    ways = ways.flatMap((way) => labelsIn(challengeAfter(way)).map((label) => [...way, label]));
    const hard = ways.filter((way) => movesToWin(challengeAfter(way)) > 7);
    t.deepEqual(hard, [], `${ways.length} ways to make ${count} moves`);
  }
  t.end();
});

test('the challenge says that a new leader needs a write, until it has one', (t) => {
  const way = ['Cut off A', 'Write to A', 'Time out B'];
  const needs = /B needs a new write to put in the place of A’s x=1/;
  t.match(challengeAfter(way).outcome, needs);
  t.match(challengeAfter([...way, 'Heal the network']).outcome, needs);
  t.equal(challengeAfter([...way, 'Heal the network', 'Write to B']).state, 'won');
  t.doesNotMatch(challengeAfter(['Cut off A', 'Time out B']).outcome, /needs/);
  t.end();
});

longTest('while a choice plays out, there is always a caption', (t) => {
  const starts = [
    ...tasks.map(
      ({ name, place }) =>
        () =>
          visitAt(name, place),
    ),
    () => challengeAfter(['Cut off A']),
  ];
  const blank = starts.flatMap((start) =>
    labelsIn(start()).filter((label) => {
      const visit = start();
      visit.play.takeFrames();
      visit.choose(label);
      return visit.play.takeFrames().some(({ says }) => says === '');
    }),
  );
  t.deepEqual(blank, []);
  t.end();
});

test('the challenge has only moves that earlier stops have had', (t) => {
  const taught = tasks.flatMap(({ name, place }) => labelsIn(visitAt(name, place)));
  const untaught = visitAt('challenge').choices.filter(
    ({ verb, what }) => !taught.some((label) => label.startsWith(verb || what)),
  );
  t.deepEqual(untaught, []);
  t.end();
});

const stringsIn = (value) =>
  typeof value === 'object' && value ? Object.values(value).flatMap(stringsIn) : [String(value)];

longTest(
  'a stop names at most two words, and no caption or picture has one before that stop',
  (t) => {
    const words = [
      'log',
      'leader',
      'heartbeat',
      'timed out',
      'majority',
      'committed',
      'term',
      'behind',
    ];
    const named = [];
    for (const { name, steps } of stops) {
      const seen = steps
        .flatMap(({ says, task }, place) => [
          says,
          task?.goal,
          ...labelsIn(visitAt(name, place)).flatMap((label) => {
            const visit = visitAt(name, place);
            visit.play.takeFrames();
            visit.choose(label);
            const frames = visit.play.takeFrames();
            const pictures = [...frames.map(({ moment }) => moment), visit.play.moment].map(
              (moment) =>
                drawScenePicture({ ...buildTourScene(visit, moment), progressOf: () => 0.5 }, 900)
                  .shape,
            );
            return [
              label,
              visit.outcome,
              ...frames.map((each) => each.says),
              ...stringsIn(pictures),
            ];
          }),
        ])
        .join('\n');
      const bold = words.filter((word) => seen.includes(`**${word}`));
      t.ok(bold.length <= 2, name);
      named.push(...bold);
      const unknown = [
        ...words.filter((word) => !named.includes(word)),
        'no-op',
        'quorum',
        'applied',
      ];
      t.deepEqual(
        unknown.filter((word) => new RegExp(`\\b${word}`).test(seen)),
        [],
        name,
      );
    }
    t.deepEqual(named, words);
    t.end();
  },
);

longTest('until terms have their name, nothing has the color of a later one', (t) => {
  for (const [name, place] of [
    ['cut-off', 1],
    ['heal', 0],
  ]) {
    const visit = visitAt(name, place);
    visit.showMe();
    const pictures = visit.play
      .takeFrames()
      .map(
        ({ moment }) =>
          drawScenePicture({ ...buildTourScene(visit, moment), progressOf: () => 0.5 }, 900).shape,
      );
    t.ok(stringsIn(pictures).includes(termColor(1)), name);
    t.notOk(stringsIn(pictures).includes(termColor(2)), name);
  }
  t.end();
});

test('the summaries of the chapters, which the first page shows, have a heading and no word of the trade', (t) => {
  const jargon =
    /\b(node|term|log|entr|commit|quorum|majorit|candidate|follower|snapshot|cluster|Figure)/;
  const unplain = chapters.filter(
    ({ adds }) => jargon.test(adds) || !/^[^.]{5,40}\. \w/.test(adds),
  );
  t.deepEqual(
    unplain.map(({ name }) => name),
    [],
  );
  t.end();
});
