// The judge of `stress` sees only the messages between nodes. It must notice each rule that those
// messages prove broken, and must not accuse a correct program that merely looks suspicious. Its
// "finding" has a sentence (`says`), and "exhibits": the messages that prove it.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { scriptWithTwoEntries, Script } from './script.ts';
import { stillActed } from '../../../phrases.ts';

// Each run is written by hand with these methods of Script. A log position is [index, term].
//
//   ask(candidate, voter, term, lastEntry)      sends a RequestVote
//   elect(candidate, term, voters, lastEntry)   asks each voter, and delivers its vote
//   append(leader, follower, term, previousEntry, termsOfEntries, leaderCommit, extraFields)
//                                               sends an AppendEntries
//   store(…)                                    appends, and delivers the follower's acceptance
//   call(from, to, body)                        sends any other request
//   reply(request, fields)                      sends a reply
//   deliver(message)                            lets a message that was sent arrive
//   answer(request, fields)                     delivers the request, and a reply to it
//
// Most runs begin with `scriptWithTwoEntries()`: n1 leads term 1, n1 and n2 have two entries (so
// their logs end at [2, 1]), and n3 has none.

const accepted = { success: true };
const refused = { success: false };
const voteGranted = { vote_granted: true };

/** An entry of term 1 with a command, which lets the judge tell it from another such entry. */
const writeEntry = (value: number) => ({ term: 1, op: { type: 'write', key: 7, value } });

