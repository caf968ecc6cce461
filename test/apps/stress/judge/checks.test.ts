// Each rule that shows in messages is noticed when it is broken, and a correct program that only looks like that is not accused.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import { scriptWithTwoEntries, Script } from './script.ts';
import { stillActed } from '../../../phrases.ts';

const [yes, no, vote] = [{ success: true }, { success: false }, { vote_granted: true }];
const write = (value: number) => [{ term: 1, op: { type: 'write', key: 7, value } }];

type Story = (run: Script) => unknown;

const broken: readonly (readonly [keyof typeof stressChecks, says: string, Story])[] = [
  [
    'oneVote',
    'n2 voted for both n1 and n3 in term 2.',
    (run) => run.elect('n1', 2, 'n2', [2, 1]).elect('n3', 2, 'n2', [2, 1]),
  ],
  [
    'oneVote',
    'n3 voted for n2 in term 2, and also counted its own vote.',
    (run) =>
      run
        .elect('n3', 2, 'n1', [2, 1])
        .elect('n2', 2, 'n3', [2, 1])
        .append('n3', 'n1', 2, [2, 1], []),
  ],
  [
    'upToDate',
    'n2 had entry 2 of term 1, but voted for n3, whose log ended with entry 0 of term 0.',
    (run) => run.elect('n3', 2, 'n2'),
  ],
  [
    'majority',
    'n3 acted as the leader of term 2 with 1 of 3 votes, including its own.',
    (run) => {
      // The vote is given, but has not arrived.
      run.reply(run.deliver(run.ask('n3', 'n2', 2, [2, 1])), vote);
      run.append('n3', 'n1', 2, [2, 1], []);
    },
  ],
  [
    'majority',
    'n3 acted as the leader of term 3 with 1 of 3 votes, including its own.',
    (run) => {
      const old = run.ask('n3', 'n2', 2, [2, 1]);
      run.ask('n3', 'n2', 3, [2, 1]);
      run.answer(old, vote);
      run.append('n3', 'n1', 3, [2, 1], []);
    },
  ],
  [
    'majority',
    'n1 acted as the leader of term 2, in which n1 never asked for votes.',
    (run) => run.append('n1', 'n2', 2, [2, 1], []),
  ],
  [
    'electionSafety',
    'n1 and n3 both acted as the leader of term 1, in which n3 never asked for votes.',
    (run) => run.append('n3', 'n2', 1, [0, 0], []),
  ],
  [
    'olderTerm',
    'n2 was already in term 2 when it accepted an AppendEntries from n1 in term 1.',
    (run) => run.elect('n3', 2, 'n2', [2, 1]).store('n1', 'n2', 1, [2, 1], [1]),
  ],
  [
    'olderTerm',
    'n2 was already in term 3 when it voted for n1 in term 2.',
    (run) => run.elect('n3', 3, 'n2', [2, 1]).elect('n1', 2, 'n2', [2, 1]),
  ],
  [
    'previousEntry',
    'n3 accepted entries that follow entry 2 of term 1, although it had never received that entry.',
    (run) => run.store('n1', 'n3', 1, [2, 1], [1]),
  ],
  [
    'previousEntry',
    'n3 accepted entries that follow entry 2 of term 1, although it had never received that entry.',
    (run) => {
      // A second request with the same previous entry is no excuse.
      run.deliver(run.append('n1', 'n3', 1, [2, 1], [1, 1]));
      run.store('n1', 'n3', 1, [2, 1], [1]);
    },
  ],
  [
    'entriesAreKept',
    'n2 acknowledged entry 2 of term 1, but later lost that entry, although no leader had replaced it.',
    (run) =>
      run.store('n1', 'n2', 1, [0, 0], [1]).answer(run.append('n1', 'n2', 1, [2, 1], [1], 2), no),
  ],
  [
    'entriesAreKept',
    'n2 acknowledged entry 2 of term 1, and later asked for votes with a log that ended with entry 0 of term 0.',
    (run) => run.restart('n2').ask('n2', 'n3', 2),
  ],
  [
    'onlyLeaders',
    'n1 still acted as the leader of term 1 when its log had an entry of term 2.',
    (run) => run.append('n1', 'n3', 1, [2, 1], [2]),
  ],
  [
    'appendOnly',
    'The entry of term 1 at index 3 was "write 5 to key 7" in one message, and "write 6 to key 7" in a later one.',
    (run) =>
      [5, 6].map((value) => run.append('n1', 'n3', 1, [2, 1], [], 0, { entries: write(value) })),
  ],
  [
    'appendOnly',
    "n2, the leader of term 2, sent an entry of term 1 at index 2 and an entry of term 2 at index 2, which can't both be in the same log.",
    (run) =>
      run
        .elect('n2', 2, 'n3', [2, 1])
        .store('n2', 'n3', 2, [0, 0], [1, 1])
        .append('n2', 'n3', 2, [1, 1], [2]),
  ],
  [
    'appendOnly',
    'n2, the leader of term 2, was elected with a log that ended at index 2, but then wrote a new entry over the one at index 1.',
    (run) => run.elect('n2', 2, 'n3', [2, 1]).append('n2', 'n3', 2, [0, 0], [2]),
  ],
  [
    'logMatching',
    'The entry of term 1 at index 3 was "write 5 to key 7" in one message, and "write 6 to key 7" in a later one.',
    (run) => {
      run.append('n1', 'n3', 1, [2, 1], [], 0, { entries: write(5) });
      run.elect('n1', 2, 'n2', [3, 1]).append('n1', 'n3', 2, [2, 1], [], 0, { entries: write(6) });
    },
  ],
  [
    'logMatching',
    'In the log of n2, the entries of term 2 begin at index 3, but n3 sent an entry of that term at index 2.',
    (run) =>
      run
        .elect('n2', 2, 'n3', [2, 1])
        .store('n2', 'n3', 2, [0, 0], [1, 1, 2])
        .elect('n3', 3, 'n1', [3, 2])
        .append('n3', 'n1', 3, [1, 1], [2, 2]),
  ],
  [
    'completeness',
    'Entry 2 of term 1 was committed in term 1, but n2, the leader of term 2, did not have that entry.',
    (run) =>
      run
        .store('n1', 'n2', 1, [2, 1], [], 2)
        .elect('n2', 2, 'n3', [2, 1])
        .append('n2', 'n3', 2, [1, 1], [2]),
  ],
  [
    'commitMajority',
    'n1, the leader of term 1, committed entry 3 when, as far as it knew, only 1 of 3 nodes had that entry, counting n1 itself.',
    (run) => {
      run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
      run.append('n1', 'n2', 1, [3, 1], [], 3);
    },
  ],
  [
    'commitOwnTerm',
    'n2, the leader of term 2, committed entry 3 before a majority had an entry from term 2. Entry 3 is from an earlier term.',
    (run) => {
      run.reply(run.deliver(run.append('n1', 'n2', 1, [2, 1], [1])), yes);
      run.elect('n2', 2, 'n3', [3, 1]).store('n2', 'n3', 2, [0, 0], [1, 1, 1]);
      run.append('n2', 'n3', 2, [3, 1], [], 3);
    },
  ],
  [
    'commitOwnTerm',
    'n1, the leader of term 2, committed entry 3 before a majority had an entry from term 2. Entry 3 is from an earlier term. n1 was also the leader of term 1, and might already have committed the entry too early in that term.',
    (run) => {
      run.append('n1', 'n2', 1, [2, 1], [1]);
      run.elect('n1', 2, 'n3', [3, 1]).store('n1', 'n3', 2, [0, 0], [1, 1, 1]);
      run.append('n1', 'n3', 2, [3, 1], [], 3);
    },
  ],
  [
    'commitMajority',
    'n1, the leader of term 2, committed entry 3 when, as far as it knew, only 1 of 3 nodes had that entry, counting n1 itself. n1 was also the leader of term 1, and might already have committed the entry too early in that term.',
    (run) => {
      run.append('n1', 'n2', 1, [2, 1], [1]);
      run.elect('n1', 2, 'n3', [3, 1]).append('n1', 'n3', 2, [2, 1], [1], 3);
    },
  ],
  [
    // n1 also led term 1, but that was before the entry existed.
    'commitOwnTerm',
    'n1, the leader of term 3, committed entry 3 before a majority had an entry from term 3. Entry 3 is from an earlier term.',
    (run) => {
      run.elect('n2', 2, 'n3', [2, 1]).deliver(run.append('n2', 'n1', 2, [2, 1], [2]));
      run.elect('n1', 3, 'n3', [3, 2]).store('n1', 'n3', 3, [0, 0], [1, 1, 2]);
      run.append('n1', 'n3', 3, [3, 2], [], 3);
    },
  ],
];

