// `replaceWithTodos` turns our solution into an exercise, with a `todo(…)` wherever the student has
// to write code. A rule has conditions (`when`) and an action (`then`). Its task says which of
// those, and which helpers, are left to the student.

import test from 'tape';
import { replaceWithTodos } from '../../../lib/exercise/blanks.ts';

const solution = `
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

/** Returns the text of the exercise, given the task for count-vote, if it has one. */
function buildExercise(task?: object) {
  const rulesByConstant = new Map([['countVote', { name: 'count-vote' }]]);
  const exercise = replaceWithTodos({ file: 'rules.ts', text: solution }, rulesByConstant, {
    comment: () => '',
    earlierStatements: () => [],
    tasks: task ? { 'count-vote': { purpose: 'Collect votes.', ...task } } : {},
  });
  return exercise.text;
}

/** Splitting a text at its todos gives one piece more than it has todos. */
const splitAtTodos = (text) => text.split('todo(');

test('a task can merge conditions into one todo, and leaves no trace of what they were', (t) => {
  const exercise = buildExercise({ when: { 'it counts': ['is current', 'is new'] } });

  // says: "Collect votes.",
  // when: {
  // 'is a candidate': (me) => me.role === 'candidate',
  // "it counts": (me, reply) => todo('count-vote')
  t.match(exercise, /"Collect votes\."[^]*=== 'candidate',\s+"it counts": \(me, reply\) => todo\(/);
  // const half = (me) => me.peers.length / 2; … me.votes = [...me.votes, reply.from]…
  t.match(exercise, /length \/ 2[^]*me\.votes = /, 'the helper and the action come finished');
  t.equal(splitAtTodos(exercise).length, 1 + 1, 'there is one todo');
  // "once" is in our description of the rule, and in the comment in its action.
  t.doesNotMatch(exercise, /once|is current|is new/);
  t.end();
});

test('a task that asks for the action gets a todo there, and the helper comes finished', (t) => {
  const exercise = buildExercise({ writes: ['then'] });

  // const half = (me) => me.peers.length / 2; … then(me, reply) { todo('count-vote'); }
  t.match(exercise, /length \/ 2[^]*then\(me, reply\) \{\s+todo\(/);
  t.end();
});

test('a task that asks for a helper gets a todo there, and the action comes finished', (t) => {
  const exercise = buildExercise({ writes: ['half'] });

  // const half = (me) => todo('count-vote'); … me.votes = [...me.votes, reply.from]…
  t.match(exercise, /half = \(me\) => todo\([^]*me\.votes = /);
  t.end();
});

test('a rule without a task is left to the student entirely', (t) => {
  const exercise = buildExercise();

  const todoCount = 1 + 3 + 1; // the helper, the conditions, and the action
  t.equal(splitAtTodos(exercise).length, todoCount + 1);
  t.end();
});

test('a task that names a condition or an action which the rule lacks is refused', (t) => {
  const task = { when: { x: ['is old'] }, writes: ['also'] };

  t.throws(() => buildExercise(task), /does not have: is old, also\./);
  t.end();
});