/** Each of these continues `scriptWithTwoEntries()`, and breaks the rule `stressChecks[check]`. */
const violations = [
  {
    check: 'oneVote',
    says: 'n2 voted for both n1 and n3 in term 2.',
    play(run) {
      run.elect('n1', 2, 'n2', [2, 1]);
      run.elect('n3', 2, 'n2', [2, 1]);
    },
  },
  {
    check: 'oneVote',
    says: 'n3 voted for n2 in term 2, and also counted its own vote.',
    play(run) {
      run.elect('n3', 2, 'n1', [2, 1]);
      run.elect('n2', 2, 'n3', [2, 1]);
      // n3 acts as the leader, for which it needs its own vote besides n1's.
      run.append('n3', 'n1', 2, [2, 1], []);
    },
  },
  {
    check: 'upToDate',
    says: 'n2 had entry 2 of term 1, but voted for n3, whose log ended with entry 0 of term 0.',
    play(run) {
      run.elect('n3', 2, 'n2', [0, 0]);
    },
  },
  {
    check: 'majority',
    says: 'n3 acted as the leader of term 2 with 1 of 3 votes, including its own.',
    play(run) {
      // n2 grants its vote, but that reply never arrives.
      const request = run.deliver(run.ask('n3', 'n2', 2, [2, 1]));
      run.reply(request, voteGranted);
      run.append('n3', 'n1', 2, [2, 1], []);
    },
  },
  {
    check: 'majority',
    says: 'n3 acted as the leader of term 3 with 1 of 3 votes, including its own.',
    play(run) {
      // n3 counts a late vote for term 2 toward term 3.
      const oldRequest = run.ask('n3', 'n2', 2, [2, 1]);
      run.ask('n3', 'n2', 3, [2, 1]);
      run.answer(oldRequest, voteGranted);
      run.append('n3', 'n1', 3, [2, 1], []);
    },
  },
  {
    check: 'majority',
    says: 'n1 acted as the leader of term 2, in which n1 never asked for votes.',
    play(run) {
      run.append('n1', 'n2', 2, [2, 1], []);
    },
  },
  {
    check: 'electionSafety',
    says: 'n1 and n3 both acted as the leader of term 1, in which n3 never asked for votes.',
    play(run) {
      run.append('n3', 'n2', 1, [0, 0], []);
    },
  },
  {
    check: 'olderTerm',
    says: 'n2 was already in term 2 when it accepted an AppendEntries from n1 in term 1.',
    play(run) {
      run.elect('n3', 2, 'n2', [2, 1]);
      run.store('n1', 'n2', 1, [2, 1], [1]);
    },
  },
  {
    check: 'olderTerm',
    says: 'n2 was already in term 3 when it voted for n1 in term 2.',
    play(run) {
      run.elect('n3', 3, 'n2', [2, 1]);
      run.elect('n1', 2, 'n2', [2, 1]);
    },
  },
  {
    check: 'previousEntry',
    says: 'n3 accepted entries that follow entry 2 of term 1, although it had never received that entry.',
    play(run) {
      run.store('n1', 'n3', 1, [2, 1], [1]);
    },
  },
  {
    check: 'previousEntry',
    says: 'n3 accepted entries that follow entry 2 of term 1, although it had never received that entry.',
    play(run) {
      // An earlier request with the same previous entry is no excuse.
      run.deliver(run.append('n1', 'n3', 1, [2, 1], [1, 1]));
      run.store('n1', 'n3', 1, [2, 1], [1]);
    },
  },
  {
    check: 'entriesAreKept',
    says: 'n2 acknowledged entry 2 of term 1, but later lost that entry, although no leader had replaced it.',
    play(run) {
      // A request with only entry 1 makes n2 cut off entry 2, as its next refusal shows.
      run.store('n1', 'n2', 1, [0, 0], [1]);
      run.answer(run.append('n1', 'n2', 1, [2, 1], [1], 2), refused);
    },
  },
  {
    check: 'entriesAreKept',
    says: 'n2 acknowledged entry 2 of term 1, and later asked for votes with a log that ended with entry 0 of term 0.',
    play(run) {
      run.restart('n2');
      run.ask('n2', 'n3', 2, [0, 0]);
    },
  },
  {
    check: 'onlyLeaders',
    says: 'n1 still acted as the leader of term 1 when its log had an entry of term 2.',
    play(run) {
      run.append('n1', 'n3', 1, [2, 1], [2]);
    },
  },
  {
    check: 'appendOnly',
    says: 'The entry of term 1 at index 3 was "write 5 to key 7" in one message, and "write 6 to key 7" in a later one.',
    play(run) {
      run.append('n1', 'n3', 1, [2, 1], [], 0, { entries: [writeEntry(5)] });
      run.append('n1', 'n3', 1, [2, 1], [], 0, { entries: [writeEntry(6)] });
    },
  },
  {
    check: 'appendOnly',
    says: "n2, the leader of term 2, sent an entry of term 1 at index 2 and an entry of term 2 at index 2, which can't both be in the same log.",
    play(run) {
      run.elect('n2', 2, 'n3', [2, 1]);
      run.store('n2', 'n3', 2, [0, 0], [1, 1]);
      run.append('n2', 'n3', 2, [1, 1], [2]);
    },
  },
  {
    check: 'appendOnly',
    says: 'n2, the leader of term 2, was elected with a log that ended at index 2, but then wrote a new entry over the one at index 1.',
    play(run) {
      run.elect('n2', 2, 'n3', [2, 1]);
      run.append('n2', 'n3', 2, [0, 0], [2]);
    },
  },
  {
    check: 'logMatching',
    says: 'The entry of term 1 at index 3 was "write 5 to key 7" in one message, and "write 6 to key 7" in a later one.',
    play(run) {
      // Unlike in the case for appendOnly, the two messages are from different terms.
      run.append('n1', 'n3', 1, [2, 1], [], 0, { entries: [writeEntry(5)] });
      run.elect('n1', 2, 'n2', [3, 1]);
      run.append('n1', 'n3', 2, [2, 1], [], 0, { entries: [writeEntry(6)] });
    },
  },
  {
    check: 'logMatching',
    says: 'In the log of n2, the entries of term 2 begin at index 3, but n3 sent an entry of that term at index 2.',
    play(run) {
      run.elect('n2', 2, 'n3', [2, 1]);
      run.store('n2', 'n3', 2, [0, 0], [1, 1, 2]);
      run.elect('n3', 3, 'n1', [3, 2]);
      run.append('n3', 'n1', 3, [1, 1], [2, 2]);
    },
  },
  {
    check: 'completeness',
    says: 'Entry 2 of term 1 was committed in term 1, but n2, the leader of term 2, did not have that entry.',
    play(run) {
      // n1 announces leaderCommit 2. Then n2 puts an entry of its own at index 2.
      run.store('n1', 'n2', 1, [2, 1], [], 2);
      run.elect('n2', 2, 'n3', [2, 1]);
      run.append('n2', 'n3', 2, [1, 1], [2]);
    },
  },
  {
    check: 'commitMajority',
    says: 'n1, the leader of term 1, committed entry 3 when, as far as it knew, only 1 of 3 nodes had that entry, counting n1 itself.',
    play(run) {
      // n2 receives entry 3, but n1 announces leaderCommit 3 without waiting for the reply.
      run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
      run.append('n1', 'n2', 1, [3, 1], [], 3);
    },
  },
  {
    check: 'commitOwnTerm',
    says: 'n2, the leader of term 2, committed entry 3 before a majority had an entry from term 2. Entry 3 is from an earlier term.',
    play(run) {
      // n2 accepts entry 3 of term 1. As the next leader, it commits that entry once n3 has it.
      const request = run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
      run.reply(request, accepted);
      run.elect('n2', 2, 'n3', [3, 1]);
      run.store('n2', 'n3', 2, [0, 0], [1, 1, 1]);
      run.append('n2', 'n3', 2, [3, 1], [], 3);
    },
  },
  {
    check: 'commitOwnTerm',
    says: 'n1, the leader of term 2, committed entry 3 before a majority had an entry from term 2. Entry 3 is from an earlier term. n1 was also the leader of term 1, and might already have committed the entry too early in that term.',
    play(run) {
      // n1 creates entry 3, is elected again, and commits the entry once n3 has it.
      run.append('n1', 'n2', 1, [2, 1], [1]);
      run.elect('n1', 2, 'n3', [3, 1]);
      run.store('n1', 'n3', 2, [0, 0], [1, 1, 1]);
      run.append('n1', 'n3', 2, [3, 1], [], 3);
    },
  },
  {
    check: 'commitMajority',
    says: 'n1, the leader of term 2, committed entry 3 when, as far as it knew, only 1 of 3 nodes had that entry, counting n1 itself. n1 was also the leader of term 1, and might already have committed the entry too early in that term.',
    play(run) {
      // The same, but no follower has acknowledged entry 3.
      run.append('n1', 'n2', 1, [2, 1], [1]);
      run.elect('n1', 2, 'n3', [3, 1]);
      run.append('n1', 'n3', 2, [2, 1], [1], 3);
    },
  },
  {
    check: 'commitOwnTerm',
    says: 'n1, the leader of term 3, committed entry 3 before a majority had an entry from term 3. Entry 3 is from an earlier term.',
    play(run) {
      // n1 also led term 1. The sentence omits that, because entry 3 is only from term 2.
      run.elect('n2', 2, 'n3', [2, 1]);
      run.deliver(run.append('n2', 'n1', 2, [2, 1], [2]));
      run.elect('n1', 3, 'n3', [3, 2]);
      run.store('n1', 'n3', 3, [0, 0], [1, 1, 2]);
      run.append('n1', 'n3', 3, [3, 2], [], 3);
    },
  },
];

