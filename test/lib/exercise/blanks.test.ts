// A task leaves out of a rule exactly what the student decides.

import test from 'tape';
import { replaceWithTodos } from '../../../lib/exercise/blanks.ts';

const text = `
const half = (me) => me.peers.length / 2;
export const countVote = rule({
  name: 'count-vote',
  says: 'Count each voter once.',
  when: {
    'is a candidate': (me) => me.role === 'candidate',
    'is current': (me, reply) => reply.term === me.currentTerm,
    'is new': (me, reply) => !me.votes.includes(reply.from),
  },
  then(me, reply) {
    // Each voter is on the list once.
    me.votes = [...me.votes, reply.from].slice(0, half(me));
  },
});`;

const blank = (task?: object) =>
  replaceWithTodos({ file: 'rules.ts', text }, new Map([['countVote', { name: 'count-vote' }]]), {
    comment: () => '',
    earlierStatements: () => [],
    tasks: task ? { 'count-vote': { purpose: 'Collect votes.', ...task } } : {},
  }).text;

test('one neutral condition replaces several of ours, and the rest comes finished, without our comments', (t) => {
  const exercise = blank({ when: { 'it counts': ['is current', 'is new'] } });
  t.match(exercise, /"Collect votes\."[^]*=== 'candidate',\s+"it counts": \(me, reply\) => todo\(/);
  t.match(exercise, /length \/ 2[^]*me\.votes = /);
  t.equal(exercise.split('todo(').length, 2);
  t.doesNotMatch(exercise, /once|is current|is new/);
  t.end();
});

test('a task can ask for an action or a helper, and a rule without a task asks for everything', (t) => {
  t.match(blank({ writes: ['then'] }), /length \/ 2[^]*then\(me, reply\) \{\s+todo\(/);
  t.match(blank({ writes: ['half'] }), /half = \(me\) => todo\([^]*me\.votes = /);
  t.equal(blank().split('todo(').length, 6);
  t.end();
});

test('a task that names a condition or an action which the rule lacks is refused', (t) => {
  t.throws(
    () => blank({ when: { x: ['is old'] }, writes: ['also'] }),
    /does not have: is old, also\./,
  );
  t.end();
});
