// The steps on the page of a run.

import test from 'tape';
import { pageFiles } from '../../../../apps/website/markdown/files.ts';
import { textOf } from '../../../../lib/root.ts';

test('a page cites the paper where a step first names a rule', (t) => {
  const pages = pageFiles().filter((file) => file.startsWith('traces/'));
  const uncited = pages.flatMap((file) => {
    const known = new Set<string>();
    const named = textOf(file).matchAll(/^- \[`([a-z-]+)`\]\([^)]*protocol\.md#\1\)(.{2})/gm);
    return [...named].flatMap(([, rule = '', next]) => {
      const isFirst = !known.has(rule);
      known.add(rule);
      return isFirst && next !== ' (' ? [`${file}: ${rule}`] : [];
    });
  });
  t.deepEqual(uncited, []);
  t.end();
});

test('a protocol page names the chapter at each rule that is new or changed in it', (t) => {
  const text = textOf('traces/11-membership/protocol.md');
  const listed = [...text.matchAll(/^(New|Changed) in this chapter: (.*)$/gm)].flatMap(
    ([, , rules = '']) => [...rules.matchAll(/`([a-z-]+)`/g)].map(([, rule]) => rule),
  );
  const sections = text.split('\n### ').filter((section) => /^Listens to .*\[11\]/m.test(section));
  t.ok(listed.includes('start-election'));
  t.deepEqual(sections.map((section) => section.split('\n')[0]).sort(), listed.sort());
  t.end();
});
