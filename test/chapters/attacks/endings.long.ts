// If the student loses an attack, `watch` tells a story, and draws the cluster at the end. In
// chapters 1 to 7, that drawing must show the harm that the story tells. A `place` such as 2.3
// means the third attack of chapter 2. The simulated student, from students/, makes the obvious
// mistake for each attack.

import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { screenAt } from './screens.ts';
import type { Student } from './student.ts';

const chapters = gradedChapters.slice(0, 7);

/**
 * Lets the simulated student lose an attack, with `code` in place of some rules. Returns the story,
 * and the drawing with single spaces. A row has a node's role, its term, and its log, if any. In
 * "A LEADER 1 [ 1:x=1] 1:x=2", the entries are term:command, and A knows that x=1 is committed.
 */
async function loseAttack(place: string, code: ReturnType<Student> = {}) {
  const [chapterNumber, attack] = place.split('.').map(Number);
  const chapter = chapters[chapterNumber - 1];
  const { answer } = await screenAt(chapter, { attack, code, hasOthersRight: true });

  const rows = answer.draw(80).map((row) =>
    stripStyles(row)
      .replace(/[▶\s]+/g, ' ')
      .trim(),
  );
  return { story: answer.problem.story.join(' '), drawing: rows.join('\n') };
}

/** The marks with which a drawing points out a violation, as in "after step 2 (! split brain)". */
const violation = /\(! split brain\)|\(! breaks a guarantee\)|!contradiction/;
/** Matches a drawing that doesn't have the word LEADER. */
const noLeader = /^(?![^]*LEADER)/;
/** "A follower 2 stepped down voted for C", and two rows later "C candidate 2 votesGranted [C]" */
const leaderDeposed = /A follower \d stepped down[^]*C candidate 2/;

/** The harm in each drawing that marks no violation. */
const harms: Record<string, RegExp> = {
  '1.4': noLeader,
  '1.6': noLeader,
  // A replaced leader goes on leading, and C stays in its term.
  '2.1': /A LEADER 1\nB LEADER 2\nC follower 1/,
  '2.4': /A LEADER 1\nB LEADER 2\nC follower 1/,
  '2.5': noLeader,
  // A replaced leader goes on leading.
  '2.6': /A LEADER 1\nB LEADER 2/,
  '2.7': /B LEADER 2\nC LEADER 3/,
  // Nobody follows the new leader C. The first row is "A follower 2 stepped down".
  '2.9': /A follower 2.*\nB LEADER 2\nC LEADER 3/,
  // A takes the lead while C still has it. Between them is "B follower 3 stepped down".
  '2.10': /A LEADER 4[^]*C LEADER 3/,
  '3.2': noLeader,
  // B has stored x=1 twice, and takes the copy for committed.
  '4.2': /A LEADER 1 \[ 1:x=1 1:x=2\]\nB follower 1 \[ 1:x=1 1:x=1\]/,
  // A has not committed x=2, although B and C have it: "B follower 1 1:x=1 1:x=2 …".
  '4.5': /A LEADER 1 \[ 1:x=1\] 1:x=2\nB.*x=2.*\nC.*x=2/,
  '4.7': /A LEADER 1 1:x=1 1:x=2\nB.*x=2.*\nC.*x=2/,
  // C lacks the committed x=5: "A LEADER 1 [ … 1:x=4 1:x=5]", but "C follower 1 [ … 1:x=4]".
  '4.8': /A LEADER.*x=5\][^]*C follower.*x=4\]$/,
  // B doesn't get y=5: "A LEADER 2 [ … ] 2:y=5", but "B follower 2 [ … ] 1:x=4 A’s nextIndex 1".
  '5.6': /A LEADER.*y=5\nB follower.*x=4 A’s nextIndex 1/,
  // The leader is stuck with an uncommitted x=1.
  '6.2': /B LEADER 2 \[ 1:no-op\] 1:x=1/,
  '6.3': /A LEADER 1 \[ 1:no-op\] 1:x=1/,
  '6.4': noLeader,
  '7.1': leaderDeposed,
  '7.2': noLeader,
  '7.3': leaderDeposed,
  '7.4': leaderDeposed,
  '7.5': leaderDeposed,
};

/** What the story says instead, where no drawing can show a harm. */
const storiesWithoutHarm: Record<string, RegExp> = {
  // C takes over, because any node may lead in this chapter.
  '2.3': /From chapter 4 on/,
  // No follower deletes entries yet: "That does no harm here, because B still has x=1. From
  // chapter 5 on, in a larger cluster, another leader may have overwritten it by then."
  '4.6': /no harm here.*From chapter 5 on/,
  // These mistakes only waste messages, and end with the right logs.
  '5.2': /5 round trips/,
  '5.3': /5 round trips/,
  '5.4': /5 round trips/,
  '5.5': /which B already has/,
};

