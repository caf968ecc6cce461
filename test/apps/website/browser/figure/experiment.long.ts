// Carries out every invitation of the lessons by its words, with the functions behind the figure's controls.

import test from 'tape';
import {
  positionAfterNext,
  isAtEnd,
  findTakeoverPosition,
  listFigureTurningPoints,
} from '../../../../../apps/website/browser/figure/position.ts';
import {
  computeReaderProgress,
  choosePrompt,
} from '../../../../../apps/website/browser/figure/prompt.ts';
import { playLiveRun } from '../../../../../apps/website/browser/run/live-run.ts';
import { positionAfterMove, listMovesAt } from '../../../../../apps/website/browser/run/moves.ts';
import { chapters } from '../../../../../chapters/chapters.ts';
import { invitationsIn } from '../../../../../chapters/teaching/invitations.ts';
import { hasOutcomeFields } from '../../../../../lib/chapter/invitation.ts';
import { lessonFile } from '../../../../../lib/chapter/files.ts';
import { readPackageFile } from '../../../../../lib/root.ts';
import { allFigures, clickIn, commitsOldEntry, figuresOf, maxPresses } from './figures.ts';

const experiments = async () => (await allFigures()).filter(({ invitation }) => invitation);

const choose = (position, { node, label }) =>
  positionAfterMove(
    position,
    listMovesAt(position).find((move) => move.on === node && move.label === label).act,
  );

/** The positions of a reader who does what the figure says. */
function obey(figure, start = figure.original) {
  const way = [start];
  while (way.length <= maxPresses) {
    const position = way.at(-1);
    const { kind, says } = choosePrompt(figure, position, 'invited');
    if (kind === 'conclusion') break;
    const click = clickIn(says);
    way.push(click ? choose(position, click) : positionAfterNext(figure, position));
  }
  return way;
}

const kindAt = (figure, position) => choosePrompt(figure, position, 'invited').kind;
/** An alarm may become past, but it stays the same alarm. */
const alarmAt = ({ live, step }) =>
  playLiveRun(live)
    .moments[step].contradiction?.title.toLowerCase()
    .replace(/^earlier: /, '');

test('every invitation comes true, and stays true for five more presses of Next', async (t) => {
  for (const figure of await experiments()) {
    const { name, original, invitation } = figure;
    t.notOk(
      hasOutcomeFields(invitation.outcome, playLiveRun(original.live).moments[original.step]),
      `${name} is open at first`,
    );
    const way = obey(figure);
    const later = [way.pop()];
    t.ok(
      way.every((each) => choosePrompt(figure, each, 'invited').says.endsWith(invitation.asks)),
      `${name} keeps asking`,
    );
    while (later.length <= 5) later.push(positionAfterNext(figure, later.at(-1)));
    t.deepEqual(
      later.map((each) => [choosePrompt(figure, each, 'invited').says, alarmAt(each)]),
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
    for (let position = figure.original; ; position = positionAfterNext(figure, position)) {
      progress = computeReaderProgress(figure, position, progress);
      said.push(choosePrompt(figure, position, progress).says);
      if (isAtEnd(figure, position)) break;
    }
    t.ok(invites.test(said.pop()) && !said.some((each) => invites.test(each)), figure.name);
  }
  t.end();
});

test('after an experiment, or any other move, the story goes on from where the reader left it', async (t) => {
  for (const figure of await experiments()) {
    const { name, original } = figure;
    const second = positionAfterNext(figure, original);
    const crashed = positionAfterMove(
      second,
      listMovesAt(second).find(({ act }) => act.type === 'crash').act,
    );
    const returns = [...obey(figure).slice(1), positionAfterNext(figure, crashed)].map(({ live }) =>
      findTakeoverPosition(figure, live),
    );
    t.ok(
      returns.every(({ live }) => live === original.live),
      name,
    );
    t.equal(returns.pop().step, second.step);
    t.ok(returns.every(({ step }) => step === original.step));
    t.equal(findTakeoverPosition(figure, original.live), undefined);
  }
  t.end();
});

test('there is no conclusion after another move, or if the run does not show it', async (t) => {
  const figure = (await experiments()).find(({ name }) => name === '04-replication/one-entry');
  const other = obey(figure, choose(figure.original, { node: 'C', label: 'Crash' })).at(-1);
  t.equal(
    playLiveRun(other.live).moments.at(-1).world.states.A.commitIndex,
    1,
    'A commits, but with B',
  );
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
      kindAt(figure, obey(figure, positionAfterNext(figure, obey(figure)[1])).at(-1)),
      'conclusion',
      figure.name,
    );
  t.end();
});

test('only an experiment asks for a click: no marker, lesson, or turning point does', async (t) => {
  const asksForClick = /\b(click|tap|drag)\b(?! of)|\bchoose [“"*]/i;
  const [figure] = await experiments();
  const prompts = obey(figure).map((position) => choosePrompt(figure, position, 'invited').says);
  t.match(prompts.join('\n'), asksForClick);
  const texts = [
    ...chapters.flatMap(({ name }) => readPackageFile(lessonFile(name)).split('\n')),
    ...(await allFigures()).flatMap(({ original }) =>
      playLiveRun(original.live).points.map(({ says }) => says),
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
    const { moments, violations } = playLiveRun(original.live);
    t.ok(hasOutcomeFields(outcome, moments.at(-1)), name);
    if (outcome.violates) t.ok(violations.has(outcome.violates), outcome.violates);
  }
  t.end();
});

test('only Figure 8 commits an entry from an earlier term by counting its copies', async (t) => {
  const wrong = (await allFigures()).filter(({ original }) =>
    playLiveRun(original.live).moments.some(commitsOldEntry),
  );
  t.deepEqual([...new Set(wrong.map(({ original }) => original.live.scenario.name))], ['figure-8']);
  t.end();
});

test('every figure ends with a turning point or an answer', async (t) => {
  for (const figure of await allFigures()) {
    const { live } = figure.original;
    const { step, question } = playLiveRun(live).trace.steps.at(-1);
    t.ok(question || listFigureTurningPoints(figure, live).at(-1).step === step, figure.name);
  }
  t.end();
});

test('a lesson names each kind of message before a figure does', async (t) => {
  let read = '';
  for (const { name } of chapters) {
    const texts = readPackageFile(lessonFile(name)).split(/^<!-- picture: .*?<!-- \/picture -->/ms);
    for (const { original } of await figuresOf(name)) {
      read += texts.shift();
      const steps = playLiveRun(original.live).trace.steps.slice(original.step);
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
