// An own chapter for the tests of the blank and of the handout. It adds a field, a message, and a
// given rule. Every part that students must not get has the word SECRET in it.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tape';
import { createEmptyFolder } from '../../database/folders.ts';

export const solution = `// SECRET header
import { inserting, nodeFromRules, replacing, rulesFor } from 'raft-notebook';
import { logOf as /* SECRET alias */ SECRET_import } from 'raft-notebook';
import type { NodeId /* SECRET in an import */ } from 'raft-notebook';
import * as chapter4 from 'raft-notebook/chapters/04-replication/replication.ts';
import * as chapter7 from 'raft-notebook/chapters/07-prevote/prevote.ts';

interface PingState extends chapter7.PreVoteState {
  /** SECRET doc comment */
  pingedBy: readonly NodeId[]; // SECRET after a field
}

export interface Pings {
  state: PingState;
  messages: chapter7.PreVote['messages'] & { Ping: { round: number } };
}

const { rule, refine } = rulesFor<Pings>();

const limit = 'SECRET constant'.length;
const Pings = 'SECRET value with the name of a type';
const innerHelper = () => 'SECRET helper of a helper' !== Pings;
export function isWelcome(from: NodeId) {
  return from !== 'SECRET exported helper' && innerHelper() && limit > 0;
}
const peer = (id: NodeId) => id !== 'SECRET helper with the name of a parameter';
const isFollower = (me: { role: string }) => me.role === 'follower'; // SECRET after a shared helper
const unused = 'SECRET unused';

// export const notePing = rule({ then(me) { me.pingedBy = ['SECRET first try']; } });
export const notePing = rule({
  name: 'note-ping',
  paper: 'thesis §6.2',
  says: 'A node notes who has pinged it.',
  on: 'Ping',
  when: {
    // SECRET above a condition
    'the sender is welcome': (me, SECRET_parameter) =>
      SECRET_parameter.from !== 'SECRET condition' && isWelcome(SECRET_parameter.from),
    'is a follower': isFollower,
  },
  then(me, { from }, act, why = 'SECRET default') {
    if (from !== 'SECRET action' && peer(from) && SECRET_import(me)) me.pingedBy = [from];
  },
  otherwise: (me) => void (me.id === 'SECRET otherwise'),
  last: true,
});

export const followLeader = refine(chapter7.followLeader, {
  says: 'A follower pings its leader.',
  also(me, append, act) {
    if (append.from !== 'SECRET also') act.send(append.from, { type: 'Ping', round: 1 });
  },
});

export const applyCommitted = refine(chapter4.applyCommitted, {
  /* SECRET in a given rule */ also(me) {
    // SECRET in a given action
    const text = \`// not a comment \${me.id /* SECRET in a template */}\`;

    if (isFollower(me) && text) me.pingedBy = me.pingedBy.filter((peer) => /[/*]/.test(peer));
  },
});

export const variant = refine(chapter7.followLeader, { also: (me) => void (me.id = 'SECRET variant') });

const extended = nodeFromRules<Pings>({
  init: (id, peers) => ({ ...chapter7.preVote.init(id, peers), pingedBy: [] /* SECRET in init */ }),
  rules: [...chapter7.preVote.rules],
});
const refined = replacing(extended, followLeader, applyCommitted);
export const pings = inserting(refined, notePing, { before: 'acknowledge' });
// SECRET at the end
`;

export const definition = `import { chapterAfter, missGoal } from 'raft-notebook';
import { pings } from './pings.ts';

export default chapterAfter(7, {
  title: 'Pings',
  node: pings,
  hints: { 'note-ping': ['a', 'b', 'c'], 'follow-leader': ['a', 'b', 'c'] },
  given: ['apply-committed'],
  scenarios: [{
    name: 'one-ping', title: 'B pings A', about: 'A leads.', nodes: ['A', 'B', 'C'],
    script(run) {
      run.timeout('A');
      run.settle();
      run.mainPoint('B has pinged A', 'It has heard from A.');
    },
    outcome: { says: 'A leads.', nodes: { A: { role: 'leader' } } },
  }],
  goals: [{
    name: 'notes-a-ping', title: 'Notes a ping', paper: 'thesis §6.2', says: 'A notes the ping.',
    runs: 1, nodes: () => ['A', 'B', 'C'],
    play(run) {
      run.timeout('A');
      run.settle();
      run.timeout('A', 'heartbeat');
      run.deliver('AppendEntries', 'A', 'B');
      // Only a follower notes a ping, so A has to step down first.
      run.timeout('A');
      run.timeout('A');
      run.settle();
      if (run.stateOf('A').pingedBy.length === 0) missGoal('A notes no ping');
    },
  }],
});
`;

/** Returns the chapter's folder. `files` replaces some of its files. */
export function writeMarkedChapter(t: Test, files = {}, parent = createEmptyFolder(t)) {
  const folder = join(parent, '22-pings');
  mkdirSync(join(folder, 'traces'), { recursive: true });

  const all = {
    'pings.ts': solution,
    'chapter.ts': definition,
    'course.ts': '// SECRET test',
    'notes.md': 'SECRET notes',
    'traces/one-ping.md': 'SECRET walkthrough',
    ...files,
  };
  for (const [name, text] of Object.entries(all)) writeFileSync(join(folder, name), text);
  return folder;
}
