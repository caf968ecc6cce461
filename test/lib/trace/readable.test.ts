// A node in another language has forms of its own. Its trace keeps them, and is shown like any other.

import test from 'tape';
import { record, render } from '../../../apps/api/traces.ts';
import { ProcessNode } from '../../../lib/grader/sandbox/process-node.ts';
import { parseTrace } from '../../../lib/trace/format.ts';
import { normalizeTrace } from '../../../lib/trace/readable.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { computeStatesByStep } from '../../../lib/trace/trace.ts';
import { pythonWith } from '../../plain/python.ts';
import { longTest } from '../../tiers.ts';

/** A leads, and commits a command. Then B restarts. */
function runWith(t, edits) {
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

longTest(
  'a run with a no-op without a command, false and null fields, and more fields is shown',
  (t) => {
    const noOp =
      'self.log.append({"term": self.currentTerm}); self.save_log_from(self.last_index())';
    const trace = runWith(t, [
      ['"fields": fields}', '"fields": fields, "lazily": False, "timer": None}'],
      ['self.on_heartbeat(None)', `${noOp}; self.on_heartbeat(None)`],
      ['entry["command"]})', 'entry.get("command", "no-op")})'],
      ['and entry["term"] == self.currentTerm:', 'and "command" in entry:'],
      ['"term": self.currentTerm, **fields', '"term": self.currentTerm, "success": None, **fields'],
      ['"commitIndex": 0,', '"commitIndex": 0, "snapshot": {"data": ""},'],
    ]);
    const opened = parseTrace(render(trace, 'jsonl'), 'run');
    t.match(render(opened, 'text'), /1:no-op/);
    t.match(render(opened, 'svg'), />no-op</);
    const { log, snapshot } = computeStatesByStep(opened).at(-1).B;
    t.deepEqual(
      [log, snapshot],
      [[{ term: 1 }, { term: 1, command: 'x=1' }], { data: '' }],
      'states are as the node saw them',
    );
    t.equal(opened.steps[1].event.success, null, 'and so are events');
    t.end();
  },
);

longTest('null for a part of a log write deletes nothing', (t) => {
  const trace = runWith(t, [
    ['"upTo": index - 1,', '"upTo": None, "lastIncludedIndex": None,'],
    [
      '"command": req["command"]})',
      '"command": req["command"]}); self.save_log_from(1); self.log += self.log',
    ],
  ]);
  t.deepEqual(
    computeStatesByStep(trace)
      .at(-1)
      .B.log.map(({ command }) => command),
    ['x=1', 'x=1'],
  );
  t.equal(trace.header.violation, undefined);
  t.end();
});

test('a trace of ours is shown as it is', (t) => {
  const trace = readTrace('traces/08-persistence/vote-remembered.trace.jsonl');
  t.equal(normalizeTrace(trace), trace);
  t.end();
});
