// Chapters 1 and 2 got their attacks after students had been graded on them, so those attacks must not cost a node its full marks.

import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import test from 'tape';
import { readMergedSolution } from '../../../apps/grader/exercises/exercises.ts';
import { assignmentNamed } from '../../../chapters/teaching/assignments.ts';
import { assessNode } from '../../../lib/grader/assess.ts';
import { judgeAttacks } from '../../../lib/grader/judge/attacks.ts';
import { isPassed } from '../../../lib/grader/report/report.ts';
import type { Edit } from '../../bugs/edited.ts';
import { loadExercise, withEdits } from '../../bugs/edited.ts';
import { filesOf } from '../../released/files.ts';

const beat = "act.broadcast({ type: 'AppendEntries' });";
const onTimer = `timeout, act) {\n    ${beat}`;
const isLeader = "(me) => me.role === 'leader'";
const [candidate, follower] = ["me.role = 'candidate';", "me.role = 'follower';"];

/** Each of these has full marks without the attacks, although some depart from the lesson. */
const tolerated: Record<string, Record<string, Edit[]>> = {
  '01-roles': {
    'a leader times out': [["(me) => me.role !== 'leader'", '() => true']],
    'a candidate has no timer': [['act.restartElectionTimer();', '']],
    'one rule takes over': [
      [candidate, `me.role = 'leader'; ${beat} act.restartHeartbeatTimer();`],
    ],
    'the lower name leads on': [
      [follower, "if (me.role === 'leader' && heartbeat.from > me.id) return; $&"],
    ],
    'a former leader sends one more heartbeat': [
      [isLeader, '() => true'],
      [onTimer, "$& if (me.role === 'leader')"],
    ],
  },
  '02-terms': {
    'terms have gaps': [['+= 1', '+= 2']],
    'a rejection says success': [['success: false', 'success: true']],
    'every newer term restarts the timer': [["if (me.role === 'leader') act", 'act']],
    'another rule starts the term': [
      ['me.currentTerm += 1;', ''],
      ["me.role = 'leader';", '$& me.currentTerm += 1;'],
    ],
  },
};

for (const [name, rewrites] of Object.entries(tolerated)) {
  const chapter = assignmentNamed(name);

  test(`an unusual solution of ${name} keeps its full marks, and survives every attack`, async (t) => {
    for (const [what, edits] of Object.entries(rewrites)) {
      const node = await loadExercise(chapter, withEdits(readMergedSolution(chapter), edits));
      const results = assessNode(chapter, node, 1).unexplained();
      const statuses = new Set(results.at(-1).attacks.map(({ status }) => status));
      t.deepEqual([results.every(isPassed), [...statuses]], [true, ['survived']], what);
    }
  });

  test(`the solutions of ${name} from earlier releases survive every attack`, async (t) => {
    const file = `solved/chapters/${name}/exercise.ts.gz`;
    const inPackage = (path: string) => posix.join('raft-notebook/chapters', name, path);
    for (const release of [
      '140f19b3',
      '6ed37a5d',
      '41a1adc4',
      'f3cd4f9e',
      '0f9dca37',
      '5a701095',
    ]) {
      const { pathOf, stored } = filesOf(release);
      // An exercise that has not changed is stored with the release before.
      if (!existsSync(pathOf(file))) continue;
      const text = stored(file).replace(/(?<=from ')\.[^']+/g, inPackage);
      t.deepEqual(
        judgeAttacks(chapter, await loadExercise(chapter, text), text).map(({ status }) => status),
        chapter.attacks.map(() => 'survived'),
        release,
      );
    }
  });
}
