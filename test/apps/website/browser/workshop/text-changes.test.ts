import test from 'tape';
import { mergeEdits } from '../../../../../apps/website/browser/workshop/text-changes.ts';

test('merging two edits of a text keeps what each has inserted', (t) => {
  t.equal(mergeEdits('a\nb', 'xa\nb', 'a\nby'), 'xa\nby', 'in different lines');
  t.equal(mergeEdits('ab', 'axb', 'ayb'), 'ayxb', 'at the same place');
  t.equal(mergeEdits('aa', 'aaa', 'aa'), 'aaa', 'a repeated character');
  t.equal(mergeEdits('abc', 'abxc', ''), 'x', 'inside a part that the other has deleted');
  t.end();
});
