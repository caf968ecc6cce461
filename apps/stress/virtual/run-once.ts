// Start here. In virtual time, all servers of a lab (a student's Go code for MIT 6.5840) run in one
// program with a simulated clock, and a seed decides the whole run. This file does one such run: it
// starts the program, hands its events to the judge, and says how the run ended. A "proof", or
// `finding`, is the judge's evidence that Raft was violated. Read the rest in this order:
//
// 1. toolchain.ts and patch.ts make Go deterministic.
// 2. scenario.ts builds the lab with our faults, and course-tests.ts with the course's tests.
// 3. lab-process.ts and watchdog.ts run and watch the program.
// 4. traceback.ts, stacks.ts, and end-events.ts explain a crash or a hang.
// 5. pool.ts, search.ts, and shrink.ts try many seeds.

import { createWriteStream, openSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { tryParseJson, readLineBatches } from '../../../lib/files/lines.ts';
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
  /**
   * Lets the program go on after a proof, so that a test of the course comes to its own verdict.
   */
  readonly continuesAfterProof?: boolean;
  /** The file for the recording. Without one, nothing is kept. */
  readonly recording?: string | undefined;
}

export interface VirtualRun {
  /** This judge has an `ending`. If there are several Raft groups, it is the one to report on. */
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
  /** How many operations of clients were answered. */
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
const lateLogsMs = 50;

/**
 * A livelock (a "circle" of endless retries) sends thousands of messages a second, so a test that
 * hangs in one would take many minutes to reach its time limit.
 */
const maxMessagesInLivelocks = 10_000;

/**
 * Resolves when the process is gone, its folder is removed, and the recording is written. It
 * rejects only if the recording can't be written.
 */
export async function runInVirtualTime(
  job: VirtualRunJob,
  signal?: AbortSignal,
): Promise<VirtualRun> {
  const file = job.recording === undefined ? undefined : openSync(job.recording, 'w');
  const groups = new GroupJudges(job.header);
  // A run may have several Raft clusters, or groups, and each group has its own judge. The main
  // judge gets the events that name no group.
  const judge = groups.main;
  let lineNumber = 1;
  /** The virtual time that the program has reached. */
  let ms = 0;
  /** The program's own end event. It is held back until the stacks arrive through another pipe. */
  let reportedEnd: (TimedEvent & EndEvent) | undefined;
  /** Why we have stopped the program, if we have. */
  let forcedEnd: EndEvent | undefined;

  const lab = new LabProcess(job, () => ms);
  const stop = (ending: EndEvent) => {
    forcedEnd ??= ending;
    lab.kill();
  };
  const interrupt = () => stop(buildTroubleEvent('The run was interrupted.'));
  signal?.addEventListener('abort', interrupt);
  if (signal?.aborted) interrupt();

  try {
    // The generator does the judging, so it must be drained even if there is no file.
    if (file === undefined) for await (const _ of generateRecording());
    else {
      await pipeline(
        generateRecording,
        createGzip({ level: 1 }),
        createWriteStream('', { fd: file }),
      );
    }
  } finally {
    signal?.removeEventListener('abort', interrupt);
    await lab.remove();
  }
  // `lab.alarm` is set if the watchdog has stopped the program for its use of CPU or memory.
  const wasStopped = forcedEnd !== undefined || lab.alarm !== undefined;
  const exitCode = wasStopped ? null : lab.exitCode;
  return { judge: groups.shown, exitCode, output: lab.output.text };

  /** While the disk or the judge is behind, the pipe fills up, and the program waits. */
  async function* generateRecording(): AsyncGenerator<string> {
    yield `${JSON.stringify(job.header)}\n`;
    for await (const lines of readLineBatches(lab.events)) {
      const kept: string[] = [];
      for (const line of lines) {
        if (handleLine(line) === 'keep') kept.push(line);
      }
      if (file !== undefined && kept.length > 0) yield `${kept.join('\n')}\n`;
    }

    await lab.closed;
    const end = buildFinalEvent();
    lineNumber++;
    groups.see(end, lineNumber);
    yield `${JSON.stringify(end)}\n`;
  }

  /** Judges one line from the program, and says whether it belongs in the recording. */
  function handleLine(text: string): 'keep' | 'skip' {
    if (forcedEnd || reportedEnd || lab.alarm) return 'skip';

    const event = tryParseJson(text);
    if (typeof event === 'number') {
      // With a bare number, the program shows the watchdog that its clock moves.
      ms = Math.max(ms, event);
      return 'skip';
    }
    if (!isTimedEvent(event)) {
      stop(
        buildTroubleEvent(
          `Line ${lineNumber + 1} of the run's recording is corrupted. This is a bug in raft-notebook.`,
        ),
      );
      return 'skip';
    }

    // After a proof, only what the servers log in the next moments is worth recording.
    const { finding } = judge;
    if (finding && !job.continuesAfterProof) {
      const isRecorded = file !== undefined;
      if (!isRecorded || event.ms > finding.ms + lateLogsMs) {
        stop({ type: 'end', reason: 'proof' });
        return 'skip';
      }
      if (event.type !== 'stderr') return 'skip';
    }
    if (groups.messagesInLivelocks > maxMessagesInLivelocks) {
      stop(
        buildTroubleEvent(
          'The run was stopped early, because a leader and a follower were stuck in a loop that flooded the network.',
        ),
      );
      return 'skip';
    }

    ms = event.ms;
    if (event.type === 'end') {
      reportedEnd = event;
      return 'skip';
    }
    lineNumber++;
    groups.see(event, lineNumber);
    return 'keep';
  }

  function buildFinalEvent(): TimedEvent {
    if (judge.finding && !job.continuesAfterProof) return { ms, type: 'end', reason: 'proof' };
    if (forcedEnd) return { ms, ...forcedEnd };

    const traceback = parseGoTraceback(lab.output.text);
    if (reportedEnd) {
      if (!traceback) return reportedEnd;
      // After an alarm, the stacks may be those that the watchdog has asked for.
      if (lab.alarm) return reportedEnd;
      // `failure` is set if one of the course's tests has failed.
      const listStacks = reportedEnd.failure ? listStuckTestStacks : listWaitingStacks;
      return { ...reportedEnd, stacks: listStacks(traceback.goroutines, traceback.isComplete) };
    }

    const endMs = Math.max(ms, traceback?.ms ?? 0);
    if (lab.alarm) return { ms: endMs, ...diagnoseWatchdogAlarm(lab.alarm, traceback) };
    if (traceback) return { ms: endMs, ...diagnoseLabCrash(traceback) };
    return { ms: endMs, ...buildTroubleEvent(`The lab ${lab.exitReason}.`) };
  }
}
