// The moment of a stress run that a student needs to see, as plain data: what leads to the proof, or else the end of the run.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { LineSource } from '../../../lib/lines.ts';
import type { SummarySection } from '../../../lib/terminal/section.ts';
import { StressJudge } from '../judge/judge.ts';
import { buildApplyReport, isApplyReport } from '../judge/applies.ts';
import { chooseExcerptEvents, excerptContextMs } from './excerpt-choice.ts';
import type { KnownLogTable } from './excerpt-logs.ts';
import { KnownLogTracker } from './excerpt-logs.ts';
import { createMessageDecoder } from './excerpt-messages.ts';
import type { ExcerptRow } from './excerpt-rows.ts';
import { ExcerptRowBuilder } from './excerpt-rows.ts';
import type { NameMapping } from '../judge/names.ts';
import { parseNameMapping } from '../judge/names.ts';
import { isNodeReport, readRecording } from '../judge/recording.ts';
import type { LessonLinker } from './lessons.ts';
import { summarizeStressRun } from './summary.ts';

export interface RecordingExcerpt {
  readonly program: string;
  readonly nodes: readonly NodeId[];
  readonly firstServer: number | undefined;
  /** The first section is the verdict. */
  readonly summary: readonly SummarySection[];
  /** Only for a proof about entries. */
  readonly logs: KnownLogTable | undefined;
  readonly rows: readonly ExcerptRow[];
}

/** Standard error has a pipe of its own, so what a node wrote about a message may be recorded after it. */
const lateMs = 50;

/** Reads the recording that `judge` has judged, twice. Memory does not grow with its length. Throws UnusableLog. */
export async function readRecordingExcerpt(
  source: LineSource,
  judge: StressJudge,
  lessonOf: LessonLinker,
  names: NameMapping = parseNameMapping(judge.header.names),
): Promise<RecordingExcerpt> {
  const { header, finding } = judge;
  const { program, nodes, firstServer } = header;
  const decode = createMessageDecoder(nodes, names);
  const { lines, fromMs } = await chooseExcerptEvents(source, judge, decode);
  const rows = new ExcerptRowBuilder(lines, finding?.exhibits ?? [], header.test !== undefined);
  // A service counts from 1. If the messages don't, the table would frame the wrong entry.
  const isAligned =
    judge.numbering.startsAtOne ||
    !finding?.exhibits.some(([sent]) => isApplyReport(sent) && sent.type === 'apply');
  const logs =
    finding?.indexes && isAligned ? new KnownLogTracker(finding, judge.numbering) : undefined;
  // Only a judge that has seen everything knows which request a reply certainly answers.
  const again = new StressJudge(header, names);
  const read = readRecording(
    source,
    (event, line) => {
      if (logs && finding && line <= finding.line) {
        again.see(event, line);
        const flying = again.inFlight.get(line);
        if (flying) logs.send(flying);
        if (event.type === 'kill') logs.kill(event.node);
      }
      if (finding && line > finding.line) {
        if (event.ms > finding.ms + lateMs) return false;
        if (event.type === 'stderr') rows.see(event, line);
      } else if (isNodeReport(event) && lines.has(line)) {
        rows.send(buildApplyReport(event, line), event);
      } else if (event.type !== 'send') rows.see(event, line);
      else if (event.ms >= fromMs - excerptContextMs) rows.send(decode(event, line), event.body);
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
    logs: logs?.buildTable(nodes),
    rows: rows.end(judge.ms, end),
  };
}
