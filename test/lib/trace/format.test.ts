// Trace files: what is written can be read again, and a file that is not a trace gives one clear error.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import test from 'tape';
import { TraceError } from '../../../lib/trace/trace.ts';
import { readTrace, writeTrace } from '../../../lib/trace/files.ts';
import { formatTrace, parseTrace } from '../../../lib/trace/format.ts';
import {
  computeDownNodesByStep,
  computeInFlightByStep,
  computeStatesByStep,
} from '../../../lib/trace/trace.ts';
import { scratchFolder } from '../../apps/stress/command.ts';
import { longTest } from '../../tiers.ts';

const file = 'traces/03-voting/old-leader.trace.jsonl';
const text = readFileSync(file, 'utf8');
const lines = text.trimEnd().split('\n');

/** The error for a text, or for the trace after a change in one line. Lines count from 1. */
function errorOf(changed: string | [line: number, from: string | RegExp, to: string]): string {
  const whole =
    typeof changed === 'string'
      ? changed
      : lines
          .map((each, index) =>
            index + 1 === changed[0] ? each.replace(changed[1], changed[2]) : each,
          )
          .join('\n');
  try {
    parseTrace(whole, 'run.jsonl');
  } catch (error) {
    if (error instanceof TraceError) return error.message;
    throw error;
  }
  return 'no error';
}

test('a trace that is written is read again as it was, byte for byte', (t) => {
  t.equal(formatTrace(readTrace(file), file), text);
  t.end();
});

test('an error names the line and what was expected there', (t) => {
  const errors: [Parameters<typeof errorOf>[0], RegExp][] = [
    ['', /^run\.jsonl:1: expected a trace header, but the file is empty/],
    [[4, '{', ''], /^run\.jsonl:4: expected a line of JSON, but got/],
    [
      lines.slice(0, -3).join('\n'),
      /the header says that there are \d+ steps, but the file has \d+/,
    ],
    [
      [1, '"version":1', '"version":2'],
      /^run\.jsonl:1: .* this trace was written by a newer version of the Raft notebook/,
    ],
    [[2, '{', '{"stepp":1,'], /has an unexpected field "stepp"/],
    [[2, '"type":"timeout"', '"type":"sleep"'], /act has the unknown type "sleep"/],
    [[2, '"timer":"election"', '"timer":"egg"'], /must be one of \["election","heartbeat"/],
    [
      [2, /"node":"A"/g, '"node":"Q"'],
      /^run\.jsonl:2: expected one of the nodes A, B, C, but got Q/,
    ],
    [[4, '"step":3', '"step":4'], /^run\.jsonl:4: expected step 3, but got step 4/],
    [
      [3, '"message":1', '"message":99'],
      /^run\.jsonl:3: this step cannot deliver message 99, because that message is not in flight/,
    ],
  ];
  for (const [changed, message] of errors) t.match(errorOf(changed), message);
  const writes = readFileSync('traces/08-persistence/vote-remembered.trace.jsonl', 'utf8');
  t.match(
    errorOf(writes.replace('"log":{"from":1', '"log":{"from":7')),
    /a write must start at an index from/,
  );
  t.throws(
    () => readTrace('traces/nowhere.jsonl'),
    /^TraceError: traces\/nowhere.jsonl: this trace file does not exist or cannot be read/,
  );
  t.end();
});

test('a trace that could not be read again is not written at all', (t) => {
  const folder = scratchFolder(t);
  const { header, steps } = readTrace(file);
  const target = join(folder, 'run.jsonl');
  writeFileSync(target, 'before');
  t.throws(() => writeTrace({ header, steps: steps.slice(1) }, target), TraceError);
  t.deepEqual(readdirSync(folder), ['run.jsonl']);
  t.equal(readFileSync(target, 'utf8'), 'before');
  t.end();
});

test('the states, the crashed nodes and the messages in flight follow from the steps', (t) => {
  const trace = readTrace('traces/02-terms/late-heartbeat.trace.jsonl');
  const [states, down, flying] = [
    computeStatesByStep(trace),
    computeDownNodesByStep(trace),
    computeInFlightByStep(trace),
  ];
  t.deepEqual([states.length, down.length, flying.length], Array(3).fill(trace.steps.length + 1));
  const crash = trace.steps.findIndex(({ act }) => act.type === 'crash');
  t.deepEqual([down[crash]?.has('A'), down[crash + 1]?.has('A')], [false, true]);
  t.equal(states.at(-1)?.C?.currentTerm, 2);
  t.equal(states[1]?.B, states[0]?.B, 'a state that did not change is the same object');
  t.equal(flying[1]?.length, 2, 'two heartbeats are on their way after the first step');
  t.end();
});

longTest('a trace may be gzipped and have blank lines, which count in a message', (t) => {
  const [saved, spaced] = [join(scratchFolder(t), 'run.jsonl.gz'), `\n${lines.join('\n \n')}`];
  writeFileSync(saved, gzipSync(spaced));
  t.deepEqual(readTrace(saved), readTrace(file));
  t.equal(errorOf(`\`\`\`jsonl\n${text}\`\`\``), 'no error');
  t.match(errorOf(spaced.replace(/^\{"step":3,/m, '{"step":4,')), /^run\.jsonl:8: expected step 3/);
  writeFileSync(saved, gzipSync(spaced).subarray(0, 100));
  t.throws(() => readTrace(saved), /but got a corrupt gzip file/);
  t.match(errorOf('PK\x03\x04'), /but got binary data$/);
  t.end();
});
