// Maps the name of a chapter, or a list of features, to the type of the reference solution's state.
// This lets TypeScript know which fields the state of `solution('voting')` has.

import type { TermsState } from '../../chapters/02-terms/terms.ts';
import type { VotingState } from '../../chapters/03-voting/voting.ts';
import type { ReplicationState } from '../../chapters/04-replication/state.ts';
import type { PartitionsState } from '../../chapters/06-partitions/partitions.ts';
import type { PreVoteState } from '../../chapters/07-prevote/prevote.ts';
import type { ClientsState } from '../../chapters/09-clients/state.ts';
import type { SnapshotsState } from '../../chapters/10-snapshots/state.ts';
import type { MembershipState } from '../../chapters/11-membership/state.ts';
import type { PaxosState } from '../../chapters/12-paxos/state.ts';
import type { FeatureName } from '../../chapters/teaching/feature-names.ts';
import type { NodeState } from '../../lib/node/contract.ts';

interface ByFolder {
  '01-roles': NodeState;
  '02-terms': TermsState;
  '03-voting': VotingState;
  '04-replication': ReplicationState;
  '05-conflict-backoff': ReplicationState;
  '06-partitions': PartitionsState;
  '07-prevote': PreVoteState;
  '08-persistence': PreVoteState;
  '09-clients': ClientsState;
  '10-snapshots': SnapshotsState;
  '11-membership': MembershipState;
  '12-paxos': PaxosState;
  '13-database': MembershipState;
}

/** The names of a chapter. For the folder `03-voting`: `03-voting`, `voting`, `03`, and `3`. */
type NamesOf<Folder> = Folder extends `${infer Digits}-${infer Name}`
  ? Folder | Name | Digits | (Digits extends `0${infer Digit}` ? Digit : never)
  : never;

type ByName = { [Folder in keyof ByFolder as NamesOf<Folder>]: ByFolder[Folder] };

/**
 * The state of the reference solution. Every list of features has at least the state of chapter 8.
 * If the name is known only at run time, the result is a plain NodeState.
 */
export type StateFor<Name extends number | string> = `${Name}` extends keyof ByName
  ? ByName[`${Name}`]
  : Name extends `${FeatureName}${string}`
    ? PreVoteState
    : NodeState;
