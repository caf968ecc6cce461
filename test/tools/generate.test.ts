// The files that are quickly generated are up to date. scripts.long.ts checks all of them.

import test from 'tape';
import { kinds } from '../../tools/generate.ts';
import { currentText } from '../../book/files.ts';

for (const kind of ['types', 'exercises', 'points', 'suites'] as const) {
  test(`the generated ${kind} are up to date`, async (t) => {
    const files = await kinds[kind]();
    t.ok(files.size > 0);
    for (const [file, text] of files) {
      t.ok(text === currentText(file), `${file}; if it is not, npm run generate -- ${kind}`);
    }
  });
}
