// Runs of chapter 4 in which a leader copies its log, and messages get lost or overtake each other.

import { fieldOf } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { startAfter } from '../../../lib/chapter/start.ts';
import { replication } from '../replication.ts';
import { elect, electAndSettle, ledByA } from './elect.ts';

export const oneEntry: Scenario = {
  name: 'one-entry',
  title: 'One command, from the client to every node',
  about: 'A client asks the leader to set x. Follow the entry until all nodes have applied it.',
  story: {
    stake:
      'A client that is told "done" expects its write to last, even if the leader crashes a moment later. So the leader first copies the command to other nodes. Once a majority has stored it during the term of that leader, the command is committed, and only then does a node apply it to its data.',
    teaches:
      "Storing an entry and applying it are separate steps, because a stored entry may still be lost, and an applied one can't be taken back. A leader commits an entry of its own term as soon as a quorum has stored it (§5.3). That takes one round trip, and the slowest follower doesn't delay it. The followers find out with the leader's next message.",
  },
  challenge: 'first-command',
  ...ledByA,
  shows: { stores: true },
  script(run) {
    run.note('The leader appends the command to its own log and sends it to the others.');
    run.request('A', 'x=1');
    run.turningPoint(
      'A client asks the leader to set x',
      'A appends the command to its log as a new entry, and sends that to B and C. So far, only A has it, so the client has to wait.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'B stores the entry',
      "B appends it to its own log and tells A. It doesn't carry out the command yet, because it doesn't know whether the entry will last.",
    );
    run.ask(
      "B's acknowledgment of x=1 reaches A, and C has not answered. What does A do?",
      'It commits the entry, applies it, and answers the client. It does not wait for C.',
      ['It commits the entry', 'It waits for C', 'It asks B to commit first'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A commits x=1 and answers the client',
      "Two of three nodes have stored A's new entry. That is a quorum, so every future leader will have it, too. A applies the command without waiting for C.",
    );
    run.roundTrip('AppendEntries', 'A', 'C');
    run.note("B and C have stored the entry, but they don't know yet that it is committed.");
    run.timeout('A', 'heartbeat');
    run.note("A's heartbeat says so, and B applies the entry, too.");
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.settle();
    stepsBack(run, 2).turningPoint(
      'All three nodes have applied x=1',
      "C has stored the entry, too. Then A's next heartbeat told B and C that it is committed, so they carried out the command.",
      { arrived: ['A>B', 'A>C'] },
    );
  },
  whyNot: [
    {
      'It waits for C': 'Then one crashed node would stop the whole cluster.',
      'It asks B to commit first': 'Only the leader counts the copies, so it knows first.',
    },
  ],
  outcome: {
    says: 'x is 1 on all three nodes.',
    nodes: {
      A: { commitIndex: 1, lastApplied: 1, machine: { x: '1' } },
      B: { commitIndex: 1, lastApplied: 1, machine: { x: '1' } },
      C: { commitIndex: 1, lastApplied: 1, machine: { x: '1' } },
    },
  },
};

export const overtaken: Scenario = {
  name: 'overtaken',
  title: 'Duplicated and reordered messages',
  about: 'A newer message overtakes an older one. Then the older one arrives, twice.',
  story: {
    stake:
      "A network can reorder and duplicate messages, so a follower may get an old one after a newer one. By then, the leader may have counted on that follower's copy to commit an entry, that is, to make it final. The old message must not undo that.",
    teaches:
      'A message from the leader says which entries belong at which places in the log, not where the log ends. A follower skips those that it already has, so the RPC is idempotent: getting it twice does no harm (§5.5). Likewise, its commitIndex never decreases (Figure 2). That is why Raft needs no network that keeps messages in order.',
  },
  challenge: 'late-eraser',
  nodes: ['A', 'B', 'C'],
  shows: { clients: false, majorities: false },
  script(run) {
    electAndSettle(run, 'A', 'B');
    run.note('The first message to B has one entry.');
    run.request('A', 'x=1');
    run.note('The second message has both entries.');
    run.request('A', 'y=2');
    run.duplicate('AppendEntries', 'A', 'B');
    run.turningPoint(
      'The network duplicates a message to B',
      'A sent x=1, and then a second message with both x=1 and y=2. Now there are two copies of the first, and the three may arrive in any order.',
    );
    run.note('The second message arrives first.');
    run.deliver('AppendEntries', 'A', 'B', 2);
    run.mainPoint(
      'The newer message arrives first',
      'It has both entries, so B stores them in the right order, and A can commit them. Two stale messages with only x=1 are still on their way.',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.ask(
      'The older message, with only x=1, reaches B. What does B do with y=2?',
      'B keeps y=2. The message contains only x=1, and says nothing about later entries.',
      ['It keeps it', 'It deletes it', 'It moves it before x=1'],
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      "A stale message doesn't shorten B's log",
      "B already has x=1, and the older message says nothing about y=2, so B keeps that. It has to: A counted on B's copy when it committed y=2.",
    );
    run.note(
      'This reply is about one entry. A already knows that B has two, so it ignores the reply.',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.note('The next heartbeat tells B that both entries are committed.');
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B', 2);
    run.ask(
      "B learns that both entries are committed. Then it gets a copy of A's first message, sent when nothing was. What happens to B's commitIndex?",
      'commitIndex stays where it is, because it never decreases.',
      ['It stays the same', 'It drops by one', 'It drops to 0'],
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.turningPoint(
      'What is committed stays committed',
      "A heartbeat has raised B's commitIndex to 2. Then a copy of the first message arrives. Its leaderCommit is 0, but that is only what A knew when it sent it.",
    );
  },
  whyNot: [
    {
      'It moves it before x=1':
        'The leader decides the order, and an entry never changes its index.',
    },
    {},
  ],
  outcome: {
    says: 'B stores both entries and has applied them.',
    nodes: { A: { machine: { x: '1', y: '2' } }, B: { machine: { x: '1', y: '2' } } },
  },
};

export const redirect: Scenario = {
  name: 'redirect',
  title: 'A follower sends the client to the leader',
  about: 'Only the leader takes commands. The other nodes tell clients who leads, if they know.',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.note('There is no leader yet, so B cannot name one.');
    run.request('B', 'x=1');
    elect(run, 'A', 'B');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('The client tries B again. By now, B has heard from the leader.');
    run.request('B', 'x=1');
    run.note('So the client asks A.');
    run.request('A', 'x=1');
    run.settle();
  },
  outcome: {
    says: 'Only the leader has taken the command, once.',
    nodes: { A: { machine: { x: '1' } }, B: { leaderId: 'A' } },
  },
};

/** Eight entries from term 1, which all nodes store: `a=1` at index 1, `h=8` at index 8. */
const eightEntries = [...'abcdefgh'].map((key, place) => ({
  term: 1,
  command: `${key}=${place + 1}`,
}));

export const pastNine: Scenario = {
  name: 'past-nine',
  title: 'The ninth and the tenth entry',
  about:
    'A leader sorts indexes to find out what a majority has stored. Here, they grow from one digit to two.',
  story: {
    stake:
      "A leader commits an entry of its own term, which makes it final, once a majority has stored it. To find the last such entry, it sorts the positions that the nodes have reached in the log. JavaScript sorts numbers as text unless told otherwise, a mistake that can't show until a log has ten entries. This run shows where it would strike; these nodes sort correctly.",
    teaches:
      'A follower that acknowledges an index has everything before it, too (§5.3). So one number per node is enough, and with an odd number of nodes, the middle one is the highest index that a quorum has reached (Figure 2). Sort them as numbers, and test with logs of more than nine entries.',
  },
  repeats: 'one-entry',
  nodes: ['A', 'B', 'C'],
  start: Object.fromEntries(
    ['A', 'B', 'C'].map((node) => [node, { currentTerm: 1, log: eightEntries }]),
  ),
  shows: { clients: false },
  script(run) {
    elect(run, 'A', 'B');
    run.prologue(() => {
      run.drop('AppendEntries', 'A', 'B');
      run.drop('AppendEntries', 'A', 'C');
    });
    run.note('All nodes store the same eight entries. A leads term 2 and takes a ninth command.');
    run.request('A', 'i=9');
    run.note('Then it takes a tenth, before anyone has replied.');
    run.request('A', 'j=10');
    run.turningPoint(
      'A has two new entries to commit',
      'All nodes have the same eight entries, although A, a new leader, has yet to hear so. It has added a ninth and a tenth. To see what is committed, it will sort the indexes that the nodes are known to have reached.',
    );
    run.note('The message with the ninth entry reaches B.');
    run.deliver('AppendEntries', 'A', 'B');
    run.ask(
      'A has 10 entries, B has acknowledged 9, and C has not replied yet. How many has a majority stored?',
      'A majority has stored nine. Sorted from the highest down, the indexes are 10, 9, and 0, and the one in the middle counts. JavaScript sorts numbers as strings by default: 9, 10, 0. Then A would commit an entry that only A has.',
      ['9', '10', '8'],
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'A commits entry 9, but not entry 10',
      'A has 10 entries, and B has confirmed 9. C has 8, but has confirmed none, so A counts it as 0. Of 10, 9, and 0, a majority has reached the middle one. Sorted as text, 10 would be in the middle, and A would commit an entry that only it has.',
    );
    run.note('Now the message with both entries arrives. B appends the tenth.');
    run.deliver('AppendEntries', 'A', 'B');
    run.ask(
      'B acknowledges entry 10. Which is the last committed entry afterward?',
      'Entry 10 is committed, too. A and B store it, and that is a quorum.',
      ['10', '9', '8'],
      fieldOf('A', 'commitIndex'),
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A commits entry 10',
      'As far as A knows, the nodes are now at 10, 10, and 0, so a quorum has all ten.',
    );
    run.settle();
    stepsBack(run, 3).turningPoint(
      'C catches up',
      'The slow messages have reached C, and all three logs are the same. A had committed both entries without waiting for C.',
      { arrived: ['A>C'] },
    );
  },
  outcome: {
    says: 'All ten entries are committed, the ninth before the tenth, and C stores them, too.',
    nodes: {
      A: { commitIndex: 10, lastApplied: 10 },
      C: {
        log: [...eightEntries, { term: 2, command: 'i=9' }, { term: 2, command: 'j=10' }],
      },
    },
  },
};

export const farBehind: Scenario = {
  name: 'far-behind',
  title: 'A follower catches up',
  about: 'C was cut off and has missed four entries. A message carries at most three.',
  story: {
    stake:
      'A leader needs only a majority to commit an entry, that is, to make it final. So the cluster moves on without a follower that is cut off. When that follower is back, it needs everything that it has missed, in the right order.',
    teaches:
      "Catching up takes no special procedure. The leader tracks each follower separately, and keeps sending from where that one left off until it has everything (§5.3). This was easy because A had led all along, and knew where C's log ended. A new leader has to find that out, which chapter 5 adds.",
  },
  ...startAfter(replication, ['A', 'B', 'C'], (run) => {
    electAndSettle(run, 'A', 'B');
    run.partition(['A', 'B'], ['C']);
    for (const command of ['a=1', 'b=2', 'c=3', 'd=4']) {
      run.request('A', command);
      run.settle('A', 'B');
    }
  }),
  shows: { nextIndex: true },
  script(run) {
    run.note('C is back, and has none of the four entries. For C, nextIndex is still 1.');
    run.timeout('A', 'heartbeat');
    run.mainPoint(
      'C is back, four entries behind',
      'A committed them with B while C was cut off. A remembers which entry each follower needs next, its nextIndex. Here, a message holds at most three entries.',
    );
    run.ask(
      "A's message to C has three entries, and says that four are committed. How many does C commit?",
      "C commits three. Only up to there does it know that its log matches the leader's.",
      ['3', '4', '0'],
      fieldOf('C', 'commitIndex'),
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      'C stores and commits three entries',
      "A has committed four, but C commits only as far as it knows that its log matches the leader's.",
    );
    run.note('A learns that C has three entries, so nextIndex becomes 4.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.settle();
    run.note('The next heartbeat has the last entry.');
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      'A sends the entry that is still missing',
      "C has confirmed three entries, so A has moved C's nextIndex to 4. Unlike in the paper, a heartbeat here carries the entries from nextIndex on.",
      { stepsAgo: 0, arrived: ['C>A'] },
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.settle();
    stepsBack(run, 3).turningPoint(
      'C has caught up',
      'C has applied the same four commands as A and B, in the same order, so it has the same data.',
      { arrived: ['A>C'] },
    );
  },
  whyNot: [{ '4': "C doesn't have entry 4 yet.", '0': "C doesn't have to catch up fully first." }],
  outcome: {
    says: 'C has caught up and applied all four entries.',
    nodes: {
      A: { commitIndex: 4 },
      C: { commitIndex: 4, machine: { a: '1', b: '2', c: '3', d: '4' } },
    },
  },
};
