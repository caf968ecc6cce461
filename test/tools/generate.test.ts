// The files that are quickly generated are up to date. scripts.long.ts checks all of them.

import test from 'tape';
import { kinds } from '../../tools/generate.ts';
import { currentText } from '../../apps/website/markdown/files.ts';

for (const kind of ['types', 'exercises', 'points', 'suites'] as const) {
  test(`the generated ${kind} are up to date`, async (t) => {
    const files = await kinds[kind]();
    t.ok(files.size > 0);
    for (const [file, text] of files) {
      const [made, found] = [text, currentText(file)].map((each) => each?.split('\n') ?? []);
      const line = (made.length > found.length ? made : found).findIndex(
        (_, at) => made[at] !== found[at],
      );
      t.equal(found[line], made[line], `${file}; if it is not, npm run generate -- ${kind}`);
    }
  });
}
