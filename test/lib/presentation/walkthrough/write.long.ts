// A page that a user writes, and then hands in to somebody at another computer.

import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import '../../../../bin/refresh.js';
import { createMarkdownParser } from '../../../../apps/website/html/markdown.ts';
import { packageRoot } from '../../../../lib/root.ts';
import { runCliIn } from '../../../apps/cli/short-gradings.ts';
import { createEmptyFolder } from '../../../apps/database/folders.ts';
import { forgetfulVoterSource } from '../../../grading-guide.ts';

/** Writes the page of a trace, moves its folder, follows each link, and returns the text. */
function handedIn(t, cwd: string, trace: string): string {
  t.equal(runCliIn(cwd, ['run', trace, '--out', 'report/my-run.md']).status, 0);
  const copy = createEmptyFolder(t);
  cpSync(join(cwd, 'report'), copy, { recursive: true });
  const text = readFileSync(join(copy, 'my-run.md'), 'utf8');
  const html = createMarkdownParser().render(text);
  const links = [...html.matchAll(/ (?:href|src)="([^"]+)"/g)].map(([, link]) => link);
  const lands = (link: string) =>
    link.startsWith('#')
      ? html.includes(` id="${link.slice(1)}"`)
      : link.startsWith('https://') || (!link.includes('/') && existsSync(join(copy, link)));
  t.ok(links.includes('#term') && links.includes('my-run.svg'));
  t.deepEqual(
    links.filter((link) => !lands(link)),
    [],
  );
  t.deepEqual(
    [packageRoot, cwd].filter((folder) => text.includes(folder)),
    [],
  );
  return text;
}

test('the links of a page work in a copy of its folder', (t) => {
  const cwd = createEmptyFolder(t);
  runCliIn(cwd, ['run', '3', '--out', 'my-run.trace.jsonl']);
  handedIn(t, cwd, 'my-run.trace.jsonl');
  t.end();
});

test('so do those of a run that fails a grade in a project, and it opens with what is at stake', (t) => {
  const folder = createEmptyFolder(t);
  runCliIn(folder, ['init', 'mine']);
  const cwd = join(folder, 'mine');
  writeFileSync(join(cwd, 'ada.ts'), forgetfulVoterSource);
  runCliIn(cwd, ['grade', 'ada.ts', '--chapter', '3', '--seed', '1', '--runs', 'runs']);
  const text = handedIn(t, cwd, 'runs/03-voting/safety.trace.jsonl');
  t.match(text, /^# .*\n\nTwo nodes can lead the same /);
  t.end();
});
