// A trace is a recorded run. Other tests call `replayFolder` to compare the traces in traces/ with
// what today's rules do. These tests check that it notices a changed file, a changed rule, a
// missing file, and a file that belongs to no run.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { formatTraceUnchecked } from '../lib/trace/format.ts';
import { createEmptyFolder } from './apps/database/folders.ts';
import { replayFolder } from './stored-traces.ts';
import { runNamed } from './support.ts';

// In this run, A and B are candidates in term 1. C votes for A in step 3, and refuses B in step 4.
const { chapter, trace } = runNamed('03-voting', 'one-vote-a-term');
const traceText = formatTraceUnchecked(trace);

/**
 * Stores this text as <name>.trace.jsonl, and replays a folder that should have just the trace
 * above, as run.trace.jsonl. Returns the messages of the failures.
 */
function storeAndReplay(t, text, { name = 'run', node = chapter.node } = {}) {
  const folder = createEmptyFolder(t);
  writeFileSync(join(folder, `${name}.trace.jsonl`), text);

  const failures = [];
  const fakeTest = {
    pass() {},
    fail: (message) => failures.push(message.replace(`${folder}/`, '')),
  };
  const commandToRecord = 'record';
  replayFolder(fakeTest, folder, [{ name: 'run', node, again: () => trace }], commandToRecord);
  return failures.join('\n');
}

test('an unchanged trace passes', (t) => {
  const failures = storeAndReplay(t, traceText);

  t.equal(failures, '');
  t.end();
});

test('a changed state fails with the file, the step, both values, and the command', (t) => {
  // The first step moves A to term 1: `"changed":{…"currentTerm":1`.
  const withTerm7 = traceText.replace(/(?<="changed":[^}]*"currentTerm":)1/, '7');

  const failures = storeAndReplay(t, withTerm7);

  // run.trace.jsonl
  // Step 1 (A's election timer runs out) differs in state.currentTerm:
  //   recorded: 7
  //   replayed: 1
  // If today's rules are right, record it again: record
  t.match(
    failures,
    /^run.trace.jsonl\nStep 1 \(.*\) differs in state.currentTerm:\n  recorded: 7\n  replayed: 1\n.*again: record$/,
  );
  t.end();
});

test('a changed time, rule name, or title, or a damaged line, fails and is named', (t) => {
  for (const { from, to, expected } of [
    // "Step 1 (A's election timer runs out) differs in time:"
    { from: '"time":150', to: '"time":151', expected: /Step 1 .* differs in time/ },
    // "Step 3 (C receives RequestVote from A) differs in fired[1].rule:"
    { from: '"rule":"grant-vote"', to: '"rule":"other"', expected: /differs in fired\[\d\].rule/ },
    { from: '"title":"', to: '"title":"Not ', expected: /The start differs in title/ },
    // The header is line 1, so step 2 is line 3.
    { from: '{"step":2,"time"', to: 'garbage', expected: /Line 3: expected a line of JSON/ },
  ]) {
    const failures = storeAndReplay(t, traceText.replace(from, to));

    t.match(failures, expected);
  }
  t.end();
});

test('an unchanged trace fails if the rules now let a node vote twice', (t) => {
  const node = chapter.node.without('grant-vote', 'has not voted for another candidate this term');

  const failures = storeAndReplay(t, traceText, { node });

  // "Step 4 (C receives RequestVote from B) differs in state.votedFor:"
  t.match(failures, /Step 4 .* state.votedFor/);
  t.end();
});

test('a trace under another name fails twice: as an unknown file, and as a missing one', (t) => {
  const failures = storeAndReplay(t, traceText, { name: 'other' });

  // other.trace.jsonl
  // No run of the book records this file. Move it elsewhere, or delete it.
  // run.trace.jsonl
  // The file is missing.
  t.match(failures, /^other.*\nNo run .*\nrun.*\nThe file is missing/);
  t.end();
});
