// A complete node in Python gets full credit, and ten mistakes in it are found. None is blamed on a wrong rule.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { explain } from '../../lib/grader/explain.ts';
import { ProcessNode } from '../../lib/sandbox/process-node.ts';
import { graded } from '../../tools/zoo.ts';
import type { Edit } from '../bugs/edited.ts';
import { pythonWith } from './python.ts';

function verdictOn(edits: Edit[], seed: number) {
  const node = new ProcessNode(pythonWith('test/lib/sandbox/raft.py', edits));
  try {
    const { assignment, verdict, failed } = graded({ chapter: '07-prevote', node }, seed);
    return { failed, blamed: explain(assignment, node, verdict)?.cause?.rule };
  } finally {
    node.stop();
  }
}

interface Mistake {
  readonly name: string;
  readonly edit: Edit;
  readonly rule: string;
}

const mistakes: readonly Mistake[] = [
  {
    name: 'votes for every candidate of a term',
    edit: ['            and me["votedFor"] in (None, message["from"])\n', ''],
    rule: 'grant-vote',
  },
  {
    name: 'keeps its vote when a new term begins',
    edit: ['            me["votedFor"] = None\n', ''],
    rule: 'adopt-newer-term',
  },
  {
    name: 'counts votes of earlier terms',
    edit: [
      'me["role"] != "candidate" or message["term"] != me["currentTerm"]',
      'me["role"] != "candidate"',
    ],
    rule: 'count-vote',
  },
  {
    name: 'commits an entry that a single follower has stored',
    edit: ['if self.is_majority([me["id"]] + stored) and', 'if stored and'],
    rule: 'advance-commit-index',
  },
  {
    name: 'deletes entries that do not conflict',
    edit: [
      '            if index <= self.last_index() and self.term_at(index) != entry["term"]:\n',
      '            if index <= self.last_index():\n',
    ],
    rule: 'truncate-conflict',
  },
  {
    name: 'does not compare prevLogTerm',
    edit: [' or self.term_at(previous) != message["prevLogTerm"]', ''],
    rule: 'check-consistency',
  },
  {
    name: 'commits before it compares the logs',
    edit: [
      '        previous = message["prevLogIndex"]\n',
      '        previous = message["prevLogIndex"]\n' +
        '        me["commitIndex"] = max(me["commitIndex"], min(message["leaderCommit"], self.last_index()))\n',
    ],
    rule: 'learn-commit-index',
  },
  {
    name: 'believes that a follower has stored the whole log',
    edit: ['max(me["matchIndex"][peer], message["matchIndex"])', 'self.last_index()'],
    rule: 'count-acknowledgment',
  },
  {
    name: 'says yes to a pre-vote although it hears from a leader',
    edit: ['            and not me["hearsLeader"]\n', ''],
    rule: 'grant-pre-vote',
  },
  {
    name: 'leads on when nobody replies',
    edit: ['if not self.is_majority([me["id"]] + me["heardFrom"]):', 'if False:'],
    rule: 'step-down',
  },
];

const hasPython = spawnSync('sh', ['-c', 'command -v python3']).status === 0;
const skip = hasPython ? '' : ': install python3 to run this';
const play = hasPython ? test : test.skip;

play(`a node in Python gets full credit with three seeds${skip}`, (t) => {
  for (const seed of [1, 2, 3]) {
    t.deepEqual(verdictOn([], seed).failed, [], `seed ${seed}`);
  }
  t.end();
});

play(
  `ten mistakes are found, at least four with their cause, and none with a wrong one${skip}`,
  (t) => {
    let blamed = 0;
    for (const { name, edit, rule } of mistakes) {
      const found = verdictOn([edit], 1);
      t.ok(found.failed.length > 0, name);
      if (found.blamed === rule) blamed += 1;
      else t.equal(found.blamed, undefined, name);
    }
    t.ok(blamed >= 4, `${blamed} of 10`);
    t.end();
  },
);
