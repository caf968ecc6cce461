// When a student's program crashes, the grader finds the message and the student's line in its
// standard error. The crashes of Rust and Java are given as text, so the tests need neither.

import { join } from 'node:path';
import test from 'tape';
import { selectFramesInFolder } from '../../../lib/student-code/own-frames.ts';
import { parseCrash, parseJavaScriptFrames } from '../../../lib/student-code/stack-locations.ts';
import { createFolderWith } from '../../apps/grader/handed-in.ts';

/** The submission. A stack frame counts as the student's only if its file is in here. */
const folder = createFolderWith({
  'src/main.rs': '',
  'Raft.java': '',
  'src/main/java/raft/Log.java': '',
});

const debugOutput = 'debugging\n';

/**
 * Parses a standard error that has `debugOutput` and then this crash. Returns the text before the
 * crash, the crash's message, and its innermost location in the submission.
 */
function parseAfterDebugOutput(crash) {
  const stderr = `${debugOutput}${crash}\n`;
  const { says, frames, start } = parseCrash(stderr);
  return [stderr.slice(0, start), says, selectFramesInFolder(folder, frames)[0]];
}

test('a panic of Rust is quoted with its message and its line', (t) => {
  const note = 'note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace';
  // The formats of different versions of Rust, newest first.
  const formats = [
    { thread: "'main' (5679)", panic: 'panicked at src/main.rs:7:14:\nindex out of bounds' },
    { thread: "'main'", panic: 'panicked at src/main.rs:7:14:\nindex out of bounds' },
    { thread: "'main'", panic: "panicked at 'index out of bounds', src/main.rs:7:14" },
  ];

  for (const { thread, panic } of formats) {
    const parsed = parseAfterDebugOutput(`thread ${thread} ${panic}\n${note}`);

    const panicInOneLine = panic.replace('\n', ' ');
    t.deepEqual(parsed, [debugOutput, panicInOneLine, { file: join('src/main.rs'), line: 7 }]);
  }
  t.end();
});

const javaException = `Exception in thread "main" java.lang.IllegalStateException: no entry
\tat java.base/java.util.Optional.orElseThrow(Optional.java:403)
\tat Raft.step(Raft.java:74)
\tat Raft.main(Raft.java:130)`;

test("an exception of Java is located in the submission, and not in Java's library", (t) => {
  t.deepEqual(parseAfterDebugOutput(javaException), [
    debugOutput,
    'java.lang.IllegalStateException: no entry',
    { file: 'Raft.java', line: 74 },
  ]);
  t.end();
});

test('an exception of Java that has a cause gets the message and the line of that cause', (t) => {
  const cause =
    'Caused by: java.lang.NullPointerException\n\tat raft.Log$Entry.<init>(Log.java:9)\n\t... 2 more';

  t.deepEqual(parseAfterDebugOutput(`${javaException}\n${cause}`), [
    debugOutput,
    'java.lang.NullPointerException',
    { file: join('src/main/java/raft/Log.java'), line: 9 },
  ]);
  t.end();
});

test("the URL in an ES module's stack frame becomes a path", (t) => {
  const stack = `Error: no entry
    at step (file:///my%20raft/log.ts:7:12)
    at file:///C:/raft/node.ts:8:1
    at init (/100%/raft.cjs:9:1)`;

  const files = parseJavaScriptFrames(stack).map(({ file }) => file);

  t.deepEqual(files, ['/my raft/log.ts', 'C:/raft/node.ts', '/100%/raft.cjs']);
  t.end();
});
