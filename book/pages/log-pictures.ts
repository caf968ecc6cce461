// Makes the picture of the logs at some moments of a run, for the marker `logs` of a lesson.

import type { LogRow, Trace } from '../../lib/trace/trace.ts';
import { downOf, logRows, onceForEach, prologueOf, statesOf } from '../../lib/trace/trace.ts';
import { list } from '../../lib/trace/words.ts';
import { drawLogPicture } from '../../lib/diagram/log-picture.ts';
import { isLong, rowsOf } from '../../lib/diagram/rows.ts';
import { logsFile, pageFile, pathBetween, stepAnchor } from './links.ts';
import { markdown } from './text.ts';

interface Picture {
  readonly file: string;
  readonly svg: string;
  /** The picture in Markdown, linked to its step on the page of the run. */
  readonly line: string;
}

/** This word after the steps adds the marks for nextIndex and matchIndex. */
const progress = 'nextIndex';

/**
 * The logs after each of these steps, as in `51 60 end` or `start nextIndex`. Marks what changed since the moment before:
 * the step before if there is only one, or else the picture before.
 */
export function logsPicture(lesson: string, trace: Trace, words: readonly string[]): Picture {
  const { header } = trace;
  const [states, down] = [statesOf(trace), downOf(trace)];
  const after = words.filter((word) => word !== progress);
  const steps = after.map((word) => stepOf(trace, word));
  const [first] = steps;
  if (first === undefined) throw new Error('expected a step, as in <!-- logs: figure-8 51 -->');
  const isStart = after[0] === 'start';
  const before = isStart ? first : Math.max(first - 1, 0);
  const moments = steps.map((step, index) => ({
    ...(steps.length > 1 && {
      title: index === 0 && isStart ? 'at the start' : `after step ${step}`,
    }),
    rows: logRows(states[step] ?? {}, states[steps[index - 1] ?? before], down[step]),
  }));
  if (moments.every(({ rows }) => rows.length === 0)) {
    throw new Error(`the nodes of ${header.scenario} have no logs`);
  }
  const title = `The logs in "${header.title}", ${list(steps.map((step) => `after step ${step}`))}`;
  const says = moments.map(({ rows }) => `${rows.map(sayRow).join('. ')}.`).join(' Then: ');
  const file = logsFile(header, words);
  const page = pathBetween(lesson, pageFile(header));
  const alt = steps.length > 1 ? title : `${title}. ${says}`;
  const image = `![${markdown(alt)}](${pathBetween(lesson, file)})`;
  return {
    file,
    svg: drawLogPicture({ title, says, moments, showsProgress: words.includes(progress) }),
    line: `[${image}](${page}#${stepAnchor(Math.max(first, 1))})`,
  };
}

/** The logs at the start and at the end of a long run. */
export const startAndEnd = onceForEach((trace): Picture | undefined => {
  const hasEntries = trace.steps.some(({ changed = {} }) => 'log' in changed);
  if (!hasEntries || !isLong(rowsOf(trace))) return undefined;
  return logsPicture(pageFile(trace.header), trace, ['start', 'end']);
});

/** The number of a step. `start` is where the run gets interesting, and `end` is its last step. */
function stepOf(trace: Trace, word: string): number {
  const { header, steps } = trace;
  if (word === 'start') return prologueOf(trace);
  const step = word === 'end' ? steps.length : Number(word);
  if (Number.isInteger(step) && step >= 0 && step <= steps.length) return step;
  throw new Error(
    `${header.scenario} has no step ${word}: expected start, end, or 0 to ${steps.length}`,
  );
}

/** `A, the leader: terms 1 1 2`, `B, down: no entries`. */
function sayRow({ node, role, entries }: LogRow): string {
  const terms = entries.map(({ term }) => term).join(' ');
  const name = role === 'leader' ? `${node}, the leader` : role === 'down' ? `${node}, down` : node;
  return `${name}: ${terms === '' ? 'no entries' : `terms ${terms}`}`;
}
