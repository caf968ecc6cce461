// Threads: a job can have the machine to itself, and is charged only for its own thread.

import '../../../../bin/refresh.js';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { buildSubmittedFromText } from '../../../../apps/grader/intake/imports.ts';
import { Workers } from '../../../../apps/grader/jobs/workers.ts';
import { chapterNamed } from '../../../support.ts';
import { createFolderWith } from '../handed-in.ts';

const job = { kind: 'runs', chapter: '01-roles', seed: 1, waived: [] };

/** A job that is over once this command is. */
const running = (command: string, folder: string) => ({
  ...job,
  submitted: { build: `${command}; false`, command: 'true', folder },
});

test('a job that runs alone waits for those before it, and holds back those after it', async (t) => {
  const workers = new Workers(3);
  t.teardown(() => workers.stop());
  const folder = createFolderWith({});
  const logging = (name) => running(`printf ${name} >>log; sleep 1; printf ${name} >>log`, folder);
  await Promise.all(
    [...'abc'].map((name) => workers.run({ ...logging(name), isAlone: name === 'b' })),
  );
  t.equal(readFileSync(join(folder, 'log'), 'utf8'), 'aabbcc');
});

test(
  'a thread is stopped for its own CPU time only',
  { skip: process.platform !== 'linux' },
  async (t) => {
    const workers = new Workers(2, 3000);
    t.teardown(() => workers.stop());
    const folder = createFolderWith({});
    const waiting = workers.run(running('until [ -e go ]; do sleep 0.1; done', folder));
    // The engine cannot interrupt a single call.
    const submitted = buildSubmittedFromText(
      chapterNamed('01-roles'),
      "globalThis.at = 'a'.repeat(1e6).indexOf('a'.repeat(5e5) + 'b')",
    );
    t.deepEqual(await workers.run({ ...job, submitted }), {
      stopped: 'grading timed out after 3 s of CPU time',
      wasTooSlow: true,
    });
    writeFileSync(join(folder, 'go'), '');
    t.ok('results' in (await waiting));
  },
);
