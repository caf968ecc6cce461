// A page gives nothing away before it warns. A reader in an editor sees every fold open, so these
// tests read a page from top to bottom, and ignore what the website would hide.

import test from 'tape';
import { listMarkdownPages } from '../../apps/generate/walkthroughs/files.ts';
import { createMarkdownParser } from '../../apps/website/html/markdown.ts';
import { stripForWebsite } from '../../apps/website/html/site-markdown.ts';
import { gradedChapters } from '../../chapters/chapters.ts';
import { exerciseFile, lessonFile, parseChapterNumber } from '../../lib/chapter/files.ts';
import { listTodoCalls } from '../../lib/exercise/gaps.ts';
import { parseModuleOutline } from '../../lib/exercise/module-outline.ts';
import { readPackageFile } from '../../lib/files/root.ts';
import { sampleUnlessNightly } from '../tiers.ts';

const markdown = createMarkdownParser();
const parsePage = (file) => markdown.parse(readPackageFile(file), {});

/** "This section gives away the exercise", or "… which may give away an exercise". */
const isWarning = ({ type, content }) => type !== 'fence' && /gives? away .*exercise/.test(content);

const isCode = ({ type, info }) => type === 'fence' && ['ts', 'diff'].includes(info);

/** Lists the rules and helpers in which a chapter's exercise has a todo. */
function listNamesToWrite(chapter) {
  const { declared } = parseModuleOutline(readPackageFile(exerciseFile(chapter)));
  return declared
    .filter(({ value }) => value && listTodoCalls(value).length > 0)
    .map(({ name }) => name);
}

test('a lesson warns under its title, except on the website, which folds the code away', (t) => {
  for (const { name } of gradedChapters) {
    const text = readPackageFile(lessonFile(name));
    const [opening] = text.split('\n## ');

    t.ok(markdown.parse(opening, {}).some(isWarning), name);
    t.notOk(markdown.parse(stripForWebsite(opening), {}).some(isWarning), `${name}, website`);
  }
  t.end();
});

test('a reader who jumps to a heading is warned again before the code of a todo', (t) => {
  for (const chapter of gradedChapters) {
    const namesToWrite = listNamesToWrite(chapter);
    const shown = [];
    let hasWarned = false;

    for (const token of parsePage(lessonFile(chapter.name))) {
      if (token.type === 'heading_open') hasWarned = false;
      hasWarned ||= isWarning(token);
      if (!isCode(token)) continue;

      const names = parseModuleOutline(token.content).declared.map(({ name }) => name);
      for (const name of names.filter((each) => namesToWrite.includes(each))) {
        shown.push({ name, hasWarned });
      }
    }

    const shownUnwarned = shown.filter((each) => !each.hasWarned);
    t.ok(shown.length > 0, `${chapter.name} shows such code`);
    t.deepEqual(shownUnwarned, [], chapter.name);
  }
  t.end();
});

test("every page warns before it shows code, a rule's conditions, or what a rule did", (t) => {
  // A walkthrough has "[`grant-vote`](protocol.md#grant-vote) (§5.2): …" in a fold, and the page on
  // what breaks has "Without “is a candidate”: …". A protocol page links to "raft.ts#L46".
  const revealingText = /^\[`[\w-]+`\]\([^)]*protocol\.md#[\w-]+\) \(|>Without “|raft\.ts#L/;
  const isRevealing = (token) => isCode(token) || revealingText.test(token.content);
  const pagesIn = (folder) => listMarkdownPages().filter((file) => file.startsWith(folder));
  const pages = [...pagesIn('chapters/'), ...pagesIn('starters/')];
  pages.push(...sampleUnlessNightly(pagesIn('traces/'), 3));

  const tokensByPage = new Map(pages.map((file) => [file, parsePage(file)]));
  const revealing = pages.filter((file) => tokensByPage.get(file).some(isRevealing));
  const warningTooLate = revealing.filter((file) => {
    const tokens = tokensByPage.get(file);
    return !tokens.slice(0, tokens.findIndex(isRevealing)).some(isWarning);
  });

  t.ok(revealing.length > pages.length / 2, 'most pages have something to give away');
  t.deepEqual(warningTooLate, []);
  t.end();
});

test('a lesson says how to check its exercise, and links to the student guide', (t) => {
  for (const { name } of gradedChapters) {
    const inline = parsePage(lessonFile(name)).flatMap(({ children }) => children ?? []);
    const command = `npx raft-notebook watch ${parseChapterNumber(name)}`;

    const namesCommand = inline.some(({ content }) => content === command);
    const links = inline.map((token) => token.attrGet('href'));

    t.ok(namesCommand, command);
    t.ok(links.includes('../../docs/student-guide.md'), name);
  }
  t.end();
});
