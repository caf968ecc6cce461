// The report as a page for a browser: every test, what is wrong, and a picture of the run that shows it.

import type { Report, TestResult } from './report.ts';
import { byChapter, counts, scoreOf } from './report.ts';
import { explanation, notesOf, oneLine, severalLines } from './clean.ts';
import { escaped } from './junit.ts';

const style = `body { font: 1rem/1.5 sans-serif; max-width: 60rem; margin: 2rem auto; padding: 0 1rem }
pre { white-space: pre-wrap; background: #f6f6f6; padding: 1rem }
figure { margin: 0; max-height: 80vh; overflow: auto }
svg { max-width: 100%; height: auto }`;

export function writeHtml(report: Report): string {
  const { submission, seed, error, tests } = report;
  const title = `${escaped(oneLine(submission))}: ${scoreIn(tests)}`;
  const lines = [
    '<!doctype html>',
    '<meta charset="utf-8">',
    `<title>${title}</title>`,
    `<style>${style}</style>`,
    `<h1>${title}</h1>`,
    ...(error === undefined ? [] : [`<pre>${escaped(severalLines(error))}</pre>`]),
    ...[...byChapter(report)].flatMap(([chapter, those]) => [
      `<h2>${escaped(oneLine(chapter))}: ${scoreIn(those)}</h2>`,
      ...those.flatMap(testLines),
    ]),
    ...(seed === undefined ? [] : [`<p>Graded with <code>--seed ${seed}</code>.</p>`]),
  ];
  return `${lines.join('\n')}\n`;
}

const scoreIn = (tests: readonly TestResult[]): string => {
  const { points, maxPoints } = scoreOf(tests);
  return `${points} of ${maxPoints} points`;
};

function testLines(test: TestResult): string[] {
  const mark = counts(test) ? '✓' : '✗';
  const head = `${mark} ${escaped(oneLine(test.name))} (${test.points} of ${test.maxPoints})`;
  const paragraphs = (texts: readonly string[]) => texts.map((text) => `<p>${escaped(text)}</p>`);
  if (counts(test)) return [`<p>${head}</p>`, ...paragraphs(notesOf(test))];
  return [
    `<h3>${head}</h3>`,
    `<pre>${escaped(explanation(test))}</pre>`,
    ...(test.trace === undefined ? [] : [downloadOf(test.id, test.trace)]),
    test.picture === undefined ? '' : `<figure tabindex="0">${test.picture}</figure>`,
  ];
}

/** The page is sent to a student, so it holds the run itself, and no path. */
function downloadOf(id: string, trace: string): string {
  const name = `${id.replace(/[^\w+-]/g, '-')}.trace.jsonl`;
  const data = `data:application/jsonl;charset=utf-8,${encodeURIComponent(trace)}`;
  return `<p><a download="${name}" href="${data}">Download this run</a>, and step through it with <code>npx raft-notebook run ${name}</code></p>`;
}