test('a broken rule is named, with a sentence and the messages that prove it', (t) => {
  for (const { check, says, play } of violations) {
    const run = scriptWithTwoEntries();

    play(run);

    const { finding } = run.judge;
    t.deepEqual([run.broken, finding?.says], [stressChecks[check].name, says], check);
    t.ok(
      finding?.exhibits.some(([message]) => message.line === finding.line),
      'the message that completed the proof is an exhibit',
    );
  }
  t.end();
});

test('the pattern `stillActed`, which other tests expect not to find, fits a real finding', (t) => {
  const run = scriptWithTwoEntries();

  violations.find(({ check }) => check === 'onlyLeaders').play(run);

  t.match(run.judge.finding.says, stillActed);
  t.end();
});

test('every check has a case in `violations`, except for those that other files test', (t) => {
  const covered = new Set(violations.map(({ check }) => check));

  const uncovered = Object.keys(stressChecks).filter((check) => !covered.has(check));

  // These depend on what nodes report about themselves, on the clients, or on time.
  t.deepEqual(uncovered, [
    'stateMachineSafety',
    'appliesInOrder',
    'snapshotIsIntact',
    'conflictIsDiscarded',
    'linearizability',
    'backsUp',
    'catchesUp',
    'progress',
  ]);
  t.end();
});

