// Helpers with which checks read a step's effects: the messages sent, the timers reset, and what was durable at each send.

import type { Effect, Message, NodeState, Saved } from '../node/contract.ts';
import { afterWrite } from '../node/disk.ts';
import { logOf } from '../node/log.ts';
import { formatMessage } from '../trace/format-values.ts';
import { operationIdOf, clientRequestIn } from './operation.ts';
import type { NodeStep, Watch } from './property.ts';

/** The messages that a node sends, in order. This is a hot path, and a plain loop is fastest. */
export function listSentMessages(effects: readonly Effect[] = []): Message[] {
  const messages: Message[] = [];
  for (const effect of effects) if (effect.type === 'send') messages.push(effect.message);
  return messages;
}

export const resetsElectionTimer = (effects: readonly Effect[] = []): boolean =>
  effects.some((effect) => effect.type === 'restartTimer' && effect.timer === 'election');

/**
 * Checks that what a message relies on is durable before it is sent. It replays the step's effects in order, so a later or
 * unsynced write doesn't count. `missing` describes what the disk holds instead, or returns undefined if all is there.
 */
export const watchWritesBeforeSends =
  (
    missing: (
      message: Message,
      memory: NodeState,
      saved: Saved,
      old?: NodeState,
    ) => string | undefined,
  ): Watch =>
  ({ node, state, lost, effects = [], diskBefore }, before) => {
    let disk = diskBefore;
    if (!disk) return undefined;
    for (const effect of effects) {
      if (effect.type === 'persist') disk = afterWrite(disk, effect);
      if (effect.type !== 'send') continue;
      const diskContents = missing(effect.message, lost ?? state, disk.synced, before?.state);
      if (diskContents === undefined) continue;
      const { message } = effect;
      return [
        `${node} has ${diskContents} on its disk`,
        `${node} sends ${formatMessage(message)} to ${message.to}`,
      ];
    }
    return undefined;
  };

/**
 * Returns the ID of the lease read that a node receives in a step, unless it is a retry. Only an answer in that same step
 * certainly relies on the lease: a later one may have been confirmed earlier, and only have waited for an entry to be applied.
 */
export function trackNewLeaseReads(): (now: NodeStep) => string | undefined {
  const seen = new Set<string>();
  return ({ node, event }) => {
    const request = clientRequestIn(event);
    if (request?.read !== 'lease') return undefined;
    const id = operationIdOf(request);
    if (seen.has(`${node} ${id}`)) return undefined;
    seen.add(`${node} ${id}`);
    return id;
  };
}

/**
 * Tracks the IDs of the client commands that have entered any log. Any node may answer a retry of one from its sessions (thesis
 * §6.3), and we can't read the sessions, because each design has its own fields for them.
 */
export function trackLoggedCommands(): (now: NodeStep, before?: NodeStep) => ReadonlySet<string> {
  const ids = new Set<string>();
  return ({ state, event, interrupted = event }, before) => {
    const log = logOf(state);
    const oldLog = before && logOf(before.state);
    if (oldLog === log) return ids;
    const newEntries = log.entriesFrom(oldLog?.firstDifference(log) ?? log.lastIncludedIndex + 1);
    for (const entry of newEntries) ids.add(operationIdOf(entry));
    // A sole voter may discard an entry in the step that appends it, so take the ID from the request.
    const request = clientRequestIn(interrupted);
    if (request && oldLog && log.lastIncludedIndex > oldLog.lastIndex) {
      ids.add(operationIdOf(request));
    }
    if (!before) {
      for (const [client, { sequence }] of Object.entries(state.snapshot?.sessions ?? {})) {
        ids.add(operationIdOf({ client, sequence }));
      }
    }
    return ids;
  };
}
