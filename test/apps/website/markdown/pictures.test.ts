// The stills in the Markdown of the lessons.

import test from 'tape';
import { pageFiles } from '../../../../apps/website/markdown/files.ts';
import { textOf } from '../../../../lib/root.ts';

test('each still of a lesson has its caption in a fold', (t) => {
  const stills = pageFiles()
    .filter((file) => file.startsWith('chapters/'))
    .flatMap((file) => textOf(file).match(/^<!-- picture:.*?^<!-- \/picture/gms) ?? []);
  const captioned = /!\[(.+?)\]\(.*<details>.*\n\1\n\n<\/details>/s;
  t.ok(stills.length > 50);
  t.deepEqual(
    stills.filter((still) => !captioned.test(still.replaceAll('**', ''))),
    [],
  );
  t.end();
});
