// Each chapter lists its rules anew, because their order matters. These tests notice what such a list, that of revisions, or a lesson leaves out.

import test from 'tape';
import { chapters, gradedChapters } from '../../chapters/chapters.ts';
import { correctedSince, latestRulesRevision, partsSince } from '../../compat/revisions.ts';
import { listGaps } from '../../lib/exercise/gaps.ts';
import { readPackageFile } from '../../lib/root.ts';
import { lacking, partName, partsOf } from '../../lib/rules/node.ts';
import { lessonFile } from '../../lib/chapter/files.ts';
import { filesOf } from '../released/files.ts';

/** The rules of the chapter before that a chapter drops, or writes again from scratch. */
const droppedOnPurpose = {
  '05-conflict-backoff': ['refuse-conflict'],
  '06-partitions': ['advance-commit-index'],
  '07-prevote': ['start-election', 'request-votes'],
};

const descendsFrom = (rule, earlier) =>
  rule !== undefined && (rule === earlier || descendsFrom(rule.refines, earlier));

test('each chapter of Raft has every rule of the one before, as it is or refined', (t) => {
  const raft = gradedChapters.filter(({ name }) => name !== '12-paxos');
  for (const [place, { name, node }] of raft.slice(1).entries()) {
    const missing = raft[place].node.rules
      .filter((earlier) => !node.rules.some((rule) => descendsFrom(rule, earlier)))
      .map((rule) => rule.name);
    const says = `${name} lacks no rule of ${raft[place].name}, except those in droppedOnPurpose`;
    t.deepEqual(missing, droppedOnPurpose[name] ?? [], says);
  }
  t.end();
});

test('compat/revisions.ts lists every rule and condition that the release of revision 3 lacked', (t) => {
  for (const [name, released] of Object.entries(filesOf('41a1adc4').storedJson('parts.json'))) {
    const chapter = chapters.find((each) => each.name === name);
    const then = partsOf(partsSince(3, chapter).reduceRight(lacking, chapter.node)).map(partName);
    const unlisted = then.filter((part) => !released.includes(part));
    const lost = released.filter((part) => !then.includes(part));
    t.deepEqual({ unlisted, lost }, { unlisted: [], lost: [] }, name);
  }
  t.end();
});

test('latestRulesRevision is that of the last addition or correction', (t) => {
  const since = (revision) =>
    chapters.flatMap((each) => [...partsSince(revision, each), ...correctedSince(revision, each)]);
  t.notDeepEqual(since(latestRulesRevision - 1), []);
  t.deepEqual(since(latestRulesRevision), []);
  t.end();
});

test('a lesson shows each rule that its exercise asks for', (t) => {
  for (const chapter of gradedChapters) {
    const markers = readPackageFile(lessonFile(chapter.name)).match(/<!-- rules: .*/g) ?? [];
    const shown = markers.join(' ').split(/[ ,]+/);
    const missing = listGaps(chapter)
      .map(({ rule }) => rule.name)
      .filter((name) => !shown.includes(name));
    t.deepEqual(missing, [], chapter.name);
  }
  t.end();
});
