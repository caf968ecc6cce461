// A node that runs as a separate program gets its whole state as JSON in each request, and prints
// the next state in its answer. LogJsonCache remembers the latest log, so as to convert only new
// entries. Its results must still equal those of JSON.parse and JSON.stringify.

import test from 'tape';
import { LogJsonCache } from '../../../apps/database/log-json-cache.ts';

const event = { type: 'HeartbeatTimeout' } as const;

const commands = [
  'x=1',
  'y=]', // This bracket does not end the log.
  'z="log":["]\\', // This looks like another log, and ends with a backslash.
  "$&$'", // These have a special meaning for String.replace.
  'é=\u2028', // This is not ASCII, and ends with a line separator.
];
const entries = commands.map((command, term) => ({ term, command, configuration: [['A'], []] }));

const answerWith = (log: unknown) => ({ state: { id: 'A', log, role: 'leader' }, effects: [] });

const answers = [
  // Each of these logs extends the previous one.
  ...[0, 1, 2, 5].map((length) => answerWith(entries.slice(0, length))),
  answerWith(entries.toReversed()),
  // The texts "[1.5" and "[12" begin with "[1", but these logs don't extend [1].
  answerWith([1]),
  answerWith([1.5]),
  answerWith([12]),
  // These logs are not lists.
  answerWith(null),
  answerWith({ lastIncludedIndex: 1, lastIncludedTerm: 1, entries }),
  // The first field named "log" is not the state's.
  { other: { log: entries.slice(0, 2) }, ...answerWith(entries) },
];

const stringifyWithSpaces = (value: unknown) => JSON.stringify(value, null, 1).replaceAll('\n', '');

/** Each answer as a program might print it: without spaces, and with them. */
const lines = answers.flatMap((answer) => [JSON.stringify(answer), stringifyWithSpaces(answer)]);

/** True if the cache has parsed the line correctly, and makes the right request from its state. */
function agreesWithJson(cache, parsed, line) {
  const expected = JSON.parse(line);
  const expectedRequest = JSON.stringify({ step: { state: expected.state, event } });
  return (
    JSON.stringify(parsed) === JSON.stringify(expected) &&
    cache.formatStepRequest(parsed.state, event) === expectedRequest
  );
}

test('for any two answers in a row, the cache agrees with JSON.parse and JSON.stringify', (t) => {
  const wrongPairs = [];
  for (const first of lines) {
    for (const second of lines) {
      const cache = new LogJsonCache();
      const parsedFirst = cache.parse(first);
      const parsedSecond = cache.parse(second);

      // The first answer is checked only now, because parsing the second must not change it.
      const isRight =
        agreesWithJson(cache, parsedFirst, first) && agreesWithJson(cache, parsedSecond, second);
      if (!isRight) wrongPairs.push({ first, second });
    }
  }

  t.deepEqual(wrongPairs, []);
  t.end();
});

test('when the log grows, the entries that were parsed before are reused', (t) => {
  const cache = new LogJsonCache();

  const before = cache.parse(JSON.stringify(answerWith(entries.slice(0, 2))));
  const after = cache.parse(JSON.stringify(answerWith(entries)));

  t.equal(after.state.log[1], before.state.log[1], 'the entry is the very same object');
  t.end();
});

test('a line that is not JSON is refused, although it begins with the cached log', (t) => {
  const cache = new LogJsonCache();
  const start = '{"state":{"log":[{"term":1}';
  const validEnd = ']}}';
  const invalidEnds = {
    'the log is not closed': '',
    'the objects are not closed': ']',
    'a trailing comma': ',]}}',
    'a missing comma': '{"term":2}]}}',
    'text after the end': ']}} x',
  };

  for (const [mistake, invalidEnd] of Object.entries(invalidEnds)) {
    const valid = cache.parse(start + validEnd);
    const invalid = cache.parse(start + invalidEnd);

    t.ok(valid, 'the valid line, which fills the cache, is parsed');
    t.equal(invalid, undefined, mistake);
  }
  t.end();
});
