// A solved exercise imports our rules, so a change to them could change what a student's node does.
// Each release has stored its solved exercises, and the steps that they took in some runs, in the
// folder that is named after its commit. With today's imports, they must take the same steps, once
// the deliberate corrections in docs/upgrade.md and compat/README.md are taken out again.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../bin/refresh.js';
import { Run, solution } from '../../apps/api/index.ts';
import { nodeIn } from '../../lib/node/exports.ts';
import { byRule } from '../../lib/rules/by-rule.ts';
import { hasPart, lacking } from '../../lib/rules/node.ts';
import { loadTrusted } from '../../lib/grader/sandbox/trusted.ts';
import { copyReleasedFolder } from '../apps/database/folders.ts';
import { filesOf } from './files.ts';
import { solvedIn } from './solved.ts';
import type { StoredRun } from './steps.ts';
import { differenceFrom } from './steps.ts';

const chaptersOf = (release: string) => filesOf(release).chapterNames();

const stepsOf = (release: string, chapter: string): { rules?: string[]; runs: StoredRun[] } =>
  filesOf(release).storedJson(`steps/${chapter}.json.gz`);

// A part of a node is a rule, `{ rule }`, or one of its conditions, `{ rule, condition }`. The
// following parts were added after some release, and are removed for a comparison with it.

/** Since 710965f8, our leader ignores replies from older terms. */
const oldReplyConditions = ['jump-back', 'catch-up', 'send-more'].map((rule) => ({
  rule,
  condition: 'the reply is from the current term',
}));

const releasesThatIgnoreOldReplies = new Set([
  '710965f8',
  '37762a6f',
  'c46c0178',
  '7a7560fe',
  'b404fce8',
  'c97c0d0e',
  'fa617059',
]);

/** Added after 41a1adc4. */
const noRepeatCondition = { rule: 'catch-up', condition: 'it would not repeat a rejected attempt' };

/** Added after 6ed37a5d. */
const newerRules = [
  'skip-old-acknowledgment',
  'read-alone',
  'postpone-compaction',
  'note-slow-round',
].map((rule) => ({ rule }));

/** Added after 140f19b3. */
const transferConditions = [
  'transfer-leadership',
  'begin-change',
  'change-one',
  'enter-joint',
  'leave-joint',
].map((rule) => ({ rule, condition: 'leadership is not being transferred' }));

/** Added after 140f19b3. */
const sameChunkCondition = {
  rule: 'send-more',
  condition: 'it does not ask for the same chunk again',
};

/** The node without these parts. A part that the node doesn't have is ignored. */
const without = (node, ...parts) =>
  parts.reduce((rest, part) => (hasPart(rest, part) ? lacking(rest, part) : rest), node);

/** Today's solution of a chapter such as `03-voting`. */
const solutionOf = (chapter: string) => solution(Number.parseInt(chapter, 10));

/**
 * Asserts that a node takes the steps that the release has stored for this chapter. For a release
 * before 710965f8, it first removes `oldReplyConditions`.
 */
function checkSameSteps(t: test.Test, release: string, chapter: string, node): void {
  const compared = releasesThatIgnoreOldReplies.has(release)
    ? node
    : without(node, ...oldReplyConditions);

  const differences = stepsOf(release, chapter).runs.flatMap(
    (run) => differenceFrom(run, new Run(compared, { nodes: run.nodes, start: run.start })) ?? [],
  );

  t.deepEqual(differences, [], chapter);
}

// Each row has a release, and the conditions that were added later, besides `oldReplyConditions`.
for (const [release, corrections] of [
  ['fa617059', []],
  ['c97c0d0e', []],
  ['b404fce8', []],
  ['7a7560fe', []],
  ['c46c0178', []],
  ['37762a6f', []],
  ['710965f8', []],
  ['5a701095', []],
  ['957ba086', []],
  ['0f9dca37', []],
  ['f3cd4f9e', []],
  ['41a1adc4', [noRepeatCondition]],
] as const) {
  test(`the solved exercises of ${release}, and today's solutions, take that release's steps`, async (t) => {
    const loadSolved = solvedIn(t, release);
    t.equal(chaptersOf(release).length, 13, '13 chapters had an exercise');

    for (const chapter of chaptersOf(release)) {
      // An exercise that has not changed is stored, and tested, with the release before.
      if (existsSync(filesOf(release).pathOf(`solved/chapters/${chapter}`))) {
        const solved = await loadSolved(chapter);
        checkSameSteps(t, release, chapter, without(solved, ...corrections));
      }

      // Today's solution may also have whole rules that the release lacked.
      const todays = solutionOf(chapter);
      const releasedRules = stepsOf(release, chapter).rules;
      const addedRules = todays.rules
        .filter(({ name }) => !releasedRules.includes(name))
        .map(({ name }) => ({ rule: name }));
      checkSameSteps(t, release, chapter, without(todays, ...corrections, ...addedRules));
    }
  });
}

