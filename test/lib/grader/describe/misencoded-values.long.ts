// A node can have the right logic, but encode a value in a way that the grader reads differently,
// such as "none" for null. It then fails a check that seems unrelated, so the explanation must also
// name the field and its right form.

import test from 'tape';
import { assignmentNamed } from '../../../../chapters/teaching/assignments.ts';
import figure2 from '../../../plain/figure-2.ts';
import { inStyle } from '../../../plain/styles.ts';
import { explainWitness } from '../witness.ts';

/** Returns a function that adds these fields to an object, unless it has them. */
const addDefaults = (defaults) => (object) => ({ ...defaults, ...object });

/** Returns a function that sets an object's field to `misencoded` if its value is `usual`. */
const replaceValue = (field, usual, misencoded) => (object) =>
  object[field] === usual ? { ...object, [field]: misencoded } : object;

/** A correct node that does only what Figure 2 of the paper says. */
const plainNodeIn = (name) => ({ assignment: assignmentNamed(name), correctNode: figure2 });

/** The chapter's own solution. */
function solutionOf(name) {
  const assignment = assignmentNamed(name);
  return { assignment, correctNode: assignment.node };
}

// A `style` rewrites one kind of object that the correct node returns: its `state`, each `effect`,
// the fields that it persists (`write`), or the `log` among those (`logWrite`).
const cases = [
  {
    ...plainNodeIn('capstone-elect'),
    style: { state: replaceValue('votedFor', null, 'none') },
    witness: 'recovery 0',
    advice: /votedFor is "none", which is not a node name/,
  },
  {
    ...plainNodeIn('figure-2'),
    style: { effect: replaceValue('leaderId', null, -1) },
    witness: 'power-failure 0',
    advice: /leaderId of an answer is -1, which is not a node name/,
  },
  {
    ...plainNodeIn('figure-2'),
    style: { effect: ({ leaderId, ...rest }) => ({ ...rest, leader_id: leaderId }) },
    witness: 'power-failure 0',
    advice: /`leader_id`, but clients look for `leaderId`/,
  },
  {
    ...plainNodeIn('figure-2'),
    // The array has one more slot, as if for the node itself, which stays 0.
    style: { state: (state) => ({ ...state, nextIndex: [...Object.values(state.nextIndex), 0] }) },
    witness: 'replicates 0',
    advice: /`nextIndex` is an array/,
  },
  {
    ...plainNodeIn('figure-2'),
    // `upTo` is the last index to keep on disk. Go's `omitempty` would leave out a 0 like this.
    style: { logWrite: replaceValue('upTo', 0, undefined) },
    witness: 'small-repairs 6',
    advice: /include `upTo`, even if it is 0/,
  },
  {
    ...solutionOf('08-persistence'),
    // The -1 is meant as "delete nothing".
    style: { logWrite: addDefaults({ upTo: -1 }) },
    witness: 'power-failure 0',
    advice: /`upTo: -1` deletes all entries/,
  },
  {
    ...solutionOf('09-clients'),
    style: { effect: replaceValue('result', null, '') },
    witness: 'recovery 1',
    advice: /result "", which counts as a value/,
  },
  {
    ...solutionOf('10-snapshots'),
    // The null is meant as "the snapshot has not changed".
    style: { write: addDefaults({ snapshot: null }) },
    witness: 'small-repairs 24',
    advice: /`snapshot: null` deletes/,
  },
];

test('both the full and the short explanation have advice on a misencoded field', (t) => {
  for (const { assignment, correctNode, style, witness, advice } of cases) {
    const node = inStyle(correctNode, style);

    const { text, problem } = explainWitness(assignment, node, witness);

    t.match(text, advice, 'in what `grade` prints');
    t.match([problem.says, ...problem.facts].join(' '), advice, 'in what `watch` shows');
  }
  t.end();
});
