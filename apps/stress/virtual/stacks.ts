// When a lab (a student's Go code) hangs or crashes, Go prints hundreds of stacks. This file
// chooses the goroutines that explain what happened, groups those that wait at the same line, and
// keeps only the student's frames. Function names that begin with `lab/adapter/` belong to our own
// Go code.

import type { GoFrame, GoroutineStack } from '../judge/recording.ts';
import { formatGroupedCount } from '../report/format.ts';
import type { Goroutine, AwaitedLock } from './traceback.ts';

const maxFrames = 6;
const maxStacks = 10;

/**
 * The packages of the course that a lab calls, or that check it. A line in them tells a student
 * nothing.
 */
const courseLibrary =
  /^lab\/.*\/((labrpc|labgob|porcupine|models1?)\.|tester1\.(InitDaemon|\(\*DaemonSrv\)))/;

/** The compiler wraps the call of a `go` or `defer` statement in a function such as `f.gowrap1`. */
const wrapper = /\.(go|defer)wrap\d+$/;

export const isAdapterFrame = ({ name }: GoFrame): boolean => /^(lab\/adapter\/|main\.)/.test(name);

export const isStudentFrame = (frame: GoFrame) =>
  frame.name.startsWith('lab/') && !isAdapterFrame(frame) && !courseLibrary.test(frame.name);

/**
 * Keeps the student's innermost frames, and shows a recursion once. It shortens the names:
 * `lab/student/0/raft.(*Raft).ticker` becomes `(*Raft).ticker`.
 */
const trimFrames = (frames: readonly GoFrame[]): GoFrame[] =>
  frames
    .filter(isStudentFrame)
    // Drop a frame that repeats the line of the frame before it.
    .filter((each, at, all) => each.file !== all[at - 1]?.file || each.line !== all[at - 1]?.line)
    // Drop the compiler's wrappers, unless one is the innermost frame.
    .filter(({ name }, at) => at === 0 || !wrapper.test(name))
    .slice(0, maxFrames)
    .map((frame) => ({ ...frame, name: frame.name.replace(/^[^.]*\./, '').replace(wrapper, '') }));

export const runsStudentCode = ({ frames }: Goroutine): boolean => frames.some(isStudentFrame);

export const isGoroutineRunning = ({ state }: Goroutine): boolean =>
  /^(running|syscall)/.test(state);