test('a broken rule is named, with one sentence and the messages that prove it', (t) => {
  for (const [rule, says, story] of broken) {
    const run = scriptWithTwoEntries();
    story(run);
    const { finding } = run.judge;
    t.deepEqual([run.broken, finding?.says], [stressChecks[rule].name, says]);
    t.ok(
      finding?.exhibits.some(([sent]) => sent.line === finding.line),
      'up to the last one',
    );
  }
  t.match(broken.find(([rule]) => rule === 'onlyLeaders')[1], stillActed);
  const unshown = Object.entries(stressChecks).filter(
    ([name]) => !broken.some(([rule]) => rule === name),
  );
  t.deepEqual(
    unshown.map(([name]) => name),
    [
      'stateMachineSafety',
      'appliesInOrder',
      'snapshotIsIntact',
      'conflictIsDiscarded',
      'linearizability',
      'backsUp',
      'catchesUp',
      'progress',
    ],
  );
  t.end();
});

test('a proof names a restart only if the node may have forgotten something in it', (t) => {
  const first = () => scriptWithTwoEntries().elect('n1', 2, 'n2', [2, 1]);
  t.ok(first().restart('n2').elect('n3', 2, 'n2', [2, 1]).judge.finding?.restartMs);
  const before = scriptWithTwoEntries()
    .restart('n2')
    .elect('n1', 2, 'n2', [2, 1])
    .elect('n3', 2, 'n2', [2, 1]);
  t.deepEqual(
    [before.broken, before.judge.finding?.restartMs],
    [stressChecks.oneVote.name, undefined],
  );
  t.end();
});

