// The wording of the grader's explanation for a faulty node. It must start with what the node did,
// tell the truth about the student's code, and stay short. The `main` result is that of the worst
// failure: it has one sentence (`verdict`) and `details`. The `trace` records its shortened run.
// Most nodes are known bugs, which test/bugs defines by name.

import { execFileSync } from 'node:child_process';
import test from 'tape';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { findWorstFailure } from '../../../../lib/grader/judge/verdict.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { recordFailureTrace } from '../../../../lib/grader/render/trace.ts';
import { describeBlamedEvent } from '../../../../lib/grader/describe/differences.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { listTurningPoints } from '../../../../lib/presentation/narrator/turning-points.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { quoteBehindBar, formatTextReport } from '../../../../lib/grader/report/text.ts';
import { readMergedSolution } from '../../../../apps/generate/exercises/exercises.ts';
import { resolveAssignmentPoints } from '../../../../apps/grader/course/points.ts';
import { graded } from '../../../../tools/zoo.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';
import { needsPosixShell } from '../../../capabilities.ts';
import { bugNamed } from '../witness.ts';

/** Grades a node as if it came from the chapter's solution, and returns all forms of the result. */
function gradeAndExplain(chapter: string, node: RaftNode, runNames?: string[]) {
  const { assignment, verdict } = graded({ chapter, node }, 1, runNames);
  const diagnosis = diagnoseWorstFailure(assignment, node, verdict);
  const source = {
    file: 'exercise.ts',
    text: readMergedSolution(assignment.standsIn ?? assignment),
  };
  // The commands that replay and debug the run only have to take up room.
  const longCommand = 'x'.repeat(100);
  const results = buildTestResults(assignment, verdict, {
    diagnosis,
    source,
    shown: { command: longCommand, debug: { step: 1, command: longCommand } },
  });

  const tests = assignPoints(resolveAssignmentPoints([assignment]), [chapter], results);
  const report = formatTextReport({ submission: 'exercise.ts', seed: 1, tests });
  const trace =
    diagnosis && recordFailureTrace(assignment, node, diagnosis.shortest, diagnosis.cause);
  return { report, main: tests.find(({ isMain }) => isMain), verdict, diagnosis, trace, source };
}

const gradingsByBug = new Map();

/** Grades a known bug by its witnesses. The tests share the result, and don't change it. */
function gradeBug(name: string) {
  if (!gradingsByBug.has(name)) {
    const { chapter, node, witnesses } = bugNamed(name);
    gradingsByBug.set(name, gradeAndExplain(chapter, node, witnesses));
  }
  return gradingsByBug.get(name);
}

longTest("a wrong condition is explained with the student's own values, and its line", (t) => {
  // Half of the votes are enough for this node to lead.
  const { main, source } = gradeBug('half-elects');

  // "In step 3, A needs a majority of A B C D, and has received no vote for term 1 from B or D, but
  // A leads term 1."
  t.match(
    main.verdict,
    /^In step \d+, (.) needs a majority of A B C D, and has received no vote for term 1 from . or ., but \1 leads term 1\.$/,
  );
  // That breaks "A leader has a majority" (§5.2, §6, Fig. 2 Candidates 2).
  // A candidate becomes leader only after it has received votes from a quorum …
  // The risk: two nodes can lead the same term.
  t.match(
    main.details,
    /^That breaks "A leader has a majority" \(.*Candidates 2\)\.\nA candidate becomes leader only[^]*\nThe risk: two nodes can lead the same term\./,
  );
  // "your 'has votes from a majority' is true: votesGranted is [A, C], peers is [B, C, D]"
  t.match(main.details, /your 'has votes from a majority' is true: votesGranted is \[\w, \w\]/);
  const blamedLine = source.text.split('\n')[main.line - 1];
  t.match(blamedLine, /'has votes from a majority'/);
  // This command plays an example of the harm that the mistake can do.
  t.match(main.details, /raft-notebook run a-leader-has-a-majority/);
  t.end();
});

/** Counts the rows that the report's last failure takes up in a terminal with 80 columns. */
function countRowsOfLastFailure(report: string): number {
  const failure = report.slice(report.lastIndexOf('\n✗') + 1).trimEnd();
  const rowsPerLine = failure.split('\n').map((line) => Math.max(1, Math.ceil(line.length / 80)));
  return rowsPerLine.reduce((sum, rows) => sum + rows, 0);
}

/** Counts the rows that a report spends on the list of steps, including one blank row. */
function countRowsOfSteps(details: string): number {
  // A step begins like "▶ 3  A  gets …", with or without the mark. Its other lines are indented by
  // at least eight spaces.
  const stepLines = details.match(/^[▶ ] +\d+ {2}.*|^ {8}.*/gm) ?? [];
  return quoteBehindBar(['', ...stepLines].join('\n')).length;
}

longTest('apart from its steps, a failure fits on 80×24, and its verdict is printed once', (t) => {
  const bugNames = [
    'half-elects',
    'heartbeats-too-rare',
    'installed-and-not-committed',
    'plain-leader-stays',
  ];

  for (const name of bugNames) {
    const { report, main } = gradeBug(name);

    const rows = countRowsOfLastFailure(report);
    t.ok(rows - countRowsOfSteps(main.details) <= 24, `${name}: ${rows} rows`);
    const unwrappedReport = report.replace(/\n +│/g, '');
    t.equal(unwrappedReport.split(main.verdict).length, 2, 'the verdict splits the report in two');
  }
  t.end();
});

