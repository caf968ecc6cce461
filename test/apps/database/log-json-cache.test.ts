// What is remembered of a program's log changes neither a request nor what an answer means.

import test from 'tape';
import { LogJsonCache } from '../../../apps/database/log-json-cache.ts';

const event = { type: 'HeartbeatTimeout' } as const;
const entries = ['x=1', 'y=]', 'z="log":["]\\', "$&$'", 'é=\u2028'].map((command, term) => ({
  term,
  command,
  configuration: [['A'], []],
}));
const answerWith = (log: unknown) => ({ state: { id: 'A', log, role: 'leader' }, effects: [] });
const spaced = (value: unknown) => JSON.stringify(value, null, 1).replaceAll('\n', '');

const answers = [
  ...[0, 1, 2, 5].map((length) => answerWith(entries.slice(0, length))),
  answerWith(entries.toReversed()),
  answerWith([1]),
  answerWith([1.5]),
  answerWith([12]),
  answerWith(null),
  answerWith({ lastIncludedIndex: 1, lastIncludedTerm: 1, entries }),
  { other: { log: entries.slice(0, 2) }, ...answerWith(entries) },
];
const lines = answers.flatMap((answer) => [JSON.stringify(answer), spaced(answer)]);

test('after any answer, the next is read as by JSON.parse, and goes back as by JSON.stringify', (t) => {
  const wrong = lines.flatMap((first) =>
    lines.filter((second) => {
      const text = new LogJsonCache();
      const earlier = text.parse(first);
      const later = text.parse(second);
      return [
        [earlier, first],
        [later, second],
      ].some(
        ([answer, line]) =>
          JSON.stringify(answer) !== JSON.stringify(JSON.parse(line)) ||
          text.formatStepRequest(answer.state, event) !==
            JSON.stringify({ step: { state: JSON.parse(line).state, event } }),
      );
    }),
  );
  t.deepEqual(wrong, []);
  t.end();
});

test('entries that were read before are not read again', (t) => {
  const text = new LogJsonCache();
  const [before, after] = [2, 5].map((length) =>
    text.parse(JSON.stringify(answerWith(entries.slice(0, length)))),
  );
  t.equal(after.state.log[1], before.state.log[1]);
  t.end();
});

test('a line that is not JSON stays refused, although it begins with the known log', (t) => {
  const text = new LogJsonCache();
  const start = '{"state":{"log":[{"term":1}';
  for (const end of ['', ']', ',]}}', '{"term":2}]}}', ']}} x']) {
    t.ok(text.parse(`${start}]}}`));
    t.equal(text.parse(start + end), undefined, end);
  }
  t.end();
});
