// QuickJS lacks `structuredClone`, so the sandbox's script defines it. The capstone's starter calls
// it in every step.

import { runInNewContext } from 'node:vm';
import test from 'tape';
import { buildSandboxScript } from '../../../../lib/grader/sandbox/script.ts';

/** Returns the value of an expression, which sees the script's globals. */
const evaluate = (expression: string) =>
  runInNewContext(buildSandboxScript(`const program = { ask: ${expression} };`));

test('changing a clone at any depth leaves the original as it was', (t) => {
  const state = { votedFor: null, log: [{ term: 1 }], next: { B: { index: 2 } } };

  const texts = evaluate(`(() => {
    const before = ${JSON.stringify(state)};
    const me = structuredClone(before);
    const unchanged = JSON.stringify(me);
    me.log[0].term = me.next.B.index = 9;
    me.log.push({ term: 2 });
    return [unchanged, JSON.stringify(before)];
  })()`);

  t.deepEqual(JSON.parse(texts[0]), state, 'the clone begins as the same data');
  t.deepEqual(JSON.parse(texts[1]), state, 'the original is unchanged');
  t.end();
});

test('a set is cloned, and an instance of another class, such as an immutable log, is kept', (t) => {
  const { before, me } = evaluate(`(() => {
    const before = { votes: new Set(['A']), log: new (class Log {})() };
    return { before, me: structuredClone(before) };
  })()`);

  t.notEqual(me.votes, before.votes);
  t.deepEqual([...me.votes], ['A']);
  t.equal(me.log, before.log);
  t.end();
});
