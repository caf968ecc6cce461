// Which decision of an exercise a cause is about.

import test from 'tape';
import { decisionOf } from '../../../../lib/grader/diagnose/decision-of.ts';

const exercise = {
  tasks: { count: { when: {} }, lead: { writes: ['then'] }, quit: { when: {} } },
  decisions: [
    { attack: 'duplicate', rule: 'count', condition: 'is new' },
    { attack: 'old term', rule: 'count', condition: 'is current' },
    { attack: 'short log', rule: 'vote', condition: 'is up to date', failures: ['index'] },
    { attack: 'old log', rule: 'vote', condition: 'is up to date', failures: ['term'] },
    { attack: 'silence', rule: 'lead' },
    { attack: 'partition', rule: 'quit' },
  ],
};

const inAction = (rule: string) => ({ foundBy: 'swapping', rule, isInSubmission: true });
const tooStrict = (rule: string) => ({ ...inAction(rule), conditions: [] });
const fires = (rule: string, ...unmet: string[]) => ({ ...tooStrict(rule), unmet });

test('a decision is found by our condition, else by its failures, else as the only one that fits', (t) => {
  for (const [name, cause, failed, attack] of [
    ['one condition fails', fires('count', 'is new'), [], 'duplicate'],
    ['several fail', fires('count', 'is a yes', 'is current', 'is new'), [], 'old term'],
    ['two share a condition', fires('vote', 'is up to date'), ['term'], 'old log'],
    ['a line is broken', { ...inAction('vote'), foundBy: 'line' }, ['index'], 'short log'],
    ['the student writes the action', inAction('lead'), [], 'silence'],
    ['the student writes only a condition', tooStrict('quit'), [], 'partition'],
  ])
    t.equal(decisionOf(exercise, cause, failed)?.attack, attack, name);
  t.end();
});

test('in doubt, there is no decision', (t) => {
  for (const [name, cause, failed] of [
    ['the rule is too strict', tooStrict('count'), []],
    ['another condition fails', fires('vote', 'is free'), ['term']],
    ['nothing tells two apart', fires('vote', 'is up to date'), ['another']],
    ['the fault is in an action, and the decisions are not', inAction('count'), []],
    ['or the reverse', tooStrict('lead'), []],
    ['the node has no such rule', { ...inAction('lead'), isInSubmission: false }, []],
    ['there is no cause', undefined, ['term']],
  ])
    t.equal(decisionOf(exercise, cause, failed), undefined, name);
  t.end();
});
