// Carries out every invitation of the lessons by its words, with the functions behind the figure's controls.

import test from 'tape';
import {
  afterNext,
  isAtEnd,
  placeInStory,
  pointsIn,
} from '../../../../../apps/website/browser/figure/position.ts';
import { progressAt, promptAt } from '../../../../../apps/website/browser/figure/prompt.ts';
import { play } from '../../../../../apps/website/browser/run/live-run.ts';
import { afterMove, movesAt } from '../../../../../apps/website/browser/run/moves.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { invitationsIn } from '../../../../../chapters/teaching/invitations.ts';
import { hasFieldsOf } from '../../../../../lib/chapter/invitation.ts';
import { lessonFile } from '../../../../../lib/chapter/files.ts';
import { textOf } from '../../../../../lib/root.ts';
import { allFigures, clickIn, commitsOldEntry, figuresOf, mostPresses } from './figures.ts';

const experiments = async () => (await allFigures()).filter(({ invitation }) => invitation);

const choose = (position, { node, label }) =>
  afterMove(
    position,
    movesAt(position).find((move) => move.on === node && move.label === label).act,
  );

/** The positions of a reader who does what the figure says. */
function obey(figure, start = figure.original) {
  const way = [start];
  while (way.length <= mostPresses) {
    const position = way.at(-1);
    const { kind, says } = promptAt(figure, position, 'invited');
    if (kind === 'conclusion') break;
    const click = clickIn(says);
    way.push(click ? choose(position, click) : afterNext(figure, position));
  }
  return way;
}

const kindAt = (figure, position) => promptAt(figure, position, 'invited').kind;
/** An alarm may become past, but it stays the same alarm. */
const alarmAt = ({ live, step }) =>
  play(live)
    .moments[step].contradiction?.title.toLowerCase()
    .replace(/^earlier: /, '');

test('every invitation comes true, and stays true for five more presses of Next', async (t) => {
  for (const figure of await experiments()) {
    const { name, original, invitation } = figure;
    t.notOk(
      hasFieldsOf(invitation.outcome, play(original.live).moments[original.step]),
      `${name} is open at first`,
    );
    const way = obey(figure);
    const later = [way.pop()];
    t.ok(
      way.every((each) => promptAt(figure, each, 'invited').says.endsWith(invitation.asks)),
      `${name} keeps asking`,
    );
    while (later.length <= 5) later.push(afterNext(figure, later.at(-1)));
    t.deepEqual(
      later.map((each) => [promptAt(figure, each, 'invited').says, alarmAt(each)]),
      later.map(() => [invitation.outcome.says, alarmAt(later[0])]),
      name,
    );
  }
  t.end();
});

test('a figure only says to press Next until its story is over, and then invites the reader', async (t) => {
  const invites = /click|switch/i;
  for (const figure of await allFigures()) {
    const said = [];
    let progress = 'watching';
    for (let position = figure.original; ; position = afterNext(figure, position)) {
      progress = progressAt(figure, position, progress);
      said.push(promptAt(figure, position, progress).says);
      if (isAtEnd(figure, position)) break;
    }
    t.ok(invites.test(said.pop()) && !said.some((each) => invites.test(each)), figure.name);
  }
  t.end();
});

test('after an experiment, or any other move, the story goes on from where the reader left it', async (t) => {
  for (const figure of await experiments()) {
    const { name, original } = figure;
    const second = afterNext(figure, original);
    const crashed = afterMove(second, movesAt(second).find(({ act }) => act.type === 'crash').act);
    const returns = [...obey(figure).slice(1), afterNext(figure, crashed)].map(({ live }) =>
      placeInStory(figure, live),
    );
    t.ok(
      returns.every(({ live }) => live === original.live),
      name,
    );
    t.equal(returns.pop().step, second.step);
    t.ok(returns.every(({ step }) => step === original.step));
    t.equal(placeInStory(figure, original.live), undefined);
  }
  t.end();
});

