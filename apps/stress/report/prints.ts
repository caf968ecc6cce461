// Writes what a lab has printed in a run as plain text, each line with its time and its server.

import type { LineSource } from '../../../lib/lines.ts';
import { readRecording } from '../judge/recording.ts';
import { formatMsAsSeconds } from './format.ts';

/** Ends with all of the tester's words, if the test has failed. */
export async function exportLabPrints(
  source: LineSource,
  write: (line: string) => void,
): Promise<void> {
  const line = (ms: number, who: string, text: string) =>
    write(`${formatMsAsSeconds(ms).padStart(9)}  ${who}: ${text}\n`);
  await readRecording(source, (event) => {
    if (event.type === 'stderr') {
      const { ms, node, group, text } = event;
      const server = node.replace(/^n(\d+)$/, (_, at) => `server ${at - 1}`);
      line(ms, group === undefined ? server : `${server} in ${group}`, text);
    } else if (event.type === 'end' && event.failure) line(event.ms, 'tester', event.failure.words);
    return true;
  });
}
