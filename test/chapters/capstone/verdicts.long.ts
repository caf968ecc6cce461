// The capstone is Raft from a blank file, graded in stages (milestones). The verdict, which is the
// grader's explanation of the worst failure, must speak of the student's own lines and fields, and
// of no idea that comes later. Most tests put a bug into a correct capstone in Python.

import test from 'tape';
import { milestones } from '../../../chapters/capstone/teaching/milestones.ts';
import { plainRules } from '../../../chapters/capstone/teaching/plain-rules.ts';
import { chapters } from '../../../chapters/chapters.ts';
import { judgeJob } from '../../../apps/grader/jobs/judge-job.ts';
import { termIsWrittenFirst } from '../../../lib/checks/properties/persistence.ts';
import { harmRunNameOf } from '../../../lib/checks/stakes.ts';
import { hasHarmRun } from '../../../lib/grader/describe/harm-runs.ts';
import { ProcessNode } from '../../../lib/grader/child-process/process-node.ts';
import { readPackageFile } from '../../../lib/files/root.ts';
import type { Edit } from '../../bugs/edited.ts';
import { pythonWith } from '../../plain/python.ts';
import { needsPython3 } from '../../capabilities.ts';
import { gradeByRuns, runsNamed } from '../../lib/trials/some-runs.ts';
import { debugOutputAdvice, regex } from '../../phrases.ts';

const correctFile = 'test/cases/capstone/correct.py';
const correctLines = readPackageFile(correctFile).split('\n');

/** The number of the first line of correct.py that has this text. */
const lineOf = (text: string) => 1 + correctLines.findIndex((line) => line.includes(text));

/**
 * Grades correct.py by these runs of a milestone, after edits that each replace a text, for which
 * `$&` stands. Returns the fields of the main failure, with all results and all of their notes.
 */
function gradeWithEdits(milestone: string, runs: string[], ...edits: Edit[]) {
  const node = new ProcessNode(pythonWith(correctFile, edits));
  try {
    const { results } = gradeByRuns(milestone, node, runsNamed(...runs)).explained({
      traced: node,
    });
    const notes = results.flatMap((each) => each.notes ?? []).join('\n');
    return { ...results.find(({ isMain }) => isMain), notes, results };
  } finally {
    node.stop();
  }
}

/** Grades correct.py as a worker thread does, after an edit that fails all of its tests at once. */
async function gradeBrokenProgram(edit: Edit) {
  const submitted = pythonWith(correctFile, [edit]);
  const { results } = await judgeJob({
    kind: 'runs',
    chapter: 'capstone-elect',
    seed: 1,
    submitted,
  });
  return results.find(({ isMain }) => isMain) ?? results[0];
}

/** Removes the indented or marked rows that list a run's steps, and leaves the grader's prose. */
const withoutSteps = (details: string) => details.replace(/^[▶ ] .*/gm, '');

test(
  'a follower that replies before it writes its log is told of that order',
  needsPython3,
  async (t) => {
    // on_append_entries saves new entries at once. These edits put that off until after the reply.
    const { finding, verdict, details } = gradeWithEdits(
      'capstone-restart',
      ['power-failure 0'],
      ['        for offset, entry in', '        self._late = None\n$&'],
      ['self.save_log_from(index)', 'self._late = index'],
      ['        reply(True)\n', '$&        if self._late: self.save_log_from(self._late)\n'],
    );

    t.equal(finding?.rule, 'append-entries');
    // "B changes its log, and writes that change to disk only after sending a message, but B sends
    // AppendEntriesReply (…) to A." The verdict ends there, and calls no value wrong.
    t.match(
      verdict,
      /changes its log.*to disk only after sending.*sends AppendEntriesReply.* to .\.$/,
    );
    // The step "▶ 5  B  gets    AppendEntries" has its reply above "writes  log cut after 0, …".
    t.match(
      details,
      /\n▶ .* sends +AppendEntriesReply.* writes +log/s,
      'the effects are told in order',
    );
  },
);

