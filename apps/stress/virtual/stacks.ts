// Chooses the goroutines that explain the end of a run, and keeps only the student's own frames of them.

import type { GoFrame, GoroutineStack } from '../judge/recording.ts';
import { formatGroupedCount } from '../report/format.ts';
import type { Goroutine, AwaitedLock } from './traceback.ts';

const maxFrames = 6;
const maxStacks = 10;

/** The packages of the course that a lab calls, or that check it. A line in them tells a student nothing. */
const courseLibrary =
  /^lab\/.*\/((labrpc|labgob|porcupine|models1?)\.|tester1\.(InitDaemon|\(\*DaemonSrv\)))/;

/** The compiler makes such a function of a `go` or `defer` statement. */
const wrapper = /\.(go|defer)wrap\d+$/;

export const isAdapterFrame = ({ name }: GoFrame): boolean => /^(lab\/adapter\/|main\.)/.test(name);

export const isStudentFrame = (frame: GoFrame) =>
  frame.name.startsWith('lab/') && !isAdapterFrame(frame) && !courseLibrary.test(frame.name);

/** `lab/student/0/raft.(*Raft).ticker` becomes `(*Raft).ticker`. A recursion is shown once. */
const shown = (frames: readonly GoFrame[]): GoFrame[] =>
  frames
    .filter(isStudentFrame)
    .filter((each, at, all) => each.file !== all[at - 1]?.file || each.line !== all[at - 1]?.line)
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

export function describeGoroutineWait({ state, frames, awaited }: Goroutine): string {
  if (awaited) return 'for a lock';
  const inner = frames.slice(0, frames.findIndex(isStudentFrame));
  if (inner.some(({ name }) => name.endsWith('(*ClientEnd).Call'))) return 'for an RPC to return';
  // Our lock sleeps to stall a goroutine.
  if (inner.some(({ name }) => name.endsWith('sim.BeforeLock'))) return 'only for a turn to run';
  return waits.find(([pattern]) => pattern.test(state))?.[1] ?? `in Go's state "${state}"`;
}

const sayMs = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

export function buildGoroutineStack(goroutine: Goroutine, says: string): GoroutineStack {
  const { node, group, isDead, frames } = goroutine;
  const when = isDead ? ', after the tester had killed this server' : '';
  return { node, ...(group && { group }), says: `${says}${when}`, frames: shown(frames) };
}

/** Those of one server that wait for the same at the same place. The largest group comes first. */
function groupsOf(goroutines: readonly Goroutine[]): Goroutine[][] {
  const groups = new Map<string, Goroutine[]>();
  for (const each of goroutines.filter(runsStudentCode)) {
    const key = JSON.stringify([
      each.node,
      each.group,
      each.isDead,
      describeGoroutineWait(each),
      shown(each.frames),
    ]);
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(each);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length);
}

/** Go may have printed only some of the goroutines. */
export function buildGroupedStacks(
  groups: readonly Goroutine[][],
  isWhole: boolean,
): GoroutineStack[] {
  const stacks = groups.slice(0, maxStacks).flatMap((group) => {
    const [first] = group;
    if (!first) return [];
    const isOne = group.length === 1;
    const who = `${isWhole || isOne ? '' : 'at least '}${formatGroupedCount(group.length, 'goroutine')}`;
    const idleMs = group.reduce((most, each) => Math.max(most, each.idleMs), 0);
    const since = idleMs < 1000 ? '' : ` (${isOne ? '' : 'up to '}${sayMs(idleMs)} so far)`;
    const does = isGoroutineRunning(first)
      ? 'runs'
      : `${isOne ? 'waits' : 'wait'} ${describeGoroutineWait(first)}${since}`;
    return buildGoroutineStack(first, `${who} ${does}`);
  });
  const rest = groups.length - maxStacks;
  return rest > 0
    ? [...stacks, { says: `and ${formatGroupedCount(rest, 'more place')}`, frames: [] }]
    : stacks;
}

/** The most numerous first. */
export const listCommonestStacks = (
  goroutines: readonly Goroutine[],
  isWhole: boolean,
): GoroutineStack[] => buildGroupedStacks(groupsOf(goroutines), isWhole);

/** Who holds each lock that is waited for, then who waits for a lock, and then the others. */
export function listWaitingStacks(
  goroutines: readonly Goroutine[],
  isWhole: boolean,
): GoroutineStack[] {
  const living = goroutines.filter(({ isDead }) => !isDead);
  const locks = new Map<string, readonly [AwaitedLock, Goroutine]>();
  for (const each of living) {
    if (each.awaited?.holder) {
      locks.set(`${each.awaited.holder} ${each.awaited.heldMs}`, [each.awaited, each]);
    }
  }
  const holders = new Set([...locks.values()].map(([{ holder }]) => holder));
  const rank = ([first]: readonly Goroutine[]) => (first?.awaited ? 0 : 1);
  // Beside a lock that is never released, those who sleep or wait for a reply are noise.
  const isOfUse = (each: Goroutine) =>
    locks.size === 0 || each.awaited !== undefined || each.state.startsWith('chan send');
  const groups = groupsOf(living.filter((each) => !holders.has(each.id) && isOfUse(each)));
  return [
    ...[...locks.values()].flatMap(([lock, waiter]) => holderStacks(lock, waiter, goroutines)),
    ...buildGroupedStacks(
      groups.sort((a, b) => rank(a) - rank(b)),
      isWhole,
    ),
  ];
}

function holderStacks(
  lock: AwaitedLock,
  { node, group }: Goroutine,
  all: readonly Goroutine[],
): GoroutineStack[] {
  const frames = shown(lock.frames);
  const taken = `a lock was taken ${frames.length > 0 ? 'here ' : ''}${sayMs(lock.heldMs)} ago, and has not been released`;
  const stacks = [{ node, ...(group && { group }), says: taken, frames }];
  const holder = all.find(({ id }) => id === lock.holder);
  if (!holder || !runsStudentCode(holder)) return stacks;
  const isOwn = holder.awaited?.holder === holder.id && holder.awaited.heldMs === lock.heldMs;
  const does = isOwn ? 'to take it again' : describeGoroutineWait(holder);
  return [...stacks, buildGoroutineStack(holder, `the goroutine that took it now waits ${does}`)];
}
