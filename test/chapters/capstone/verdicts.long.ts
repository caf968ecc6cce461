// The verdict on a capstone speaks of the student's code: its lines, its fields, and the ideas of its milestone.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { plainRules } from '../../../chapters/capstone/teaching/plain-rules.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { judgeJob } from '../../../apps/grader/jobs/judge-job.ts';
import { termIsWrittenFirst } from '../../../lib/checks/properties/persistence.ts';
import { harmRunNameOf } from '../../../lib/checks/stakes.ts';
import { hasHarmRun } from '../../../lib/grader/describe/harm-runs.ts';
import { readPackageFile } from '../../../lib/root.ts';
import type { Edit } from '../../bugs/edited.ts';
import { pythonWith } from '../../plain/python.ts';

const skip = spawnSync('python3', ['--version']).status !== 0;
const python = 'test/cases/capstone/correct.py';
const correct = readPackageFile(python);
const lineOf = (part: string) => 1 + correct.split('\n').findIndex((line) => line.includes(part));

/** The main failure of correct.py after some replacements. */
async function failureOf(chapter: string, ...edits: Edit[]) {
  const submitted = pythonWith(python, edits);
  const { results } = await judgeJob({ kind: 'runs', chapter, seed: 1, submitted });
  const notes = results.flatMap((each) => each.notes ?? []).join('\n');
  return { ...(results.find(({ isMain }) => isMain) ?? results[0]), notes, results };
}

test('a write after its reply is the cause, and no value is called wrong', { skip }, async (t) => {
  const { finding, verdict, details } = await failureOf(
    'capstone-restart',
    ['        for offset, entry in', '        self._late = None\n$&'],
    ['self.save_log_from(index)', 'self._late = index'],
    ['        reply(True)\n', '$&        if self._late: self.save_log_from(self._late)\n'],
  );
  t.equal(finding?.rule, 'append-entries');
  t.match(
    verdict,
    /changes its log.*to disk only after sending.*sends AppendEntriesReply.* to .\.$/,
  );
  t.match(
    details,
    /\n▶ .* sends +AppendEntriesReply.* writes +log/s,
    'the effects are told in order',
  );
});

test('a candidate that writes only its term is told about its vote', { skip }, async (t) => {
  const { finding, verdict, notes } = await failureOf(
    'capstone-restart',
    ['self.currentTerm += 1\n', '$&        self.save_term_and_vote()\n'],
    [
      'self.save_term_and_vote()\n        self.reset_timer("election")\n        last',
      'self.reset_timer("election")\n        last',
    ],
  );
  t.equal(finding?.rule, 'start-election');
  t.match(verdict, /sets votedFor to ., and that change does not reach its disk/);
  t.notOk(notes.includes(termIsWrittenFirst.name), notes);
});

test('a departure that costs nothing beside a missed goal says why', { skip }, async (t) => {
  const { notes, results } = await failureOf(
    'capstone-repair',
    [
      'msg["from"]\n        self.reset_timer("election")\n        if prev',
      'msg["from"]\n        if prev',
    ],
    ['        reply(True)\n', '$&        self.reset_timer("election")\n'],
  );
  t.match(notes, /you don't lose points a second time.*\n.*"A node follows the leader"/);
  const noted = results.filter((each) => /The node breaks/.test(each.notes?.join() ?? ''));
  t.deepEqual(
    noted.map(({ status }) => status),
    ['failed'],
    'under the goal, not under a pass',
  );
});

test('a follower that restarts its timer at every newer term gets a note', { skip }, async (t) => {
  const { notes } = await failureOf('capstone-replicate', [
    'self.stop_timer("heartbeat")\n    ',
    'self.stop_timer("heartbeat")\n',
  ]);
  t.match(notes, /does not reset its election timer, even if it adopts the candidate's term/);
});

test('writes to disk ahead of the milestone are not the cause', { skip }, async (t) => {
  const { finding, verdict, details } = await failureOf(
    'capstone-replicate',
    [
      '(self.term_at(self.last_index()), self.last_index())',
      '(self.last_index(), self.term_at(self.last_index()))',
    ],
    ['(msg["lastLogTerm"], msg["lastLogIndex"])', '(msg["lastLogIndex"], msg["lastLogTerm"])'],
  );
  t.equal(finding?.rule, 'grant-vote');
  t.match(details, /▶ +\d/);
  t.doesNotMatch(verdict + details.replace(/^[▶ ] .*/gm, ''), /disk/);
});

test(
  'a wrong reply is shown with the values that decide, and no field of ours',
  { skip },
  async (t) => {
    const { verdict, details } = await failureOf('capstone-repair', [
      ' or self.term_at(prev) != msg["prevLogTerm"]',
      '',
    ]);
    t.match(
      verdict,
      /prevLogTerm \d+.*accepts the request, although its log has an entry of term \d+/,
    );
    // The told steps have the node's own fields, whatever they are called.
    const ours = verdict + details.replace(/^[▶ ] .*/gm, '');
    t.doesNotMatch(ours, /conflictTerm|conflictIndex|lastIndex|votesGranted|…/);
  },
);

test('an exception in Python has its line, and that of the call', { skip }, async (t) => {
  const guard = 'prev > self.last_index() or ';
  const { file, line, details } = await failureOf('capstone-replicate', [guard, '']);
  t.deepEqual([file, line], ['raft.py', lineOf('return self.log[index - 1]')]);
  t.ok(details.includes(`raft.py:${line}, called from line ${lineOf(guard)}.`), details);
});

test('a program that crashes when it starts has its line, too', { skip }, async (t) => {
  const { file, line } = await failureOf('capstone-elect', ['saved or {}', 'unknown']);
  t.deepEqual([file, line], ['raft.py', lineOf('saved or {}')]);
});

test('a program that prints is told to use standard error', { skip }, async (t) => {
  const wins = 'self.role = "leader"\n';
  const { verdict } = await failureOf('capstone-elect', [wins, `${wins}        print("won")\n`]);
  t.match(verdict, /print debug output to standard error.*: won$/);
});

test('the rules that a verdict quotes have only the ideas of Figure 2', (t) => {
  const wordsOf = (rules) => JSON.stringify(rules, ['name', 'paper', 'says', 'conditions']);
  const ofChapters = wordsOf(chapters.map(({ node }) => node.rules));
  for (const idea of [/pre-/i, /contact/i, /no-op/i, /round/i, /thesis/i, /chapter/i]) {
    t.match(ofChapters, idea);
    t.doesNotMatch(wordsOf(Object.values(plainRules)), idea);
  }
  t.end();
});

test('a verdict offers only runs without features that come later', (t) => {
  const features = ['note-contact', 'start-pre-vote', 'note-round'];
  const rulesOf = (node) => features.filter((rule) => node.rules.some(({ name }) => name === rule));
  for (const assignment of [...milestones, ...chapters]) {
    const known = rulesOf({ rules: assignment.quotedRules ?? assignment.node.rules });
    const offered = assignment.rubric.checks.filter((check) => hasHarmRun(assignment, check));
    const tooEarly = offered
      .map(({ property }) => harmRunNameOf(property))
      .filter((run) => {
        const [header] = readPackageFile(`traces/harm/${run}.trace.jsonl`).split('\n');
        const { node } = chapters.find(({ name }) => name === JSON.parse(header).chapter);
        return rulesOf(node).some((rule) => !known.includes(rule));
      });
    t.deepEqual(tooEarly, [], assignment.name);
  }
  t.end();
});
