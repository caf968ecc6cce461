// A lab is a student's Raft in Go. If it panics, deadlocks, spins, or leaks memory in virtual time,
// `stress` must say so, and point to the student's own lines. Our lab has these bugs in
// ../lab/src/raft/crashes.go, where a comment such as `// panic` marks each expected line.
// A heading starts with "Broken" for a proven bug, and with "Check this" for a likely one.

import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { openLogSource } from '../../../../apps/cli/common/log-files.ts';
import { judgeRecording } from '../../../../apps/stress/judge/groups.ts';
import { findLab } from '../../../../apps/stress/lab/find.ts';
import { readRecordingExcerpt } from '../../../../apps/stress/report/excerpt.ts';
import { renderExcerptPage } from '../../../../apps/stress/report/page.ts';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../apps/stress/report/summary.ts';
import { scratchFolder, testLabFolder } from '../command.ts';
import { runScenario } from '../labs.ts';
import { test } from './new-go.ts';
import { hastenWatchdog } from './quick-watchdog.ts';

const lab = findLab(testLabFolder);

const noLessonLink = () => '';

/** Runs the lab with this bug, and returns the judge. It saves a recording if it gets a path. */
const runWithBug = (BUG: string, recording?: string) =>
  runScenario({ seconds: 30, nodes: 3, faults: [] }, { BUG }, recording);

const crashesSource = readFileSync(join(lab.raft, 'crashes.go'), 'utf8').split('\n');

/** The number of the line in crashes.go that ends with this comment. */
const lineMarked = (comment: string) =>
  crashesSource.findIndex((line) => line.endsWith(`// ${comment}`)) + 1;

/** The same line as a place, such as 'crashes.go:23'. */
const placeMarked = (comment: string) => `crashes.go:${lineMarked(comment)}`;

/** The places of a goroutine's stack, innermost first. */
const placesOf = (stack) => stack.frames.map(({ file, line }) => `${basename(file)}:${line}`);

const summaryOf = (judge) => summarizeStressRun(judge, noLessonLink);

test("a crash is reported with Go's message, the crashed node, and only the student's lines", async (t) => {
  const cases = [
    { bug: 'panic', message: /^panic: runtime error: index out of range/, heading: /^Broken: / },
    {
      bug: 'unlocks-twice',
      message: /^fatal error: sync: unlock of unlocked mutex$/,
      heading: /^Broken: /,
    },
    // This one calls log.Fatal: "os.Exit(1), after printing: 2009/11/22 07:25:59 giving up"
    { bug: 'fatal', message: /^os\.Exit\(1\).* giving up$/, heading: /^Broken: / },
    // An overflow proves no bug, because Go's own limit for a stack is higher than ours.
    { bug: 'recursion', message: /^fatal error: stack overflow$/, heading: /^Check this: / },
  ];

  for (const { bug, message, heading } of cases) {
    const judge = await runWithBug(bug);

    t.deepEqual([computeStressVerdict(judge), judge.ending.reason], ['broken', 'panic'], bug);
    t.match(judge.finding.says, message);
    t.match(summaryOf(judge)[0].heading, heading);

    const [stack] = judge.ending.stacks;
    t.ok(placesOf(stack).includes(placeMarked(bug)), 'the stack has the line of the bug');
    t.ok(
      stack.frames.every(({ file }) => file.startsWith(lab.raft)),
      "the stack has only the student's files",
    );

    // These bugs strike in a leader, and a run without faults has only one.
    const leaders = [...judge.elections.leaders.values()].map((leader) => leader.from);
    t.deepEqual([stack.node], leaders);
  }

  // Before it panics, the lab writes this file to its working folder.
  const isFileLeft = existsSync('left-behind.txt') || existsSync(join(lab.raft, 'left-behind.txt'));
  t.notOk(isFileLeft, "the lab's file is neither in our folder nor in the student's");
});

test('a panic has the same summary with and without a recording, and the recording keeps its line', async (t) => {
  const recording = join(scratchFolder(t), 'panic.jsonl.gz');

  const recorded = await runWithBug('panic', recording);
  const recordedSummary = summaryOf(recorded);
  const unrecordedSummary = summaryOf(await runWithBug('panic'));

  t.deepEqual(unrecordedSummary, recordedSummary, 'no event is lost in a buffer');

  // Judge the saved recording, and render its page.
  const source = await openLogSource(recording, 'panic');
  const judge = await judgeRecording(source, recorded.header);
  t.deepEqual(summaryOf(judge), recordedSummary);

  const page = renderExcerptPage(await readRecordingExcerpt(source, judge, noLessonLink), []);
  t.ok(page.includes(placeMarked('panic')), 'the page names the line of the panic');
});

test('a deadlock on applyCh shows who has the lock, and who waits for it', async (t) => {
  // Raft holds its lock while it sends on applyCh. The receiver is in Snapshot, which needs it.
  const { ending } = await runWithBug('applies-with-lock', join(scratchFolder(t), 'run.gz'));

  const [whereLockWasTaken, holder, ...waiters] = ending.stacks;
  t.equal(ending.reason, 'deadlock');
  t.equal(placesOf(whereLockWasTaken)[0], placeMarked('takes the lock'));
  t.deepEqual(
    [holder.says, placesOf(holder)[0]],
    [
      'the goroutine that took the lock now waits to send on a channel',
      placeMarked('applies-with-lock'),
    ],
  );

  const waitsInSnapshot = ({ says, frames }) =>
    /for a lock/.test(says) && frames[0].name === '(*Raft).Snapshot';
  t.ok(waiters.some(waitsInSnapshot), 'a goroutine waits for the lock in Snapshot');
});

test('a goroutine that waits for its own lock is told so', async (t) => {
  const judge = await runWithBug('locks-twice');

  t.equal(summaryOf(judge)[0].heading, 'Check this: A server hangs');

  const { reason, stacks } = judge.ending;
  const holder = stacks.find(({ says }) => says.endsWith('waits to take the same lock again'));
  t.deepEqual([reason, placesOf(holder)[0]], ['deadlock', placeMarked('locks-twice')]);
});

test('a loop that never waits is stopped, and its line is named', async (t) => {
  hastenWatchdog(t);

  // These loops poll the clock, print, and start RPCs.
  for (const bug of ['spin', 'floods-prints', 'floods-calls']) {
    const judge = await runWithBug(bug);

    const [{ heading, lines }] = summaryOf(judge);
    t.equal(judge.ending.reason, 'spin', bug);
    t.match(heading, /^Check this: Virtual time can't run /);
    // "crashes.go:34 in (*Raft).crash … or run `stress` with `--real-time`."
    t.match(lines.join(), /crashes\.go:\d+[^]*--real-time/);

    // The signal that stops the loop may come at either end of it, so the line may be off by one.
    const reportedLine = judge.ending.stacks[0].frames[0].line;
    t.ok(Math.abs(reportedLine - lineMarked(bug)) <= 1, `line ${reportedLine}`);
  }
});

test('a lab that leaks memory is stopped, but not called broken', async (t) => {
  const judge = await runWithBug('leak');

  t.equal(computeStressVerdict(judge), 'undecided');
  // "… it needed more than 140 MB of memory. Look for goroutines that never exit, …"
  t.match(judge.ending.says, /more than \d+ MB of memory\. Look for goroutines/);
});
