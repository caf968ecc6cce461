// Gives a node of the family other names for fields that ours have, too, but that the docs leave free.

import type { Effect, NodeEvent, RaftNode } from '../../../lib/node/contract.ts';

type Names = Readonly<Record<string, string>>;

const inState: Names = {
  hearsLeader: 'inTouch',
  sessions: 'lastReplies',
  reads: 'readQueue',
  round: 'epoch',
  change: 'staging',
  transfer: 'transferee',
};

const inMessages: Names = { round: 'context', isTransfer: 'force', offset: 'byteOffset' };

const inverse = (names: Names): Names =>
  Object.fromEntries(Object.entries(names).map(([usual, other]) => [other, usual]));

function renamed<T extends object>(value: T, names: Names): T {
  const copy: Record<string, unknown> = {};
  for (const name in value) copy[names[name] ?? name] = value[name];
  return copy as T;
}

function renamedEffect(effect: Effect, ofState: Names, ofMessages: Names): Effect {
  if (effect.type === 'send') return { ...effect, message: renamed(effect.message, ofMessages) };
  return effect.type === 'persist'
    ? { ...effect, fields: renamed(effect.fields, ofState) }
    : effect;
}

/** A state machine that survives a crash has to be called `machine`. */
export const withOtherNames = (node: RaftNode, savesMachine: boolean): RaftNode =>
  withNames(node, { ...inState, ...(!savesMachine && { machine: 'kv' }) }, inMessages);

export const withHiddenFields = (node: RaftNode): RaftNode =>
  withNames(
    node,
    { nextIndex: 'cursor', matchIndex: 'acked' },
    {
      prevLogIndex: 'after',
      prevLogTerm: 'afterTerm',
      entries: 'batch',
      leaderCommit: 'decided',
      lastLogIndex: 'tip',
      lastLogTerm: 'tipTerm',
    },
  );

export function withNames(node: RaftNode, ofState: Names, ofMessages: Names): RaftNode {
  const [toState, toEvent] = [inverse(ofState), inverse(ofMessages)];
  return {
    init: (id, peers, saved) =>
      renamed(node.init(id, peers, saved && renamed(saved, toState)), ofState),
    step(before, event: NodeEvent) {
      const { state, effects } = node.step(renamed(before, toState), renamed(event, toEvent));
      return {
        state: renamed(state, ofState),
        effects: effects.map((each) => renamedEffect(each, ofState, ofMessages)),
      };
    },
  };
}