test('a finding about two votes mentions a restart between them', (t) => {
  const run = scriptWithTwoEntries();

  run.elect('n1', 2, 'n2', [2, 1]);
  run.restart('n2');
  run.elect('n3', 2, 'n2', [2, 1]);

  t.ok(run.judge.finding?.restartMs);
  t.end();
});

test('a finding about two votes does not mention a restart before both', (t) => {
  const run = scriptWithTwoEntries();

  run.restart('n2');
  run.elect('n1', 2, 'n2', [2, 1]);
  run.elect('n3', 2, 'n2', [2, 1]);

  t.deepEqual([run.broken, run.judge.finding?.restartMs], [stressChecks.oneVote.name, undefined]);
  t.end();
});

const snapshotUpTo = (index: number) => ({
  type: 'install_snapshot',
  term: 1,
  last_included_index: index,
  last_included_term: 1,
});

/** Each of these continues `scriptWithTwoEntries()` in a way that resembles a violation. */
const correctRuns = {
  'a request arrives twice, and its acceptance is sent after the refusal of its copy'(run) {
    // n2 accepted the first copy while it was still in term 1, so it has obeyed no older term.
    const request = run.append('n1', 'n2', 1, [2, 1], [1]);
    run.see({ type: 'copy', sent: request.line });
    run.deliver(request);
    run.elect('n3', 2, 'n2', [3, 1]);
    run.deliver(request);
    run.reply(request, { ...refused, term: 2 });
    run.reply(request, accepted);
  },

  "a follower's threads handle two requests in the opposite order of their arrival"(run) {
    const withEntry3 = run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    const withEntries1And2 = run.deliver(run.append('n1', 'n3', 1, [0, 0], [1, 1]));
    run.reply(withEntry3, accepted);
    run.reply(withEntries1And2, accepted);
  },

  'a node grants its vote twice to the same candidate'(run) {
    run.elect('n1', 2, 'n2 n2', [2, 1]);
  },

  'a node grants pre-votes to two candidates, however the program marks a pre-vote'(run) {
    const preVoteMarks = [
      { pre_vote: true },
      { pre_vote: 1 },
      { type: 'request_pre_vote' },
      { dry_run: true },
      { phase: 0 },
      { type: 'poll' },
    ];
    for (const mark of preVoteMarks) {
      for (const candidate of ['n1', 'n3']) {
        run.answer(run.ask(candidate, 'n2', 2, [2, 1], mark), voteGranted);
      }
    }
    // A pre-vote does not raise n2's term, so n2 may still obey the leader of term 1.
    run.store('n1', 'n2', 1, [2, 1], [1]);
  },

  'a follower accepts an entry whose predecessor came in a snapshot'(run) {
    run.answer(run.call('n1', 'n3', snapshotUpTo(2)), {});
    run.store('n1', 'n3', 1, [2, 1], [1], 2);
  },

  'a leader commits an entry that a follower has acknowledged only in a snapshot'(run) {
    run.append('n1', 'n2', 1, [2, 1], [1]);
    run.answer(run.call('n1', 'n3', snapshotUpTo(3)), {});
    run.append('n1', 'n3', 1, [3, 1], [], 3);
  },

  'a follower refuses a request that may begin inside its own snapshot'(run) {
    // Once n2 has heard leaderCommit 2, it may discard entries 1 and 2.
    run.store('n1', 'n2', 1, [2, 1], [], 2);
    run.answer(run.append('n1', 'n2', 1, [1, 1], [1, 1], 2), refused);
  },

  "a follower gets its missing entries in a snapshot whose type the judge doesn't know"(run) {
    run.deliver(run.call('n1', 'n3', { type: 'catch_up', term: 1, state: { 7: 5 } }));
    run.store('n1', 'n3', 1, [2, 1], [1], 2);
  },

  'a follower refuses a request that brings nothing new'(run) {
    run.answer(run.append('n1', 'n2', 1, [1, 1], [1]), refused);
  },

  "a follower gets its missing entries in a snapshot whose fields the judge doesn't know"(run) {
    run.deliver(run.call('n1', 'n3', { type: 'install_snapshot', term: 1, upto: 2 }));
    run.store('n1', 'n3', 1, [2, 1], [1], 2);
  },

  'a follower refuses an entry that it may have discarded after a separate commit message'(run) {
    run.deliver(run.call('n1', 'n2', { type: 'commit', term: 1, upto: 2 }));
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1]), refused);
  },

  'followers send messages that only resemble an AppendEntries'(run) {
    run.call('n2', 'n1', { type: 'append_entry', term: 1, entry: writeEntry(5) });
    run.append('n3', 'n1', 1, [2, 1], [1], 0, { type: 'bounce' });
  },

  "an entry changes because the leader stores a read's result in it"(run) {
    for (const value of [null, 5]) {
      const entries = [{ term: 1, type: 'read', key: 7, value }];
      run.append('n1', 'n3', 1, [2, 1], [], 0, { entries });
    }
  },

  'a request of an older term gets a success in the newer term, as in etcd'(run) {
    run.elect('n3', 2, 'n2', [2, 1]);
    run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.send('n2', 'n1', { type: 'append_entries_res', term: 2, success: true });
  },

  'a follower accepts every heartbeat, whatever its previous entry'(run) {
    run.store('n1', 'n3', 1, [0, 0], []);
    run.store('n1', 'n3', 1, [2, 1], []);
  },

  '`success` only says that the term was right, and another field has the real answer'(run) {
    run.answer(run.append('n1', 'n3', 1, [2, 1], [1]), { success: true, matched: false });
  },

  'a later leader replaces entries that were not committed'(run) {
    // Entries 3 and 4 of term 1 are sent, but never arrive.
    run.store('n1', 'n2', 1, [2, 1], []);
    run.append('n1', 'n3', 1, [2, 1], [1, 1]);
    // n2 replaces them in n1's log, and n1 later builds on that.
    run.elect('n2', 2, 'n3', [2, 1]);
    run.store('n2', 'n1', 2, [2, 1], [2]);
    run.elect('n1', 3, 'n2', [3, 2]);
    run.store('n1', 'n2', 3, [3, 2], [3], 3);
  },

  'a leader commits an entry of an earlier term that every node stores'(run) {
    run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.elect('n2', 2, 'n3', [3, 1]);
    run.store('n2', 'n3', 2, [0, 0], [1, 1, 1]);
    run.store('n2', 'n1', 2, [3, 1], []);
    run.append('n2', 'n3', 2, [3, 1], [], 3);
  },

  'in a restart, a node forgets a term in which it has only asked for votes'(run) {
    run.ask('n2', 'n3', 5, [2, 1]);
    run.restart('n2');
    run.store('n1', 'n2', 1, [2, 1], [1]);
  },

  'a follower adds a field to an entry, and later sends that entry as the leader'(run) {
    run.store('n1', 'n2', 1, [2, 1], [], 0, { entries: [writeEntry(5)] });
    run.elect('n2', 2, 'n3', [3, 1]);
    run.append('n2', 'n3', 2, [2, 1], [], 0, { entries: [{ ...writeEntry(5), applied: true }] });
  },
};

