// What a student decides in the exercise of chapter 9.

import type { Decision, Task } from '../../../lib/chapter/task.ts';

export const tasks: Readonly<Record<string, Task>> = {
  'apply-committed': {
    purpose: 'Every node applies the committed entries in order, and the leader answers.',
    writes: ['executeOnce'],
    note: "In executeOnce, update me.machine and the client's session, and return { ...whose(command), result }. Assign a new object to me.sessions. A command without a client has no session. A client that sends its next command is done with all earlier ones. The finished rule answer-again answers a request that has the number of its client's session.",
  },
  'read-by-index': {
    purpose: 'The leader takes a read without adding it to the log.',
    when: { 'can take the read': ['an entry of its own term is committed'] },
    writes: ['then'],
    note: 'A round is one AppendEntries to every peer, with a number that the replies repeat. Add { command, ...whose(request), readIndex, round } to the end of me.waitingReads. You choose the two numbers: the finished rule answer-reads answers once that index is applied, and a majority has replied to that round or a later one. A read that this rule does not take is handled like a write.',
  },
  'note-round': {
    purpose: 'The leader notes the latest round that each follower has replied to.',
    when: { 'the reply counts': ['the reply is from the current term'] },
  },
  'read-by-lease': {
    purpose: 'A leader with a lease answers a read at once.',
    when: {
      'may answer at once': ['the leader holds a lease', 'an entry of its own term is committed'],
    },
    given: ['holdsLease'],
  },
  'grant-vote': {
    purpose: 'A node answers a candidate, in a cluster whose leaders use leases.',
    when: { 'is free to vote': ['does not hear from a leader'] },
  },
};

const lookUp =
  "`const { client, sequence = 0 } = command;` `const session = me.sessions[client ?? ''];`";
const skipLateCopy = '`if (session && session.sequence > sequence) return undefined;`';

export const decisions: readonly Decision[] = [
  {
    attack: 'a command that is in the log twice',
    rule: 'apply-committed',
    failures: ['The state machine follows the log'],
    hints: [
      'Look at the client and the number of each entry. Which command should have changed nothing, and how could the node tell?',
      'A request that arrives again may get a second entry, for example if the first is not committed yet. So the state machine checks the session when it applies an entry, and executes only a command with a higher number (§8, thesis §6.3).',
      `Before you execute the command: ${lookUp} ${skipLateCopy} \`if (session?.sequence === sequence) return { ...whose(command), result: session.result };\``,
    ],
  },
  {
    attack: 'a late copy of an earlier command',
    rule: 'apply-committed',
    failures: ['An answer is the result of the command'],
    hints: [
      'Which command does the result in the session belong to? Does the client still wait for this answer?',
      'A retry must get the result that its command had (§8, thesis §6.3), and a session keeps only the latest one. Our clients send one command at a time. So a lower number is a late copy of a command that its client no longer waits for, and it needs no answer.',
      `Return the saved result only for the same number. Before that: ${lookUp} ${skipLateCopy}`,
    ],
  },
  {
    attack: 'a read at a leader that has been replaced',
    rule: 'read-by-index',
    hints: [
      'When did the followers send the replies that the leader relies on? What could have happened between then and the read?',
      'A leader may have been replaced without knowing it. So it exchanges heartbeats with a majority before it answers (§8), in a round that starts after the read has arrived (thesis §6.4).',
      'Call `startRound(me, act)` first. Then add the read with `readIndex: me.commitIndex, round: me.round`.',
    ],
  },
  {
    attack: 'a read at a leader that was just elected',
    rule: 'read-by-index',
    condition: 'an entry of its own term is committed',
    hints: [
      'The new leader has every committed entry in its log. Does it know which of them are committed?',
      "A new leader's commitIndex may be behind that of the leader before it. It has caught up once an entry of its own term is committed, such as its no-op (§8, thesis §6.4).",
      'The condition is `me.log.termAt(me.commitIndex) === me.currentTerm`.',
    ],
  },
  {
    attack: 'a reply to a round of an earlier term',
    rule: 'note-round',
    condition: 'the reply is from the current term',
    hints: [
      'When did the leader start the round that this reply is for?',
      'A reply confirms a leader only for the term in which it was sent (thesis §6.4). Our leaders number their rounds from 1 in each term, so an old reply can pass for a new one, although its sender may follow somebody else by now.',
      'The condition is `reply.term === me.currentTerm`. It does not matter whether the follower accepted the entries.',
    ],
  },
  {
    attack: 'a lease at a leader that was just elected',
    rule: 'read-by-lease',
    condition: 'an entry of its own term is committed',
    hints: [
      "The lease says that nobody else leads. Does it say that the leader's state machine is up to date?",
      'A lease replaces only the round of messages (thesis §6.4.1). A new leader must still commit an entry of its own term, or it may not know what was committed before (§8).',
      'The condition is `holdsLease(me) && me.log.termAt(me.commitIndex) === me.currentTerm`.',
    ],
  },
  {
    attack: 'an election during a lease',
    rule: 'grant-vote',
    condition: 'does not hear from a leader',
    hints: [
      'This voter has just replied to a leader. What does that leader conclude from the reply?',
      'A lease assumes that nobody else can be elected while it lasts (thesis §6.4.1). So a node does not vote within the minimum election timeout of hearing from a leader (thesis §4.2.3). Refusing pre-votes is not enough, because a candidate may have won its pre-vote earlier.',
      'The condition is `!me.hearsLeader`.',
    ],
  },
];
