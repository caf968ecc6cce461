// The rules of Paxos without one of its safeguards, to show what each of them prevents.

import { replacing } from '../../../lib/rules/node.ts';
import { rulesFor } from '../../../lib/rules/rule.ts';
import * as chapter12 from '../paxos.ts';
import type { Paxos } from '../state.ts';
import { nextTerm } from '../state.ts';

const { refine } = rulesFor<Paxos>();

export const proposeAtOnce = refine(chapter12.prepare, {
  says: 'After an election timeout, a node that wants a value proposes it in a term of its own, without asking.',
  then(me, timeout, act) {
    const value = me.wanted ?? '';
    me.role = 'leader';
    me.currentTerm = nextTerm(me);
    me.accepted = { term: me.currentTerm, command: value };
    me.acceptedBy = [me.id];
    act.persist({ currentTerm: me.currentTerm, accepted: me.accepted });
    act.restartElectionTimer();
    act.broadcast({ type: 'Accept', term: me.currentTerm, value });
  },
});

/** Phase 2 without phase 1. */
export const withoutPromises = replacing(chapter12.paxos, proposeAtOnce);

export const promiseInMemory = refine(chapter12.adoptNewerTerm, {
  says: 'A node that sees a newer term adopts it, but does not write it down.',
  then(me, message, act) {
    me.currentTerm = message.term;
    me.role = 'follower';
    act.restartElectionTimer();
  },
});

/** A promise is lost in a crash. */
export const promiseNotWritten = replacing(chapter12.paxos, promiseInMemory);
