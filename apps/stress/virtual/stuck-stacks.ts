// When the test of a service on top of Raft (such as MIT 6.5840's kvraft) never ends, the student
// needs to see what is waiting where. This file picks those goroutines from Go's stacks. Goroutines
// that wait for the same thing at the same line form a "wait site", which is shown once.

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
const testGoroutineId = 1;
/** The `node` of the test's goroutines, and of the clients that it calls, as set in course.go. */
const testerNode = 'tester';
/** A shorter wait for a lock or for a channel's receiver only means that the server is busy. */
const minBlockedMs = 1000;

const isTesterFrame = ({ name, file }: GoFrame) =>
  /\/(config|test|\w*_test)\.go$/.test(file) || /^lab\/.*\/(tester1|kvtest1)[./]/.test(name);

const isRaftFrame = ({ name }: GoFrame) => /^lab\/.*\/raft\w*\./.test(name);

const studentFramesOf = ({ frames }: Goroutine) =>
  frames.filter((frame) => isStudentFrame(frame) && !isTesterFrame(frame));

/** `awaited` is the lock that a goroutine waits for, and `idleMs` is the time since it last ran. */
const isBlocked = ({ awaited, state, idleMs }: Goroutine) =>
  idleMs >= minBlockedMs && (awaited !== undefined || state.startsWith('chan send'));

/**
 * Raft's timers and calls go on in any run, and the judge has watched them. So a goroutine that is
 * only in Raft's code matters only if it is blocked.
 */
function isRelevant(goroutine: Goroutine): boolean {
  const studentFrames = studentFramesOf(goroutine);
  if (studentFrames.length === 0) return false;

  const isOnlyInRaft = studentFrames.every(isRaftFrame);
  return !isOnlyInRaft || isBlocked(goroutine);
}

/** Lists the test first, then its clients, and then the servers' goroutines (see `rankOf`). */
export function listStuckTestStacks(
  goroutines: readonly Goroutine[],
  isComplete: boolean,
): GoroutineStack[] {
  const test = goroutines.find(({ id }) => id === testGoroutineId);
  const waitSites = new Map<string, Goroutine[]>();
  for (const each of goroutines) {
    if (each === test || each.isDead || !isRelevant(each)) continue;
    const key = JSON.stringify([
      each.node === testerNode,
      describeGoroutineWait(each),
      studentFramesOf(each),
    ]);
    const frames = each.frames.filter((frame) => !isTesterFrame(frame));
    waitSites.getOrInsert(key, []).push({ ...each, frames });
  }

  const hasSeveralRaftGroups = new Set(goroutines.flatMap(({ group }) => group ?? [])).size > 1;
  const sorted = [...waitSites.values()].sort((a, b) => rankOf(a) - rankOf(b));
  // The stacks are in the order of `sorted`. A last one without frames counts the omitted sites.
  const stacks = buildGroupedStacks(sorted, isComplete).map((stack, at) =>
    stack.frames.length === 0 ? stack : labelWaiters(stack, sorted[at] ?? [], hasSeveralRaftGroups),
  );
  if (!test) return stacks;

  const testStack = buildGoroutineStack(test, `waits ${describeGoroutineWait(test)}`);
  return [{ ...testStack, node: 'the test' }, ...stacks];
}

/** The course's network calls RPC handlers through reflection. */
const isHandler = ({ frames }: Goroutine) =>
  frames.some(({ name }) => name === 'reflect.Value.Call');

/** Clients come first, then blocked goroutines, then the handlers of calls, and then the rest. */
function rankOf(waitSite: readonly Goroutine[]): number {
  if (waitSite.some(({ node }) => node === testerNode)) return 0;
  if (waitSite.some(isBlocked)) return 1;
  if (waitSite.some(isHandler)) return 2;
  return 3;
}

/** Labels a stack with who waits there. Servers run the same code, so one stack stands for all. */
function labelWaiters(
  stack: GoroutineStack,
  waitSite: readonly Goroutine[],
  hasSeveralRaftGroups: boolean,
): GoroutineStack {
  if (stack.node === testerNode) return { ...stack, node: 'clients' };
  const servers = new Set(waitSite.map(({ node, group }) => `${node} ${group}`));
  if (servers.size === 1) return stack;
  const groups = [...new Set(waitSite.map(({ group }) => group ?? ''))].sort();
  const where = hasSeveralRaftGroups ? `, in ${groups.join(', ')}` : '';
  return {
    node: formatGroupedCount(servers.size, 'server'),
    says: stack.says + where,
    frames: stack.frames,
  };
}
