// Extracts what a student's Go lab printed from the recording of a stress run, as plain text. Each
// line gets its time and its server.

import type { LineSource } from '../../../lib/files/lines.ts';
import { readRecording } from '../judge/recording.ts';
import { formatMsAsSeconds } from './format.ts';

/** If the course's test has failed, the output ends with the tester's full message. */
export async function exportLabPrints(
  source: LineSource,
  write: (line: string) => void,
): Promise<void> {
  const writeLine = (ms: number, who: string, text: string) =>
    write(`${formatMsAsSeconds(ms).padStart(9)}  ${who}: ${text}\n`);

  await readRecording(source, (event) => {
    if (event.type === 'stderr') {
      const { ms, node, group, text } = event;
      // Our n1 is the lab's server 0.
      const server = node.replace(/^n(\d+)$/, (_, number) => `server ${number - 1}`);
      writeLine(ms, group === undefined ? server : `${server} in ${group}`, text);
    } else if (event.type === 'end' && event.failure) {
      writeLine(event.ms, 'tester', event.failure.words);
    }
    return true;
  });
}