test('a correct program is not accused', (t) => {
  for (const [label, play] of Object.entries(correctRuns)) {
    const run = scriptWithTwoEntries();

    play(run);

    t.equal(run.judge.finding?.says, undefined, label);
  }
  t.end();
});

test('however a program numbers its log, it is accused only when it commits one entry too many', (t) => {
  // `base` is the index before the first entry, and `initialCommit` is leaderCommit before anything
  // is committed. An offset of 1 means that leaderCommit, or lastLogIndex, is an index plus 1.
  const numberings = [
    { base: 0, initialCommit: 0, commitOffset: 0, lastLogOffset: 0 },
    { base: 1, initialCommit: 0, commitOffset: 0, lastLogOffset: 0 },
    { base: -1, initialCommit: -1, commitOffset: 0, lastLogOffset: 0 },
    { base: -1, initialCommit: 0, commitOffset: 1, lastLogOffset: 1 },
    { base: 0, initialCommit: 0, commitOffset: 0, lastLogOffset: 1 },
    { base: 0, initialCommit: 0, commitOffset: 1, lastLogOffset: 0 },
  ];

  for (const numbering of numberings) {
    const { base, initialCommit, commitOffset, lastLogOffset } = numbering;
    const label = JSON.stringify(numbering);
    // How this program refers to its nth entry in each field.
    const prevLogIndex = (n) => base + n;
    const lastLogIndex = (n) => base + n + lastLogOffset;
    const leaderCommit = (n) => base + n + commitOffset;
    const run = new Script();

    // n1 commits three entries. From its two idle heartbeats, the judge learns about leaderCommit.
    run.elect('n1', 1, 'n2', [lastLogIndex(0), 0]);
    run.store('n1', 'n2', 1, [prevLogIndex(0), 0], [1, 1, 1], initialCommit);
    run.store('n1', 'n2', 1, [prevLogIndex(3), 1], [], leaderCommit(3));
    run.store('n1', 'n2', 1, [prevLogIndex(3), 1], [], leaderCommit(3));
    // n2 adds a fourth entry, and then n1 is elected again.
    run.elect('n2', 2, 'n1', [lastLogIndex(3), 1]);
    run.store('n2', 'n1', 2, [prevLogIndex(3), 1], [2], leaderCommit(3));
    run.elect('n1', 3, 'n2', [lastLogIndex(4), 2]);
    t.equal(run.broken, 'nothing', label);

    // n1 calls a fifth entry committed in the very request that first sends it.
    run.append('n1', 'n2', 3, [prevLogIndex(4), 2], [3], leaderCommit(5));
    t.equal(run.broken, stressChecks.commitMajority.name, label);
  }
  t.end();
});

