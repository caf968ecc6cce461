// An own chapter may name a Markdown page with the text of its assignment. This file reads that
// page for a handout, along with the pictures that it links to. Everything else in the chapter's
// folder is private, so a link can bring along only a picture that really is in that folder.

import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join, posix, relative } from 'node:path';
import { unescape } from 'node:querystring';
import type { Token } from 'markdown-it';
import MarkdownIt from 'markdown-it';
import { readSavedText } from '../../../lib/files/read-text.ts';
import { UsageError } from '../../../lib/terminal/flags.ts';

/** All paths start at the chapter's folder. */
export interface AssignmentPage {
  /** The content of the page, and then of each picture, by path. */
  readonly files: ReadonlyMap<string, string | Buffer>;
  /** The other files that the page links to. */
  readonly otherLinks: readonly string[];
}

interface Link {
  readonly url: string;
  /** True if the page shows the file in place, and false for a link to click. */
  readonly isEmbedded: boolean;
}

const markdown = new MarkdownIt({ html: true });

const pictureName = /\.(png|jpe?g|gif|svg|webp|avif)$/i;

/** Throws UsageError if the page or one of its pictures can't be handed out. */
export function readAssignmentPage(folder: string, page: string): AssignmentPage {
  const shownPage = relative('', join(folder, page));
  const pageProblem = /\.md$/i.test(page) ? findObstacle(folder, page) : 'is not a `.md` file';
  if (pageProblem) {
    throw new UsageError(
      `The page ${shownPage} ${pageProblem}, so no handout was made. Correct \`page\` in chapter.ts.`,
    );
  }

  const text = readSavedText(join(folder, page));
  const files = new Map<string, string | Buffer>([[posix.normalize(page), text]]);
  const otherLinks = new Set<string>();
  for (const { url, isEmbedded } of listLinks(markdown.parse(text, {}))) {
    const path = findLinkedPath(url, page);
    if (path === undefined || files.has(path)) continue;

    const isPicture = pictureName.test(path);
    if (!isEmbedded && (!isPicture || isOutside(path))) {
      otherLinks.add(path);
      continue;
    }

    const problem = isPicture ? findObstacle(folder, path) : 'is not a picture';
    if (problem) {
      throw new UsageError(
        `The page ${shownPage} links to ${path}, which ${problem}, so no handout was made. Put the picture into the chapter's folder, or correct the link.`,
      );
    }
    files.set(path, readFileSync(join(folder, path)));
  }
  return { files, otherLinks: [...otherLinks] };
}

/** Matches `/x`, `C:/x`, `../x`, and `a\..\..\x`. */
const isOutside = (path: string): boolean =>
  /^(\/|[a-z]:|\.\.(\/|$))/i.test(posix.normalize(path.replaceAll('\\', '/')));

/** Says why a file can't go into a handout, if it can't. */
function findObstacle(folder: string, path: string): string | undefined {
  if (isOutside(path)) return "is outside the chapter's folder";

  const file = join(realpathSync(folder), path);
  if (!existsSync(file)) return 'does not exist';
  // Under a harmless name, a symbolic link could stand for the solution.
  if (realpathSync(file) !== file) return 'is reached through a symbolic link';
  return statSync(file).isFile() ? undefined : 'is not a file';
}

/**
 * Turns `img/two%20copies.png?raw=1` into `img/two copies.png`. Returns undefined for an address on
 * the web, such as `https://x` or `//x`, and for a place in the page itself, such as `#task`.
 */
function findLinkedPath(url: string, page: string): string | undefined {
  // A single letter before the colon is a drive.
  if (/^([a-z][a-z\d+.-]+:|\/\/)/i.test(url)) return undefined;

  const path = unescape(url.replace(/[?#].*/s, ''));
  if (path === '') return undefined;
  return /^(\/|[a-z]:)/i.test(path) ? path : posix.join(posix.dirname(page), path);
}

function listLinks(tokens: readonly Token[]): Link[] {
  return tokens.flatMap((token): Link[] => {
    const { type, content, children } = token;
    if (type === 'image') return [{ url: String(token.attrGet('src')), isEmbedded: true }];
    if (type === 'link_open') return [{ url: String(token.attrGet('href')), isEmbedded: false }];
    if (type === 'html_block' || type === 'html_inline') return listHtmlLinks(content);
    return listLinks(children ?? []);
  });
}

/** markdown-it leaves HTML as text. This reads the tags `<img>`, `<source>`, and `<a>` in it. */
function listHtmlLinks(html: string): Link[] {
  // Matches `<img alt="a > b" src=x.png>`. It also matches a comment, so as to skip the tags in it.
  const tagPattern = /<!--.*?(?:-->|$)|<(?:img|source|a)\s((?:"[^"]*"|'[^']*'|[^"'>])*)>/gis;
  // Matches `src="x.png"`, `src='x.png'`, and `src=x.png`.
  const attributePattern = /([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)'|(\S+))/g;

  const attributes = html
    .matchAll(tagPattern)
    .flatMap(([, text = '']) => text.matchAll(attributePattern));
  return [...attributes].flatMap(([, name = '', ...spellings]): Link[] => {
    const value = markdown.utils.unescapeAll(spellings.join('').trim());
    switch (name.toLowerCase()) {
      case 'href':
        return [{ url: value, isEmbedded: false }];
      case 'src':
        return [{ url: value, isEmbedded: true }];
      case 'srcset':
        // A list such as `small.png 1x, large.png 2x`.
        return value
          .split(/,\s+/)
          .map((item) => ({ url: item.replace(/\s.*/s, ''), isEmbedded: true }));
      default:
        return [];
    }
  });
}
