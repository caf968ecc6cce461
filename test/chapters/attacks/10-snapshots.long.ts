// The attacks of chapter 10. `checkAttacks` adds the tests that all chapters share, and tries each
// mistake in the table below. Its type `Mistake` explains the columns.

import test from 'tape';
import { chapter } from '../../../chapters/10-snapshots/teaching/chapter.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { graded } from '../../../tools/zoo.ts';
import { loadExercise } from '../../bugs/edited.ts';
import { snapshots } from '../../bugs/variants/snapshots.ts';
import { checkAttacks, lossesIn, slipsOf, storyOf } from './check-attacks.ts';
import { writeExercise } from './student.ts';
import { student, thresholds } from './students/10-snapshots.ts';

/** `slip(rule, right, wrong)` is the student's correct code for a rule, with one replacement. */
const slip = slipsOf(student);

checkAttacks(chapter, student, [
  // The snapshot's lastIncludedIndex is the end of the log, not the last applied entry.
  [
    slip('compact-log', 'Index: me.lastApplied', 'Index: me.log.lastIndex'),
    'an entry that is not applied yet',
    // "Your A discards its log up to index 5, with a state machine that is at index 4."
    /up to index 5.*at index 4/,
  ],

  // The snapshot's lastIncludedIndex is one too low. `$&` stands for the replaced text.
  [
    slip('compact-log', 'Index: me.lastApplied', '$& - 1'),
    'an entry that is not applied yet',
    /x is abc, not ab/,
  ],

  // The snapshot has no sessions.
  [
    slip('compact-log', 'me.sessions', '{}'),
    'an entry that is not applied yet',
    /without Ann's session/,
  ],

  // Nothing is written to disk.
  [
    slip('compact-log', /act.persist.*/, ''),
    'an entry that is not applied yet',
    // "Your A has compacted it only in memory, so after the restart, it has its whole log again."
    /only in memory.*whole log again/,
  ],

  // `me.snapshot = …` becomes a local variable, which is only written to disk.
  [
    slip('compact-log', /me\.snapshot =([^]*): me\.snapshot/, 'const snapshot =$1'),
    'an entry that is not applied yet',
    /to disk, but keeps none in memory/,
  ],

  // The shortened log is written to disk without the snapshot.
  [
    slip('compact-log', 'snapshot: me.snapshot,', ''),
    'an entry that is not applied yet',
    // "A compacts its log, crashes, and restarts from its disk. Your A has discarded its log up to
    // index 4, and has no snapshot."
    /restarts.*no snapshot/,
  ],

  // A node compacts only if it hits the threshold exactly.
  [
    slip('compact-log', '>= compactAfter', '=== compactAfter'),
    'an entry that is not applied yet',
    // "Clients write in bursts of 5, so A applies several entries in one step. Your A has stopped
    // compacting, and has 15 applied entries in its log."
    /in bursts.*stopped compacting, and has 15 applied entries/,
    /grow in one step/,
  ],

  // A follower also stores a chunk that it already has.
  [
    slip('store-chunk', 'offset ===', 'offset <='),
    'a chunk that arrives twice, or too early',
    // "Your C stores both copies. It installs the result, and holds nothing for z, although z=3 is
    // committed."
    /both copies.*nothing for z/,
  ],

  // A follower also stores a chunk that comes after a gap.
  [
    slip('store-chunk', 'offset ===', 'offset >='),
    'a chunk that arrives twice, or too early',
    // "Your C stores it as the beginning. It installs the result, and holds nothing for x, although
    // x=1 is committed."
    /as the beginning.*nothing for x/,
  ],

  // A follower expects an offset that is one too high.
  [
    slip('store-chunk', 'data.length', '$& + 1'),
    'a chunk that arrives twice, or too early',
    /The rule is too strict/,
  ],

  // A follower never stores the last chunk.
  [
    slip('store-chunk', '&&', '&& !install.done &&'),
    'a chunk that arrives twice, or too early',
    /gets stuck with 4/,
  ],

  // A follower tells snapshots apart by the leader's term, not by their last index.
  [
    slip('store-chunk', /lastIncludedIndex/g, 'term'),
    'a late chunk of another snapshot',
    /holds 3 for z/,
  ],

  // A follower discards its log whenever the snapshot is ahead of its commitIndex.
  [
    { 'discard-log': ['me.commitIndex < install.lastIncludedIndex'] },
    'a snapshot that ends before the log does',
    /the write is lost/,
  ],

  // A follower compares the snapshot's term with that of its last entry.
  [
    { 'discard-log': ['me.log.lastTerm !== install.lastIncludedTerm'] },
    'a snapshot that ends before the log does',
    /if an entry of term 3 followed it/,
  ],

  // A follower skips every snapshot.
  [{ 'skip-old-snapshot': ['true'] }, 'a long log of the wrong entries', /Your C skips it/],

  // In `lastIncludedIndex <= me.lastApplied`, only equality counts, so an older snapshot is
  // installed.
  [slip('skip-old-snapshot', '<=', '==='), 'a long log of the wrong entries', /from 5 back to 4/],
]);