const snapshot = (index: number, term = 1) => ({
  type: 'install_snapshot',
  term,
  last_included_index: index,
  last_included_term: 1,
});

const correct: Readonly<Record<string, Story>> = {
  'the reply to a first copy comes after the refusal of the second': (run) => {
    const old = run.append('n1', 'n2', 1, [2, 1], [1]);
    run.see({ type: 'copy', sent: old.line });
    run.deliver(old);
    run.elect('n3', 2, 'n2', [3, 1]).deliver(old);
    run.reply(old, { ...no, term: 2 });
    run.reply(old, yes);
  },
  'threads handle two requests in the opposite order': (run) => {
    const second = run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    const first = run.deliver(run.append('n1', 'n3', 1, [0, 0], [1, 1]));
    for (const request of [second, first]) run.reply(request, yes);
  },
  'a vote is given twice to the same candidate': (run) => run.elect('n1', 2, 'n2 n2', [2, 1]),
  'pre-votes go to two candidates, under a flag or a type of their own': (run) => {
    const marks = [
      { pre_vote: true },
      { pre_vote: 1 },
      { type: 'request_pre_vote' },
      { dry_run: true },
      { phase: 0 },
      { type: 'poll' },
    ];
    for (const mark of marks)
      for (const node of ['n1', 'n3']) run.answer(run.ask(node, 'n2', 2, [2, 1], mark), vote);
    run.store('n1', 'n2', 1, [2, 1], [1]);
  },
  'a follower accepts what follows a snapshot': (run) => {
    run.answer(run.call('n1', 'n3', snapshot(2)), {});
    run.store('n1', 'n3', 1, [2, 1], [1], 2);
  },
  'a leader commits what a follower has got in a snapshot': (run) => {
    run.append('n1', 'n2', 1, [2, 1], [1]);
    run.answer(run.call('n1', 'n3', snapshot(3)), {});
    run.append('n1', 'n3', 1, [3, 1], [], 3);
  },
  'a follower refuses a request that begins in its own snapshot': (run) =>
    run
      .store('n1', 'n2', 1, [2, 1], [], 2)
      .answer(run.append('n1', 'n2', 1, [1, 1], [1, 1], 2), no),
  'a snapshot travels in a message that we do not know': (run) => {
    run.deliver(run.call('n1', 'n3', { type: 'catch_up', term: 1, state: { 7: 5 } }));
    run.store('n1', 'n3', 1, [2, 1], [1], 2);
  },
  'a follower refuses a request that brings nothing new': (run) =>
    run.answer(run.append('n1', 'n2', 1, [1, 1], [1]), no),
  'a small snapshot has names that we do not know': (run) => {
    run.deliver(run.call('n1', 'n3', { type: 'install_snapshot', term: 1, upto: 2 }));
    run.store('n1', 'n3', 1, [2, 1], [1], 2);
  },
  'a follower compacts after a notice of the commit': (run) => {
    run.deliver(run.call('n1', 'n2', { type: 'commit', term: 1, upto: 2 }));
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1]), no);
  },
  'a follower sends something that looks like an AppendEntries': (run) => {
    run.call('n2', 'n1', { type: 'append_entry', term: 1, entry: write(5)[0] });
    run.append('n3', 'n1', 1, [2, 1], [1], 0, { type: 'bounce' });
  },
  'the result of a read is kept in its entry': (run) =>
    [null, 5].map((value) =>
      run.append('n1', 'n3', 1, [2, 1], [], 0, {
        entries: [{ term: 1, type: 'read', key: 7, value }],
      }),
    ),
  'an older term is answered with an empty reply in the newer one, as etcd does': (run) => {
    run.elect('n3', 2, 'n2', [2, 1]).deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.send('n2', 'n1', { type: 'append_entries_res', term: 2, success: true });
  },
  'a heartbeat has zero in all fields, and is always accepted': (run) =>
    run.store('n1', 'n3', 1, [0, 0], []).store('n1', 'n3', 1, [2, 1], []),
  'success only says that the term was right': (run) =>
    run.answer(run.append('n1', 'n3', 1, [2, 1], [1]), { success: true, matched: false }),
  'a later leader replaces entries that were not committed': (run) => {
    run.store('n1', 'n2', 1, [2, 1], []).append('n1', 'n3', 1, [2, 1], [1, 1]);
    run.elect('n2', 2, 'n3', [2, 1]).store('n2', 'n1', 2, [2, 1], [2]);
    run.elect('n1', 3, 'n2', [3, 2]).store('n1', 'n2', 3, [3, 2], [3], 3);
  },
  'a leader commits an entry of an earlier term that every node stores': (run) => {
    run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.elect('n2', 2, 'n3', [3, 1]).store('n2', 'n3', 2, [0, 0], [1, 1, 1]);
    run.store('n2', 'n1', 2, [3, 1], []).append('n2', 'n3', 2, [3, 1], [], 3);
  },
  'a node forgets a term in which it has promised nothing': (run) => {
    run.ask('n2', 'n3', 5, [2, 1]);
    run.restart('n2').store('n1', 'n2', 1, [2, 1], [1]);
  },
  'a follower adds a note to an entry, and sends it as a leader': (run) => {
    run.store('n1', 'n2', 1, [2, 1], [], 0, { entries: write(5) }).elect('n2', 2, 'n3', [3, 1]);
    run.append('n2', 'n3', 2, [2, 1], [], 0, { entries: [{ ...write(5)[0], applied: true }] });
  },
};

