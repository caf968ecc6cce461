// A lost attack of chapters 1 to 7 ends in the harm that its story tells, as `watch` draws it.

import test from 'tape';
import { gradedChapters } from '../../../chapters/chapters.ts';
import { stripStyles } from '../../../lib/terminal/text.ts';
import { screenAfter } from './screens.ts';
import type { Student } from './student.ts';
import { studentOf } from './student-of.ts';

const chapters = gradedChapters.slice(0, 7);

/** `place` is a chapter and an attack, as in `2.3`. `code` replaces some rules of the simulated student. */
async function endOf(place: string, code: ReturnType<Student> = {}) {
  const [number, attack] = place.split('.').map(Number);
  const chapter = chapters[number - 1];
  const student = await studentOf(chapter);
  const writes = (knows) => ({ ...student(knows), ...code });
  const { answer } = await screenAfter(chapter, writes, attack - 1, { hasOthersRight: true });
  const rows = answer.draw(80).map((row) =>
    stripStyles(row)
      .replace(/[▶\s]+/g, ' ')
      .trim(),
  );
  return { story: answer.problem.story.join(' '), drawing: rows.join('\n') };
}

const violation = /\(! split brain\)|\(! breaks a guarantee\)|!contradiction/;
const noLeader = /^(?![^]*LEADER)/;
const deposed = /A follower \d stepped down[^]*C candidate 2/;

/** The harm of each run in which the drawing marks no violation. */
const harms: Record<string, RegExp> = {
  '1.4': noLeader,
  '1.6': noLeader,
  '2.1': /A LEADER 1\nB LEADER 2\nC follower 1/,
  '2.4': /A LEADER 1\nB LEADER 2\nC follower 1/,
  '2.5': noLeader,
  '2.6': /A LEADER 1\nB LEADER 2/,
  '2.7': /B LEADER 2\nC LEADER 3/,
  '2.9': /A follower 2.*\nB LEADER 2\nC LEADER 3/,
  '2.10': /A LEADER 4[^]*C LEADER 3/,
  '3.2': noLeader,
  '4.2': /A LEADER 1 \[ 1:x=1 1:x=2\]\nB follower 1 \[ 1:x=1 1:x=1\]/,
  '4.5': /A LEADER 1 \[ 1:x=1\] 1:x=2\nB.*x=2.*\nC.*x=2/,
  '4.7': /A LEADER 1 1:x=1 1:x=2\nB.*x=2.*\nC.*x=2/,
  '4.8': /A LEADER.*x=5\][^]*C follower.*x=4\]$/,
  '5.6': /A LEADER.*y=5\nB follower.*x=4 A’s nextIndex 1/,
  '6.2': /B LEADER 2 \[ 1:no-op\] 1:x=1/,
  '6.3': /A LEADER 1 \[ 1:no-op\] 1:x=1/,
  '6.4': noLeader,
  '7.1': deposed,
  '7.2': noLeader,
  '7.3': deposed,
  '7.4': deposed,
  '7.5': deposed,
};

/** What the story says instead, where no drawing can show a harm. */
const exceptions: Record<string, RegExp> = {
  // C takes over, because any node may lead in this chapter.
  '2.3': /From chapter 4 on/,
  // No follower deletes entries yet.
  '4.6': /no harm here.*From chapter 5 on/,
  // These repairs only waste messages, and end with the right logs.
  '5.2': /5 round trips/,
  '5.3': /5 round trips/,
  '5.4': /5 round trips/,
  '5.5': /which B already has/,
};

for (const [at, { name, attacks }] of chapters.entries())
  test(`each run that the student of ${name} loses ends in its harm`, async (t) => {
    for (const attack of attacks.keys()) {
      const place = `${at + 1}.${attack + 1}`;
      const { story, drawing } = await endOf(place);
      if (place in exceptions) t.match(story, exceptions[place], place);
      else t.match(drawing, harms[place] ?? violation, place);
    }
  });

test('an ending that changes no role still plays what its story tells', async (t) => {
  t.match((await endOf('2.1')).story, /accepts a late heartbeat from A/);
  t.match((await endOf('2.6')).story, /A sends C another heartbeat, and still leads/);
  t.match((await endOf('2.9')).story, /neither A nor B follows C/);
});

const toB = "act.send('B', { type: 'AppendEntries', term: me.currentTerm })";
const ownTerm = 'me.log.termAt(majorityIndex(me)) === me.currentTerm';

/** The attack, some rules' code, the end of the story, and the drawing. */
const otherMistakes: [string, ReturnType<Student>, RegExp, RegExp][] = [
  [
    '1.5',
    { 'send-heartbeats': ['true', "act.broadcast({ type: 'AppendEntries' })"] },
    /So B times out/,
    violation,
  ],
  ['1.6', { 'send-heartbeats': ['false', ''] }, /So C times out/, /B LEADER !\nC LEADER !/],
  [
    '2.1',
    { 'adopt-newer-term': ['message.term > me.currentTerm', 'me.currentTerm = message.term + 1'] },
    /B steps down/,
    /B follower 3 stepped down/,
  ],
  ['2.2', { 'adopt-newer-term': ['false', ''] }, /goes on leading/, /A LEADER 1\nB LEADER 2/],
  ['2.9', { 'become-leader': [''] }, /So B goes on leading/, /B LEADER 2\nC LEADER 3/],
  ['2.9', { 'become-leader': [toB] }, /So A times out/, /A LEADER ! 3/],
  ['4.2', { 'append-entries': ['false', ''] }, /without x=1, which A has confirmed/, violation],
  ['5.1', { 'truncate-conflict': ['false', ''] }, /without x=2, which A has committed/, violation],
  [
    '6.1',
    {
      'advance-commit-index': [
        `majorityIndex(me) > me.commitIndex && ${ownTerm}`,
        'me.commitIndex = me.log.lastIndex',
      ],
    },
    /A crashes. Then B is elected without z=3/,
    violation,
  ],
  ['6.2', { 'become-leader': [{ body: 'startLeading(me)' }] }, /deposes B/, /C LEADER 3/],
  ['6.4', { 'step-down': ['false', ''] }, /accepts x=1/, /A LEADER 1 \[ 1:no-op\] 1:x=1/],
];

test('other mistakes end in their own harm', async (t) => {
  for (const [place, code, told, drawn] of otherMistakes) {
    const { story, drawing } = await endOf(place, code);
    t.match(story, told, place);
    t.match(drawing, drawn, place);
  }
});

test('a write that a follower has stored at the wrong index is not called lost', async (t) => {
  const overwrite = 'me.log = me.log.upTo(0).append(append.entries)';
  const { story } = await endOf('4.2', {
    'append-entries': ['append.entries.length > 0', overwrite],
  });
  t.match(story, /ends up with \[x=3\].*a copy that does not exist/);
});