const solvedRules = student(() => true);

/** The only attack on compact-log. */
const compactionAttack = 'an entry that is not applied yet';

/**
 * The attacks that an exercise loses if compact-log has this condition in place of the correct one,
 * `me.lastApplied - me.log.lastIncludedIndex >= compactAfter`.
 */
const lossesIfCompactingWhen = (condition: string) =>
  lossesIn(chapter, solvedRules, slip('compact-log', /.*>= compactAfter/, condition));

test('a rule that ignores the threshold for snapshots loses, but is only slower', async (t) => {
  for (const condition of thresholds.ignored) {
    const losses = await lossesIfCompactingWhen(condition);

    // `wholeLoss` is how the student's whole node loses, as opposed to this rule among ours.
    t.deepEqual(
      losses.map(({ attack, wholeLoss }) => [attack.name, wholeLoss?.story.isOnlySlower]),
      [[compactionAttack, true]],
      `${condition}: ${losses.map(storyOf).join()}`,
    );
  }
});

test('a rule that measures its log in another way, or waits longer, loses no attack', async (t) => {
  for (const condition of thresholds.kept) {
    const losses = await lossesIfCompactingWhen(condition);

    t.deepEqual(losses.map(storyOf), [], condition);
  }
});

test('a node passes the test of catching up if it compacts late, but not if it never does', async (t) => {
  async function failsToCatchUp(threshold) {
    const code = { ...solvedRules, ...slip('compact-log', '>= compactAfter', `>= ${threshold}`) };
    const node = await loadExercise(chapter, writeExercise(chapter, code));
    const { verdict } = graded({ chapter: chapter.name, node }, 1, [
      'left-behind 0',
      'left-behind 1',
    ]);
    return [...verdict.missed.keys()].some(({ name }) => name === 'left-behind');
  }

  // The follower has caught up long before index 100, and `short-logs` allows 120 commands.
  t.notOk(await failsToCatchUp(100));
  t.ok(await failsToCatchUp(Infinity));
});

test('no correct variant of our node loses the attack on compact-log', async (t) => {
  const correctVariants = snapshots.filter((variant) => variant.chapter === chapter.name);
  const onCompaction = chapter.attacks.filter(({ name }) => name === compactionAttack);

  for (const { name, node } of correctVariants) {
    const [outcome] = judgeAttacks({ ...chapter, attacks: onCompaction }, node);

    t.notEqual(outcome?.status, 'lost', name);
  }
});

test('a rule that compacts too early and writes no snapshot is told of the missing snapshot', async (t) => {
  const afterEveryEntry = 'me.lastApplied > me.log.lastIncludedIndex';
  const [, writeOnlyLog] = slip('compact-log', 'snapshot: me.snapshot,', '')['compact-log'];

  const losses = await lossesIn(chapter, solvedRules, {
    'compact-log': [afterEveryEntry, writeOnlyLog],
  });

  // "A compacts its log, crashes, and restarts from its disk. Your A has discarded its log up to
  // index 2, and has no snapshot."
  t.match(losses.map(storyOf).join(), /restarts.*no snapshot/);
});