test('a candidate that writes only its term is told about its vote', needsPython3, async (t) => {
  // The edits move the candidate's write up, to before it votes for itself.
  const { finding, verdict, notes } = gradeWithEdits(
    'capstone-restart',
    ['power-failure 0'],
    ['self.currentTerm += 1\n', '$&        self.save_term_and_vote()\n'],
    [
      'self.save_term_and_vote()\n        self.reset_timer("election")\n        last',
      'self.reset_timer("election")\n        last',
    ],
  );

  t.equal(finding?.rule, 'start-election');
  // "In step 1, A sets votedFor to A, and that change does not reach its disk."
  t.match(verdict, /sets votedFor to ., and that change does not reach its disk/);
  t.notOk(notes.includes(termIsWrittenFirst.name), notes);
});

test(
  'a bug that fails two tests costs points in one, with a note that says so',
  needsPython3,
  async (t) => {
    // A follower resets its timer at any AppendEntries from its leader. After these edits, it does
    // so only if it accepts the request. That departs from the paper, and also misses a goal.
    const { notes, results } = gradeWithEdits(
      'capstone-repair',
      ['repairs-logs 0', 'recovery 1'],
      [
        'msg["from"]\n        self.reset_timer("election")\n        if prev',
        'msg["from"]\n        if prev',
      ],
      ['        reply(True)\n', '$&        self.reset_timer("election")\n'],
    );

    // … so it does not count a second time in the test "Otherwise keeps to the paper".
    // A healthy leader can be deposed for no reason. The node breaks "A node follows the leader" …
    t.match(notes, /it does not count a second time.*\n.*"A node follows the leader"/);

    const resultsWithNote = results.filter((each) =>
      /The node breaks/.test(each.notes?.join() ?? ''),
    );
    const statuses = resultsWithNote.map(({ status }) => status);
    t.deepEqual(statuses, ['failed'], 'the note is under the failed test, not under a passed one');
  },
);

