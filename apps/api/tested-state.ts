// What TypeScript knows about the node that a suite tests.
//
// That node may be any student's, so its state lacks the fields that only our solution has. But the
// grader requires a term from chapter 2 on, and the indexes from chapter 4 on. So a test can write
// `run.stateOf('A').commitIndex < index`, although that field is optional in a NodeState.

import type { TestRun } from '../../lib/grader/tape/test-run.ts';
import type { UnderTest } from '../../lib/grader/tape/under-test.ts';
import type { NodeId, NodeState } from '../../lib/node/contract.ts';
import type { WaitingRun } from '../../lib/trials/drivers/waiting-run.ts';
import type { StateFor } from './states.ts';

type Counter = 'currentTerm' | 'commitIndex' | 'lastApplied';

/** The capstone's first milestone has the counters of chapter 3; the others, of chapter 4. */
type ReferenceState<Name extends number | string> = Name extends `capstone-${infer Milestone}`
  ? StateFor<Milestone extends 'elect' ? 3 : 4>
  : StateFor<Name extends 'capstone' ? 4 : Name>;

/** A NodeState in which a counter is required if our solution's state requires it. */
export type TestedState<Name extends number | string> = NodeState &
  Pick<ReferenceState<Name>, Counter>;

export interface UnderTestFor<Name extends number | string> extends UnderTest {
  /** Starts a cluster of these nodes, by default A, B, and C. */
  readonly start: (...nodes: NodeId[]) => WaitingRun<TestedState<Name>> & TestRun;
}
