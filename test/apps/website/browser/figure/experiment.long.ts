// Plays every figure (an interactive run in a lesson) without a browser, through the functions
// behind its controls. A figure first shows a recorded run, its "story". Then its prompt may invite
// the reader to an experiment: a few moves, such as `crash B`, that lead to a promised outcome.
// A position is a run and a step in it. A turning point is a captioned step at which Next stops.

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
import { readPackageFile } from '../../../../../lib/files/root.ts';
import { sampleUnlessNightly } from '../../../../tiers.ts';
import { allFigures, clickIn, commitsOldEntry, figuresOf, maxPresses } from './figures.ts';

const figuresWithExperiments = async () =>
  (await allFigures()).filter(({ invitation }) => invitation);

/** The prompt above the picture, for a reader who has already watched the story. */
const promptAt = (figure, position) => choosePrompt(figure, position, 'invited');

/** Clicks a node, chooses from its menu, and returns the new position. */
function chooseFromMenu(position, { node, label }) {
  const move = listMovesAt(position).find((each) => each.on === node && each.label === label);
  return positionAfterMove(position, move.act);
}

/** Does what the prompts say until one is the conclusion. Returns all positions from `start` on. */
function followPrompts(figure, start = figure.original) {
  const positions = [start];
  while (positions.length <= maxPresses) {
    const position = positions.at(-1);
    const { kind, says } = promptAt(figure, position);
    if (kind === 'conclusion') break;

    const click = clickIn(says);
    positions.push(click ? chooseFromMenu(position, click) : positionAfterNext(figure, position));
  }
  return positions;
}

/**
 * The alarm about a broken guarantee, if there is one. "Two leaders in term 1" may turn into
 * "Earlier: two leaders in term 1", which counts as the same alarm.
 */
function alarmAt({ live, step }) {
  const { contradiction } = playLiveRun(live).moments[step];
  return contradiction?.title.toLowerCase().replace(/^earlier: /, '');
}

test('every experiment reaches its outcome, which lasts for five more presses of Next', async (t) => {
  for (const figure of await figuresWithExperiments()) {
    const { name, original, invitation } = figure;
    const opening = playLiveRun(original.live).moments[original.step];
    t.notOk(hasOutcomeFields(invitation.outcome, opening), `${name} lacks its outcome at first`);

    const positions = followPrompts(figure);

    const beforeConclusion = positions.slice(0, -1);
    t.ok(
      beforeConclusion.every((each) => promptAt(figure, each).says.endsWith(invitation.asks)),
      `${name} repeats its question until the conclusion`,
    );

    const conclusion = positions.at(-1);
    const fromConclusion = [conclusion];
    for (let press = 0; press < 5; press++) {
      fromConclusion.push(positionAfterNext(figure, fromConclusion.at(-1)));
    }
    t.deepEqual(
      fromConclusion.map((each) => [promptAt(figure, each).says, alarmAt(each)]),
      fromConclusion.map(() => [invitation.outcome.says, alarmAt(conclusion)]),
      `${name} keeps its conclusion, and raises no other alarm`,
    );
  }
  t.end();
});

/** Presses Next through the story as a new reader, and returns the prompt at each stop. */
function listPromptsOfStory(figure) {
  const prompts = [];
  let progress = 'watching';
  let position = figure.original;
  while (true) {
    progress = computeReaderProgress(figure, position, progress);
    prompts.push(choosePrompt(figure, position, progress).says);
    if (isAtEnd(figure, position)) return prompts;
    position = positionAfterNext(figure, position);
  }
}

test('a figure invites the reader to click or switch only at the end of its story', async (t) => {
  // "At any step, click a node or a message to change the run." or "Now switch it off."
  const invites = (prompt) => /click|switch/i.test(prompt);

  for (const figure of await allFigures()) {
    const prompts = listPromptsOfStory(figure);

    t.ok(invites(prompts.at(-1)) && !prompts.slice(0, -1).some(invites), figure.name);
  }
  t.end();
});

test('after an experiment or any other move, the way back leads to where the reader left the story', async (t) => {
  // The way back is found in the same way in every figure.
  for (const figure of sampleUnlessNightly(await figuresWithExperiments(), 3)) {
    const { name, original } = figure;
    // One reader does the experiment, which starts at the opening step.
    const duringExperiment = followPrompts(figure).slice(1);
    // Another presses Next, crashes a node, and presses Next again.
    const secondStop = positionAfterNext(figure, original);
    const crash = listMovesAt(secondStop).find(({ act }) => act.type === 'crash');
    const afterCrash = positionAfterNext(figure, positionAfterMove(secondStop, crash.act));

    const backFromExperiment = duringExperiment.map(({ live }) =>
      findTakeoverPosition(figure, live),
    );
    const backFromCrash = findTakeoverPosition(figure, afterCrash.live);

    t.ok(
      [...backFromExperiment, backFromCrash].every(({ live }) => live === original.live),
      `${name}: every way back leads into the story`,
    );
    t.equal(backFromCrash.step, secondStop.step, `${name}: back to the step of the crash`);
    t.ok(
      backFromExperiment.every(({ step }) => step === original.step),
      `${name}: back to the opening step`,
    );
    t.equal(findTakeoverPosition(figure, original.live), undefined, 'the story needs no way back');
  }
  t.end();
});

/** Its experiment is to crash B, and concludes that A and C commit an entry without B. */
const findOneEntryFigure = async () =>
  (await figuresWithExperiments()).find(({ name }) => name === '04-replication/one-entry');

