// The moment of a stress run that a student needs to see, as plain data: what leads to the proof, or else the end of the run.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { Source } from '../../../lib/lines.ts';
import type { Section } from '../../../lib/terminal/section.ts';
import { Judge } from '../judge/judge.ts';
import { handedIn, isHanded } from '../judge/applies.ts';
import { chooseEvents, contextMs } from './moment-choice.ts';
import type { LogTable } from './moment-logs.ts';
import { KnownLogs } from './moment-logs.ts';
import { decoderOf } from './moment-messages.ts';
import type { MomentRow } from './moment-rows.ts';
import { Rows } from './moment-rows.ts';
import type { Names } from '../judge/names.ts';
import { namesIn } from '../judge/names.ts';
import { isReport, readRecording } from '../judge/recording.ts';
import type { LessonOf } from './lessons.ts';
import { summarizeStressRun } from './summary.ts';

export interface StressMoment {
  readonly program: string;
  readonly nodes: readonly NodeId[];
  readonly firstServer: number | undefined;
  /** The first section is the verdict. */
  readonly summary: readonly Section[];
  /** Only for a proof about entries. */
  readonly logs: LogTable | undefined;
  readonly rows: readonly MomentRow[];
}

/** Standard error has a pipe of its own, so what a node wrote about a message may be recorded after it. */
const lateMs = 50;

/** Reads the recording that `judge` has judged, twice. Memory does not grow with its length. Throws UnusableLog. */
export async function momentIn(
  source: Source,
  judge: Judge,
  lessonOf: LessonOf,
  names: Names = namesIn(judge.header.names),
): Promise<StressMoment> {
  const { header, finding } = judge;
  const { program, nodes, firstServer } = header;
  const decode = decoderOf(nodes, names);
  const { lines, fromMs } = await chooseEvents(source, judge, decode);
  const rows = new Rows(lines, finding?.exhibits ?? [], header.test !== undefined);
  // A service counts from 1. If the messages don't, the table would frame the wrong entry.
  const isAligned =
    judge.numbering.startsAtOne ||
    !finding?.exhibits.some(([sent]) => isHanded(sent) && sent.type === 'apply');
  const logs = finding?.indexes && isAligned ? new KnownLogs(finding, judge.numbering) : undefined;
  // Only a judge that has seen everything knows which request a reply certainly answers.
  const again = new Judge(header, names);
  const read = readRecording(
    source,
    (event, line) => {
      if (logs && finding && line <= finding.line) {
        again.see(event, line);
        const flying = again.flying.get(line);
        if (flying) logs.send(flying);
        if (event.type === 'kill') logs.kill(event.node);
      }
      if (finding && line > finding.line) {
        if (event.ms > finding.ms + lateMs) return false;
        if (event.type === 'stderr') rows.see(event, line);
      } else if (isReport(event) && lines.has(line)) rows.send(handedIn(event, line), event);
      else if (event.type !== 'send') rows.see(event, line);
      else if (event.ms >= fromMs - contextMs) rows.send(decode(event, line), event.body);
      return true;
    },
    header.group,
  );
  // The judge has not read beyond its proof, so damage there changes nothing.
  await read.catch((error: unknown) => {
    if (!finding || rows.line < finding.line) throw error;
  });
  const end = finding
    ? 'The run is judged up to here.'
    : judge.ending
      ? 'The run ends.'
      : 'The recording stops.';
  return {
    program: judge.groups.length > 1 ? `${program}: ${header.group}` : program,
    nodes,
    firstServer,
    summary: summarizeStressRun(judge, lessonOf),
    logs: logs?.tableOf(nodes),
    rows: rows.end(judge.ms, end),
  };
}
