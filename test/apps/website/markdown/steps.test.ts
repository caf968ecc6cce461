// The steps on the page of a run.

import { posix } from 'node:path';
import test from 'tape';
import { listMarkdownPages, listProjectFilesIn } from '../../../../apps/website/markdown/files.ts';
import { readPackageFile } from '../../../../lib/root.ts';

const runs = listProjectFilesIn('traces')
  .filter((file) => file.endsWith('.trace.jsonl'))
  .map((file) => {
    const [header, ...steps] = readPackageFile(file)
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    return { file, header, steps, page: readPackageFile(file.replace('.trace.jsonl', '.md')) };
  });

/** A page shows a positive number, `true`, and a list or an object that isn't empty. */
const isShown = (value) =>
  typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : value > 0;

test('every step of a trace is on its page, with the message that arrived and those that were sent', (t) => {
  const missing = runs.flatMap(({ file, steps, page }) => {
    const passages = page.split(/^(?:- )?\*\*(?=\d)|^<\/details>/m);
    return steps.flatMap(({ step, message, event, effects = [] }) => {
      const told = passages.find((each) => each.startsWith(`${step}.`)) ?? '';
      const fields = Object.entries(event?.from ? event : {})
        .filter(([field, value]) => isShown(value) && !field.startsWith('conflict'))
        .map(([field, value]) => (typeof value === 'object' ? field : `${field} ${value}`));
      const sent = effects.flatMap((each) =>
        each.type === 'send' ? [each.message.type, `${each.message.to} (m${each.id})`] : [],
      );
      return [`${step}.`, ...(message ? [`· m${message}`] : []), ...fields, ...sent]
        .filter((words) => !told.includes(words))
        .map((words) => `${file}, step ${step}: ${words}`);
    });
  });
  t.ok(runs.length > 150);
  t.deepEqual(missing, []);
  t.end();
});

test('a message that is never delivered shows its fields, too', async (t) => {
  t.match(
    readPackageFile('traces/07-prevote/outvoted.md'),
    /^- m1, m2: PreVote \(nextTerm 2, lastLogIndex 0/m,
  );
});

test('a page explains its notation once, before it uses it', (t) => {
  const explains = (page: string, use: RegExp, key: string) =>
    !use.test(page) || page.search(use) === page.lastIndexOf(key);
  const faulty = runs.filter(
    ({ page }) =>
      !explains(page, /\bm\d+\b/, 'm1 is the first') || !explains(page, /\bt\d+ /, 't2 means'),
  );
  t.deepEqual(
    faulty.map(({ file }) => file),
    [],
  );
  t.end();
});

test("a page links its trace, and a chapter's run also links the script that has its name", (t) => {
  const faulty = runs.filter(({ file, header, page }) => {
    if (!page.includes(`](${posix.basename(file)})`)) return true;
    if (!/^traces\/\d/.test(file)) return false;
    const [, script] = /\[this script\]\(\.\.\/\.\.\/(.*?)\)/.exec(page) ?? [];
    return !script || !readPackageFile(script).includes(`'${header.scenario}'`);
  });
  t.deepEqual(
    faulty.map(({ file }) => file),
    [],
  );
  t.end();
});

test('a page cites the paper where a step first names a rule', (t) => {
  const pages = listMarkdownPages().filter((file) => file.startsWith('traces/'));
  const uncited = pages.flatMap((file) => {
    const known = new Set<string>();
    const named = readPackageFile(file).matchAll(
      /^- \[`([a-z-]+)`\]\([^)]*protocol\.md#\1\)(.{2})/gm,
    );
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
  const text = readPackageFile('traces/11-membership/protocol.md');
  const listed = [...text.matchAll(/^(New|Changed) in this chapter: (.*)$/gm)].flatMap(
    ([, , rules = '']) => [...rules.matchAll(/`([a-z-]+)`/g)].map(([, rule]) => rule),
  );
  const sections = text.split('\n### ').filter((section) => /^Listens to .*\[11\]/m.test(section));
  t.ok(listed.includes('start-election'));
  t.deepEqual(sections.map((section) => section.split('\n')[0]).sort(), listed.sort());
  t.end();
});

test('a step that changes a node says more than which messages it receives and sends', (t) => {
  const silent = runs.flatMap(({ file, steps, page }) =>
    [...page.matchAll(/^(?:- )?\*\*(\d+)\.\*\* .*? \*[^*]+\*(?:\. \w+ sends [^.]*\.)?$/gm)]
      .filter(
        ([, step]) =>
          steps[step - 1].event && Object.keys(steps[step - 1].changed ?? {}).length > 0,
      )
      .map(([, step]) => `${file}, step ${step}`),
  );
  t.deepEqual(silent, []);
  t.match(
    readPackageFile('traces/03-voting/split-vote.md'),
    /^- \*\*14\.\*\* .* A now has 2 votes\.$/m,
  );
  t.end();
});

test('the title of a group of steps names the copies that a leader has counted in them', (t) => {
  t.match(
    readPackageFile('traces/05-conflict-backoff/figure-8.md'),
    /^\*\*2 to 5\.\*\* A knows that x=2 is on 2 of 5 nodes/m,
  );
  t.end();
});
