// The node named W is a witness: it votes and acknowledges, but stores no commands, and never leads.
import { inserting, replacing, rulesFor } from 'raft-notebook';
import * as chapter4 from 'raft-notebook/chapters/04-replication/replication.ts';
import * as chapter7 from 'raft-notebook/chapters/07-prevote/prevote.ts';

const { rule, refine } = rulesFor<chapter7.PreVote>();

export const startPreVote = refine(chapter7.startPreVote, {
  says: 'A witness never asks to lead.',
  when: { 'is not a witness': (me) => me.id !== 'W' },
});

export const forgetCommands = rule({
  name: 'forget-commands',
  paper: 'thesis §11.7.4',
  says: "A witness keeps the term of each entry, and replaces its command with '-'.",
  on: 'AppendEntries',
  when: { 'is a witness': (me) => me.id === 'W' },
  then(me) {
    me.log = me.log
      .upTo(0)
      .append(me.log.entriesFrom(1).map(({ term }) => ({ term, command: '-' })));
  },
});

export const applyCommitted = refine(chapter4.applyCommitted, {
  says: 'A witness has no state machine.',
  when: { 'is not a witness': (me) => me.id !== 'W' },
});

const refined = replacing(chapter7.preVote, startPreVote, applyCommitted);
export const witness = inserting(refined, forgetCommands, { before: 'acknowledge' });