test('a reader who crashes C instead of B gets no conclusion, but is sent back', async (t) => {
  const figure = await findOneEntryFigure();
  const afterWrongMove = chooseFromMenu(figure.original, { node: 'C', label: 'Crash' });

  const end = followPrompts(figure, afterWrongMove).at(-1);

  const { states } = playLiveRun(end.live).moments.at(-1).world;
  t.equal(states.A.commitIndex, 1, 'A commits, but with B');
  t.equal(promptAt(figure, end).kind, 'go back');
  t.end();
});

test("an experiment whose moves don't lead to its outcome gets no conclusion", async (t) => {
  // With both followers down, A can't commit.
  const figure = await findOneEntryFigure();
  const invitation = { ...figure.invitation, moves: ['crash B', 'crash C'] };
  const brokenFigure = { ...figure, invitation };

  const end = followPrompts(brokenFigure).at(-1);

  t.equal(promptAt(brokenFigure, end).kind, 'hint');
  t.end();
});

test('an experiment still concludes if the reader presses Next after its first move', async (t) => {
  const figures = await figuresWithExperiments();
  const withSeveralMoves = figures.filter(({ invitation }) => invitation.moves.length > 1);

  for (const figure of withSeveralMoves) {
    const afterFirstMove = followPrompts(figure)[1];
    const afterExtraNext = positionAfterNext(figure, afterFirstMove);

    const end = followPrompts(figure, afterExtraNext).at(-1);

    t.equal(promptAt(figure, end).kind, 'conclusion', figure.name);
  }
  t.end();
});

test("only an experiment's prompt asks for a click: no lesson or turning point does", async (t) => {
  // This matches both verbs in `Click C and choose “Time out.”`, but not the noun in "a click of".
  const asksForClick = /\b(click|tap|drag)\b(?! of)|\bchoose [“"*]/i;
  const [figure] = await figuresWithExperiments();
  const prompts = followPrompts(figure).map((position) => promptAt(figure, position).says);
  t.match(prompts.join('\n'), asksForClick, 'the pattern recognizes a real request');

  const lessonLines = chapters.flatMap(({ name }) => readPackageFile(lessonFile(name)).split('\n'));
  const captions = (await allFigures()).flatMap(({ original }) =>
    playLiveRun(original.live).points.map(({ says }) => says),
  );

  const requests = [...lessonLines, ...captions].filter((text) => asksForClick.test(text));
  t.deepEqual(
    requests,
    [],
    'such requests belong in teaching/invitations.ts, where they are tested',
  );
  t.end();
});

test("every experiment and rule switch has a figure, and its outcome names a node's field", async (t) => {
  const figureNames = new Set((await allFigures()).map(({ name }) => name));

  for (const { name: chapter } of chapters) {
    const { invitations, switches } = await invitationsIn(chapter);

    for (const [run, { outcome }] of [invitations, switches].flatMap(Object.entries)) {
      // `outcome.nodes` looks like { A: { commitIndex: 1 } }. Without a field, any run would match.
      const fields = Object.values(outcome.nodes).flatMap(Object.keys);
      t.ok(figureNames.has(`${chapter}/${run}`), `${run} has a figure`);
      t.ok(fields.length > 0, `the outcome of ${run} names a field`);
    }
  }
  t.end();
});

test('every story ends with the fields and the violation that its outcome promises', async (t) => {
  for (const { name, original } of await allFigures()) {
    const { outcome } = original.live.scenario;

    const { moments, violations } = playLiveRun(original.live);

    t.ok(hasOutcomeFields(outcome, moments.at(-1)), name);
    if (outcome.violates) t.ok(violations.has(outcome.violates), outcome.violates);
  }
  t.end();
});

test('only Figure 8 commits an entry from an earlier term by counting its copies', async (t) => {
  // Figure 8 of the Raft paper shows why that is unsafe. No other story may present it as normal.
  const unsafeFigures = (await allFigures()).filter(({ original }) =>
    playLiveRun(original.live).moments.some(commitsOldEntry),
  );

  const names = new Set(unsafeFigures.map(({ original }) => original.live.scenario.name));
  t.deepEqual([...names], ['figure-8']);
  t.end();
});

test('the last step of every story is a turning point, or answers a question', async (t) => {
  for (const figure of await allFigures()) {
    const { live } = figure.original;
    const { step, question } = playLiveRun(live).trace.steps.at(-1);

    t.ok(question || listFigureTurningPoints(figure, live).at(-1).step === step, figure.name);
  }
  t.end();
});

test('the lessons name each type of message before a figure shows it', async (t) => {
  // In a lesson, a figure runs from `<!-- picture: late-vote -->` to `<!-- /picture -->`.
  const figureBlock = /^<!-- picture: .*?<!-- \/picture -->/ms;
  let textSoFar = '';

  for (const { name } of chapters) {
    // There is one passage before each figure, and one after the last.
    const passages = readPackageFile(lessonFile(name)).split(figureBlock);
    const figures = await figuresOf(name);

    for (const [index, { original }] of figures.entries()) {
      textSoFar += passages[index];
      const shownSteps = playLiveRun(original.live).trace.steps.slice(original.step);
      // A reply, such as RequestVoteReply, counts as its request.
      const types = shownSteps.flatMap(({ act }) => act.message?.type.replace(/Reply$/, '') ?? []);

      const unnamedTypes = types.filter((type) => !textSoFar.includes(type));
      t.deepEqual(unnamedTypes, [], original.live.scenario.name);
    }
    textSoFar += passages[figures.length];
  }
  t.end();
});
