// An explanation describes a failure with a headline and notes. Renderers choose among the notes by
// kind, by priority, and by whether they give away the solution (spoilers), never by their text.

import test from 'tape';
import { makeNotes, makeSpoilerNotes } from '../../../../lib/grader/describe/explanation.ts';
import { renderFullText, renderProblem } from '../../../../lib/grader/render/render.ts';

const explanationWith = (...notes) => ({
  headline: 'A votes twice.',
  code: [],
  notes: notes.flat(),
});

test('the last free row of the full text goes to the note with the higher priority', (t) => {
  // The full text has 15 rows. The headline and these required notes leave one.
  const required = Array(13).fill('row');
  const explanation = explanationWith(
    makeNotes({ kind: 'remark', priority: 'lowest' }, 'minor'),
    makeNotes({ kind: 'remark', priority: 'required' }, ...required),
    makeNotes({ kind: 'remark', priority: 'high' }, 'major'),
  );

  const { details } = renderFullText(explanation);

  t.equal(details, [...required, 'major'].join('\n'));
  t.end();
});

test('omitting one kind of note keeps a note of another kind with the same text', (t) => {
  const omittedKind = 'harm run';
  const explanation = explanationWith(
    makeNotes({ kind: 'value', priority: 'high' }, 'same'),
    makeNotes({ kind: omittedKind, priority: 'low' }, 'same'),
  );

  const { details } = renderFullText(explanation, omittedKind);

  t.equal(details, '  same', 'only the note of the kind value remains, which is indented');
  t.end();
});

test('renderProblem puts spoilers into `answer`, and other notes into `facts`', (t) => {
  const explanation = explanationWith(
    makeNotes({ kind: 'summary', priority: 'notInFullText' }, 'yours'),
    makeSpoilerNotes({ kind: 'summary', priority: 'notInFullText' }, 'ours'),
  );

  const problem = renderProblem(explanation);

  t.deepEqual(problem, { says: 'A votes twice.', facts: ['yours'], answer: ['ours'], code: [] });
  t.end();
});
