// Comments and the contributors' pages point readers to other files. These tests find the pointers
// that a move or a rename has left behind.

import { readdirSync } from 'node:fs';
import { posix } from 'node:path';
import MarkdownIt from 'markdown-it';
import test from 'tape';
import { listProjectFilesIn } from '../apps/generate/walkthroughs/files.ts';
import { packageRoot, readPackageFile } from '../lib/files/root.ts';

const topFolders = ['apps', 'bin', 'chapters', 'docs', 'lib', 'starters', 'test', 'tools'];

// Stored releases have the paths of their time, so they neither need checking nor prove anything.
const ourPaths = [...topFolders, 'suites', 'traces']
  .flatMap(listProjectFilesIn)
  .filter((path) => !/^test\/released\/[^/]+\//.test(path));

/** For `lib/node/log.ts`, these are that path, `node/log.ts`, and `log.ts`. */
function listEndings(path: string): string[] {
  const segments = path.split('/');
  return segments.map((_, start) => segments.slice(start).join('/'));
}

const pathsFromRoot = new Set([...readdirSync(packageRoot), ...ourPaths]);
const endings = new Set([...pathsFromRoot].flatMap(listEndings));

/** What a comment may name although the repository lacks it: built folders, and users' files. */
const madeElsewhere = new Set(['dist', 'site', 'ada.ts']);

/** Whether a word is a source file or a folder, as `log.ts` and `lib/node/` are. */
const looksLikePath = (word: string) => /\w\.tsx?$|\w\/$/.test(word);

const startsAtRoot = (word: string) => topFolders.some((folder) => word.startsWith(`${folder}/`));

/** Lists the words of a text that could be paths, without patterns such as `x.*.ts` or `a/NAME`. */
function listWords(text: string): string[] {
  const words = text.match(/[\w./*<>:@~-]+/g) ?? [];
  return words
    .map((word) => word.replace(/[.:]+$/, ''))
    .filter((word) => !/[*<>:@~]|NAME|^\//.test(word));
}

/** Whether `path` starts in `folder` or above it. Many folders share a name, such as `teaching`. */
function isNearby(path: string, folder: string): boolean {
  if (pathsFromRoot.has(posix.join(folder, path))) return true;
  return folder !== '.' && isNearby(path, posix.dirname(folder));
}

/**
 * Lists the paths in a file's comments that lead nowhere. A name in backticks or quotes may be an
 * invented example, so it counts only if it is a file's whole path. Tests quote their own fixtures
 * everywhere, so the same goes for all names in a test.
 */
function listStalePathsInComments(file: string, source: string): string[] {
  // Going by lines takes milliseconds, where parsing every file would take seconds.
  const comments = (source.match(/^ *(\/\/|\/\*\*| \*) .*/gm) ?? []).join('\n');
  const prose = file.startsWith('test/') ? '' : comments.replace(/`[^`]*`|"[^"]*"/g, '');

  const wholePaths = listWords(comments).filter(
    (word) => startsAtRoot(word) && /\.(tsx?|md)$/.test(word),
  );
  const namesInProse = listWords(prose).filter(looksLikePath);

  return [...new Set([...wholePaths, ...namesInProse])].filter((word) => {
    const path = word.replace(/\/$/, '');
    if (madeElsewhere.has(path) || isNearby(path, posix.dirname(file))) return false;

    // Only a file may be anywhere in the repository.
    return word.endsWith('/') || !endings.has(path);
  });
}

test('a comment is stale if it names a missing file, unless the name is quoted as an example', (t) => {
  const source = [
    '// See log.ts, ../rules/step.ts, and lib/node/. A student may hand in `gone.ts`.',
    '// The rest is in moved.ts, ../step.ts, workshop/, and `lib/rules/log.ts`.',
    "const name = 'lib/no-comment.ts';",
  ].join('\n');

  const stale = listStalePathsInComments('lib/node/contract.ts', source);

  t.deepEqual(stale.sort(), ['../step.ts', 'lib/rules/log.ts', 'moved.ts', 'workshop/']);
  t.end();
});

test('the files and folders that comments name exist', (t) => {
  // Starters and students' exercises describe a user's project, and not this repository.
  const sources = ourPaths.filter(
    (path) =>
      /\.(tsx?|[cm]?js)$/.test(path) &&
      !/^starters\/|^test\/cases\/|\/(exercise|bug)\.ts$/.test(path),
  );

  const stale = sources.flatMap((file) =>
    listStalePathsInComments(file, readPackageFile(file)).map((path) => `${file}: ${path}`),
  );

  t.deepEqual(stale, [], 'correct these paths, or put an invented name in backticks');
  t.end();
});

test("the files and folders that the contributors' pages name exist", (t) => {
  const pages = ['CONTRIBUTING.md', 'docs/architecture.md', 'docs/recipes.md', 'docs/formats.md'];
  const codeSpans = pages
    .flatMap((page) => new MarkdownIt().parse(readPackageFile(page), {}))
    .flatMap((block) => block.children ?? [])
    .filter((token) => token.type === 'code_inline');

  const stale = codeSpans
    .filter(({ content }) => !content.includes(' '))
    .flatMap(({ content }) => listWords(content))
    .filter((word) => looksLikePath(word) || startsAtRoot(word))
    .map((word) => word.replace(/\/$/, ''))
    .filter((path) => !madeElsewhere.has(path) && !endings.has(path));

  t.deepEqual(stale, []);
  t.end();
});
