// The part of the API that is needed to write a Raft node. A graded submission that imports
// 'raft-notebook' gets this file instead of index.ts.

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
export { inserting, nodeFromRules, replacing } from '../../lib/rules/node.ts';
export type { Actions, Protocol, Rule } from '../../lib/rules/rule.ts';
export { rulesFor } from '../../lib/rules/rule.ts';
