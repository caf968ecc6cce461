// The safety properties of Paxos, besides those that it shares with Raft. A property is checked
// after each step of a simulated run. With `claimsAgree`, `shows` lists the facts (claims) that a
// step establishes, and by default, two claims conflict if they have the same `about` and a
// different `is`. With `everyStep`, `breaks` returns two sentences that show a violation, if there
// is one.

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

/** A claim that a node has accepted the value `is`, or has learned that this value is chosen. */
interface ValueClaim extends Claim {
  /** Set if the node has accepted the value: the term in which it did. */
  readonly term?: number;
  /** Set if the node has learned the value: how many nodes must have accepted it. */
  readonly majority?: number;
}

export const learnedIsChosen = claimsAgree<ValueClaim>({
  name: 'What is learned is chosen',
  paper: 'Paxos Made Simple §2.2, §2.3',
  says: 'A node learns that a value is chosen only after a majority has accepted it in one term.',
  shows({ step, node, state }) {
    if (!isPaxos(state)) return [];
    const { accepted, chosen, peers } = state;

    const claims: ValueClaim[] = [];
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
  // This replaces the default test for conflicts. `known` holds the claims of the run so far.
  contradicted(known, claim) {
    const { majority, is: value } = claim;
    // Only learning a value needs a justification. Accepting one contradicts nothing.
    if (majority === undefined) return undefined;

    // A term is listed once for each node that has accepted the value in that term.
    const terms = known.filter((each) => each.is === value).flatMap(({ term }) => term ?? []);
    const isChosen = terms.some(
      (term) => terms.filter((other) => other === term).length >= majority,
    );
    if (isChosen) return undefined;

    // No single claim is contradicted, so a sentence stands in for the earlier fact.
    return { by: claim, earlier: `no majority has accepted ${value} in one term` };
  },
});

export const acceptedIsOnDisk = everyStep({
  name: 'An accepted value is on disk',
  paper: 'Paxos Made Simple §2.5',
  says: 'A node says that it has accepted a value only after it has written that value to its disk.',
  isAboutDisks: true,
  breaks: watchWritesBeforeSends((message, memory, saved) => {
    if (!isPaxos(memory)) return undefined;

    const isAcceptance = message.type === 'AcceptReply' && 'success' in message && message.success;
    // A leader that announces a choice has counted its own acceptance, too.
    const reliesOnAcceptance = isAcceptance || message.type === 'Chosen';
    if (!reliesOnAcceptance) return undefined;

    // The result completes the sentence "A has … on its disk".
    const written = 'accepted' in saved ? saved.accepted : null;
    return sameContent(written, memory.accepted) ? undefined : `the value ${formatValue(written)}`;
  }),
});

/** This property costs no points. The grader uses it to explain a run that has failed. */
export const promisesAreKept = everyStep({
  name: 'A promise is kept',
  paper: 'Paxos Made Simple §2.2, P1a',
  says: 'A node accepts no proposal from a term older than one that it has promised.',
  breaks({ node, event, effects }, before) {
    const promised = before?.state.currentTerm ?? 0;
    // Any event other than an Accept counts as being from the promised term, and so passes.
    const term = event?.type === 'Accept' && 'term' in event ? Number(event.term) : promised;
    const accepts = listSentMessages(effects).some((reply) => 'success' in reply && reply.success);
    if (term >= promised || !accepts) return undefined;
    return [`${node} is in term ${promised}`, `${node} accepts a proposal of term ${term}`];
  },
});
