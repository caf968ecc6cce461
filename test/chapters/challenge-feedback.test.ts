// In a challenge, a reader plays the network, move by move. These tests check what the game shows
// and says along the way, mostly off the path of our solution. A talk, such as `talk A B`, is a
// move that delivers the messages among some nodes. The challenges are in chapters/*/scenarios/.

import test from 'tape';
import { buildChallengeSetting } from '../../apps/website/browser/challenges/setting.ts';
import { playAttempt, listAttemptMoments } from '../../lib/chapter/game/attempt.ts';
import {
  describeRefusalCondition,
  describeRefusalsInTalk,
} from '../../lib/chapter/game/refusals.ts';
import { listPossibleMoves } from '../../lib/cluster/moves.ts';
import { buildChallengeRun } from '../../lib/stepper/game.ts';
import { formatChallenge } from '../../lib/stepper/open-challenge.ts';
import { computeNodeGrouping } from '../../lib/presentation/picture/groups.ts';
import { listStillMessageGroups } from '../../lib/presentation/picture/message-groups.ts';
import { gameNamed } from './challenges-search.ts';

/** Plays these moves, or else the solution. `moment` is the state of the cluster at the end. */
function play(name: string, moves?: string[]) {
  const { chapter, challenge } = gameNamed(name);
  const played = playAttempt(chapter, challenge, moves ?? challenge.solution);
  return { chapter, challenge, played, moment: listAttemptMoments(played).at(-1) };
}

/**
 * In vote-twice, A and C are candidates. B elects A and stores its no-op, and then forgets its vote
 * in a crash. It is free to vote again, but refuses C, whose log lacks that no-op.
 */
const restartWithNoOp = ['talk A B', 'crash B', 'restart B'];

test('the terminal says who has refused a vote in a talk and why, and draws the no-op behind it', (t) => {
  const { chapter, challenge } = gameNamed('vote-twice');

  const printed = formatChallenge(
    buildChallengeRun(chapter, challenge, [...restartWithNoOp, 'talk B C']),
  );

  // "Refused B refuses to vote for C: its own log is more up to date than C's. The condition “…"
  t.match(
    printed.replaceAll(/\s+/g, ' '),
    /Refused B refuses to vote for C: .* “the candidate's log is at least as up to date” of the rule grant-vote/,
  );
  // "B  follower  1      1:no-op  has restarted"
  t.match(printed, /B +follower.*1:no-op/);
  t.end();
});

test('a single delivery that is refused names the condition', (t) => {
  const { moment } = play('vote-twice', [...restartWithNoOp, 'deliver RequestVote C B']);

  t.equal(
    describeRefusalCondition(moment),
    "The condition “the candidate's log is at least as up to date” of the rule grant-vote is not met.",
  );
  t.end();
});

test('nodes that refuse a pre-vote for the same reason share one explanation', (t) => {
  const { played, moment } = play('comeback', ['heal', 'timeout C', 'talk A B C']);

  // "A would not vote for C: its own log is more up to date than C's. The condition “…” of the
  // rule grant-pre-vote is not met. B refuses, too."
  t.match(
    describeRefusalsInTalk(played, moment.step),
    /^A would not vote for C: .* of the rule grant-pre-vote is not met\. B refuses, too\.$/,
  );
  t.end();
});

test('a talk does not mention a refused vote that the winner did not need', (t) => {
  // A wins with B's vote, so it doesn't matter that C has voted for itself.
  const { played, moment } = play('vote-twice', ['talk A B C']);

  t.equal(moment.world.states.A.role, 'leader');
  t.doesNotMatch(describeRefusalsInTalk(played, moment.step), /vote for A/);
  t.end();
});

test('a talk does not mention a refusal whose reason has ceased to hold', (t) => {
  // In each of these talks, a node is refused for its old term, and then adopts the newer one.
  for (const name of ['vanishing-write', 'tie', 'figure-8']) {
    const { played } = play(name);

    t.equal(describeRefusalsInTalk(played, played.wonAt), '', name);
  }
  t.end();
});

test('a talk mentions a refused vote even if the voter has adopted a term', (t) => {
  const moves = ['talk A B', 'timeout C', 'talk B C'];
  const { played, moment } = play('vanishing-write', moves);

  t.match(
    describeRefusalsInTalk(played, moment.step),
    /^B refuses to vote for C: its own log is more up to date/,
  );
  t.end();
});

test('the labels between two nodes count every message in flight, even one that is not drawn', (t) => {
  // A sends B three messages: a heartbeat, one entry, and two entries. Only two get a label.
  const moves = ['heartbeat A', 'ask A x=1', 'ask A x=1'];
  const { moment } = play('late-eraser', moves);

  const groups = listStillMessageGroups({
    moment,
    features: { logs: true },
    showsEveryMessage: true,
  });

  const toB = groups.filter(({ shown }) => shown.to === 'B');
  t.deepEqual(
    toB.map(({ label }) => label),
    ['2 entries', 'x=1 and 1 more'],
  );
  t.end();
});

test('the terminal draws an old heartbeat beside a newer entry', (t) => {
  const { chapter, challenge } = gameNamed('late-eraser');

  const printed = formatChallenge(
    buildChallengeRun(chapter, challenge, ['heartbeat A', 'ask A x=1']),
  );

  t.match(printed, /◁╌ heartbeat/);
  t.end();
});

test("a command is shown as done for Ann, although the node's answer names no client", (t) => {
  const { moment } = play('execute-twice');

  const appends = moment.exchanges.filter(({ command }) => command === 'x+=0');

  t.deepEqual(
    appends.map(({ client, status }) => [client, status]),
    [['Ann', 'done']],
  );
  t.end();
});

test('the move that asks for x+=0 has a label that explains the command', (t) => {
  const { challenge, moment } = play('execute-twice', []);

  // Shared links store a move by its name, so only the label may have the explanation.
  const move = listPossibleMoves(moment.world, challenge.powers).find(
    ({ name }) => name === 'ask B Ann x+=0',
  );

  t.equal(move.label, 'Ann asks x+=0 (append 0 to x)');
  t.end();
});

test("in every picture of bug-of-2015, A is on the left, and the frame of B's voters has one color", (t) => {
  const { chapter, challenge } = gameNamed('bug-of-2015');

  const groupings = buildChallengeSetting(chapter, challenge).scenes.map(computeNodeGrouping);

  // A zone is a set of nodes that are drawn together, and an outline is a frame around zones.
  const framesOfB = groupings.flatMap(({ outlines }) =>
    outlines.filter(({ label }) => label === 'B’s voters'),
  );
  const looksOfFrame = new Set(framesOfB.map(({ look }) => look));
  const leftmostNodes = new Set(groupings.map(({ zones }) => zones[0][0]));
  t.deepEqual(looksOfFrame, new Set(['old']), 'the frame always has the color of the old voters');
  t.deepEqual(leftmostNodes, new Set(['A']));
  t.end();
});