test("a commit is not judged if the judge can't read the program's entries", (t) => {
  const run = new Script().elect('n1', 1, 'n2');

  // The entries travel in the field `packed`, so n1 seems to commit what nobody has stored.
  // leaderCommit must be 2 for that, because the judge allows for it being an index plus 1.
  run.store('n1', 'n2', 1, [0, 0], [], 0, { packed: 'kgEB' });
  run.append('n1', 'n3', 1, [0, 0], [], 2);

  t.equal(run.broken, 'nothing');
  t.end();
});

test('nodes may start with entries from an earlier run, which the judge has never seen', (t) => {
  const run = new Script();

  // The first leader already has 50 entries, and both followers have some of them.
  run.elect('n1', 9, 'n2', [50, 8]);
  run.store('n1', 'n2', 9, [50, 8], [9], 48);
  run.store('n1', 'n3', 9, [40, 7], [7, 8], 51);

  t.equal(run.broken, 'nothing');
  t.end();
});

/** n3 sends n1 a reply without `in_reply_to`, so it does not say which request it answers. */
const sendUnpairedReply = (run: Script, fields: object) =>
  run.send('n3', 'n1', { type: 'append_entries_reply', term: 1, ...fields });

test('a reply without in_reply_to counts if it can answer only one request', (t) => {
  const run = scriptWithTwoEntries();

  // n3 must refuse this request, because it lacks entry 2.
  run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
  sendUnpairedReply(run, accepted);

  t.equal(run.broken, stressChecks.previousEntry.name);
  t.end();
});

test('a reply without in_reply_to proves nothing if it may answer either of two requests', (t) => {
  const run = scriptWithTwoEntries();

  // n3 must refuse the first request, but the acceptance may be for the second.
  run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
  run.deliver(run.append('n1', 'n3', 1, [0, 0], [1]));
  sendUnpairedReply(run, accepted);
  sendUnpairedReply(run, refused);

  t.equal(run.broken, 'nothing');
  t.end();
});

test('a leader that crashes before its first AppendEntries may still have created an entry', (t) => {
  const run = scriptWithTwoEntries();
  run.store('n1', 'n3', 1, [0, 0], [1, 1]);

  // n3 wins term 2, and crashes before it has sent anything as the leader.
  run.elect('n3', 2, 'n2', [2, 1]);
  run.restart('n3');
  // Its entry of term 2 first appears in term 3, and the leader of term 4 builds on it.
  run.elect('n3', 3, 'n2', [3, 2]);
  run.store('n3', 'n2', 3, [2, 1], [2]);
  run.elect('n2', 4, 'n1', [3, 2]);
  run.store('n2', 'n3', 4, [3, 2], [4]);

  t.equal(run.broken, 'nothing');
  t.end();
});
