// A variant with a state field and a message of its own: a node that times out greets the others,
// and each node remembers who has greeted it.
import { inserting, nodeFromRules, rulesFor } from 'raft-notebook';
import * as chapter3 from 'raft-notebook/chapters/03-voting/voting.ts';

interface Greeting {
  state: chapter3.VotingState & { greeters: readonly string[] };
  messages: chapter3.Voting['messages'] & { Hello: { term: number } };
}

const { rule } = rulesFor<Greeting>();

export const greet = rule({
  name: 'greet',
  paper: 'a variant',
  says: 'A node that times out greets all others.',
  on: 'ElectionTimeout',
  then(me, _timeout, act) {
    act.broadcast({ type: 'Hello', term: me.currentTerm });
  },
});

export const noteGreeter = rule({
  name: 'note-greeter',
  paper: 'a variant',
  says: 'A node remembers each node that has greeted it, once.',
  on: 'Hello',
  when: { 'is new': (me, hello) => !me.greeters.includes(hello.from) },
  then(me, hello) {
    me.greeters = [...me.greeters, hello.from];
  },
});

const silent = nodeFromRules<Greeting>({
  init: (id, peers) => ({ ...chapter3.voting.init(id, peers), greeters: [] }),
  rules: chapter3.voting.rules,
});
const greetingOthers = inserting(silent, greet, { before: 'follow-leader' });
export const greeting = inserting(greetingOthers, noteGreeter, { before: 'follow-leader' });
