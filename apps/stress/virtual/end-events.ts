// Says why a lab's program has ended, from the stacks that it has printed. Only what happens in the student's own code is held against them.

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
const maxCrowds = 3;
/** In less virtual time than this, restarts don't explain that the memory is full. */
const longRunMs = 300_000;

const allAsleep = 'fatal error: all goroutines are asleep';

/** These only pass on what the student's code does, such as unlocking twice. */
const passingOn = /^lab\/adapter\/virtual\/(sync\.|sim\.(exiting|printStacks|Take|Await)$)/;

/** Go's own frames don't count: a panic in them comes from whoever has called them. */
function hasFailedInOurCode({ frames }: Goroutine): boolean {
  const innermost = frames.find(
    (frame) =>
      (isAdapterFrame(frame) || frame.name.startsWith('lab/')) && !passingOn.test(frame.name),
  );
  return innermost === undefined || isAdapterFrame(innermost);
}

/** A stack can overflow in any call, also in one of ours. The recursion is to blame. */
const isRecursion = ({ message }: Traceback, first: Goroutine) =>
  message === stackOverflowMessage &&
  first.frames.slice(0, 40).filter((each) => each.name.startsWith('lab/') && !isAdapterFrame(each))
    .length > 10;

/** For a program that has ended by itself, without a last event. */
export function diagnoseLabCrash(traceback: Traceback): EndEvent {
  const { message = 'Go gave no reason.', goroutines, isComplete: isWhole } = traceback;
  if (message.startsWith(allAsleep) && goroutines.some(runsStudentCode)) {
    const stacks = listWaitingStacks(goroutines, isWhole);
    const says = 'Every goroutine waits, and no timer is set that could wake one.';
    return { type: 'end', reason: 'deadlock', says, isFoundByGo: true, stacks };
  }
  const [first] = goroutines;
  if (
    first &&
    runsStudentCode(first) &&
    (!hasFailedInOurCode(first) || isRecursion(traceback, first))
  ) {
    return {
      type: 'end',
      reason: 'panic',
      says: message,
      stacks: [buildGoroutineStack(first, 'it happened here')],
    };
  }
  const frame = first?.frames.find((each) => isAdapterFrame(each) || each.name.startsWith('lab/'));
  const where = frame ? ` in ${frame.name}, line ${frame.line}` : '';
  return {
    ...buildTroubleEvent(
      `The run has crashed outside of your code${where}: ${message}\nPlease report this as an error of raft-notebook.`,
    ),
    stacks:
      first && runsStudentCode(first)
        ? [buildGoroutineStack(first, 'the call came from here')]
        : [],
  };
}

/** For a program that the watchdog has stopped. */
export function diagnoseWatchdogAlarm(
  { cause, sinceMs }: WatchdogAlarm,
  traceback: Traceback | undefined,
): EndEvent {
  const { ms = Infinity, goroutines = [], isComplete: isWhole = false } = traceback ?? {};
  const megabytes = maxResidentBytes / 1e6;
  const running = goroutines.find((each) => isGoroutineRunning(each) && runsStudentCode(each));
  const others = goroutines.filter((each) => each !== running);
  const crowds = listCommonestStacks(others, isWhole).slice(0, maxCrowds);
  const stacks = running
    ? [
        buildGoroutineStack(running, 'this goroutine was running'),
        ...(others.length > manyGoroutines ? crowds : []),
      ]
    : crowds;
  // The clock may have moved without an event. Only the stacks tell.
  const hasMoved = ms - sinceMs > maxCpuPerStepMs;
  if (cause === 'memory' || (cause === 'allocation' && hasMoved)) {
    const advice =
      sinceMs < longRunMs
        ? 'Look for goroutines that never end, and for data that only grows.'
        : "A killed server's memory is not all freed, so even a correct lab gets there in a long run. Try a shorter one.";
    const says = `The run was stopped because it needed more than ${megabytes} MB. ${advice}`;
    return { ...buildTroubleEvent(says), stacks: others.length > manyGoroutines ? crowds : [] };
  }
  const used =
    cause === 'cpu'
      ? `used ${maxCpuPerStepMs / 1000} s of CPU time`
      : `grew to more than ${megabytes} MB`;
  if (hasMoved || !(running || others.length > manyGoroutines)) {
    return {
      ...buildTroubleEvent(
        `The run was stopped because it ${used} and reported almost nothing. If a loop polls, put a short time.Sleep into it. Or use a real clock: --real-time, or go test for the course's tests.`,
      ),
      stacks,
    };
  }
  return {
    type: 'end',
    reason: 'spin',
    says: `The lab ${used} while at most ${(Math.floor((ms - sinceMs) / 100) + 1) / 10} s of virtual time passed. Look for a loop that doesn't end, or one that polls without sleeping or blocking.`,
    stacks,
  };
}
