// Renderers choose notes by kind, priority, and whether they spoil, and never by their words.

import test from 'tape';
import { makeNotes, makeSpoilerNotes } from '../../../../lib/grader/describe/diagnostic.ts';
import { renderFullText, renderProblem } from '../../../../lib/grader/render/render.ts';

const diagnostic = (...notes) => ({ headline: 'A votes twice.', code: [], notes: notes.flat() });

test('the last row of the full text goes to the note with the higher priority', (t) => {
  const filler = Array(13).fill('row');
  const crowded = diagnostic(
    makeNotes({ kind: 'remark', priority: 'lowest' }, 'minor'),
    makeNotes({ kind: 'remark', priority: 'required' }, ...filler),
    makeNotes({ kind: 'remark', priority: 'high' }, 'major'),
  );
  t.equal(renderFullText(crowded).details, [...filler, 'major'].join('\n'));
  t.end();
});

test('omitting a kind keeps another note with the same words', (t) => {
  const twice = diagnostic(
    makeNotes({ kind: 'value', priority: 'high' }, 'same'),
    makeNotes({ kind: 'harm run', priority: 'low' }, 'same'),
  );
  t.equal(renderFullText(twice, 'harm run').details, '  same');
  t.end();
});

test('a live problem has spoilers only in its answer', (t) => {
  const notes = [
    makeNotes({ kind: 'summary', priority: 'notInFullText' }, 'yours'),
    makeSpoilerNotes({ kind: 'summary', priority: 'notInFullText' }, 'ours'),
  ];
  t.deepEqual(renderProblem(diagnostic(...notes)), {
    says: 'A votes twice.',
    facts: ['yours'],
    answer: ['ours'],
    code: [],
  });
  t.end();
});
