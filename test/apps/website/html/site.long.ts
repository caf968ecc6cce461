// The website: every link in it leads somewhere, and all markup of the pages becomes HTML.

import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import test from 'tape';
import {
  listFilesRecursively,
  listMarkdownPages,
} from '../../../../apps/website/markdown/files.ts';
import { builtSite, repository } from '../built.ts';

/** A browser shows or uses these files, and offers to save all others. */
const isShown = /\.(html|svg|png|css|js)$/;

test('every link leads to a file that a browser shows, and to an anchor in it', async (t) => {
  const folder = await builtSite();
  const files = new Set(listFilesRecursively(folder));
  const shown = new Map(
    [...files]
      .filter((file) => file.endsWith('.html'))
      .map((file) => [file, readFileSync(join(folder, file), 'utf8')]),
  );
  t.ok(shown.size >= listMarkdownPages().length, 'every page is there');
  t.match(
    shown.get('index.html'),
    /action main" href="tour.html/,
    'the first page offers the tour',
  );
  const idsIn = new Map(
    [...shown].map(([file, text]) => [
      file,
      new Set([...text.matchAll(/\bid="([^"]+)"/g)].map(([, id]) => id)),
    ]),
  );
  for (const [file, text] of shown) {
    const broken = [...text.matchAll(/\b(?:href|src)="([^"]+)"/g)]
      .map(([, address = '']) => address)
      .filter((address) => !/^[a-z]+:/.test(address))
      .filter((address) => {
        const [path = '', anchor] = address.replace(/\?[^#]*/, '').split('#');
        const target = path === '' ? file : posix.join(posix.dirname(file), path);
        if (!files.has(target) || !isShown.test(target)) return true;
        return anchor !== undefined && !idsIn.get(target)?.has(anchor);
      });
    const plain = text.replace(/<(code|pre|svg|script)\b.*?<\/\1>/gs, '').replace(/<[^>]+>/g, '\n');
    const unread = plain.split('\n').filter((line) => /\*\*|~~|\]\(|^\|/.test(line));
    t.equal([...broken, ...unread].join('\n'), '', file);
  }
  const lessons = [...shown].filter(([file]) => /^chapters\/[^/]+\/index/.test(file));
  const forTerminals = lessons.filter(([, text]) => /raft-notebook (watch|hint) \d/.test(text));
  t.deepEqual(forTerminals, [], 'no lesson sends its reader to a terminal for the exercise');
  t.deepEqual(
    lessons
      .filter(([, text]) => /<\/h1>\n<p[^>]*><a class="to-exercise"/.test(text))
      .map(([file]) => file),
    lessons.map(([file]) => file).filter((file) => files.has(file.replace('index', 'exercise.ts'))),
    'a lesson with an exercise offers it below its title',
  );
  const unexplained = [...shown]
    .filter(([, text]) => />np[mx] /.test(text) && !text.includes(`git clone ${repository}`))
    .map(([file]) => file);
  t.deepEqual(unexplained, [], 'every page with commands says how to get the code');
  const contributing = shown.get('CONTRIBUTING.html')?.replace(/<[^>]+>/g, '') ?? '';
  t.ok(contributing.includes('&lt;!-- terminal --&gt;'), 'a marker in code stays');
  t.end();
});
