// The solutions of each release take the steps that they took there, apart from what docs/upgrade.md and compat/README.md list.
// Those commits have written the solved exercises and the steps in the folders of their names.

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

/** Since 710965f8, our leader ignores replies from older terms. That corrects every earlier release, and each exercise that imports these rules. */
const oldReplies = ['jump-back', 'catch-up', 'send-more'].map((rule) => ({
  rule,
  condition: 'the reply is from the current term',
}));

const ignoresOldReplies = new Set([
  '710965f8',
  '37762a6f',
  'c46c0178',
  '7a7560fe',
  'b404fce8',
  'c97c0d0e',
  'fa617059',
]);

function takesSameSteps(t: test.Test, release: string, chapter: string, corrected): void {
  const node = ignoresOldReplies.has(release) ? corrected : without(corrected, ...oldReplies);
  const differences = stepsOf(release, chapter).runs.flatMap(
    (run) => differenceFrom(run, new Run(node, { nodes: run.nodes, start: run.start })) ?? [],
  );
  t.deepEqual(differences, [], chapter);
}

const without = (node, ...parts) =>
  parts.reduce((left, part) => (hasPart(left, part) ? lacking(left, part) : left), node);

const catchUp = { rule: 'catch-up', condition: 'it would not repeat a rejected attempt' };

const newerRules = [
  'skip-old-acknowledgment',
  'read-alone',
  'postpone-compaction',
  'note-slow-round',
].map((rule) => ({ rule }));

const duringTransfer = [
  'transfer-leadership',
  'begin-change',
  'change-one',
  'enter-joint',
  'leave-joint',
].map((rule) => ({ rule, condition: 'leadership is not being transferred' }));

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
  ['41a1adc4', [catchUp]],
] as const) {
  test(`the solved exercises of ${release} take the same steps, and so does solution(n) without newer rules`, async (t) => {
    const solved = solvedIn(t, release);
    t.equal(chaptersOf(release).length, 13);
    for (const chapter of chaptersOf(release)) {
      const ours = solution(Number.parseInt(chapter, 10));
      const { rules } = stepsOf(release, chapter);
      const newer = ours.rules.flatMap(({ name }) => (rules.includes(name) ? [] : { rule: name }));
      // An exercise that has not changed is stored, and tested, with the release before.
      if (existsSync(filesOf(release).pathOf(`solved/chapters/${chapter}`)))
        takesSameSteps(t, release, chapter, without(await solved(chapter), ...corrections));
      takesSameSteps(t, release, chapter, without(ours, ...corrections, ...newer));
    }
  });
}

for (const release of ['5a701095', '710965f8']) {
  test(`a copy of a chapter's raft.ts of ${release} takes the steps of that chapter's solution`, async (t) => {
    const folder = join(copyReleasedFolder(t, `${release}/one-file`), 'traces');
    const chapters = readdirSync(folder);
    t.equal(chapters.length, 8);
    for (const chapter of chapters) {
      const file = join(folder, chapter, 'raft.ts');
      // Its imports are those of a file in a checkout.
      writeFileSync(
        file,
        readFileSync(file, 'utf8').replaceAll("from '../..", "from 'raft-notebook"),
      );
      const node = nodeIn(await loadTrusted(file));
      const differences = stepsOf(release, chapter).runs.flatMap(
        (run) => differenceFrom(run, new Run(node, { nodes: run.nodes })) ?? [],
      );
      t.deepEqual(differences, [], chapter);
    }
  });
}

test('the solved exercises of 6ed37a5d take the same steps', async (t) => {
  const solved = solvedIn(t, '6ed37a5d');
  t.equal(chaptersOf('6ed37a5d').length, 13);
  for (const chapter of chaptersOf('6ed37a5d')) {
    // Only this one has no list of its own. It takes ours of chapter 11.
    const imported = chapter === '13-database' ? newerRules : [];
    takesSameSteps(t, '6ed37a5d', chapter, without(await solved(chapter), catchUp, ...imported));
  }
});

test('solution(n) takes the steps of 6ed37a5d, apart from newer rules', (t) => {
  for (const chapter of chaptersOf('6ed37a5d')) {
    const node = solution(Number.parseInt(chapter, 10));
    takesSameSteps(t, '6ed37a5d', chapter, without(node, catchUp, ...newerRules));
  }
  t.end();
});

test('the solved exercises of 140f19b3 take the same steps', async (t) => {
  const solved = solvedIn(t, '140f19b3');
  t.equal(chaptersOf('140f19b3').length, 13);
  const sendMore = (await solved('10-snapshots')).rules.find(({ name }) => name === 'send-more');
  const sameChunk = { rule: 'send-more', condition: 'it does not ask for the same chunk again' };
  const uncorrected = {
    '11-membership': (node) => node.edited('send-more', () => sendMore),
    '13-database': (node) => without(node, sameChunk, ...duringTransfer, ...newerRules),
  };
  for (const chapter of chaptersOf('140f19b3')) {
    const node = without(await solved(chapter), catchUp);
    takesSameSteps(t, '140f19b3', chapter, uncorrected[chapter]?.(node) ?? node);
  }
});

test('an old solution gives a slow newcomer another round, also when its step is explained', async (t) => {
  const node = await solvedIn(t, '6ed37a5d')('11-membership');
  const { nodes, start, acts } = stepsOf('6ed37a5d', '11-membership').runs.find(
    ({ name }) => name === 'a slow newcomer',
  );
  const run = new Run(node, { nodes, start });
  const { before, event } = acts
    .map((act) => run.act(act))
    .find(({ fired }) => fired?.some(({ rule }) => rule === 'begin-next-round'));
  const beginsRound = (each, state) =>
    each.explain(state, event).some(({ rule, fired }) => fired && rule.name === 'begin-next-round');
  t.ok(beginsRound(node, before));
  t.notOk(beginsRound(solution(11).without('note-slow-round'), before), 'unlike a newer one');
  const over = { ...before, matchIndex: { ...before.matchIndex, C: before.change.upTo } };
  t.ok(byRule(node).conditionsOf('begin-next-round', over, event)[0].held);
  t.notEqual(byRule(node).stepBy('begin-next-round', over, event).state, over);
});
