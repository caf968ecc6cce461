// A trace is a recorded run. Its file has one line of JSON for the header, and one for each step.
// What is written must be read back unchanged, and a damaged file must give one clear error.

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
import { noTraceFile, regex } from '../../phrases.ts';

// In this trace, step 1 (line 2) is A's election timeout, and step 2 (line 3) delivers message 1.
const traceFile = 'traces/03-voting/old-leader.trace.jsonl';
const traceText = readFileSync(traceFile, 'utf8');
const traceLines = traceText.trimEnd().split('\n');

/** The text of that trace, after a replacement in one line. Lines count from 1. */
function editLine(number, from, to) {
  const edited = traceLines[number - 1].replace(from, to);
  return traceLines.with(number - 1, edited).join('\n');
}

/** Parses a text as the file run.jsonl. Returns the message of the TraceError, or 'no error'. */
function parseErrorOf(text) {
  try {
    parseTrace(text, 'run.jsonl');
  } catch (error) {
    if (error instanceof TraceError) return error.message;
    throw error;
  }
  return 'no error';
}

test('a trace that is read and written again is the same, byte for byte', (t) => {
  const trace = readTrace(traceFile);

  t.equal(formatTrace(trace, traceFile), traceText);
  t.end();
});

test('the error for a damaged trace says what is wrong with it', (t) => {
  const cases = [
    { text: '', error: /^run\.jsonl:1: expected a trace header, but the file is empty/ },
    { text: editLine(4, '{', ''), error: /^run\.jsonl:4: expected a line of JSON, but got/ },
    {
      text: traceLines.slice(0, -3).join('\n'),
      // "the header says that there are 22 steps, but the file has 19"
      error: /the header says that there are \d+ steps, but the file has \d+/,
    },
    {
      text: editLine(1, '"version":1', '"version":2'),
      // "run.jsonl:1: expected trace format 1 or older, but got format 2; this trace was written …"
      error: /^run\.jsonl:1: .* this trace was written by a newer version of the Raft notebook/,
    },
    { text: editLine(2, '{', '{"stepp":1,'), error: /has an unexpected field "stepp"/ },
    {
      text: editLine(2, '"type":"timeout"', '"type":"sleep"'),
      error: /act has the unknown type "sleep"/,
    },
    {
      text: editLine(2, '"timer":"election"', '"timer":"egg"'),
      error: /must be one of \["election","heartbeat"/,
    },
    {
      text: editLine(2, /"node":"A"/g, '"node":"Q"'),
      error: /^run\.jsonl:2: expected one of the nodes A, B, C, but got Q/,
    },
    {
      text: editLine(4, '"step":3', '"step":4'),
      error: /^run\.jsonl:4: expected step 3, but got step 4/,
    },
    {
      text: editLine(3, '"message":1', '"message":99'),
      error:
        /^run\.jsonl:3: this step cannot deliver message 99, because that message is not in flight/,
    },
  ];

  for (const { text, error } of cases) t.match(parseErrorOf(text), error);
  t.end();
});

test('a trace in which a write leaves a gap in the log on disk is refused', (t) => {
  const withWrites = readFileSync('traces/08-persistence/vote-remembered.trace.jsonl', 'utf8');
  const withGap = withWrites.replace('"log":{"from":1', '"log":{"from":7');

  t.match(parseErrorOf(withGap), /a write must start at an index from/);
  t.end();
});

test('the error for a missing trace file names the file', (t) => {
  t.throws(
    () => readTrace('traces/nowhere.jsonl'),
    regex`^TraceError: traces\/nowhere.jsonl: ${noTraceFile} or cannot be read`,
  );
  t.end();
});

test('an invalid trace is not written, and the earlier file stays as it was', (t) => {
  const folder = scratchFolder(t);
  const target = join(folder, 'run.jsonl');
  writeFileSync(target, 'before');
  const { header, steps } = readTrace(traceFile);
  const withoutFirstStep = { header, steps: steps.slice(1) };

  t.throws(() => writeTrace(withoutFirstStep, target), TraceError);

  t.deepEqual(readdirSync(folder), ['run.jsonl'], 'no other file is left behind');
  t.equal(readFileSync(target, 'utf8'), 'before');
  t.end();
});

test('the states, the crashed nodes, and the messages in flight follow from the steps', (t) => {
  // A becomes the leader in step 1, and later crashes. Then B leads term 2, and C follows it.
  const trace = readTrace('traces/02-terms/late-heartbeat.trace.jsonl');
  const crashStep = trace.steps.findIndex(({ act }) => act.type === 'crash') + 1;

  const states = computeStatesByStep(trace);
  const down = computeDownNodesByStep(trace);
  const inFlight = computeInFlightByStep(trace);

  // In each list, item 0 is the start, and item n is the situation after step n.
  const length = trace.steps.length + 1;
  t.deepEqual([states.length, down.length, inFlight.length], [length, length, length]);
  t.deepEqual(
    [down[crashStep - 1]?.has('A'), down[crashStep]?.has('A')],
    [false, true],
    'A is up before its crash, and down after it',
  );
  t.equal(states.at(-1)?.C?.currentTerm, 2, 'C ends in term 2');
  t.equal(states[1]?.B, states[0]?.B, 'a state that did not change is the same object');
  t.equal(inFlight[1]?.length, 2, 'two heartbeats are on their way after the first step');
  t.end();
});

/** The trace, with a blank line before each of its lines. */
const withBlankLines = `\n${traceLines.join('\n \n')}`;

longTest('a trace may be gzipped and have blank lines', (t) => {
  const file = join(scratchFolder(t), 'run.jsonl.gz');
  writeFileSync(file, gzipSync(withBlankLines));

  t.deepEqual(readTrace(file), readTrace(traceFile));
  t.end();
});

longTest('a trace may be in a Markdown code block', (t) => {
  const fence = '```';

  t.equal(parseErrorOf(`${fence}jsonl\n${traceText}${fence}`), 'no error');
  t.end();
});

longTest('the line number in an error counts blank lines', (t) => {
  const misnumbered = withBlankLines.replace(/^\{"step":3,/m, '{"step":4,');

  // The blank lines move step 3 from line 4 to line 8.
  t.match(parseErrorOf(misnumbered), /^run\.jsonl:8: expected step 3/);
  t.end();
});

longTest('the error for a truncated gzip file calls it corrupt', (t) => {
  const file = join(scratchFolder(t), 'run.jsonl.gz');
  writeFileSync(file, gzipSync(withBlankLines).subarray(0, 100));

  t.throws(() => readTrace(file), /but got a corrupt gzip file/);
  t.end();
});

longTest('the error for a zip file calls it binary data', (t) => {
  const startOfZipFile = 'PK\x03\x04';

  t.match(parseErrorOf(startOfZipFile), /but got binary data$/);
  t.end();
});

test('a line that is not an object is refused with the type that it must have', (t) => {
  t.throws(() => parseTrace('null\n', 'run.jsonl'), /must be of type object/);
  t.end();
});