test('a correct program is not accused', (t) => {
  for (const [what, story] of Object.entries(correct)) {
    const run = scriptWithTwoEntries();
    story(run);
    t.equal(run.judge.finding?.says, undefined, what);
  }
  t.end();
});

test('every way to number a log is accepted, and a commit one too high is still noticed', (t) => {
  // The index before the first entry, the first leaderCommit, and how much the other numbers are too high.
  const ways = [
    { base: 0, commit: 0, commitExcess: 0, voteExcess: 0 },
    { base: 1, commit: 0, commitExcess: 0, voteExcess: 0 },
    { base: -1, commit: -1, commitExcess: 0, voteExcess: 0 },
    { base: -1, commit: 0, commitExcess: 1, voteExcess: 1 },
    { base: 0, commit: 0, commitExcess: 0, voteExcess: 1 },
    { base: 0, commit: 0, commitExcess: 1, voteExcess: 0 },
  ];
  for (const { base, commit, commitExcess, voteExcess } of ways) {
    const run = new Script().elect('n1', 1, 'n2', [base + voteExcess, 0]);
    run.store('n1', 'n2', 1, [base, 0], [1, 1, 1], commit);
    for (let beat = 0; beat < 2; beat++)
      run.store('n1', 'n2', 1, [base + 3, 1], [], base + 3 + commitExcess);
    run.elect('n2', 2, 'n1', [base + 3 + voteExcess, 1]);
    run.store('n2', 'n1', 2, [base + 3, 1], [2], base + 3 + commitExcess);
    run.elect('n1', 3, 'n2', [base + 4 + voteExcess, 2]);
    t.equal(run.broken, 'nothing');
    run.append('n1', 'n2', 3, [base + 4, 2], [3], base + 5 + commitExcess);
    t.equal(run.broken, stressChecks.commitMajority.name);
  }
  t.end();
});

