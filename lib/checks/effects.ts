// What properties ask about messages and other effects.

import type { Effect, Message, NodeEvent, NodeState, Saved } from '../node/contract.ts';
import { afterWrite } from '../node/disk.ts';
import { logOf } from '../node/log.ts';
import { sayMessage } from '../trace/words.ts';
import { nameOf } from './linearizability/operation.ts';
import type { NodeStep, Watch } from './property.ts';

/** The messages that a node sends, in their order. Several properties ask after every step, and a loop is the fastest. */
export function messagesIn(effects: readonly Effect[] = []): Message[] {
  const messages: Message[] = [];
  for (const effect of effects) if (effect.type === 'send') messages.push(effect.message);
  return messages;
}

export const resetsElectionTimer = (effects: readonly Effect[] = []): boolean =>
  effects.some((effect) => effect.type === 'restartTimer' && effect.timer === 'election');

/**
 * The term of a message, if it has begun. A pre-vote and a yes to it may name the next term, which nobody has started yet
 * (thesis §9.6).
 */
export function startedTermOf(message: NodeEvent): number | undefined {
  if (!('term' in message) || typeof message.term !== 'number') return undefined;
  const isPreVote = 'preVote' in message && message.preVote === true;
  const isYes = 'voteGranted' in message && message.voteGranted === true;
  const { type } = message;
  const isAboutNext = type.endsWith('PreVote') || (type.endsWith('PreVoteReply') && isYes);
  return isPreVote || isAboutNext ? undefined : message.term;
}

/**
 * Checks that whatever a message relies on is on disk when it is sent. `missing` says what is on disk instead; undefined
 * when nothing is missing.
 */
export const writtenBeforeSent =
  (missing: (message: Message, memory: NodeState, saved: Saved) => string | undefined): Watch =>
  ({ node, state, lost, effects = [], diskBefore }) => {
    let disk = diskBefore;
    if (!disk) return undefined;
    for (const effect of effects) {
      if (effect.type === 'persist') disk = afterWrite(disk, effect);
      if (effect.type !== 'send') continue;
      const found = missing(effect.message, lost ?? state, disk.synced);
      if (found === undefined) continue;
      const { message } = effect;
      return [
        `${node} has ${found} on its disk`,
        `${node} sends ${sayMessage(message)} to ${message.to}`,
      ];
    }
    return undefined;
  };

/**
 * The commands of clients that went into a log by now, by name. Any node may repeat their results (thesis §6.3), and each keeps
 * them in fields of its own.
 */
export function loggedCommands(): (now: NodeStep, before?: NodeStep) => ReadonlySet<string> {
  const names = new Set<string>();
  return ({ state }, before) => {
    const log = logOf(state);
    const known = before && logOf(before.state);
    if (known === log) return names;
    const added = log.entriesFrom(known?.firstDifference(log) ?? log.lastIncludedIndex + 1);
    for (const entry of added) names.add(nameOf(entry));
    if (!before) {
      for (const [client, { sequence }] of Object.entries(state.snapshot?.sessions ?? {})) {
        names.add(nameOf({ client, sequence }));
      }
    }
    return names;
  };
}
