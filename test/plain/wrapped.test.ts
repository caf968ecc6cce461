// What a node keeps under `$private` stays in its trace, is shown nowhere, and has a limit of its own.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { record, render, writeWalkthrough } from '../../apps/api/traces.ts';
import { writeRunTrace } from '../../apps/grader/debug/write-run.ts';
import type { NodeOutput } from '../../lib/grader/sandbox/json-node.ts';
import { JsonNode } from '../../lib/grader/sandbox/json-node.ts';
import { ProcessNode } from '../../lib/grader/sandbox/process-node.ts';
import { parseTrace } from '../../lib/trace/format.ts';
import { computeStatesByStep } from '../../lib/trace/trace.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { wrappedPython } from './wrapped.ts';
import { longTest } from '../tiers.ts';

/** A leads, and commits a command. Then B restarts. */
function runWith(t, edits = []) {
  const node = new ProcessNode(wrappedPython(edits));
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
  'a history is in the trace, but not in the stepper, the diagram, or the walkthrough',
  (t) => {
    const trace = parseTrace(render(runWith(t), 'jsonl'), 'run');
    t.match(computeStatesByStep(trace).at(-1).A.$private, /"ElectionTimeout"[^]*"x=1"/);
    const files = writeWalkthrough(trace, join(createEmptyFolder(t), 'run.md'));
    const pages = files.map((file) => readFileSync(file, 'utf8'));
    t.match(render(trace, 'text'), /x=1/);
    for (const shown of [render(trace, 'text'), render(trace, 'svg'), ...pages])
      t.doesNotMatch(shown, /private|ElectionTimeout"/);
    t.end();
  },
);

longTest(
  'a run that is too long for a page only because of $private is put there without it',
  (t) => {
    const padded = 'history = json.dumps(request["init"]) + " " * 280_000';
    const trace = runWith(t, [['history = json.dumps(request["init"])', padded]]);
    const written = writeRunTrace(trace, { folder: createEmptyFolder(t) });
    t.equal(parseTrace(written.trace, 'run').steps.length, trace.steps.length);
    t.doesNotMatch(written.trace, /private/);
    t.end();
  },
);

test('two processes that differ only in $private are refused, without its content', (t) => {
  const random = 'history = json.dumps(request["init"]) + " " * (__import__("os").getpid() % 9973)';
  t.throws(
    () => runWith(t, [['history = json.dumps(request["init"])', random]]),
    /their answers differed in \$private\. An answer must depend only on the request, not on earlier requests, the time, random numbers, or the order of a set or a map\.$/,
  );
  t.end();
});

/** Answers with 290,000 characters in one field. */
class Large extends JsonNode {
  private readonly answer: string;

  constructor(field: string) {
    super();
    this.answer = JSON.stringify({ state: { id: 'A', [field]: 'x'.repeat(290_000) } });
  }

  protected ask(): NodeOutput {
    return this.parseGuestAnswer(this.answer);
  }

  answers(count: number): void {
    for (let done = 0; done < count; done++) this.ask();
  }
}

longTest('$private does not count toward the size of all states, but has its own limit', (t) => {
  t.throws(() => new Large('notes').answers(1100), /states are too large: more than 300,000,000/);
  const node = new Large('$private');
  t.doesNotThrow(() => node.answers(1100));
  t.throws(() => node.answers(4100), /\$private field is too large: more than 1,500,000,000/);
  t.end();
});