for (const [chapterIndex, { name, attacks }] of chapters.entries()) {
  test(`each attack that the student of ${name} loses ends in its harm`, async (t) => {
    for (const attackIndex of attacks.keys()) {
      const place = `${chapterIndex + 1}.${attackIndex + 1}`;

      const { story, drawing } = await loseAttack(place);

      if (place in storiesWithoutHarm) t.match(story, storiesWithoutHarm[place], place);
      else t.match(drawing, harms[place] ?? violation, place);
    }
  });
}

test('where the harm is that an old leader stays, the story tells how it goes on', async (t) => {
  const stories = {
    '2.1': /accepts a late heartbeat from A/,
    '2.6': /A sends C another heartbeat, and still leads/,
    '2.9': /neither A nor B follows C/,
  };

  for (const [place, expected] of Object.entries(stories)) {
    const { story } = await loseAttack(place);

    t.match(story, expected, place);
  }
});

const sendOnlyToB = "act.send('B', { type: 'AppendEntries', term: me.currentTerm })";
const isOfOwnTerm = 'me.log.termAt(majorityIndex(me)) === me.currentTerm';

/** `code` has the code for each todo of a rule: usually a condition, and then an action. */
const otherMistakes = [
  // A leader does not restart its heartbeat timer.
  {
    place: '1.5',
    code: { 'send-heartbeats': ['true', "act.broadcast({ type: 'AppendEntries' })"] },
    story: /So B times out/,
    drawing: violation,
  },
  // A leader's heartbeat timer has no effect.
  {
    place: '1.6',
    code: { 'send-heartbeats': ['false', ''] },
    story: /So C times out/,
    drawing: /B LEADER !\nC LEADER !/,
  },
  // A node goes one term further than the message says.
  {
    place: '2.1',
    code: {
      'adopt-newer-term': ['message.term > me.currentTerm', 'me.currentTerm = message.term + 1'],
    },
    story: /B steps down/,
    drawing: /B follower 3 stepped down/,
  },
  // A node never adopts a newer term.
  {
    place: '2.2',
    code: { 'adopt-newer-term': ['false', ''] },
    story: /goes on leading/,
    drawing: /A LEADER 1\nB LEADER 2/,
  },
  // A new leader tells nobody.
  {
    place: '2.9',
    code: { 'become-leader': [''] },
    story: /So B goes on leading/,
    drawing: /B LEADER 2\nC LEADER 3/,
  },
  // A new leader tells only B.
  {
    place: '2.9',
    code: { 'become-leader': [sendOnlyToB] },
    story: /So A times out/,
    drawing: /A LEADER ! 3/,
  },
  // A follower never stores an entry.
  {
    place: '4.2',
    code: { 'append-entries': ['false', ''] },
    story: /without x=1, which A has confirmed/,
    drawing: violation,
  },
  // A follower never deletes an entry that conflicts.
  {
    place: '5.1',
    code: { 'truncate-conflict': ['false', ''] },
    story: /without x=2, which A has committed/,
    drawing: violation,
  },
  // The condition is right, but the leader then commits its whole log.
  {
    place: '6.1',
    code: {
      'advance-commit-index': [
        `majorityIndex(me) > me.commitIndex && ${isOfOwnTerm}`,
        'me.commitIndex = me.log.lastIndex',
      ],
    },
    story: /A crashes. Then B is elected without z=3/,
    drawing: violation,
  },
  // The whole action is replaced, so a new leader starts no timer.
  {
    place: '6.2',
    code: { 'become-leader': [{ body: 'startLeading(me)' }] },
    story: /its election deposes B/,
    drawing: /C LEADER 3/,
  },
  // A leader without a majority never steps down.
  {
    place: '6.4',
    code: { 'step-down': ['false', ''] },
    story: /accepts x=1, which it cannot commit/,
    drawing: /A LEADER 1 \[ 1:no-op\] 1:x=1/,
  },
];

test("a mistake other than the student's gets its own story and drawing", async (t) => {
  for (const { place, code, ...expected } of otherMistakes) {
    const { story, drawing } = await loseAttack(place, code);

    t.match(story, expected.story, place);
    t.match(drawing, expected.drawing, place);
  }
});

test('a write that a follower has stored at the wrong index is called a missing copy, not lost', async (t) => {
  const replaceWholeLog = 'me.log = me.log.upTo(0).append(append.entries)';

  const { story } = await loseAttack('4.2', {
    'append-entries': ['append.entries.length > 0', replaceWholeLog],
  });

  // "Your B ends up with [x=3], but A has [x=1, x=2, x=3]. B acknowledges the message, so A will
  // count on a copy that does not exist."
  t.match(story, /ends up with \[x=3\].*a copy that does not exist/);
});
