// All nodes of a simulated cluster share the top-level variables of a student's file, so the grader
// warns if a rule changes one. A call such as `votes.add(…)` may or may not be such a change.

import test from 'tape';
import { describeSharedVariable } from '../../../../lib/grader/describe/variables.ts';

const findWarning = (text: string) => describeSharedVariable({ file: 'a.ts', text });

// Pieces of a student's source text.
const ruleThatCalls = (name: string) => `rule({ then(me) { me.ids = ${name}(me.ids, me.id); } });`;
const pureFunction = '(ids, id) => [...ids, id]';

test('a global variable gets a warning only if a rule changes it', (t) => {
  // The `x.push(1)` outside of the rule only sets up the variable, so it doesn't count.
  const warningFor = (action: string) =>
    findWarning(`let x = []; x.push(1); rule({ then(me) { ${action} } });`);
  const changingActions = ['x.push(1)', 'x[me.id] = 1', 'x++', '--x'];
  const harmlessActions = ['me.x = x', 'let x; x = 1', 'x.includes(1)'];

  for (const action of changingActions) t.ok(warningFor(action), action);
  for (const action of harmlessActions) t.notOk(warningFor(action), action);
  t.end();
});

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
