// `mutateAnswer` makes the mutants of an answer to an exercise: copies with one small edit, each
// named `<place>: <original code> → <edit>`. It must edit all that the student wrote, and leave
// alone what the exercise supplies.

import test from 'tape';
import { mutateAnswer } from '../../../../apps/grader/self-check/mutate.ts';

/** A file in which a student fills in one condition and one action. All the rest is supplied. */
const ruleWith = (condition: string, action: string) => `
  const given = rule({ then(me) { me.term += 1; } });
  const vote = rule({
    when: { 'is up': (me) => me.isUp, 'may vote': (me) => ${condition} },
    then(me) { supplied(); ${action} },
  });`;

const exercise = ruleWith("todo('vote')", "todo('vote');");

const listMutantNames = (answer: string) => [...mutateAnswer(exercise, answer).keys()];

test('a mutant deletes a statement, makes a condition constant, shifts a comparison, or drops a 1', (t) => {
  const answer = ruleWith("a < b + 1 && role === 'leader'", 'if (c || d) send();');

  // An operand only gets the value that makes it drop out: true in an &&, and false in an ||.
  t.deepEqual(listMutantNames(answer), [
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

test('a helper is mutated only if the answer uses it', (t) => {
  const helpers = 'const used = (a) => a - 1; const unused = (a) => a + 1;';
  const answer = helpers + ruleWith('used(me)', '');

  t.deepEqual(listMutantNames(answer), [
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

// The compiler refuses `<` on a value that may be undefined, so a student would add `?? 0`, too.
test('a mutant that turns an equality into an order adds ?? 0 to each side that is not a number', (t) => {
  const mutants = mutateAnswer(exercise, ruleWith('termAt(i) !== term', ''));

  const shifted = ruleWith('(termAt(i) ?? 0) < (term ?? 0)', '');
  t.equal(mutants.get('vote.when: termAt(i) !== term → <'), shifted);

  const withNumber = mutateAnswer(exercise, ruleWith('a === 3', ''));
  t.equal(withNumber.get('vote.when: a === 3 → >='), ruleWith('(a ?? 0) >= 3', ''));

  const withOrder = mutateAnswer(exercise, ruleWith('a > b', ''));
  t.equal(withOrder.get('vote.when: a > b → >='), ruleWith('a >= b', ''), 'this one compiles');
  t.end();
});

test('a supplied helper is left alone, even if the blank has another layout and no comments', (t) => {
  const blank = `function shared(a) { if (a > 1) { go(); } }${exercise}`;
  const answer = `function shared(a) { if (a>1) { /* Why. */ go() } }${ruleWith('a', 'shared();')}`;

  t.deepEqual(
    [...mutateAnswer(blank, answer).keys()],
    ['vote.when: a → true', 'vote.when: a → false', 'vote.then: shared(); → deleted'],
  );
  t.end();
});

test('a supplied condition is left alone, even if the answer keeps it in a constant', (t) => {
  const answer = `const shared = { 'is up': (me) => me.isUp, 'may vote': (me) => a };
    const vote = rule({ when: shared });`;

  // There is no mutant of 'is up'.
  t.deepEqual(listMutantNames(answer), ['vote.when: a → true', 'vote.when: a → false']);
  t.end();
});

test('no mutant compares the IDs of nodes by order', (t) => {
  t.deepEqual(listMutantNames(ruleWith('peer !== reply.from', '')), [
    'vote.when: peer !== reply.from → true',
    'vote.when: peer !== reply.from → false',
  ]);
  t.end();
});

test('a comparison that also guards against a missing value has a mutant that keeps the guard', (t) => {
  const mutants = mutateAnswer(exercise, ruleWith('copy?.term === term && copy.index', ''));

  t.equal(
    mutants.get('vote.when: copy?.term === term → copy != null'),
    ruleWith('copy != null && copy.index', ''),
  );
  t.end();
});

test("a mutant takes the term of the log's last entry for that of another entry", (t) => {
  const mutants = mutateAnswer(exercise, ruleWith('me.log.termAt(index) === term', ''));

  t.equal(
    mutants.get('vote.when: me.log.termAt(index) → me.log.lastTerm'),
    ruleWith('me.log.lastTerm === term', ''),
  );
  t.end();
});
