// What makes Paxos safe, besides the properties that it shares with Raft.

import { listSentMessages, watchWritesBeforeSends } from '../../../lib/checks/effects.ts';
import type { Claim } from '../../../lib/checks/property.ts';
import { claimsAgree, everyStep } from '../../../lib/checks/property.ts';
import { sameContent } from '../../../lib/node/canonical.ts';
import type { NodeState } from '../../../lib/node/contract.ts';
import { formatValue } from '../../../lib/trace/format-values.ts';
import type { PaxosState } from '../state.ts';

export const oneValueIsChosen = claimsAgree({
  name: 'One value is chosen',
  paper: 'Paxos Made Simple §2.1',
  says: 'No two nodes learn that different values are chosen.',
  shows({ node, state }) {
    if (!('chosen' in state) || typeof state.chosen !== 'string') return [];
    const { chosen } = state;
    return [
      { about: 'the chosen value', is: chosen, says: `${node} learns that ${chosen} is chosen` },
    ];
  },
});

const isPaxos = (state: NodeState): state is PaxosState => 'accepted' in state && 'chosen' in state;

/** That a node has accepted a value in a term, or has learned that a value is chosen. */
interface Acceptance extends Claim {
  readonly term?: number;
  /** How many nodes must have accepted what this node has learned. */
  readonly majority?: number;
}

export const learnedIsChosen = claimsAgree<Acceptance>({
  name: 'What is learned is chosen',
  paper: 'Paxos Made Simple §2.2, §2.3',
  says: 'A node learns that a value is chosen only after a majority has accepted it in one term.',
  shows({ step, node, state }) {
    if (!isPaxos(state)) return [];
    const { accepted, chosen, peers } = state;
    const claims: Acceptance[] = [];
    if (accepted) {
      const { term, command } = accepted;
      const says = `${node} accepts ${command} in term ${term}`;
      claims.push({ about: `${node} in term ${term}`, is: command, says, term });
    }
    // At the start of a run, not every node's acceptance has been seen yet.
    if (chosen !== null && step > 0) {
      const says = `${node} learns that ${chosen} is chosen`;
      const majority = Math.floor((peers.length + 1) / 2) + 1;
      claims.push({ about: `what ${node} learns`, is: chosen, says, majority });
    }
    return claims;
  },
  contradicted(known, claim) {
    const { majority = 0, is } = claim;
    const terms = known.flatMap((each) => (each.is === is ? (each.term ?? []) : []));
    const isChosen = terms.some(
      (term) => terms.filter((other) => other === term).length >= majority,
    );
    if (claim.majority === undefined || isChosen) return undefined;
    return { by: claim, earlier: `no majority has accepted ${is} in one term` };
  },
});

export const acceptedIsOnDisk = everyStep({
  name: 'An accepted value is on disk',
  paper: 'Paxos Made Simple §2.5',
  says: 'A node says that it has accepted a value only after it has written that value to its disk.',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, memory, saved) => {
    const isAcceptance = message.type === 'AcceptReply' && 'success' in message && message.success;
    // A leader counts its own acceptance, too.
    if (!isPaxos(memory) || !(isAcceptance || message.type === 'Chosen')) return undefined;
    const written = 'accepted' in saved ? saved.accepted : null;
    return sameContent(written, memory.accepted) ? undefined : `the value ${formatValue(written)}`;
  }),
});

/** It only explains a run that has failed. */
export const promisesAreKept = everyStep({
  name: 'A promise is kept',
  paper: 'Paxos Made Simple §2.2, P1a',
  says: 'A node accepts no proposal from a term older than one that it has promised.',
  breaks({ node, event, effects }, before) {
    const promised = before?.state.currentTerm ?? 0;
    const term = event?.type === 'Accept' && 'term' in event ? Number(event.term) : promised;
    const accepts = listSentMessages(effects).some((reply) => 'success' in reply && reply.success);
    if (term >= promised || !accepts) return undefined;
    return [`${node} is in term ${promised}`, `${node} accepts a proposal of term ${term}`];
  },
});
