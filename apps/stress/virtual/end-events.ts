// When a lab's program (a student's Go code in virtual time) crashes or is stopped, this file reads
// its stacks, and builds the last event of the recording. Only what happens in the student's own
// code is held against them. Anything else is "trouble": the run ends without a verdict.
//
// Function names that begin with `lab/` are the lab's or those of our Go code, the adapter.

import { stackOverflowMessage } from '../judge/crashes.ts';
import type { EndEvent } from '../judge/recording.ts';
import {
  listCommonestStacks,
  isAdapterFrame,
  isGoroutineRunning,
  runsStudentCode,
} from './stacks.ts';
import { buildGoroutineStack, listWaitingStacks } from './stacks.ts';
import type { Goroutine, Traceback } from './traceback.ts';
import type { WatchdogAlarm } from './watchdog.ts';
import { maxCpuPerStepMs, maxResidentBytes } from './watchdog.ts';

export const buildTroubleEvent = (says: string): EndEvent => ({
  type: 'end',
  reason: 'trouble',
  says,
});

/** More than a healthy cluster has. Then it helps to say where most of them are. */
const manyGoroutines = 500;
const maxCommonestStacks = 3;
/** In less virtual time than this, restarts don't explain that the memory is full. */
const longRunMs = 300_000;

const allAsleep = 'fatal error: all goroutines are asleep';

/** These functions of the adapter only pass on the student's mistakes, such as unlocking twice. */
const passThroughFunctions =
  /^lab\/adapter\/virtual\/(sync\.|sim\.(exiting|printStacks|Take|Await)$)/;

/**
 * The innermost frame of the lab or the adapter is to blame. Go's own frames don't count, because a
 * panic in them comes from their caller. If no frame is left, we take the blame.
 */
function hasFailedInOurCode({ frames }: Goroutine): boolean {
  const innermost = frames.find(
    (frame) =>
      (isAdapterFrame(frame) || frame.name.startsWith('lab/')) &&
      !passThroughFunctions.test(frame.name),
  );
  return innermost === undefined || isAdapterFrame(innermost);
}

/**
 * A stack can overflow in any call, also in one of ours. If the lab has many of the innermost
 * frames, its recursion is to blame.
 */
function isRecursion({ message }: Traceback, crashed: Goroutine): boolean {
  if (message !== stackOverflowMessage) return false;
  const innermostFrames = crashed.frames.slice(0, 40);
  const labFrames = innermostFrames.filter(
    (each) => each.name.startsWith('lab/') && !isAdapterFrame(each),
  );
  return labFrames.length > 10;
}

/** For a program that has ended by itself, without a last event. */
export function diagnoseLabCrash(traceback: Traceback): EndEvent {
  const { message = 'Go gave no reason.', goroutines, isComplete } = traceback;
  if (message.startsWith(allAsleep) && goroutines.some(runsStudentCode)) {
    const stacks = listWaitingStacks(goroutines, isComplete);
    const says = 'All goroutines are blocked, and no timer is set that could wake any of them.';
    return { type: 'end', reason: 'deadlock', says, isFoundByGo: true, stacks };
  }

  const [crashed] = goroutines;
  const involvesStudent = crashed !== undefined && runsStudentCode(crashed);
  if (involvesStudent && (!hasFailedInOurCode(crashed) || isRecursion(traceback, crashed))) {
    return {
      type: 'end',
      reason: 'panic',
      says: message,
      stacks: [buildGoroutineStack(crashed, 'it happened here')],
    };
  }

  const frame = crashed?.frames.find(
    (each) => isAdapterFrame(each) || each.name.startsWith('lab/'),
  );
  const where = frame ? ` in ${frame.name}, line ${frame.line}` : '';
  return {
    ...buildTroubleEvent(
      `The run crashed outside your code${where}: ${message}\nPlease report this as a bug in raft-notebook.`,
    ),
    stacks: involvesStudent ? [buildGoroutineStack(crashed, 'the call came from here')] : [],
  };
}

/**
 * For a program that the watchdog has stopped. The alarm's `cause` is 'cpu' for too much computing,
 * 'allocation' for a sudden growth of memory, or 'memory' for a gradual one. `sinceMs` is the
 * virtual time since which the watchdog has seen the clock barely advance. The student is blamed
 * for a "spin", an endless loop, only if the clock has not kept up and the stacks show a suspect.
 */
export function diagnoseWatchdogAlarm(
  { cause, sinceMs }: WatchdogAlarm,
  traceback: Traceback | undefined,
): EndEvent {
  // Without a traceback, the time is unknown. Infinity makes the clock count as having moved.
  const { ms = Infinity, goroutines = [], isComplete = false } = traceback ?? {};
  const megabytes = maxResidentBytes / 1e6;

  const running = goroutines.find((each) => isGoroutineRunning(each) && runsStudentCode(each));
  const others = goroutines.filter((each) => each !== running);
  const hasManyGoroutines = others.length > manyGoroutines;
  const commonestStacks = listCommonestStacks(others, isComplete).slice(0, maxCommonestStacks);
  const stacks = running
    ? [
        buildGoroutineStack(running, 'this goroutine was running'),
        ...(hasManyGoroutines ? commonestStacks : []),
      ]
    : commonestStacks;

  // The clock may have moved without an event, which only the time in the traceback reveals. If it
  // has kept up with the CPU time, the program was not spinning.
  const hasClockMoved = ms - sinceMs > maxCpuPerStepMs;
  // Growth that looked sudden to the watchdog was gradual if the clock has moved after all.
  const hasGrownGradually = cause === 'memory' || (cause === 'allocation' && hasClockMoved);
  if (hasGrownGradually) {
    const advice =
      sinceMs < longRunMs
        ? 'Look for goroutines that never exit, and for data that keeps growing.'
        : "A killed server's memory is not completely freed, so even a correct lab reaches this limit in a long run. Try a shorter run.";
    const says = `The run was stopped because it needed more than ${megabytes} MB of memory. ${advice}`;
    return { ...buildTroubleEvent(says), stacks: hasManyGoroutines ? commonestStacks : [] };
  }

  const used =
    cause === 'cpu'
      ? `used ${maxCpuPerStepMs / 1000} s of CPU time`
      : `used more than ${megabytes} MB of memory`;
  const hasSuspect = running !== undefined || hasManyGoroutines;
  if (hasClockMoved || !hasSuspect) {
    return {
      ...buildTroubleEvent(
        `The run was stopped because it ${used} while reporting almost no activity. If your code has a polling loop, add a short time.Sleep to the loop. To use a real clock instead, pass \`--real-time\`. To run the course's tests on a real clock, use \`go test\`.`,
      ),
      stacks,
    };
  }

  // Round up to the next tenth of a second: 250 ms becomes 0.3 s.
  const elapsedSeconds = (Math.floor((ms - sinceMs) / 100) + 1) / 10;
  return {
    type: 'end',
    reason: 'spin',
    says: `The lab ${used}, but the virtual clock advanced by no more than ${elapsedSeconds} s. Look for a loop that doesn't end, or one that polls without sleeping or blocking.`,
    stacks,
  };
}
