// What people made with an earlier release, commit c46c0178, must still work. That release wrote
// the files in ./c46c0178/, so after a failure, fix today's code and leave those files alone.
// A trace is a recorded run, and its turning points are the steps that it explains to the reader.

import { join } from 'node:path';
import test from 'tape';
import { parseTrace } from '../../lib/trace/format.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

const { stored } = filesOf('c46c0178');

test('a trace keeps the messages that a turning point names, and prints to its end', (t) => {
  const file = 'minority-returns.trace.jsonl';
  const text = stored(`${file}.gz`);
  const path = join(createFolderWith({ [file]: text }), file);

  const { arrived, inFlight } = parseTrace(text, file).header.turningPoints.at(-1);
  const { stdout } = runCli('run', path, '--print');

  // 'A>C' is a message from A to C.
  t.deepEqual({ arrived, inFlight }, { arrived: ['A>C'], inFlight: ['B>C'] });
  t.match(stdout, /^Step 22\b/m, 'the last step is printed');
  t.end();
});
