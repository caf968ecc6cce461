// What a node keeps in the field `$private` of its state stays in its trace (the recorded run), is
// shown nowhere, and has a size limit of its own. The "wrapped" Python node keeps its history
// there: the arguments of `init`, and then one line for each event.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { record, render, writeWalkthrough } from '../../apps/api/traces.ts';
import { writeRunTrace } from '../../apps/grader/debug/write-run.ts';
import type { NodeOutput } from '../../lib/student-code/json-node.ts';
import { JsonNode } from '../../lib/student-code/json-node.ts';
import { ProcessNode } from '../../lib/grader/child-process/process-node.ts';
import { parseTrace } from '../../lib/trace/format.ts';
import { computeStatesByStep } from '../../lib/trace/trace.ts';
import { createEmptyFolder } from '../apps/database/folders.ts';
import { wrappedPython } from './wrapped.ts';
import { longTest } from '../tiers.ts';
import { needsPython3 } from '../capabilities.ts';
import { dependOnlyOnRequest, regex } from '../phrases.ts';

/** Records how A is elected and commits x=1, and B restarts. `edits` patch the Python source. */
function recordWrappedNode(t, edits = []) {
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

/** Returns an edit that pads the history's first line with spaces. `count` is Python code. */
function padHistory(count: string) {
  const firstLine = 'history = json.dumps(request["init"])';
  return [firstLine, `${firstLine} + " " * ${count}`];
}

longTest('$private is in the saved trace, but not in its text, diagram, or walkthrough', (t) => {
  const savedTrace = render(recordWrappedNode(t), 'jsonl');
  const trace = parseTrace(savedTrace, 'run');

  const history = computeStatesByStep(trace).at(-1).A.$private;
  const text = render(trace, 'text');
  const diagram = render(trace, 'svg');
  const walkthroughFiles = writeWalkthrough(trace, join(createEmptyFolder(t), 'run.md'));
  const walkthrough = walkthroughFiles.map((file) => readFileSync(file, 'utf8'));

  // {"type":"ElectionTimeout"} … {"type":"ClientRequest","command":"x=1"}
  t.match(history, /"ElectionTimeout"[^]*"x=1"/);
  t.match(text, /The client asks A: x=1/);
  for (const shown of [text, diagram, ...walkthrough]) {
    // Neither the name of the field appears, nor the JSON in it.
    t.doesNotMatch(shown, /private|ElectionTimeout"/);
  }
  t.end();
});

longTest('a trace that $private makes too long for an HTML report is embedded without it', (t) => {
  // One state may have 300,000 characters, and a report embeds a trace of up to 2,000,000.
  const trace = recordWrappedNode(t, [padHistory('280_000')]);

  const embedded = writeRunTrace(trace, { folder: createEmptyFolder(t) }).trace;

  t.equal(parseTrace(embedded, 'run').steps.length, trace.steps.length, 'no step is lost');
  t.doesNotMatch(embedded, /private/);
  t.end();
});

test(
  'if two processes of a node differ in $private, the error names it without quoting it',
  needsPython3,
  (t) => {
    // The grader compares the answers of two processes. This padding depends on the process ID.
    const edit = padHistory('(__import__("os").getpid() % 9973)');

    t.throws(
      () => recordWrappedNode(t, [edit]),
      regex`their answers differed in \$private\. ${dependOnlyOnRequest}$`,
    );
    t.end();
  },
);

/** Answers with 290,000 characters in one field, just below the limit for a single answer. */
class LargeNode extends JsonNode {
  private readonly answer: string;

  constructor(field: string) {
    super();
    this.answer = JSON.stringify({ state: { id: 'A', [field]: 'x'.repeat(290_000) } });
  }

  protected ask(): NodeOutput {
    return this.parseGuestAnswer(this.answer);
  }

  askRepeatedly(count: number): void {
    for (let done = 0; done < count; done++) this.ask();
  }
}

longTest('an ordinary field counts toward the limit for the size of all states', (t) => {
  const node = new LargeNode('notes');

  // 1,100 × 290,000 = 319,000,000 characters.
  t.throws(() => node.askRepeatedly(1100), /states are too large: more than 300,000,000/);
  t.end();
});

longTest('$private does not count toward the size of all states, but has its own limit', (t) => {
  const node = new LargeNode('$private');

  // 1,100 × 290,000 = 319,000,000 characters, which is over the limit of 300,000,000 for states.
  t.doesNotThrow(() => node.askRepeatedly(1100));
  // (1,100 + 4,100) × 290,000 = 1,508,000,000 characters.
  t.throws(() => node.askRepeatedly(4100), /\$private field is too large: more than 1,500,000,000/);
  t.end();
});