longTest('the trace of a missed deadline is shortened, and ends with what did not happen', (t) => {
  // This candidate doesn't count its own vote, so it needs one more.
  const { verdict, trace } = gradeBug('own-vote-not-counted');

  const originalLength = findWorstFailure(verdict).acts.length;
  t.ok(trace.steps.length < originalLength / 2, 'less than half of the run is left');
  t.match(trace.header.outcome.says, /The nodes never agree on a leader\. After 3000 ms/);
  t.end();
});

/** Returns a line "<title>: <sentence>" for each step that the viewer of a bug's trace explains. */
function describeTurningPoints(bugName: string): string {
  const { trace } = gradeBug(bugName);
  const points = listTurningPoints(trace, listTraceMoments(trace));
  return points.map(({ title, says }) => `${title}: ${says}`).join('\n');
}

longTest("a failed run's trace explains a violation, a missed deadline, and a throw", (t) => {
  const violation = describeTurningPoints('half-elects');
  const missedDeadline = describeTurningPoints('own-vote-not-counted');
  const thrown = describeTurningPoints('throws-on-a-gap');

  // This breaks “A leader has a majority”: A needs a majority of A B C D, … The cause is in
  // become-leader …
  const { property, earlier } = gradeBug('half-elects').diagnosis.shortest.violation;
  t.match(violation, RegExp(`This breaks “${property}”: ${earlier.says}.* become-leader`));
  // This step shows the cause: From here on, the test waits. The cause is in start-election …
  // The test fails: … After 3000 ms without a new fault, no leader is established …
  t.match(missedDeadline, /shows the cause: .*start-election.*\nThe test fails: .*After 3000 ms/);
  // A node throws: In step 13, E handles AppendEntries.
  t.match(thrown, /A node throws: In step \d+, \w handles AppendEntries/);
  t.end();
});

longTest('a node that does not store its vote is shown a run in which it votes twice', (t) => {
  // The grader prefers a run in which the harm is done to one in which it is only possible.
  const { main, diagnosis } = gradeBug('vote-not-stored');

  // "In step 2, C votes for B in term 1. But in step 4, C votes for A in term 1."
  t.match(main.details, /votes for \w in term/);
  t.equal(diagnosis.shortest.violation.property, 'A vote counts for one candidate');
  t.end();
});

longTest('a voter that refuses a good candidate is told where both logs end', (t) => {
  // The voter refuses any candidate with a shorter log, even if that log ends in a newer term.
  const { node } = chapterNamed('04-replication');
  const step = (state, event) => {
    const isShorter = event.type === 'RequestVote' && event.lastLogIndex < state.log.lastIndex;
    return node.step(state, isShorter ? { ...event, lastLogTerm: -1 } : event);
  };

  const { main } = gradeAndExplain('04-replication', { init: node.init, step }, [
    'longer-but-older 0',
  ]);

  // "A could vote for B, a candidate of term 6 (the log of B ended at index 1 with term 2 when B
  // asked, and the log of A ends at index 2 with term 1), but A refuses to vote for B."
  t.match(
    main.verdict,
    /(.) could vote for (.), .*the log of \2 ended at index \d+ with term \d+ when \2 asked, and the log of \1 ends at index \d+ with term \d+/,
  );
  t.end();
});

longTest('a report on chapter 1 does not mention terms, which come in a later chapter', (t) => {
  const termOrTerms = /\bterms?\b/;
  t.match(gradeBug('vote-not-stored').report, termOrTerms, 'a report on a later chapter does');

  const { node, hints } = chapterNamed('01-roles');
  for (const rule of Object.keys(hints)) {
    const { report, main } = gradeAndExplain('01-roles', node.without(rule));

    t.equal(main?.finding?.rule, rule, 'the missing rule is blamed');
    t.doesNotMatch(report, termOrTerms, rule);
  }
  t.end();
});

longTest(
  "a trace doesn't say which rules fired in a step where the node differs from ours",
  (t) => {
    const { trace, diagnosis } = gradeBug('half-elects');

    const faultyStep = trace.steps[diagnosis.cause.step - 1];
    t.ok(trace.steps[0].fired, 'a correct step lists the rules that fired');
    t.deepEqual(
      [faultyStep.changed?.role, faultyStep.fired],
      ['leader', undefined],
      'the faulty step makes the node a leader, and lists no rules',
    );
    t.end();
  },
);

test(
  'in a terminal, a long command is broken between words, and a shell reads it as one',
  needsPosixShell,
  (t) => {
    const path = 'my own raft/graded/runs/capstone/replicate/recovery.trace.jsonl';
    const { main } = gradeBug('half-elects');
    // With `echo` in front, running the command shows which words the shell reads.
    const command = `echo raft-notebook run '${path}' --step 13`;
    const tests = [{ ...main, debug: undefined, command }];

    const report = formatTextReport({ submission: 'raft.py', tests }, { color: true });
    // The command goes from its label to the next blank line.
    const [, printedCommand = ''] = /See this run: ([^]*?)\n\n/.exec(report) ?? [];
    const echoed = execFileSync('sh', ['-c', printedCommand], { encoding: 'utf8' });

    const rows = `See this run: ${printedCommand}`.split('\n');
    t.ok(
      rows.every((row) => row.length <= 80),
      'each row fits the terminal',
    );
    t.equal(echoed, `raft-notebook run ${path} --step 13\n`);
    t.end();
  },
);

test('a message that is too long to quote keeps its numbers, and its list becomes a count', (t) => {
  const data = ['x', 'y'].map((key) => ({ key, value: key.repeat(40) }));
  const event = { type: 'InstallSnapshot', from: 'A', to: 'C', lastIncludedIndex: 4, data };

  const { says } = describeBlamedEvent({ node: 'C', event });

  t.equal(says, 'C receives InstallSnapshot (lastIncludedIndex 4, data [2 of them]) from A');
  t.end();
});
