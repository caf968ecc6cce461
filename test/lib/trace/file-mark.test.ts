// A command recognizes its own files by their mark, and those of earlier releases without one.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'tape';
import { writeWalkthrough } from '../../../apps/api/traces.ts';
import { renderLogReportPage } from '../../../apps/etcd-logs/page.ts';
import { formatHtmlReport } from '../../../lib/grader/report/html.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';
import { assertReplaceable } from '../../../lib/terminal/overwrite-guard.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { createEmptyFolder } from '../../apps/database/folders.ts';
import { typicalReport } from '../grader/report/reports.ts';
import { longTest } from '../../tiers.ts';

const replacing = (t, kind, text: string) => () => {
  const file = join(createEmptyFolder(t), 'earlier');
  writeFileSync(file, text);
  assertReplaceable(file, kind);
};

longTest('the last line is enough to recognize a file, and its kind', (t) => {
  const trace = readTrace(join(__dirname, '../../released/search.trace.jsonl'));
  const [story] = writeWalkthrough(trace, join(createEmptyFolder(t), 'run.md'));
  const written = {
    result: formatHtmlReport(typicalReport),
    page: renderLogReportPage('etcd.log', []),
    story: readFileSync(story, 'utf8'),
  };
  for (const [kind, text] of Object.entries(written)) {
    const reworded = `Other words.\n${text.trimEnd().split('\n').at(-1)}\n`;
    t.doesNotThrow(replacing(t, kind, reworded), kind);
    t.throws(replacing(t, 'worksheet', reworded), UsageError);
    t.throws(replacing(t, kind, `${reworded}My notes.\n`), UsageError);
  }
  t.end();
});

test('files in the form of 0.4.0 are replaced, although they have no mark', (t) => {
  const start = '<!doctype html>\n<html lang="en">\n';
  const meta = '<meta charset="utf-8">\n<meta name="viewport">\n';
  const excerpts = {
    result: `${start}${meta}<title>Voting: 30 of 30 points (ada)</title>\n<style>`,
    page: `${start}<head>\n${meta}<title>etcd.log</title>\n<style>\n:root { color-scheme: light dark; }\nbody { max-width: 60rem; margin`,
    story:
      '# A run\n\n<details>\n<summary>The state of the nodes at the end</summary>\n</details>\n',
  };
  for (const [kind, text] of Object.entries(excerpts))
    t.doesNotThrow(replacing(t, kind, text), kind);
  t.end();
});
