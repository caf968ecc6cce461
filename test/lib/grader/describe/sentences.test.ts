// A verdict starts with what the node did, tells the truth about the student's code, and stays short.

import { execFileSync } from 'node:child_process';
import test from 'tape';
import { diagnoseWorstFailure } from '../../../../lib/grader/diagnose/diagnose.ts';
import { buildTestResults } from '../../../../lib/grader/report/results.ts';
import { recordFailureTrace } from '../../../../lib/grader/render/trace.ts';
import { describeBlamedEvent } from '../../../../lib/grader/describe/differences.ts';
import { listTraceMoments } from '../../../../lib/presentation/moment/moment.ts';
import { listTurningPoints } from '../../../../lib/presentation/narrator/turning-points.ts';
import type { RaftNode } from '../../../../lib/node/contract.ts';
import { assignPoints } from '../../../../lib/grader/report/manifest.ts';
import { quoteBehindBar, formatTextReport } from '../../../../lib/grader/report/text.ts';
import { readMergedSolution } from '../../../../apps/grader/exercises/exercises.ts';
import { resolveAssignmentPoints } from '../../../../apps/grader/course/points.ts';
import { graded } from '../../../../tools/zoo.ts';
import { bugs } from '../../../bugs/bugs.ts';
import { chapterNamed } from '../../../support.ts';
import { longTest } from '../../../tiers.ts';

function verdictOn(chapter: string, node: RaftNode) {
  const { assignment, verdict } = graded({ chapter, node });
  const diagnosis = diagnoseWorstFailure(assignment, node, verdict);
  const source = {
    file: 'exercise.ts',
    text: readMergedSolution(assignment.standsIn ?? assignment),
  };
  const results = buildTestResults(assignment, verdict, {
    diagnosis,
    source,
    shown: { command: 'x'.repeat(100), debug: { step: 1, command: 'x'.repeat(100) } },
  });
  const tests = assignPoints(resolveAssignmentPoints([assignment]), [chapter], results);
  const text = formatTextReport({ submission: 'exercise.ts', seed: 1, tests });
  const trace =
    diagnosis && recordFailureTrace(assignment, node, diagnosis.shortest, diagnosis.cause);
  return { text, main: tests.find(({ isMain }) => isMain), diagnosis, trace, source };
}

const verdicts = new Map();

function bugNamed(name: string) {
  const { chapter, node } = bugs.find((each) => each.name === name);
  if (!verdicts.has(name)) verdicts.set(name, verdictOn(chapter, node));
  return verdicts.get(name);
}

longTest("a wrong condition is shown with the student's own value, and its line", (t) => {
  const { main, source } = bugNamed('half-elects');
  t.match(
    main.verdict,
    /^In step \d+, (.) needs a majority of A B C D, and has received no vote for term 1 from . or ., but \1 leads term 1\.$/,
  );
  t.match(
    main.details,
    /^That breaks "A leader has a majority" \(.*Candidates 2\)\.\nA candidate becomes leader only[^]*\nThe risk: two nodes can lead the same term\./,
  );
  t.match(
    main?.details ?? '',
    /your 'has votes from a majority' is true: votesGranted is \[\w, \w\]/,
  );
  t.match(source.text.split('\n')[(main?.line ?? 0) - 1] ?? '', /'has votes from a majority'/);
  t.match(main?.details ?? '', /raft-notebook run a-leader-has-a-majority/);
  t.end();
});

longTest(
  'apart from its told steps, the main message fits on 80×24, and its opening is said once',
  (t) => {
    for (const name of [
      'half-elects',
      'heartbeats-too-rare',
      'installed-and-not-committed',
      'plain-leader-stays',
    ]) {
      const { text, main } = bugNamed(name);
      const lines = text
        .slice(text.lastIndexOf('\n✗') + 1)
        .trimEnd()
        .split('\n');
      const rows = lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / 80)), 0);
      const told = ['', ...(main.details.match(/^[▶ ] +\d+ {2}.*|^ {8}.*/gm) ?? [])];
      t.ok(rows - quoteBehindBar(told.join('\n')).length <= 24, `${name}: ${rows} rows`);
      t.equal(text.replace(/\n +│/g, '').split(main.verdict).length, 2);
    }
    t.end();
  },
);

