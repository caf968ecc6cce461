// One run of a lab in virtual time: starts its program for one seed, judges the events that it writes, and says how it ended.

import { createWriteStream, openSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { tryParseJson, readLineBatches } from '../../../lib/lines.ts';
import { GroupJudges } from '../judge/groups.ts';
import type { StressJudge } from '../judge/judge.ts';
import type { EndEvent, RecordingHeader, TimedEvent } from '../judge/recording.ts';
import { isTimedEvent } from '../judge/recording.ts';
import { listCheckedRules } from '../report/coverage.ts';
import type { StressVerdict } from '../report/summary.ts';
import { computeStressVerdict } from '../report/summary.ts';
import { diagnoseWatchdogAlarm, diagnoseLabCrash, buildTroubleEvent } from './end-events.ts';
import type { LabLaunchOptions } from './lab-process.ts';
import { LabProcess } from './lab-process.ts';
import { listWaitingStacks } from './stacks.ts';
import { listStuckTestStacks } from './stuck-stacks.ts';
import { parseGoTraceback } from './traceback.ts';

/** Plain data, so it can cross threads. */
export interface VirtualRunJob extends LabLaunchOptions {
  readonly header: RecordingHeader;
  /** Lets the program go on after a proof, so that a test of the course comes to its own verdict. */
  readonly continuesAfterProof?: boolean;
  /** The file for the recording. Without one, nothing is kept. */
  readonly recording?: string | undefined;
}

export interface VirtualRun {
  /** It always has an `ending`. Of several groups, it is the judge of the one that matters. */
  readonly judge: StressJudge;
  /** Null if the program was stopped. */
  readonly exitCode: number | null;
  /** Standard output and standard error. If they are long, the middle is left out. */
  readonly output: string;
}

/** What a search needs to know about a run. Plain data, so it can cross threads. */
export interface VirtualRunOutcome {
  readonly seed: number;
  readonly verdict: StressVerdict;
  /** The name of the broken rule. Two runs with the same one have failed in the same way. */
  readonly rule: string | undefined;
  /** The heading of the proof. */
  readonly wrong: string | undefined;
  readonly ending: EndEvent | undefined;
  /** Virtual time, up to the proof or the end. */
  readonly ms: number;
  readonly messages: number;
  readonly elections: number;
  readonly leaders: number;
  readonly answered: number;
  /** How many of the rules for messages could be checked. */
  readonly rules: number;
  readonly exitCode: number | null;
}

export const summarizeVirtualRun = ({ judge, exitCode }: VirtualRun): VirtualRunOutcome => ({
  seed: judge.header.seed,
  verdict: computeStressVerdict(judge),
  rule: judge.finding?.rule.name,
  wrong: judge.finding?.rule.wrong,
  ending: judge.ending,
  ms: judge.ms,
  messages: judge.messages,
  elections: judge.elections.terms.size,
  leaders: judge.elections.leaders.size,
  answered: judge.history.answered,
  rules: listCheckedRules(judge).length,
  exitCode,
});

/** What a server prints about its mistake may come a little later. */
const lastWordsMs = 50;

/** A circle sends thousands in each second, so a test that hangs in one would take many minutes to reach its limit. */
const maxMessagesInCircles = 10_000;

/** Resolves when the process is gone, its folder is removed, and the recording is written. Rejects only if that can't be written. */
export async function runInVirtualTime(
  job: VirtualRunJob,
  signal?: AbortSignal,
): Promise<VirtualRun> {
  const file = job.recording === undefined ? undefined : openSync(job.recording, 'w');
  const groups = new GroupJudges(job.header);
  const judge = groups.main;
  let line = 1;
  let ms = 0;
  /** The program's own last event. It waits for the stacks, which come through another pipe. */
  let last: (TimedEvent & EndEvent) | undefined;
  /** Why we have stopped the program. */
  let stopped: EndEvent | undefined;
  const lab = new LabProcess(job, () => ms);
  const stop = (ending: EndEvent) => {
    stopped ??= ending;
    lab.kill();
  };
  const interrupt = () => stop(buildTroubleEvent('The run was interrupted.'));
  signal?.addEventListener('abort', interrupt);
  if (signal?.aborted) interrupt();

  try {
    if (file === undefined) for await (const _ of recording());
    else await pipeline(recording, createGzip({ level: 1 }), createWriteStream('', { fd: file }));
  } finally {
    signal?.removeEventListener('abort', interrupt);
    await lab.remove();
  }
  const exitCode = stopped || lab.alarm ? null : lab.exitCode;
  return { judge: groups.shown, exitCode, output: lab.output.text };

  /** Judges as it goes. While the disk or the judge is behind, the pipe fills, and the program waits. */
  async function* recording(): AsyncGenerator<string> {
    yield `${JSON.stringify(job.header)}\n`;
    for await (const texts of readLineBatches(lab.events)) {
      const kept = texts.filter(see);
      if (file !== undefined && kept.length > 0) yield `${kept.join('\n')}\n`;
    }
    await lab.closed;
    const end = lastEvent();
    groups.see(end, ++line);
    yield `${JSON.stringify(end)}\n`;
  }

  /** Returns whether the line belongs in the recording. */
  function see(text: string): boolean {
    if (stopped || last || lab.alarm) return false;
    const event = tryParseJson(text);
    if (typeof event === 'number') {
      // The program only shows the watchdog that its clock moves.
      ms = Math.max(ms, event);
      return false;
    }
    if (!isTimedEvent(event)) {
      stop(
        buildTroubleEvent(
          `Line ${line + 1} of the run is damaged. That is an error of raft-notebook.`,
        ),
      );
      return false;
    }
    const { finding } = judge;
    if (finding && !job.continuesAfterProof) {
      if (file === undefined || event.ms > finding.ms + lastWordsMs) {
        stop({ type: 'end', reason: 'proof' });
      }
      if (stopped || event.type !== 'stderr') return false;
    }
    if (groups.messagesInLivelocks > maxMessagesInCircles) {
      stop(
        buildTroubleEvent(
          'The run was stopped before its end, because the circle floods the network.',
        ),
      );
      return false;
    }
    ms = event.ms;
    if (event.type === 'end') last = event;
    else groups.see(event, ++line);
    return !last;
  }

  function lastEvent(): TimedEvent {
    if (judge.finding && !job.continuesAfterProof) return { ms, type: 'end', reason: 'proof' };
    if (stopped) return { ms, ...stopped };
    const traceback = parseGoTraceback(lab.output.text);
    if (last) {
      if (!traceback || lab.alarm) return last;
      const choose = last.failure ? listStuckTestStacks : listWaitingStacks;
      return { ...last, stacks: choose(traceback.goroutines, traceback.isComplete) };
    }
    const ending = lab.alarm
      ? diagnoseWatchdogAlarm(lab.alarm, traceback)
      : traceback
        ? diagnoseLabCrash(traceback)
        : buildTroubleEvent(`The lab ${lab.exitReason}.`);
    return { ms: Math.max(ms, traceback?.ms ?? 0), ...ending };
  }
}
