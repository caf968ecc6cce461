// What commit c46c0178 wrote for a student still works. That commit has made the files in the folder of its name.

import { join } from 'node:path';
import test from 'tape';
import { parseTrace } from '../../lib/trace/format.ts';
import { createFolderWith } from '../apps/grader/handed-in.ts';
import { filesOf, runCli } from './files.ts';

test('a trace with a turning point that names its messages opens whole', (t) => {
  const file = 'minority-returns.trace.jsonl';
  const text = filesOf('c46c0178').stored(`${file}.gz`);
  const { arrived, inFlight } = parseTrace(text, file).header.turningPoints.at(-1);
  t.deepEqual({ arrived, inFlight }, { arrived: ['A>C'], inFlight: ['B>C'] });
  t.match(
    runCli('run', join(createFolderWith({ [file]: text }), file), '--print').stdout,
    /^Step 22\b/m,
  );
  t.end();
});
