// The mutator edits all that a student writes, and leaves alone what the exercise supplies.

import test from 'tape';
import { mutateAnswer } from './mutate.ts';

const ruleWith = (condition: string, action: string) => `
  const given = rule({ then(me) { me.term += 1; } });
  const vote = rule({
    when: { 'is up': (me) => me.isUp, 'may vote': (me) => ${condition} },
    then(me) { supplied(); ${action} },
  });`;
const exercise = ruleWith("todo('vote')", "todo('vote');");
const namesOf = (answer: string) => [...mutateAnswer(exercise, answer).keys()];

test('a mutant deletes a statement, fixes a condition or an operand, shifts a comparison, or drops a 1', (t) => {
  t.deepEqual(namesOf(ruleWith("a < b + 1 && role === 'leader'", 'if (c || d) send();')), [
    "vote.when: a < b + 1 && role === 'leader' → true",
    "vote.when: a < b + 1 && role === 'leader' → false",
    'vote.when: a < b + 1 → true',
    'vote.when: a < b + 1 → <=',
    'vote.when: b + 1 → b',
    "vote.when: role === 'leader' → true",
    'vote.then: if (c || d) send(); → deleted',
    'vote.then: c || d → true',
    'vote.then: c || d → false',
    'vote.then: c → false',
    'vote.then: d → false',
  ]);
  t.end();
});

test('a helper is mutated if the answer uses it', (t) => {
  const helpers = 'const used = (a) => a - 1; const unused = (a) => a + 1;';
  t.deepEqual(namesOf(helpers + ruleWith('used(me)', '')), [
    'vote.when: used(me) → true',
    'vote.when: used(me) → false',
    'used: a - 1 → a',
  ]);
  t.end();
});

test('a statement that is written twice has a mutant for each place', (t) => {
  const mutants = mutateAnswer(exercise, ruleWith('a', 'send();write();send();'));
  t.equal(mutants.get('vote.then: send(); → deleted'), ruleWith('a', 'write();send();'));
  t.equal(mutants.get('vote.then: send(); → deleted (again)'), ruleWith('a', 'send();write();'));
  t.end();
});

test('a shifted comparison takes a missing value for 0', (t) => {
  const mutants = mutateAnswer(exercise, ruleWith('termAt(i) !== term', ''));
  const shifted = ruleWith('(termAt(i) ?? 0) < (term ?? 0)', '');
  t.equal(mutants.get('vote.when: termAt(i) !== term → <'), shifted);
  t.end();
});

test('a supplied condition is left alone, even if the answer keeps it in a constant', (t) => {
  const answer = `const shared = { 'is up': (me) => me.isUp, 'may vote': (me) => a };
    const vote = rule({ when: shared });`;
  t.deepEqual(namesOf(answer), ['vote.when: a → true', 'vote.when: a → false']);
  t.end();
});