/** Go's states, and what a goroutine in each waits for. */
const waits: readonly (readonly [RegExp, string])[] = [
  [/^sync\.(RW)?Mutex\./, 'for a lock'],
  [/^chan send \(nil/, 'to send on a nil channel'],
  [/^chan send/, 'to send on a channel'],
  [/^chan receive \(nil/, 'to receive from a nil channel'],
  [/^chan receive/, 'to receive from a channel'],
  [/^select/, 'in a select'],
  [/^sync\.Cond/, 'on a condition variable'],
  [/^sync\.WaitGroup/, 'for a WaitGroup'],
  [/^sleep/, 'in time.Sleep'],
  [/^runnable/, 'only for a turn to run'],
];

/** Completes "waits …". A goroutine has `awaited` only while it waits for a lock. */
export function describeGoroutineWait({ state, frames, awaited }: Goroutine): string {
  if (awaited) return 'for a lock';
  // The frames are listed from the innermost, so the student's callees come before their caller.
  const calledByStudent = frames.slice(0, frames.findIndex(isStudentFrame));
  if (calledByStudent.some(({ name }) => name.endsWith('(*ClientEnd).Call'))) {
    return 'for an RPC to return';
  }
  // Our lock may sleep on purpose to expose races, which is no wait of the student's making.
  if (calledByStudent.some(({ name }) => name.endsWith('sim.BeforeLock'))) {
    return 'only for a turn to run';
  }
  return waits.find(([pattern]) => pattern.test(state))?.[1] ?? `in Go's state "${state}"`;
}

const formatSeconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

export function buildGoroutineStack(goroutine: Goroutine, says: string): GoroutineStack {
  const { node, group, isDead, frames } = goroutine;
  const when = isDead ? ', after the tester had killed this server' : '';
  return { node, ...(group && { group }), says: `${says}${when}`, frames: trimFrames(frames) };
}

/**
 * Groups the goroutines of a server that wait for the same thing at the same line. The largest
 * group comes first.
 */
function groupByWait(goroutines: readonly Goroutine[]): Goroutine[][] {
  const groups = Map.groupBy(goroutines.filter(runsStudentCode), (each) =>
    JSON.stringify([
      each.node,
      each.group,
      each.isDead,
      describeGoroutineWait(each),
      trimFrames(each.frames),
    ]),
  );
  return [...groups.values()].sort((a, b) => b.length - a.length);
}

/**
 * Describes each group by one stack. Unless `isComplete`, Go has printed only some of the
 * goroutines, so the counts are lower bounds.
 */
export function buildGroupedStacks(
  groups: readonly Goroutine[][],
  isComplete: boolean,
): GoroutineStack[] {
  const stacks = groups
    .slice(0, maxStacks)
    .flatMap((group) => buildGroupStack(group, isComplete) ?? []);
  const omitted = groups.length - maxStacks;
  if (omitted > 0) {
    stacks.push({ says: `and ${formatGroupedCount(omitted, 'more place')}`, frames: [] });
  }
  return stacks;
}

/** The stack is captioned like "at least 3 goroutines wait for a lock (up to 2.0 s so far)". */
function buildGroupStack(
  group: readonly Goroutine[],
  isComplete: boolean,
): GoroutineStack | undefined {
  const [first] = group;
  if (!first) return undefined;

  const isSingle = group.length === 1;
  const count = formatGroupedCount(group.length, 'goroutine');
  const subject = isComplete || isSingle ? count : `at least ${count}`;
  if (isGoroutineRunning(first)) return buildGoroutineStack(first, `${subject} runs`);

  const idleMs = group.reduce((most, each) => Math.max(most, each.idleMs), 0);
  const duration = isSingle ? formatSeconds(idleMs) : `up to ${formatSeconds(idleMs)}`;
  const suffix = idleMs < 1000 ? '' : ` (${duration} so far)`;
  const verb = isSingle ? 'waits' : 'wait';
  return buildGoroutineStack(first, `${subject} ${verb} ${describeGoroutineWait(first)}${suffix}`);
}

/** The most numerous first. */
export const listCommonestStacks = (
  goroutines: readonly Goroutine[],
  isComplete: boolean,
): GoroutineStack[] => buildGroupedStacks(groupByWait(goroutines), isComplete);

/**
 * Lists the holders of contested locks, then the goroutines that wait for a lock, then the rest.
 */
export function listWaitingStacks(
  goroutines: readonly Goroutine[],
  isComplete: boolean,
): GoroutineStack[] {
  const living = goroutines.filter(({ isDead }) => !isDead);

  // A lock has no ID, so it is identified by who has held it for how long. Each is stored with one
  // of the goroutines that wait for it.
  const locks = new Map<string, readonly [AwaitedLock, Goroutine]>();
  for (const each of living) {
    // The holder is a goroutine's ID, or 0 if it is unknown.
    if (each.awaited?.holder) {
      locks.set(`${each.awaited.holder} ${each.awaited.heldMs}`, [each.awaited, each]);
    }
  }
  const holders = new Set([...locks.values()].map(([{ holder }]) => holder));

  // Groups that wait for a lock sort first.
  const rank = ([first]: readonly Goroutine[]) => (first?.awaited ? 0 : 1);
  // Beside a lock that is never released, those who sleep or wait for a reply are noise.
  const hasContestedLock = locks.size > 0;
  const isRelevant = (each: Goroutine) =>
    !hasContestedLock || each.awaited !== undefined || each.state.startsWith('chan send');
  const groups = groupByWait(living.filter((each) => !holders.has(each.id) && isRelevant(each)));
  return [
    ...[...locks.values()].flatMap(([lock, waiter]) => buildHolderStacks(lock, waiter, goroutines)),
    ...buildGroupedStacks(
      groups.sort((a, b) => rank(a) - rank(b)),
      isComplete,
    ),
  ];
}

/** Shows where a lock was taken, and what the goroutine that took it is doing now. */
function buildHolderStacks(
  lock: AwaitedLock,
  { node, group }: Goroutine,
  all: readonly Goroutine[],
): GoroutineStack[] {
  const frames = trimFrames(lock.frames);
  const taken = `a lock was taken ${frames.length > 0 ? 'here ' : ''}${formatSeconds(lock.heldMs)} ago, and has not been released`;
  const stacks = [{ node, ...(group && { group }), says: taken, frames }];

  const holder = all.find(({ id }) => id === lock.holder);
  if (!holder || !runsStudentCode(holder)) return stacks;
  const isSelfDeadlock =
    holder.awaited?.holder === holder.id && holder.awaited.heldMs === lock.heldMs;
  const does = isSelfDeadlock ? 'to take the same lock again' : describeGoroutineWait(holder);
  return [
    ...stacks,
    buildGoroutineStack(holder, `the goroutine that took the lock now waits ${does}`),
  ];
}