test(
  'a follower that restarts its timer at every newer term gets a note',
  needsPython3,
  async (t) => {
    // In step_down, this moves the reset of the election timer out of `if self.role == "leader"`.
    const unindentNextLine: Edit = [
      'self.stop_timer("heartbeat")\n    ',
      'self.stop_timer("heartbeat")\n',
    ];

    const { notes } = gradeWithEdits('capstone-replicate', ['two-digit-terms 0'], unindentNextLine);

    t.match(notes, /does not reset its election timer, even if it adopts the candidate's term/);
  },
);

test(
  "a verdict ignores the node's writes to disk if its milestone needs none",
  needsPython3,
  async (t) => {
    // The voter compares logs by index first, instead of by term. It also saves its vote, which
    // only the last milestone asks for.
    const { finding, verdict, details } = gradeWithEdits(
      'capstone-replicate',
      ['small-votes 16'],
      [
        '(self.term_at(self.last_index()), self.last_index())',
        '(self.last_index(), self.term_at(self.last_index()))',
      ],
      ['(msg["lastLogTerm"], msg["lastLogIndex"])', '(msg["lastLogIndex"], msg["lastLogTerm"])'],
    );

    t.equal(finding?.rule, 'grant-vote');
    // "▶ 13  B  gets    RequestVote from A"
    t.match(details, /▶ +\d/, 'a step is marked as the cause');
    t.doesNotMatch(verdict + withoutSteps(details), /disk/);
  },
);

test(
  'a wrong reply is explained with the values that decide, and no field of ours',
  needsPython3,
  async (t) => {
    const dropTermCheck: Edit = [' or self.term_at(prev) != msg["prevLogTerm"]', ''];

    const { verdict, details } = gradeWithEdits(
      'capstone-repair',
      ['small-repairs 7'],
      dropTermCheck,
    );

    // "the request from B has prevLogIndex 1, prevLogTerm 2, and 1 entry, but A accepts the
    // request, although its log has an entry of term 1 at index 1."
    t.match(
      verdict,
      /prevLogTerm \d+.*accepts the request, although its log has an entry of term \d+/,
    );
    // Our nodes have these fields, but correct.py does not. A "…" would stand for omitted values.
    // The steps are exempt, because they show the node's own fields, whatever those are called.
    const prose = verdict + withoutSteps(details);
    t.doesNotMatch(prose, /conflictTerm|conflictIndex|lastIndex|votesGranted|…/);
  },
);

test(
  'an exception in Python is reported with its line, and that of the call',
  needsPython3,
  async (t) => {
    // Without this guard, on_append_entries makes term_at read beyond the end of the log.
    const guard = 'prev > self.last_index() or ';

    const { file, line, details } = gradeWithEdits(
      'capstone-replicate',
      ['recovery 1'],
      [guard, ''],
    );

    t.deepEqual([file, line], ['raft.py', lineOf('return self.log[index - 1]')]);
    t.ok(details.includes(`raft.py:${line}, called from line ${lineOf(guard)}.`), details);
  },
);

test('an exception in `init` is reported with its line, too', needsPython3, async (t) => {
  const useUndefinedName: Edit = ['saved or {}', 'unknown'];

  const { file, line } = await gradeBrokenProgram(useUndefinedName);

  t.deepEqual([file, line], ['raft.py', lineOf('saved or {}')]);
});

test('a program that prints is told to use standard error', needsPython3, async (t) => {
  const becomeLeader = 'self.role = "leader"\n';
  const addPrint: Edit = [becomeLeader, `${becomeLeader}        print("won")\n`];

  const { verdict } = await gradeBrokenProgram(addPrint);

  // "print debug output to standard error; expected one line, but the program printed 2: won"
  t.match(verdict, regex`${debugOutputAdvice}.*: won$`);
});

/** The texts of these rules that a verdict may quote, as one string. */
const quotableTextOf = (rules) => JSON.stringify(rules, ['name', 'paper', 'says', 'conditions']);

test('the rules that a verdict on a capstone quotes mention nothing beyond Figure 2', (t) => {
  const chapterText = quotableTextOf(chapters.map(({ node }) => node.rules));
  const capstoneText = quotableTextOf(Object.values(plainRules));
  // Pre-votes, contact with a quorum, no-ops, rounds for reads, and references to other texts.
  const laterWords = [/pre-/i, /contact/i, /no-op/i, /round/i, /thesis/i, /chapter/i];

  for (const word of laterWords) {
    t.match(chapterText, word, "the chapters' rules use this word, so it is worth looking for");
    t.doesNotMatch(capstoneText, word);
  }
  t.end();
});

/** One rule for each feature beyond Figure 2: CheckQuorum, PreVote, and reads without the log. */
const featureRules = ['note-contact', 'start-pre-vote', 'note-round'];

const featuresIn = (rules) =>
  featureRules.filter((featureRule) => rules.some(({ name }) => name === featureRule));

/** The rules of the chapter with which this harm run was recorded. */
function readRulesOfHarmRun(runName: string) {
  const [header] = readPackageFile(`traces/harm/${runName}.trace.jsonl`).split('\n');
  const chapterName = JSON.parse(header).chapter;
  return chapters.find(({ name }) => name === chapterName).node.rules;
}

// A harm run is a recorded run that shows what can go wrong if a node violates a check.
test('a verdict offers no harm run with a feature that its assignment does not have', (t) => {
  for (const assignment of [...milestones, ...chapters]) {
    const knownFeatures = featuresIn(assignment.quotedRules ?? assignment.node.rules);

    const offeredRuns = assignment.rubric.checks
      .filter((check) => hasHarmRun(assignment, check))
      .map(({ property }) => harmRunNameOf(property));

    const tooAdvanced = offeredRuns.filter((runName) =>
      featuresIn(readRulesOfHarmRun(runName)).some((feature) => !knownFeatures.includes(feature)),
    );
    t.deepEqual(tooAdvanced, [], assignment.name);
  }
  t.end();
});
