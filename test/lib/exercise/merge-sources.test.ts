// `mergeSources` bundles source files into one text, without what is unused.

import test from 'tape';
import { mergeSources } from '../../../lib/exercise/merge-sources.ts';

test('merging drops an unused import, unless the caller asks to keep it', (t) => {
  // The only use of `one` is a shorthand property, and `two` has none.
  const text = "import { one, two } from './numbers.ts';\n\nexport const numbers = { one };\n";
  const files = [{ file: 'chapter.ts', text }];
  const nothingLeftOut = new Set();

  const byDefault = mergeSources(files);
  const keepingTwo = mergeSources(files, nothingLeftOut, new Set(['two']));

  t.equal(byDefault.text, text.replace(', two', ''));
  t.equal(keepingTwo.text, text);
  t.end();
});
