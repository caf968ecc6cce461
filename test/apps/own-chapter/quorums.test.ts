// In a variant whose quorums may not be majorities, pictures and captions give counts, and draw no
// conclusion from them. A trace's header says so, because a trace is also opened without its chapter.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { record } from '../../../apps/api/traces.ts';
import { loadOwnChapter } from '../../../apps/own-chapter/load.ts';
import { mayHaveOtherQuorums } from '../../../apps/own-chapter/quorums.ts';
import { recordScenario } from '../../../lib/chapter/scenario.ts';
import { computeVerdict } from '../../../lib/grader/judge/judge.ts';
import { recordFailureTrace } from '../../../lib/grader/render/trace.ts';
import { buildMoments } from '../../../lib/presentation/moment/moment.ts';
import { listTraceWorlds } from '../../../lib/presentation/moment/worlds.ts';
import { narrateStep } from '../../../lib/presentation/narrator/narrator.ts';
import {
  buildPictureSetting,
  buildSceneAtStep,
} from '../../../lib/presentation/picture/recorded.ts';
import { renderSceneSvg } from '../../../lib/presentation/picture/svg-file.ts';
import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import { formatTrace, parseTrace } from '../../../lib/trace/format.ts';
import { chapterNamed } from '../../support.ts';
import { createEmptyFolder } from '../database/folders.ts';

const solution = `
import { replacing, rulesFor } from 'raft-notebook';
import * as chapter6 from 'raft-notebook/chapters/06-partitions/partitions.ts';

export const becomeLeader = rulesFor<chapter6.Partitions>().refine(chapter6.becomeLeader, {
  when: { 'has four votes': (me) => me.peers.length !== 4 || me.votesGranted.length >= 4 },
});
export const four = replacing(chapter6.partitions, becomeLeader);
`;

const definition = `
import { chapterAfter } from 'raft-notebook';
import { four } from './four.ts';

export default chapterAfter(6, {
  title: 'Four votes',
  node: four,
  hints: { 'become-leader': ['a', 'b', 'c'] },
  scenarios: [{
    name: 'split',
    title: 'Three votes elect nobody',
    about: 'The network splits.',
    nodes: ['A', 'B', 'C', 'D', 'E'],
    shows: { logs: true },
    script(run) {
      run.timeout('A');
      run.settle();
      run.partition(['A', 'B'], ['C', 'D', 'E']);
      run.request('A', 'x=1');
      run.timeout('C');
      run.settle();
      run.crash('E');
    },
    outcome: { says: 'C waits.', nodes: { C: { role: 'candidate' } } },
  }],
});
`;

function loadFourVotes(t) {
  const folder = join(createEmptyFolder(t), '21-four');
  mkdirSync(folder);
  writeFileSync(join(folder, 'four.ts'), solution);
  writeFileSync(join(folder, 'chapter.ts'), definition);
  return loadOwnChapter(folder);
}

/** Returns the narration and the picture of every step. */
function present(trace) {
  const moments = buildMoments(trace.steps, listTraceWorlds(trace), trace.header.shows);
  const setting = buildPictureSetting(trace, moments);
  return moments
    .map(
      (moment) =>
        narrateStep(moment).outcome +
        renderSceneSvg(buildSceneAtStep(setting, moments, [], moment.step), 'A step'),
    )
    .join('\n');
}

test('a variant may have other quorums if it changes a check or a condition on one', (t) => {
  const base = chapterNamed('07-prevote');
  const refined = (name, changes) => {
    const rule = base.node.rules.find((each) => each.name === name);
    return { node: replacing(base.node, rulesFor().refine(rule, changes)) };
  };
  const differs = (changes) => mayHaveOtherQuorums({ node: base.node, ...changes }, base);
  const when = { 'has another reason': () => true };

  t.ok(differs({ without: ['A committed entry is stored'] }));
  t.ok(differs({ checks: [{ property: { name: 'A leader has a majority' } }] }));
  t.ok(differs(refined('become-leader', { when: { 'has votes from a majority': () => true } })));
  t.ok(differs(refined('advance-commit-index', { when })));
  t.ok(differs(refined('start-election', { when })));

  t.notOk(differs({ without: ['Log Matching'] }));
  t.notOk(differs(refined('become-leader', { also() {} })));
  t.notOk(differs(refined('grant-vote', { when })));
  t.end();
});

test("a stored run of such a variant has the counts, but none of Raft's conclusions", (t) => {
  const chapter = loadFourVotes(t);
  const trace = parseTrace(
    formatTrace(recordScenario(chapter, chapter.scenarios[0]).trace, 'x'),
    'x',
  );
  const asRaft = { ...trace, header: { ...trace.header, shows: { logs: true } } };

  const shown = present(trace);
  const shownAsRaft = present(asRaft);

  t.deepEqual(trace.header.shows, { countsOnly: true, logs: true });
  for (const conclusion of ['needs 3', 'a majority', 'no majority', 'too few', 'Raft needs']) {
    t.ok(shownAsRaft.includes(conclusion), `in Raft: ${conclusion}`);
    t.notOk(shown.includes(conclusion), `in the variant: ${conclusion}`);
  }
  for (const count of ['It has 4 of 5 votes.', 'knows that x=1 is on 2 of 5 nodes.', '>3 of 5<']) {
    t.ok(shown.includes(count), count);
  }
  t.end();
});

test("the grader's failing runs and the API's recordings of such a variant have only counts", (t) => {
  const chapter = loadFourVotes(t);
  const faulty = chapter.node.without('become-leader', 'has votes from a majority');

  const { unsafe } = computeVerdict(chapter, faulty, 1);
  const failing = recordFailureTrace(chapter, faulty, unsafe);
  const recorded = record(chapter.node, { nodes: ['A'], chapter: chapter.folder }, () => {});

  t.ok(failing.header.shows.countsOnly);
  t.ok(recorded.header.shows.countsOnly);
  t.end();
});
