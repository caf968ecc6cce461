// All nodes of a simulated cluster share the top-level variables of a student's file, so the grader
// warns if a rule changes one. A call such as `votes.add(…)` may or may not be such a change.

import test from 'tape';
import { describeSharedVariable } from '../../../../lib/grader/describe/variables.ts';

const findWarning = (text: string) => describeSharedVariable({ file: 'a.ts', text });

// Pieces of a student's source text.
const ruleThatCalls = (name: string) => `rule({ then(me) { me.ids = ${name}(me.ids, me.id); } });`;
const pureFunction = '(ids, id) => [...ids, id]';

test('a pure function gets no warning, even if it is named like a method that mutates', (t) => {
  for (const name of ['add', 'push', 'set']) {
    const source = `const ${name} = ${pureFunction}; ${ruleThatCalls(name)}`;

    t.notOk(findWarning(source), name);
  }
  t.end();
});

test('votes.add(…) gets a warning if votes is a Set, but not if add is a pure function', (t) => {
  const withPureFunction = `const votes = { add: ${pureFunction} }; ${ruleThatCalls('votes.add')}`;
  const withSet = `const votes = new Set(); ${ruleThatCalls('votes.add')}`;

  t.notOk(findWarning(withPureFunction), 'a pure function');
  t.ok(findWarning(withSet), 'a Set');
  t.end();
});
