// A node in another language may use forms that our nodes don't, such as null for a missing field.
// Its trace (the recorded run) must keep those forms, and still be shown like any other.

import test from 'tape';
import { record, render } from '../../../apps/api/traces.ts';
import { ProcessNode } from '../../../lib/grader/child-process/process-node.ts';
import { parseTrace } from '../../../lib/trace/format.ts';
import { normalizeTrace } from '../../../lib/trace/readable.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { computeStatesByStep } from '../../../lib/trace/trace.ts';
import { pythonWith } from '../../plain/python.ts';
import { longTest } from '../../tiers.ts';

/**
 * Records a run of a correct Python node, after these `[original, replacement]` edits to its
 * source. A becomes the leader, and commits x=1. Then B restarts.
 */
function recordPythonNode(t, edits) {
  const node = new ProcessNode(pythonWith('test/cases/capstone/correct.py', edits));
  t.teardown(() => node.stop());
  return record(node, { nodes: ['A', 'B'] }, (run) => {
    run.timeout('A');
    run.settle();
    run.request('A', 'x=1');
    run.settle();
    run.crash('B');
    run.restart('B');
  });
}

longTest('a trace with missing, null, and extra fields is shown, and keeps them', (t) => {
  const appendNoOp =
    'self.log.append({"term": self.currentTerm}); self.save_log_from(self.last_index())';
  const trace = recordPythonNode(t, [
    // A write of the term and the vote also has fields that are false or null.
    ['"fields": fields}', '"fields": fields, "lazily": False, "timer": None}'],
    // Before its first heartbeat, a leader appends a no-op that has no `command`.
    ['self.on_heartbeat(None)', `${appendNoOp}; self.on_heartbeat(None)`],
    // That entry is applied as "no-op", and no client is answered for it.
    ['entry["command"]})', 'entry.get("command", "no-op")})'],
    ['and entry["term"] == self.currentTerm:', 'and "command" in entry:'],
    // A message has `success: null`, unless it sets that field.
    ['"term": self.currentTerm, **fields', '"term": self.currentTerm, "success": None, **fields'],
    // The state has a `snapshot` that looks unlike ours.
    ['"commitIndex": 0,', '"commitIndex": 0, "snapshot": {"data": ""},'],
  ]);

  const opened = parseTrace(render(trace, 'jsonl'), 'run');

  t.match(render(opened, 'text'), /1:no-op/, 'the text shows a no-op of term 1');
  t.match(render(opened, 'svg'), />no-op</, 'the diagram has a label for it');

  const { log, snapshot } = computeStatesByStep(opened).at(-1).B;
  t.deepEqual(
    [log, snapshot],
    [[{ term: 1 }, { term: 1, command: 'x=1' }], { data: '' }],
    "B's log and snapshot are as the node saw them",
  );

  const firstMessage = opened.steps[1].event;
  t.equal(firstMessage.success, null, 'a message is as the node saw it');
  t.end();
});

longTest('a write to the log deletes nothing if its upTo and lastIncludedIndex are null', (t) => {
  const trace = recordPythonNode(t, [
    // The original write first cuts the log after `upTo`. This one has null there.
    ['"upTo": index - 1,', '"upTo": None, "lastIncludedIndex": None,'],
    // The leader appends the command twice, and writes the second entry after the first.
    [
      '"command": req["command"]})',
      '"command": req["command"]}); self.save_log_from(1); self.log += self.log',
    ],
  ]);

  const { log } = computeStatesByStep(trace).at(-1).B;

  const commandsAfterRestart = log.map(({ command }) => command);
  t.deepEqual(commandsAfterRestart, ['x=1', 'x=1']);
  t.equal(trace.header.violation, undefined);
  t.end();
});

test('normalizing a trace of our own node returns the same object', (t) => {
  const trace = readTrace('traces/08-persistence/vote-remembered.trace.jsonl');

  t.equal(normalizeTrace(trace), trace);
  t.end();
});
