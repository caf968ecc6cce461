// Makes the pictures of runs readable on a phone, in two ways. The pictures of a walkthrough (a
// page that narrates a recorded run, or "trace") are drawn again, with the logs below the cluster.
// And a picture gets a minimum width, below which it scrolls sideways instead of shrinking.

import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { chapters } from '../../../chapters/chapters.ts';
import { resolveChapterNode } from '../../../lib/chapter/scenario.ts';
import { packageRoot, readPackageFile } from '../../../lib/files/root.ts';
import { renderWalkthroughPictures } from '../../../lib/presentation/walkthrough/pictures.ts';
import { readTrace } from '../../../lib/trace/files.ts';
import { chapterOf, variantMyths } from '../../../chapters/myths/myths.ts';
import { pathBetween } from '../../generate/walkthroughs/links.ts';
import { buildWalkthroughOptions } from '../../generate/walkthroughs/run-page.ts';

const phoneWidthPx = 360;

/**
 * Returns the page's HTML with an alternative for phones in each picture, and the SVG of those
 * alternatives by their paths. `page` is the path of the Markdown file.
 */
export function withPhonePictures(page: string, html: string) {
  const pictures = new Map<string, string>();
  const traceFile = join(packageRoot, page.replace(/\.md$/, '.trace.jsonl'));
  const isWalkthrough = existsSync(traceFile);
  if (!isWalkthrough) return { content: html, pictures };

  const svgByName = drawForPhone(page, traceFile);
  const content = html.replace(/<img src="([^"]+)"[^>]*>/g, (imageTag, name: string) => {
    const svg = svgByName.get(name);
    if (svg === undefined) return imageTag;

    const path = posix.join('phone', posix.dirname(page), name);
    pictures.set(path, svg);
    const sourceTag = `<source media="screen and (max-width: 45rem)" srcset="${pathBetween(page, path)}">`;
    return `<picture>${sourceTag}${imageTag}</picture>`;
  });
  return { content, pictures };
}

function drawForPhone(page: string, traceFile: string) {
  const trace = readTrace(traceFile);
  const { header } = trace;
  // A run belongs to a chapter, or to a myth (a misconception) that varies a chapter's rules.
  const myth = variantMyths.find(({ name }) => name === header.myth);
  const chapter = myth ? chapterOf(myth) : chapters.find(({ name }) => name === header.chapter);
  if (!chapter) {
    throw new Error(`the trace for the page ${page} does not name a known chapter or myth`);
  }

  // `buildWalkthroughOptions` replays the run. A trace whose header records a violated property
  // may come from rules that no chapter has, so it gets minimal options that need no replay.
  const options = header.violation
    ? { node: resolveChapterNode(chapter, header), name: header.scenario }
    : buildWalkthroughOptions(chapter, trace, chapters);
  return renderWalkthroughPictures(trace, options, phoneWidthPx);
}

/**
 * Matches the opening tag of a paragraph that begins with an SVG picture, perhaps inside a link. It
 * captures the tag's `tabindex`, and the picture's address: the one for phones, if there is one.
 */
const pictureParagraph =
  /<p( tabindex="0")?>(?=(?:<a [^>]*>)?(?:<picture><source [^>]*srcset|<img src)="([^"]+\.svg)")/g;
/** Below this scale, the smallest labels can't be read. */
const minScale = 0.85;
/** Half the width of the role that stands below a node's name. */
const halfRoleWidthPx = 28;

/**
 * Tells the stylesheet, in `--least`, how narrow each picture of a run may get before it scrolls.
 * `phonePictures` is the result of `withPhonePictures`.
 */
export function withMinPictureWidths(
  page: string,
  html: string,
  phonePictures: ReadonlyMap<string, string>,
): string {
  return html.replace(pictureParagraph, (tag, tabIndex: string | undefined, address: string) => {
    // In a lesson, interactive figures replace the pictures, except for those of logs alone.
    const isPageOfRun = page.startsWith('traces/');
    const showsOnlyLogs = address.includes('.logs-');
    const staysPicture = isPageOfRun || showsOnlyLogs;
    if (!staysPicture) return tag;

    const file = posix.join(posix.dirname(page), address);
    const svg = phonePictures.get(file) ?? readPackageFile(file);
    return `<p${tabIndex ?? ''} class="still" style="--least:${computeMinWidth(svg)}">`;
  });
}

/** Returns a CSS length. */
function computeMinWidth(svg: string): string {
  const widthPx = Number(/ width="([\d.]+)"/.exec(svg)?.[1]);
  // A message diagram has a column for each node, with the node's name centered above it.
  const columnsPx = Array.from(svg.matchAll(/class="middle name" x="([\d.]+)"/g), ([, x]) =>
    Number(x),
  );
  const isMessageDiagram = columnsPx.length > 0;
  if (!isMessageDiagram) return `${Math.round(minScale * widthPx)}px`;

  // A diagram shrinks just until its last node is in view, and the rest scrolls. If that node ends
  // at 400px of 600px, those 400px fill the screen, so the diagram is 150% as wide as the screen.
  const lastNodeEndPx = Math.max(...columnsPx) + halfRoleWidthPx;
  const percentOfScreen = Math.floor((100 * widthPx) / lastNodeEndPx);
  return `min(${widthPx}px,${percentOfScreen}vw)`;
}
