// Fits the pictures of runs to a phone: draws them again with the logs below the cluster, and limits how far they shrink.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { chapters } from '../../../chapters/chapters.ts';
import { resolveChapterNode } from '../../../lib/chapter/scenario.ts';
import { packageRoot, readPackageFile } from '../../../lib/root.ts';
import { renderWalkthroughPictures } from '../../../lib/presentation/walkthrough/pictures.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { chapterOf, variantMyths } from '../../../myths/myths.ts';
import { pathBetween } from '../markdown/links.ts';
import { buildWalkthroughOptions } from '../markdown/run-page.ts';

const phonePx = 360;

/** The HTML of a page, in which a phone gets its own pictures, and those pictures by their paths. Only a walkthrough has any. */
export function withPhonePictures(page: string, html: string) {
  const pictures = new Map<string, string>();
  const file = join(packageRoot, page.replace(/\.md$/, '.trace.jsonl'));
  if (!existsSync(file)) return { content: html, pictures };
  const trace = readTrace(file);
  const { header } = trace;
  const myth = variantMyths.find(({ name }) => name === header.myth);
  const chapter = myth ? chapterOf(myth) : chapters.find(({ name }) => name === header.chapter);
  if (!chapter) throw new Error(`${page} names no chapter`);
  // A run that names its violation may come from a node that no chapter has, so it can't be replayed.
  const drawing = header.violation
    ? { node: resolveChapterNode(chapter, header), name: header.scenario }
    : buildWalkthroughOptions(chapter, trace, chapters);
  const drawn = renderWalkthroughPictures(trace, drawing, phonePx);
  const content = html.replace(/<img src="([^"]+)"[^>]*>/g, (image, name: string) => {
    const svg = drawn.get(name);
    if (svg === undefined) return image;
    const picture = posix.join('phone', posix.dirname(page), name);
    pictures.set(picture, svg);
    const source = `<source media="screen and (max-width: 45rem)" srcset="${pathBetween(page, picture)}">`;
    return `<picture>${source}${image}</picture>`;
  });
  return { content, pictures };
}

const pictureParagraph =
  /<p( tabindex="0")?>(?=(?:<a [^>]*>)?(?:<picture><source [^>]*srcset|<img src)="([^"]+\.svg)")/g;
/** Below this, the smallest labels can't be read. */
const leastScale = 0.85;
/** Half of the role below a node's name. */
const halfRolePx = 28;

/** Tells the stylesheet how narrow each picture of a run may get before it scrolls. `drawn` are those for phones, by their paths. */
export function withMinPictureWidths(
  page: string,
  html: string,
  drawn: ReadonlyMap<string, string>,
): string {
  return html.replace(pictureParagraph, (tag, focus: string | undefined, address: string) => {
    // Live figures take the place of a lesson's other pictures.
    if (!page.startsWith('traces/') && !address.includes('.logs-')) return tag;
    const file = posix.join(posix.dirname(page), address);
    return `<p${focus ?? ''} class="still" style="--least:${leastWidthOf(drawn.get(file) ?? readPackageFile(file))}">`;
  });
}

/** As a length in CSS. A diagram shrinks just until its last node is in view. */
function leastWidthOf(svg: string): string {
  const widthPx = Number(/ width="([\d.]+)"/.exec(svg)?.[1]);
  const nodes = Array.from(svg.matchAll(/class="middle name" x="([\d.]+)"/g), ([, x]) => Number(x));
  if (nodes.length === 0) return `${Math.round(leastScale * widthPx)}px`;
  return `min(${widthPx}px,${Math.floor((100 * widthPx) / (Math.max(...nodes) + halfRolePx))}vw)`;
}
