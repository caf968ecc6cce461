// Chooses the goroutines that show what is waiting where, when a test of a later lab never ends.

import type { GoFrame, GoroutineStack } from '../judge/recording.ts';
import { formatGroupedCount } from '../report/format.ts';
import {
  isStudentFrame,
  buildGoroutineStack,
  buildGroupedStacks,
  describeGoroutineWait,
} from './stacks.ts';
import type { Goroutine } from './traceback.ts';

/** Go's first goroutine runs the test. */
const testId = 1;
/** The life of the test and of the clerks that it calls, as in course.go. */
const testerNode = 'tester';
/** A shorter wait for a lock or a receiver is a busy moment. */
const longMs = 1000;

const isTesters = ({ name, file }: GoFrame) =>
  /\/(config|test|\w*_test)\.go$/.test(file) || /^lab\/.*\/(tester1|kvtest1)[./]/.test(name);

const isRafts = ({ name }: GoFrame) => /^lab\/.*\/raft\w*\./.test(name);

const ownFrames = ({ frames }: Goroutine) =>
  frames.filter((frame) => isStudentFrame(frame) && !isTesters(frame));

const isBlocked = ({ awaited, state, idleMs }: Goroutine) =>
  idleMs >= longMs && (awaited !== undefined || state.startsWith('chan send'));

/** Raft's timers and calls go on in any run, and the judge has watched those. */
const isOfUse = (each: Goroutine) =>
  isBlocked(each) ? ownFrames(each).length > 0 : !ownFrames(each).every(isRafts);

/** The test, its clients, and then the servers: blocked goroutines, handlers of calls, and the rest. */
export function listStuckTestStacks(
  goroutines: readonly Goroutine[],
  isWhole: boolean,
): GoroutineStack[] {
  const test = goroutines.find(({ id }) => id === testId);
  const places = new Map<string, Goroutine[]>();
  for (const each of goroutines) {
    if (each === test || each.isDead || !isOfUse(each)) continue;
    const key = JSON.stringify([
      each.node === testerNode,
      describeGoroutineWait(each),
      ownFrames(each),
    ]);
    const place = places.get(key) ?? [];
    places.set(key, place);
    place.push({ ...each, frames: each.frames.filter((frame) => !isTesters(frame)) });
  }
  const hasGroups = new Set(goroutines.flatMap(({ group }) => group ?? [])).size > 1;
  const sorted = [...places.values()].sort((a, b) => rankOf(a) - rankOf(b));
  const stacks = buildGroupedStacks(sorted, isWhole).map((stack, at) =>
    stack.frames.length === 0 ? stack : withOwners(stack, sorted[at] ?? [], hasGroups),
  );
  return test
    ? [
        { ...buildGoroutineStack(test, `waits ${describeGoroutineWait(test)}`), node: 'the test' },
        ...stacks,
      ]
    : stacks;
}

const isHandler = ({ frames }: Goroutine) =>
  frames.some(({ name }) => name === 'reflect.Value.Call');

function rankOf(place: readonly Goroutine[]): number {
  const signs = [({ node }: Goroutine) => node === testerNode, isBlocked, isHandler, () => true];
  return signs.findIndex((sign) => place.some(sign));
}

/** Servers run the same code, so one place stands for all that wait there. */
function withOwners(
  stack: GoroutineStack,
  place: readonly Goroutine[],
  hasGroups: boolean,
): GoroutineStack {
  if (stack.node === testerNode) return { ...stack, node: 'clients' };
  const servers = new Set(place.map(({ node, group }) => `${node} ${group}`));
  if (servers.size === 1) return stack;
  const groups = [...new Set(place.map(({ group }) => group ?? ''))].sort();
  const where = hasGroups ? `, in ${groups.join(', ')}` : '';
  return {
    node: formatGroupedCount(servers.size, 'server'),
    says: stack.says + where,
    frames: stack.frames,
  };
}
