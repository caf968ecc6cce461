// A course's test may assert or throw after it has ended: while we try it on our solution, or on
// the thread that grades a student, even after that job is done. Nothing waits for such an event.
// So its warning goes onto a channel, which the grading reads when it ends.

import { BroadcastChannel, receiveMessageOnPort } from 'node:worker_threads';

// Node.js accepts a channel in place of a port, although its types don't say so.
declare module 'worker_threads' {
  function receiveMessageOnPort(channel: BroadcastChannel): { message: unknown } | undefined;
}

const channelName = 'raft-notebook: late events';

export function postLateWarning(warning: string): void {
  const channel = new BroadcastChannel(channelName);
  channel.postMessage(warning);
  channel.close();
}

/** Starts to listen. Returns a function that stops, and returns each distinct warning once. */
export function collectLateWarnings(): () => string[] {
  const channel = new BroadcastChannel(channelName);
  const warnings = new Set<string>();
  channel.onmessage = (event) => warnings.add(String((event as { data: unknown }).data));
  channel.unref();

  return () => {
    // Collect the messages that have arrived, but that `onmessage` has not seen yet.
    let queued = receiveMessageOnPort(channel);
    while (queued) {
      warnings.add(String(queued.message));
      queued = receiveMessageOnPort(channel);
    }

    channel.close();
    return [...warnings];
  };
}