// A chapter's raft.ts is its whole Raft in one file, which a reader may have copied.
for (const release of ['5a701095', '710965f8']) {
  test(`a copy of a chapter's raft.ts of ${release} takes the steps of that chapter's solution`, async (t) => {
    const folder = join(copyReleasedFolder(t, `${release}/one-file`), 'traces');
    const chapters = readdirSync(folder);
    t.equal(chapters.length, 8, 'chapters 1 to 8 have a raft.ts');

    for (const chapter of chapters) {
      // The file's relative imports work only in a checkout, so they are pointed at the package.
      const file = join(folder, chapter, 'raft.ts');
      const source = readFileSync(file, 'utf8');
      writeFileSync(file, source.replaceAll("from '../..", "from 'raft-notebook"));
      const node = nodeIn(await loadTrusted(file));

      const differences = stepsOf(release, chapter).runs.flatMap(
        (run) => differenceFrom(run, new Run(node, { nodes: run.nodes })) ?? [],
      );

      t.deepEqual(differences, [], chapter);
    }
  });
}

test("the solved exercises of 6ed37a5d take that release's steps", async (t) => {
  const loadSolved = solvedIn(t, '6ed37a5d');
  t.equal(chaptersOf('6ed37a5d').length, 13, '13 chapters had an exercise');

  for (const chapter of chaptersOf('6ed37a5d')) {
    const solved = await loadSolved(chapter);
    // The other exercises list their rules. Chapter 13's imports our list of chapter 11, and so
    // gains the rules that were added to it.
    const gainedRules = chapter === '13-database' ? newerRules : [];

    checkSameSteps(t, '6ed37a5d', chapter, without(solved, noRepeatCondition, ...gainedRules));
  }
});

test("today's solutions take the steps of 6ed37a5d, once the newer rules are removed", (t) => {
  for (const chapter of chaptersOf('6ed37a5d')) {
    const node = without(solutionOf(chapter), noRepeatCondition, ...newerRules);

    checkSameSteps(t, '6ed37a5d', chapter, node);
  }
  t.end();
});

test("the solved exercises of 140f19b3 take that release's steps", async (t) => {
  const loadSolved = solvedIn(t, '140f19b3');
  t.equal(chaptersOf('140f19b3').length, 13, '13 chapters had an exercise');

  // Chapters 11 and 13 import more corrections. For chapter 11, the uncorrected `send-more` is
  // taken from the solved exercise of chapter 10.
  const snapshots = await loadSolved('10-snapshots');
  const oldSendMore = snapshots.rules.find(({ name }) => name === 'send-more');

  for (const chapter of chaptersOf('140f19b3')) {
    let node = without(await loadSolved(chapter), noRepeatCondition);
    if (chapter === '11-membership') node = node.edited('send-more', () => oldSendMore);
    if (chapter === '13-database') {
      node = without(node, sameChunkCondition, ...transferConditions, ...newerRules);
    }

    checkSameSteps(t, '140f19b3', chapter, node);
  }
});

// A leader sends its log to a joining server in rounds, and `begin-next-round` follows a slow one.
// Today, a round is slow only if the rule `note-slow-round` has marked it. Nodes of 6ed37a5d lack
// that rule, so compat/running-node.ts stands in for it, in every way that a rule can be run.
test('a solution of 6ed37a5d begins another round for a slow newcomer, also when explained or run rule by rule', async (t) => {
  const loadSolved = solvedIn(t, '6ed37a5d');
  const oldNode = await loadSolved('11-membership');
  const { nodes, start, acts } = stepsOf('6ed37a5d', '11-membership').runs.find(
    ({ name }) => name === 'a slow newcomer',
  );

  // Play the run, and find the step in which the leader begins another round.
  const run = new Run(oldNode, { nodes, start });
  const steps = acts.map((act) => run.act(act));
  const { before, event } = steps.find(({ fired }) =>
    fired?.some(({ rule }) => rule === 'begin-next-round'),
  );

  // The explanation of that step shows the rule firing, but only for the old node.
  const explainsNextRound = (node) =>
    node
      .explain(before, event)
      .some(({ rule, fired }) => fired && rule.name === 'begin-next-round');
  t.ok(explainsNextRound(oldNode));
  t.notOk(explainsNextRound(solution(11).without('note-slow-round')), 'unlike a newer node');

  // When the rule runs alone, no earlier rule counts the reply of the newcomer C. So it is given
  // a state in which C has already reached the end of the round.
  const roundOver = { ...before, matchIndex: { ...before.matchIndex, C: before.change.upTo } };
  const [tookTooLong] = byRule(oldNode).conditionsOf('begin-next-round', roundOver, event);
  const { state } = byRule(oldNode).stepBy('begin-next-round', roundOver, event);
  t.ok(tookTooLong.held, "the rule's condition holds");
  t.notEqual(state, roundOver, 'the rule changes the state');
});
