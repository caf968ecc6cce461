// A node's step returns effects, such as "send this message" or "write that to disk". These helpers
// let checks ask what a step sent, what was durable at each send, and which client requests the
// nodes have seen so far. If a node crashes during a step, `interrupted` is the event that it was
// handling, and `lost` is the state that it would have reached. `before` is the same node's
// previous step, and is absent at the start of the run.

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
 * Returns undefined if all that the message relies on is in `saved`, the durable part of the disk.
 * Otherwise, returns a phrase such as `term 1` that completes "A has … on its disk". `memory` is
 * the sender's state after the step, and `stateBefore` is its state before the step.
 */
type FindMissingWrite = (
  message: Message,
  memory: NodeState,
  saved: Saved,
  stateBefore?: NodeState,
) => string | undefined;

/**
 * Checks that what a message relies on is durable before it is sent. It replays the step's effects
 * in order, so a later or unsynced write doesn't count.
 */
export function watchWritesBeforeSends(findMissingWrite: FindMissingWrite): Watch {
  return ({ node, state, lost, effects = [], diskBefore }, before) => {
    let disk = diskBefore;
    if (!disk) return undefined;

    for (const effect of effects) {
      if (effect.type === 'persist') disk = afterWrite(disk, effect);
      if (effect.type !== 'send') continue;

      const { message } = effect;
      const diskContents = findMissingWrite(message, lost ?? state, disk.synced, before?.state);
      if (diskContents === undefined) continue;
      return [
        `${node} has ${diskContents} on its disk`,
        `${node} sends ${formatMessage(message)} to ${message.to}`,
      ];
    }
    return undefined;
  };
}

/**
 * Creates a function that must see every step. If a lease read reaches a node for the first time in
 * the step, the function returns the read's ID. Callers look for an answer in that same step, since
 * only such an answer certainly relies on the lease. A later answer, as to a retry, may have been
 * confirmed earlier, and only have waited for an entry to be applied.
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
 * Tracks the IDs of the client commands that have entered any log. Any node may answer a retry of
 * such a command from its sessions (thesis §6.3), and we can't read a node's sessions, because each
 * design has its own fields for them.
 */
export function trackLoggedCommands(): (now: NodeStep, before?: NodeStep) => ReadonlySet<string> {
  const ids = new Set<string>();
  return ({ state, event, interrupted }, before) => {
    const log = logOf(state);
    const oldLog = before && logOf(before.state);
    if (oldLog === log) return ids;

    const firstNewIndex = oldLog ? oldLog.firstDifference(log) : log.lastIncludedIndex + 1;
    for (const entry of log.entriesFrom(firstNewIndex)) ids.add(operationIdOf(entry));

    // A sole voter may discard an entry in the step that appends it, so use the request's ID.
    const request = clientRequestIn(interrupted ?? event);
    const hasDiscardedNewEntry = oldLog && log.lastIncludedIndex > oldLog.lastIndex;
    if (request && hasDiscardedNewEntry) ids.add(operationIdOf(request));

    // A snapshot that the run begins with stands for commands that were logged before the run.
    if (!before) {
      for (const [client, { sequence }] of Object.entries(state.snapshot?.sessions ?? {})) {
        ids.add(operationIdOf({ client, sequence }));
      }
    }
    return ids;
  };
}