test('there is no conclusion after another move, or if the run does not show it', async (t) => {
  const figure = (await experiments()).find(({ name }) => name === '04-replication/one-entry');
  const other = obey(figure, choose(figure.original, { node: 'C', label: 'Crash' })).at(-1);
  t.equal(play(other.live).moments.at(-1).world.states.A.commitIndex, 1, 'A commits, but with B');
  t.equal(kindAt(figure, other), 'go back');
  const wrong = { ...figure, invitation: { ...figure.invitation, moves: ['crash B', 'crash C'] } };
  t.equal(kindAt(wrong, obey(wrong).at(-1)), 'hint');
  t.end();
});

test('a reader may press Next between the moves of an experiment', async (t) => {
  for (const figure of (await experiments()).filter(
    ({ invitation }) => invitation.moves.length > 1,
  ))
    t.equal(
      kindAt(figure, obey(figure, afterNext(figure, obey(figure)[1])).at(-1)),
      'conclusion',
      figure.name,
    );
  t.end();
});

test('only an experiment asks for a click: no marker, lesson, or turning point does', async (t) => {
  const asksForClick = /\b(click|tap|drag)\b(?! of)|\bchoose [“"*]/i;
  const [figure] = await experiments();
  const prompts = obey(figure).map((position) => promptAt(figure, position, 'invited').says);
  t.match(prompts.join('\n'), asksForClick);
  const texts = [
    ...chapters.flatMap(({ name }) => textOf(lessonFile(name)).split('\n')),
    ...(await allFigures()).flatMap(({ original }) =>
      play(original.live).points.map(({ says }) => says),
    ),
  ];
  t.deepEqual(
    texts.filter((text) => asksForClick.test(text)),
    [],
    'write these in teaching/invitations.ts',
  );
  t.end();
});

test('every experiment and switch belongs to a figure of some lesson, and its outcome has facts', async (t) => {
  const shown = new Set((await allFigures()).map(({ name }) => name));
  for (const { name } of chapters) {
    const { invitations, switches } = await invitationsIn(name);
    for (const [run, { outcome }] of [invitations, switches].flatMap(Object.entries)) {
      t.ok(shown.has(`${name}/${run}`), run);
      t.ok(Object.values(outcome.nodes).flatMap(Object.keys).length > 0, `${run} has facts`);
    }
  }
  t.end();
});

test('the last moment of every figure has the facts of its outcome', async (t) => {
  for (const { name, original } of await allFigures()) {
    const { outcome } = original.live.scenario;
    const { moments, violations } = play(original.live);
    t.ok(hasFieldsOf(outcome, moments.at(-1)), name);
    if (outcome.violates) t.ok(violations.has(outcome.violates), outcome.violates);
  }
  t.end();
});

test('only Figure 8 commits an entry from an earlier term by counting its copies', async (t) => {
  const wrong = (await allFigures()).filter(({ original }) =>
    play(original.live).moments.some(commitsOldEntry),
  );
  t.deepEqual([...new Set(wrong.map(({ original }) => original.live.scenario.name))], ['figure-8']);
  t.end();
});

test('every figure ends with a turning point or an answer', async (t) => {
  for (const figure of await allFigures()) {
    const { live } = figure.original;
    const { step, question } = play(live).trace.steps.at(-1);
    t.ok(question || pointsIn(figure, live).at(-1).step === step, figure.name);
  }
  t.end();
});

test('a lesson names each kind of message before a figure does', async (t) => {
  let read = '';
  for (const { name } of chapters) {
    const texts = textOf(lessonFile(name)).split(/^<!-- picture: .*?<!-- \/picture -->/ms);
    for (const { original } of await figuresOf(name)) {
      read += texts.shift();
      const steps = play(original.live).trace.steps.slice(original.step);
      const types = steps.flatMap(({ act }) => act.message?.type.replace(/Reply$/, '') ?? []);
      t.deepEqual(
        types.filter((type) => !read.includes(type)),
        [],
        original.live.scenario.name,
      );
    }
    read += texts.shift();
  }
  t.end();
});
