// Crashes of Rust and Java, as text, so that the tests need neither language.

import { join } from 'node:path';
import test from 'tape';
import { selectFramesInFolder } from '../../../../lib/grader/sandbox/own-frames.ts';
import { parseCrash } from '../../../../lib/grader/sandbox/stack-locations.ts';
import { createFolderWith } from '../../../apps/grader/handed-in.ts';

const folder = createFolderWith({
  'src/main.rs': '',
  'Raft.java': '',
  'src/main/java/raft/Log.java': '',
});

function parsed(report) {
  const errors = `debugging\n${report}\n`;
  const { says, frames, start } = parseCrash(errors);
  return [errors.slice(0, start), says, selectFramesInFolder(folder, frames)[0]];
}

test('a panic of Rust is quoted with its message and its line', (t) => {
  const note = 'note: run with `RUST_BACKTRACE=1` environment variable to display a backtrace';
  for (const [thread, panic] of [
    ["'main' (5679)", 'panicked at src/main.rs:7:14:\nindex out of bounds'],
    ["'main'", 'panicked at src/main.rs:7:14:\nindex out of bounds'],
    ["'main'", "panicked at 'index out of bounds', src/main.rs:7:14"],
  ])
    t.deepEqual(parsed(`thread ${thread} ${panic}\n${note}`), [
      'debugging\n',
      panic.replace('\n', ' '),
      { file: join('src/main.rs'), line: 7 },
    ]);
  t.end();
});

test('an exception of Java is quoted with its innermost cause, at a line of the submission', (t) => {
  const outer = `Exception in thread "main" java.lang.IllegalStateException: no entry
\tat java.base/java.util.Optional.orElseThrow(Optional.java:403)
\tat Raft.step(Raft.java:74)
\tat Raft.main(Raft.java:130)`;
  const cause =
    'Caused by: java.lang.NullPointerException\n\tat raft.Log$Entry.<init>(Log.java:9)\n\t... 2 more';
  t.deepEqual(parsed(outer), [
    'debugging\n',
    'java.lang.IllegalStateException: no entry',
    { file: 'Raft.java', line: 74 },
  ]);
  t.deepEqual(parsed(`${outer}\n${cause}`), [
    'debugging\n',
    'java.lang.NullPointerException',
    { file: join('src/main/java/raft/Log.java'), line: 9 },
  ]);
  t.end();
});
