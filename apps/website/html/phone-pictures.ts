// Draws the pictures of a walkthrough again for a phone, where the logs have to go below the cluster.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { chapters } from '../../../chapters/chapters.ts';
import { nodeOf } from '../../../lib/chapter/scenario.ts';
import { root } from '../../../lib/root.ts';
import { picturesOf } from '../../../lib/story/walkthrough/pictures.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { chapterOf, variantMyths } from '../../../myths/myths.ts';
import { pathBetween } from '../markdown/links.ts';
import { tellingIn } from '../markdown/page.ts';

const phonePx = 360;

/** The HTML of a page, in which a phone gets its own pictures, and those pictures by their paths. Only a walkthrough has any. */
export function withPhonePictures(page: string, html: string) {
  const pictures = new Map<string, string>();
  const file = join(root, page.replace(/\.md$/, '.trace.jsonl'));
  if (!existsSync(file)) return { content: html, pictures };
  const trace = readTrace(file);
  const { header } = trace;
  const myth = variantMyths.find(({ name }) => name === header.myth);
  const chapter = myth ? chapterOf(myth) : chapters.find(({ name }) => name === header.chapter);
  if (!chapter) throw new Error(`${page} names no chapter`);
  // A run that names its violation may come from a node that no chapter has, so it can't be replayed.
  const drawing = header.violation
    ? { node: nodeOf(chapter, header), name: header.scenario }
    : tellingIn(chapter, trace, chapters);
  const drawn = picturesOf(trace, drawing, phonePx);
  const content = html.replace(/<img src="([^"]+)"[^>]*>/g, (image, name: string) => {
    const svg = drawn.get(name);
    if (svg === undefined) return image;
    const picture = posix.join('phone', posix.dirname(page), name);
    pictures.set(picture, svg);
    const source = `<source media="(max-width: 45rem)" srcset="${pathBetween(page, picture)}">`;
    return `<picture>${source}${image}</picture>`;
  });
  return { content, pictures };
}
