// Renderers choose notes by kind, priority, and whether they spoil, and never by their words.

import test from 'tape';
import { makeNotes, makeSpoilerNotes } from '../../../../lib/grader/describe/diagnostic.ts';
import { renderFullText, renderProblem } from '../../../../lib/grader/render/render.ts';

const diagnostic = (...notes) => ({ headline: 'A votes twice.', code: [], notes: notes.flat() });

test('the last row of the full text goes to the note with the higher priority', (t) => {
  const filler = Array(13).fill('row');
  const crowded = diagnostic(
    makeNotes('remark', 'lowest', 'minor'),
    makeNotes('remark', 'required', ...filler),
    makeNotes('remark', 'high', 'major'),
  );
  t.equal(renderFullText(crowded).details, [...filler, 'major'].join('\n'));
  t.end();
});

test('omitting a kind keeps another note with the same words', (t) => {
  const twice = diagnostic(
    makeNotes('value', 'high', 'same'),
    makeNotes('harm run', 'low', 'same'),
  );
  t.equal(renderFullText(twice, 'harm run').details, '  same');
  t.end();
});

test('a live problem has spoilers only in its answer', (t) => {
  const notes = [
    makeNotes('summary', 'none', 'yours'),
    makeSpoilerNotes('summary', 'none', 'ours'),
  ];
  t.deepEqual(renderProblem(diagnostic(...notes)), {
    says: 'A votes twice.',
    facts: ['yours'],
    answer: ['ours'],
    code: [],
  });
  t.end();
});
