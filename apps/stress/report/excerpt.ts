// A recording of a stress run is too long to read, so we show an excerpt: the events that lead to
// the judge's finding (a broken rule with its proof), or else the end of the run. This file builds
// the excerpt as plain data, which page.ts and the website draw. It reads the recording once to
// choose the events, and again to build the rows and the table of logs.

import type { NodeId } from '../../../lib/node/contract.ts';
import type { LineSource } from '../../../lib/files/lines.ts';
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
import type { TimedEvent } from '../judge/recording.ts';
import { isNodeReport, readRecording } from '../judge/recording.ts';
import type { LessonLinker } from './lessons.ts';
import { summarizeStressRun } from './summary.ts';

export interface RecordingExcerpt {
  readonly program: string;
  readonly nodes: readonly NodeId[];
  /** The number that a Go lab gives the first node, or undefined for any other program. */
  readonly firstServer: number | undefined;
  /** The first section is the verdict. */
  readonly summary: readonly SummarySection[];
  /** Only for a proof about entries. */
  readonly logs: KnownLogTable | undefined;
  readonly rows: readonly ExcerptRow[];
}

/**
 * Standard error has a pipe of its own, so what a node wrote about a message may be recorded after
 * it.
 */
const lateMs = 50;

/**
 * `judge` must have judged the same recording. Memory does not grow with the recording's length.
 * Throws UnusableLog if the recording is damaged.
 */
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
  const isCourseTest = header.test !== undefined;
  const rows = new ExcerptRowBuilder(lines, finding?.exhibits ?? [], isCourseTest);
  const logs = createLogTracker(judge);

  // The table of logs needs to know which request a reply answers, and only a judge that has seen
  // everything before the reply can tell.
  const secondJudge = new StressJudge(header, names);
  const trackLogs = (event: TimedEvent, line: number) => {
    if (!logs) return;
    secondJudge.see(event, line);
    const message = secondJudge.inFlight.get(line);
    if (message) logs.send(message);
    if (event.type === 'kill') logs.kill(event.node);
  };

  const addToRows = (event: TimedEvent, line: number) => {
    // A chosen report from inside a node, such as an applied entry, is shown like a message. Real
    // messages are decoded only from shortly before the first row, to learn the nodes' roles.
    if (isNodeReport(event) && lines.has(line)) rows.send(buildApplyReport(event, line), event);
    else if (event.type !== 'send') rows.see(event, line);
    else if (event.ms >= fromMs - excerptContextMs) rows.send(decode(event, line), event.body);
  };

  /** Returns false to stop reading. */
  const onEvent = (event: TimedEvent, line: number) => {
    if (finding && line > finding.line) {
      if (event.ms > finding.ms + lateMs) return false;
      if (event.type === 'stderr') rows.see(event, line);
      return true;
    }
    trackLogs(event, line);
    addToRows(event, line);
    return true;
  };

  try {
    await readRecording(source, onEvent, header.group);
  } catch (error) {
    // The judge has not read beyond its proof, so damage there changes nothing.
    const hasReadProof = finding !== undefined && rows.line >= finding.line;
    if (!hasReadProof) throw error;
  }

  return {
    program: judge.groups.length > 1 ? `${program}: ${header.group}` : program,
    nodes,
    firstServer,
    summary: summarizeStressRun(judge, lessonOf),
    logs: logs?.buildTable(nodes),
    rows: rows.end(judge.ms, describeEnd(judge)),
  };
}

/** Returns undefined unless the finding is about entries whose indexes we can show correctly. */
function createLogTracker({ finding, numbering }: StressJudge): KnownLogTracker | undefined {
  if (!finding?.indexes) return undefined;

  // Applied entries count from 1. If the messages don't, the table would frame the wrong entry.
  const citesAppliedEntry = finding.exhibits.some(
    ([sent]) => isApplyReport(sent) && sent.type === 'apply',
  );
  if (citesAppliedEntry && !numbering.startsAtOne) return undefined;
  return new KnownLogTracker(finding, numbering);
}

function describeEnd({ finding, ending }: StressJudge): string {
  if (finding) return 'The run is judged up to here.';
  return ending ? 'The run ends.' : 'The recording stops.';
}
