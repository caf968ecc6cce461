// Parses the stacks that Go prints in a crash. In virtual time, our patch to Go's runtime
// (adapter/virtual/runtime/stacks.go) puts a label of `key=value` pairs before each goroutine:
//
//   sim nowNs=1500000000 idleNs=2000000 …
//   goroutine 7 [chan send]:
//   lab/student/0/raft.(*Raft).apply(0xc000100000)
//       /home/student/src/raft/raft.go:120 +0x1c

import type { GoFrame } from '../judge/recording.ts';

export interface Goroutine {
  readonly id: number;
  /** Go's word for it, such as `running` or `chan send`. */
  readonly state: string;
  /** The server that it belongs to, and that server's Raft group, if the label names them. */
  readonly node: string | undefined;
  readonly group: string | undefined;
  /** Its server has been killed, but the course's tester lets it run on. */
  readonly isDead: boolean;
  /** The virtual time since it last ran. */
  readonly idleMs: number;
  /** The innermost first. Each name has the path of its package. */
  readonly frames: readonly GoFrame[];
  /** Only if it waits for a lock. */
  readonly awaited: AwaitedLock | undefined;
}

export interface AwaitedLock {
  /** The goroutine that has taken it; 0 if that is unknown. */
  readonly holder: number;
  readonly heldMs: number;
  /** Where it was taken, if the run has noted that. */
  readonly frames: readonly GoFrame[];
}

export interface Traceback {
  /** Such as `panic: runtime error: …`. */
  readonly message: string | undefined;
  /** Virtual time. */
  readonly ms: number;
  /** In a crash, the one that was running comes first. */
  readonly goroutines: readonly Goroutine[];
  /** False if there were too many goroutines to read them all. */
  readonly isComplete: boolean;
}

/** This many characters hold about a thousand goroutines. Go takes long to print more. */
export const maxStacksLength = 900_000;

const maxMessageLength = 500;
const nsPerMs = 1e6;

/** Undefined if the output has no stacks. */
export function parseGoTraceback(output: string): Traceback | undefined {
  const [before = '', ...labeled] = output.split(/^sim (?=nowNs=\d+ )/m);
  // The split leaves each piece starting with `nowNs=…`, so its first number is the time.
  const nowNs = /\d+/.exec(labeled[0] ?? '')?.[0];
  if (nowNs === undefined) return undefined;

  // The message is the last paragraph before the stacks that begins like a crash.
  const start = [...before.matchAll(/^(?:panic: |fatal error: |os\.Exit\()/gm)].at(-1)?.index;
  const message = before.slice(start).split(/\n\n|\n\[signal /)[0];
  return {
    message: start === undefined ? undefined : message?.trim().slice(0, maxMessageLength),
    // Round down to whole microseconds.
    ms: Math.floor(Number(nowNs) / 1000) / 1000,
    goroutines: labeled.flatMap((text) => parseGoroutine(text) ?? []),
    isComplete: labeled.join('').length < maxStacksLength,
  };
}

function parseGoroutine(text: string): Goroutine | undefined {
  // Captures `7` and `chan send` from `goroutine 7 [chan send, 2 minutes]:`.
  const header = /^goroutine (\d+) .*?\[([^,\]]+).*\]:$/m.exec(text);
  if (!header) return undefined;
  // With `&` for its spaces, the label is a query string.
  const label = new URLSearchParams(text.slice(0, text.indexOf('\n')).replaceAll(' ', '&'));
  const [stack = ''] = text.slice(header.index).split('\ncreated by ');
  return {
    id: Number(header[1]),
    state: header[2] ?? '',
    node: label.get('node') ?? undefined,
    group: label.get('group') ?? undefined,
    isDead: label.get('isDead') === 'true',
    idleMs: Number(label.get('idleNs')) / nsPerMs,
    frames: parseFrames(stack),
    awaited: label.has('holder')
      ? {
          holder: Number(label.get('holder')),
          heldMs: Number(label.get('heldNs')) / nsPerMs,
          // The frames in which the lock was taken come between the label and the header.
          frames: parseFrames(text.slice(0, header.index)),
        }
      : undefined,
  };
}

/** A frame is a line with the function and its arguments, and an indented one with the file. */
const parseFrames = (text: string): GoFrame[] =>
  [...text.matchAll(/^(\S.*)\n\t(.+):(\d+)(?: \+0x.*| fp=.*)?$/gm)].map(
    ([, call = '', file = '', line]) => ({
      name: call.replace(/\([^()]*\)$/, ''),
      file,
      line: Number(line),
    }),
  );
