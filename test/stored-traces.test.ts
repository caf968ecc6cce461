// The test of stored traces notices a changed, a missing, and an orphaned file, and a changed rule.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatTraceUnchecked } from '../lib/trace/format.ts';
import { createEmptyFolder } from './apps/database/folders.ts';
import { replayFolder } from './stored-traces.ts';
import { runNamed } from './support.ts';

const { chapter, trace } = runNamed('03-voting', 'one-vote-a-term');
const text = formatTraceUnchecked(trace);

function failuresOf(t, stored, { name = 'run', node = chapter.node } = {}) {
  const folder = createEmptyFolder(t);
  writeFileSync(join(folder, `${name}.trace.jsonl`), stored);
  const failures = [];
  const noting = { pass() {}, fail: (says) => failures.push(says.replace(`${folder}/`, '')) };
  replayFolder(noting, folder, [{ name: 'run', node, again: () => trace }], 'record');
  return failures.join('\n');
}

test('a changed trace fails with its file, its step, both values, and the command', async (t) => {
  t.equal(failuresOf(t, text), '');
  t.match(
    failuresOf(t, text.replace(/(?<="changed":[^}]*"currentTerm":)1/, '7')),
    /^run.trace.jsonl\nStep 1 \(.*\) differs in state.currentTerm:\n  recorded: 7\n  replayed: 1\n.*again: record$/,
  );
  for (const [old, changed, expected] of [
    ['"time":150', '"time":151', /Step 1 .* time/],
    ['"rule":"grant-vote"', '"rule":"other"', /fired\[\d\].rule/],
    ['"title":"', '"title":"Not ', /title/],
    ['{"step":2,"time"', 'garbage', /Line 3: expected a line of JSON/],
  ])
    t.match(failuresOf(t, text.replace(old, changed)), expected);
});

test('a changed rule, a missing trace, and an orphan fail', async (t) => {
  const node = chapter.node.without('grant-vote', 'has not voted for another candidate this term');
  t.match(failuresOf(t, text, { node }), /Step 4 .* state.votedFor/);
  t.match(
    failuresOf(t, text, { name: 'other' }),
    /^other.*\nNo run .*\nrun.*\nThe file is missing/,
  );
});
