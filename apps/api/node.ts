// The part of the API with which one writes a node. A submission that imports 'raft-notebook' gets this.

export type {
  ClientCommand,
  Effect,
  LocalEvent,
  Message,
  NodeEvent,
  NodeId,
  NodeState,
  RaftNode,
  Saved,
  Snapshot,
  StepResult,
  TimerName,
} from '../../lib/node/contract.ts';
export { execute, noOp } from '../../lib/node/key-value.ts';
export type { Configuration, Entry } from '../../lib/node/log.ts';
export { Log, logOf } from '../../lib/node/log.ts';
export { nodeFromRules } from '../../lib/rules/node.ts';
export type { Actions, Protocol, Rule } from '../../lib/rules/rule.ts';
export { rulesFor } from '../../lib/rules/rule.ts';
