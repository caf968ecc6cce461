// Most entries of the zoo are the node of a chapter with changes to one rule, and each of these functions makes such an entry.

import { voting } from '../../chapters/03-voting/voting.ts';
import { replication } from '../../chapters/04-replication/replication.ts';
import { conflictBackoff } from '../../chapters/05-conflict-backoff/conflict-backoff.ts';
import { partitions } from '../../chapters/06-partitions/partitions.ts';
import { preVote } from '../../chapters/07-prevote/prevote.ts';
import { persistence } from '../../chapters/08-persistence/persistence.ts';
import { clients } from '../../chapters/09-clients/clients.ts';
import { snapshots } from '../../chapters/10-snapshots/snapshots.ts';
import { membership } from '../../chapters/11-membership/membership.ts';
import { paxos } from '../../chapters/12-paxos/paxos.ts';
import type { ProtocolNode } from '../../lib/rules/node.ts';
import { replacing } from '../../lib/rules/node.ts';
import type { Protocol } from '../../lib/rules/rule.ts';
import { rulesFor } from '../../lib/rules/rule.ts';

/** The function takes a rule and its changes, as `refine` does. If those are a mistake, that rule is the one to blame. */
function refining<P extends Protocol>(chapter: string, node: ProtocolNode<P>) {
  const { refine } = rulesFor<P>();
  type Trigger = Parameters<typeof refine>[0]['on'];
  return <On extends Trigger>(...[rule, changes]: Parameters<typeof refine<On>>) => ({
    chapter,
    damages: [rule.name],
    node: replacing(node, refine(rule, changes)),
  });
}

export const inChapter3 = refining('03-voting', voting);
export const inChapter4 = refining('04-replication', replication);
export const inChapter5 = refining('05-conflict-backoff', conflictBackoff);
export const inChapter6 = refining('06-partitions', partitions);
export const inChapter7 = refining('07-prevote', preVote);
export const inChapter8 = refining('08-persistence', persistence);
export const inChapter9 = refining('09-clients', clients);
export const inChapter10 = refining('10-snapshots', snapshots);
export const inChapter11 = refining('11-membership', membership);
export const inChapter12 = refining('12-paxos', paxos);