test('a rule that is off accuses nobody', (t) => {
  const run = new Script().elect('n1', 1, 'n2');
  run.store('n1', 'n2', 1, [0, 0], [], 0, { packed: 'kgEB' }).append('n1', 'n3', 1, [0, 0], [], 1);
  t.equal(run.broken, 'nothing');
  t.end();
});

test('logs from an earlier run are taken as given', (t) => {
  const run = new Script().elect('n1', 9, 'n2', [50, 8]);
  run.store('n1', 'n2', 9, [50, 8], [9], 48).store('n1', 'n3', 9, [40, 7], [7, 8], 51);
  t.equal(run.broken, 'nothing');
  t.end();
});

test('a reply without in_reply_to counts only if it is certain what it answers', (t) => {
  const answer = (run: Script, fields: object) =>
    run.send('n3', 'n1', { type: 'append_entries_reply', term: 1, ...fields });
  const [sure, unsure] = [scriptWithTwoEntries(), scriptWithTwoEntries()];
  sure.deliver(sure.append('n1', 'n3', 1, [2, 1], [1]));
  answer(sure, yes);
  t.equal(sure.broken, stressChecks.previousEntry.name);
  unsure.deliver(unsure.append('n1', 'n3', 1, [2, 1], [1]));
  unsure.deliver(unsure.append('n1', 'n3', 1, [0, 0], [1]));
  answer(unsure, yes);
  answer(unsure, no);
  t.equal(unsure.broken, 'nothing');
  t.end();
});

test('a leader that crashes before its first AppendEntries may have made an entry', (t) => {
  const run = scriptWithTwoEntries();
  run.store('n1', 'n3', 1, [0, 0], [1, 1]).elect('n3', 2, 'n2', [2, 1]).restart('n3');
  run.elect('n3', 3, 'n2', [3, 2]).store('n3', 'n2', 3, [2, 1], [2]);
  run.elect('n2', 4, 'n1', [3, 2]).store('n2', 'n3', 4, [3, 2], [4]);
  t.equal(run.broken, 'nothing');
  t.end();
});