longTest('a missed deadline is shortened, and its run ends with what did not happen', (t) => {
  const { diagnosis, trace } = bugNamed('own-vote-not-counted');
  t.ok((trace?.steps.length ?? Infinity) < (diagnosis?.original.acts.length ?? 0) / 2);
  t.match(trace?.header.outcome.says ?? '', /The nodes never agree on a leader\. After 3000 ms/);
  t.end();
});

longTest(
  'the turning points of a failed run tell what the grader has found, and the cause',
  (t) => {
    const told = (name: string) => {
      const { trace } = bugNamed(name);
      const points = listTurningPoints(trace, listTraceMoments(trace));
      return points.map(({ title, says }) => `${title}: ${says}`).join('\n');
    };
    t.match(
      told('half-elects'),
      /This breaks “A leader has a majority”: . needs a majority of A B C D, and has received no vote .* The cause is in become-leader/,
    );
    t.match(
      told('own-vote-not-counted'),
      /shows the cause: .*start-election.*\nThe test fails: .*After 3000 ms/,
    );
    t.match(told('throws-on-a-gap'), /A node throws: In step \d+, \w handles AppendEntries/);
    t.end();
  },
);

longTest(
  'a run in which the mistake really happens is preferred to one in which it only would',
  (t) => {
    const { main, diagnosis } = bugNamed('vote-not-stored');
    t.match(main.details, /votes for \w in term/);
    t.equal(diagnosis.shortest.violation.property, 'A vote counts for one candidate');
    t.end();
  },
);

longTest('a voter that refuses a good candidate is told where both logs end', (t) => {
  const { node } = chapterNamed('04-replication');
  const step = (state, event) => {
    const isShorter = event.type === 'RequestVote' && event.lastLogIndex < state.log.lastIndex;
    return node.step(state, isShorter ? { ...event, lastLogTerm: -1 } : event);
  };
  const { main } = verdictOn('04-replication', { init: node.init, step });
  t.match(
    main.verdict,
    /(.) could vote for (.), .*the log of \2 ended at index \d+ with term \d+ when \2 asked, and the log of \1 ends at index \d+ with term \d+/,
  );
  t.end();
});

longTest('a verdict of chapter 1 does not talk about terms', (t) => {
  const term = /\bterms?\b/;
  t.match(bugNamed('vote-not-stored').text, term, 'a later one does');
  const { node, hints } = chapterNamed('01-roles');
  for (const rule of Object.keys(hints)) {
    const { text, main } = verdictOn('01-roles', node.without(rule));
    t.equal(main?.finding?.rule, rule);
    t.doesNotMatch(text, term, rule);
  }
  t.end();
});

longTest(
  "a step in which the student's node differs from ours is not explained by our conditions",
  (t) => {
    const { trace, diagnosis } = bugNamed('half-elects');
    const wrong = trace?.steps[(diagnosis?.cause?.step ?? 0) - 1];
    t.ok(trace?.steps[0]?.fired);
    t.deepEqual([wrong?.changed?.role, wrong?.fired], ['leader', undefined]);
    t.end();
  },
);

test('in a terminal, a long command is broken between words, and a shell reads it as one', (t) => {
  const path = "'my own raft/graded/runs/capstone/replicate/recovery.trace.jsonl'";
  const { main } = bugNamed('half-elects');
  const tests = [
    { ...main, debug: undefined, command: `echo raft-notebook run ${path} --step 13` },
  ];
  const text = formatTextReport({ submission: 'raft.py', tests }, { color: true });
  const [, command = ''] = /See this run: ([^]*?)\n\n/.exec(text) ?? [];
  t.ok(`See this run: ${command}`.split('\n').every((row) => row.length <= 80));
  t.equal(
    execFileSync('sh', ['-c', command], { encoding: 'utf8' }),
    `raft-notebook run ${path.slice(1, -1)} --step 13\n`,
  );
  t.end();
});

test('a message that is too long for a verdict keeps its numbers', (t) => {
  const data = ['x', 'y'].map((key) => ({ key, value: key.repeat(40) }));
  const event = { type: 'InstallSnapshot', from: 'A', to: 'C', lastIncludedIndex: 4, data };
  t.equal(
    describeBlamedEvent({ node: 'C', event }).says,
    'C receives InstallSnapshot (lastIncludedIndex 4, data [2 of them]) from A',
  );
  t.end();
});
