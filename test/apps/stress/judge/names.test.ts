// Programs spell Raft's messages and fields in many ways. The judge of `stress` reads the usual
// spellings, and takes others from the user's "names file" (`--names`). It leaves unread whatever
// is in doubt, so that no accusation rests on a guess.

import test from 'tape';
import { FieldFinder } from '../../../../apps/stress/judge/fields.ts';
import { parseRaftMessage, formatMessageFields } from '../../../../apps/stress/judge/message.ts';
import { parseNameMapping } from '../../../../apps/stress/judge/names.ts';
import type { MessageBody } from '../../../../apps/stress/judge/recording.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { Script } from './script.ts';

/**
 * Returns a function that gives the judge's reading of a message, as "<kind>: <fields>". For an
 * AppendEntries, the terms of its entries follow in brackets, or [?] if the entries were not read.
 * Like the judge, the function learns from the messages that it has seen.
 */
function createReader(namesFile?: unknown) {
  const finder = new FieldFinder(parseNameMapping(namesFile));
  return (body: MessageBody) => {
    const message = parseRaftMessage(body, finder.findFields(body), finder);
    const reading = `${message.kind}: ${formatMessageFields(message)}`;
    if (message.kind !== 'AppendEntries') return reading;

    const entryTerms = message.termRanges?.map(({ term }) => term).join() ?? '?';
    return `${reading} [${entryTerms}]`;
  };
}

/** Asserts the reading of each message, as the first one of a run without a names file. */
function expectReadings(t, cases: [message: MessageBody, reading: string][]) {
  for (const [message, reading] of cases) {
    const read = createReader();
    t.equal(read(message), reading, JSON.stringify(message));
  }
}

// Most messages in this file are spellings of the same two requests.
const asRequestVote = 'RequestVote: term 3, last entry 5 (term 2)';
const asAppendEntries = 'AppendEntries: term 3, prev 5 (term 2), entry 6, leaderCommit 4 [3]';
const withUnreadEntries = 'AppendEntries: term 3, prev 5 (term 2), entry 6, leaderCommit 4 [?]';

const voteFields = { term: 3, last_log_index: 5, last_log_term: 2 };
const appendFields = { term: 3, prevLogIndex: 5, prevLogTerm: 2, leaderCommit: 4 };

test('the usual spellings of RequestVote are read, and a pre-vote is told apart', (t) => {
  expectReadings(t, [
    // LastLogItem is a typo for LastLogTerm.
    [{ type: 'RequestVoteRPC', Term: 3, LastLogIndex: 5, LastLogItem: 2 }, asRequestVote],
    [{ type: 'vote-request', 'candidate-term': 3, 'log-length': 5, 'last-term': 2 }, asRequestVote],
    // The message may be wrapped in an envelope.
    [{ type: 'raft', msg: { RequestVote: voteFields } }, asRequestVote],
    [{ type: 'request_vote', payload: voteFields }, asRequestVote],
    [{ type: 'RequestVote', ...voteFields, IsPreVote: true }, 'PreVote: term 3'],
    [{ type: 'RequestVote', ...voteFields, IsPreVote: false }, asRequestVote],
  ]);
  t.end();
});

test('the usual spellings of AppendEntries are read', (t) => {
  expectReadings(t, [
    [
      { type: 'AppendEntriesHandler', ...appendFields, Logs: [{ CommandTerm: 3 }] },
      asAppendEntries,
    ],
    // In an entry such as [command, 3], the only number must be the term.
    [{ type: 'ARPC', ...appendFields, entries: [[{ key: 1 }, 3]] }, asAppendEntries],
    // Of two numbers, either might be the term.
    [{ type: 'append_entries', ...appendFields, entries: [[6, 3, 'x']] }, withUnreadEntries],
    [
      { type: 'append', term: 3, prev_log: { index: 5, term: 2 }, entry: { term: 3 }, commit: 4 },
      asAppendEntries,
    ],
    [
      {
        type: 'log_request',
        term: 3,
        prefix_len: 5,
        prefix_term: 2,
        suffix: [{ term: 3 }],
        leader_commit: 4,
      },
      asAppendEntries,
    ],
    // A heartbeat counts only if some field shows that it comes from a leader.
    [{ type: 'heartbeat', term: 3, leader: 'n1' }, 'AppendEntries: term 3, no entries []'],
    [{ type: 'heartbeat', term: 3 }, 'Unknown: term 3'],
  ]);
  t.end();
});

test("a snapshot with a typo, and a client's forwarded request, are recognized", (t) => {
  expectReadings(t, [
    [{ type: 'InstallSnapshot', Term: 3, LastIncludeIndex: 9 }, 'InstallSnapshot: term 3, up to 9'],
    [{ type: 'forward', request: { body: { type: 'write', key: 1 } } }, 'Client: '],
  ]);
  t.end();
});

test('the answer in a reply is read if it is clear', (t) => {
  expectReadings(t, [
    [{ type: 'RequestVoteReply', Term: 3, Voted: true }, 'Reply: term 3, voteGranted true'],
    [{ type: 'vote', term: 3, granted: true }, 'Reply: term 3, voteGranted true'],
    [{ type: 'vote_denied', term: 3 }, 'Reply: term 3, voteGranted false'],
    // `sucess` is a typo, and `lagging: false` does not contradict it.
    [
      { type: 'append_reply', term: 3, sucess: true, lagging: false },
      'Reply: term 3, success true',
    ],
  ]);
  t.end();
});

test('the answer in a reply is left unread if it is in doubt', (t) => {
  expectReadings(t, [
    // The vote might be `yea` instead of `ok`.
    [{ type: 'request_vote_ok', term: 3, ok: true, yea: false }, 'Reply: term 3'],
    // A code might mean anything.
    [{ type: 'AppendEntriesReply', Term: 3, Err: 1 }, 'Reply: term 3'],
    // In Maelstrom's protocol, `_ok` only marks a reply.
    [{ type: 'append_entries_ok', term: 3 }, 'Reply: term 3'],
  ]);
  t.end();
});

const appendPayload = {
  Term: 3,
  LeaderID: 'n1',
  PrevLogIndex: 5,
  PrevLogTerm: 2,
  Entries: [{ Term: 3 }],
  LeaderCommit: 4,
};

test('fields are read from a nested object, unless that might be something else', (t) => {
  const votePayload = { LastLogIndex: 5, LastLogTerm: 2 };

  expectReadings(t, [
    [{ type: 'AppendEntries', term: 3, payload: appendPayload }, asAppendEntries],
    [{ type: 'AppendEntries', payload: appendPayload, meta: {} }, asAppendEntries],
    // The outer term contradicts the inner one.
    [{ type: 'AppendEntries', term: 4, payload: appendPayload }, 'Unknown: term 4'],
    // Either object might be the real request.
    [
      { type: 'AppendEntries', term: 3, payload: appendPayload, earlier: appendPayload },
      'Unknown: term 3',
    ],

    [{ type: 'RequestVote', term: 3, payload: votePayload }, asRequestVote],
    [
      { type: 'RequestVote', term: 3, payload: { ...votePayload, PreVote: true } },
      'PreVote: term 3',
    ],
    // An unknown flag might mark a pre-vote.
    [{ type: 'RequestVote', term: 3, payload: { ...votePayload, Dry: true } }, 'Unknown: term 3'],

    [{ type: 'append_res', term: 3, payload: { Success: true } }, 'Reply: term 3, success true'],
    // The outer answer wins.
    [
      { type: 'append_res', term: 3, ok: false, last: { ok: true } },
      'Reply: term 3, success false',
    ],
  ]);
  t.end();
});

test('if a names file maps one field of a nested object, the others are still read', (t) => {
  const read = createReader({
    fields: { 'payload.PrevLogIndex': 'prevLogIndex', 'payload.at': 'lastLogIndex' },
  });

  t.equal(read({ type: 'AppendEntries', term: 3, payload: appendPayload }), asAppendEntries);
  t.equal(
    read({ type: 'RequestVote', term: 3, payload: { at: 5, LastLogTerm: 2 } }),
    asRequestVote,
  );
  t.equal(
    read({ type: 'RequestVote', payload: { Term: 3, at: 5, LastLogTerm: 2 } }),
    asRequestVote,
  );
  t.end();
});

const plainAppend = { type: 'append', ...appendFields, entries: [{ term: 3 }] };

test('entries are left unread if another field of the request might hold a snapshot', (t) => {
  // etcd has such a field in every message. If it is all zeros, there is no snapshot.
  const snapshotAt = (index: number) => ({
    metadata: { conf_state: { auto_leave: false }, index },
  });

  expectReadings(t, [
    [{ ...plainAppend, snapshot: snapshotAt(0) }, asAppendEntries],
    [{ ...plainAppend, snapshot: snapshotAt(5) }, withUnreadEntries],
    // With a number as its key, even a zero is data from a key-value store.
    [{ ...plainAppend, store: { 7: 0 } }, withUnreadEntries],
    // A client's message only says who is waiting for the entries.
    [{ ...plainAppend, original: { src: 'c1', body: { type: 'read' } } }, asAppendEntries],
  ]);
  t.end();
});

test("an oddly named field is taken for an entry's term only if it can't be anything else", (t) => {
  expectReadings(t, [
    [{ ...plainAppend, entries: [{ ElectionTerm: 3 }] }, asAppendEntries],
    [{ ...plainAppend, entries: [{ ElectionTerm: 3, SeenTerm: 2 }] }, withUnreadEntries],
    [{ ...plainAppend, entries: [{ ClientTerm: 3 }] }, withUnreadEntries],
    [{ ...plainAppend, entries: [{ terminal: 3 }] }, withUnreadEntries],
  ]);
  t.end();
});

test("a field that the names file ignores is not taken for an entry's term", (t) => {
  const read = createReader({ fields: { 'entries.ElectionTerm': 'ignore' } });

  t.equal(read({ ...plainAppend, entries: [{ ElectionTerm: 3 }] }), withUnreadEntries);
  t.end();
});

test('an unknown type is read as RequestVote if it alone had that shape before the first leader', (t) => {
  // A pre-vote has the same fields, so the shape alone proves nothing.
  const shapedLikeVote = (type: string) => ({ type, term: 3, lastLogIndex: 5, lastLogTerm: 2 });
  const poll = shapedLikeVote('poll');
  const fromLeader = { type: 'append_entries', term: 3, leaderCommit: 0 };
  const readPollAfter = (...earlierMessages: MessageBody[]) => {
    const read = createReader();
    for (const message of earlierMessages) read(message);
    return read(poll);
  };

  t.equal(readPollAfter(poll, fromLeader), asRequestVote);
  t.equal(readPollAfter(), 'Unknown: term 3', 'nobody has been elected yet');
  t.equal(readPollAfter(poll, shapedLikeVote('ballot'), fromLeader), 'Unknown: term 3');
  t.equal(readPollAfter(poll, shapedLikeVote('request_vote'), fromLeader), 'Unknown: term 3');
  t.end();
});

test('a names file maps types, fields, the fields of one type, and values', (t) => {
  const read = createReader({
    types: { plum: 'RequestVote', melon: 'AppendEntries', nut: 'AppendEntriesReply' },
    fields: {
      epoch: 'term',
      // `at` and `of` mean something else in each type.
      'plum.at': 'lastLogIndex',
      'plum.of': 'lastLogTerm',
      'melon.at': 'prevLogIndex',
      'melon.of': 'prevLogTerm',
      batch: 'entries',
      // An entry is an array, with its term at position 1.
      'entries.1': 'term',
      safe: 'leaderCommit',
      // These are true if the field has that value, and otherwise false.
      'Err=1': 'success',
      'round=dry': 'preVote',
    },
  });
  const common = { epoch: 3, at: 5, of: 2 };

  t.equal(read({ type: 'plum', ...common, round: 'real' }), asRequestVote);
  t.equal(read({ type: 'plum', ...common, round: 'dry' }), 'PreVote: term 3');
  t.equal(read({ type: 'melon', ...common, batch: [[6, 3, 'x']], safe: 4 }), asAppendEntries);
  t.equal(read({ type: 'nut', epoch: 3, Err: 1 }), 'Reply: term 3, success true');
  t.equal(read({ type: 'nut', epoch: 3, Err: 2 }), 'Reply: term 3, success false');
  t.end();
});

const etcdNames = {
  types: { MsgSnap: 'InstallSnapshot', MsgAppResp: 'AppendEntriesReply' },
  fields: {
    'Snapshot.Metadata.Index': 'lastIncludedIndex',
    'Reject=false': 'success',
    Trem: 'term', // A typo, so no message has this field.
  },
};
const etcdMessages = [
  { type: 'MsgSnap', Term: 3, Snapshot: { Data: 'x', Metadata: { Index: 9, Term: 2 } } },
  { type: 'MsgAppResp', Term: 3 }, // Go omits `Reject: false`.
  { type: 'MsgAppResp', Term: 3, Reject: true },
];

test('a names file can map a deeply nested field, and one that is omitted when it is false', (t) => {
  const read = createReader(etcdNames);

  t.deepEqual(etcdMessages.map(read), [
    'InstallSnapshot: term 3, up to 9',
    'Reply: term 3, success true',
    'Reply: term 3, success false',
  ]);
  t.end();
});

test('a name in the names file that no message has is listed as unused', (t) => {
  const run = new Script(3, etcdNames);

  for (const message of etcdMessages) run.send('n1', 'n2', message);

  t.deepEqual([...run.judge.finder.unused], ['Trem']);
  t.end();
});

test('a malformed names file is refused with what was expected', (t) => {
  t.throws(
    () => parseNameMapping([], 'n.json'),
    /n\.json: expected an object with "types" and "fields"/,
  );
  t.throws(
    () => parseNameMapping({ type: {} }),
    /expected the key "types" or "fields", but got "type"/,
  );
  t.throws(() => parseNameMapping({ types: [] }), /"types" must be an object/);
  // This mapping is backward. The wildcard stands for the other fields: "lastLogIndex, …".
  t.throws(
    () => parseNameMapping({ fields: { term: 'epoch' } }),
    /"term" must map to one of term, .*not "epoch"/,
  );
  t.end();
});

test("the summary names a field that was not read, and the rules that couldn't be checked", (t) => {
  // The only reply to an AppendEntries has its answer in `Err` instead of `success`.
  const run = new Script().elect('n1', 1, 'n2');
  run.answer(run.append('n1', 'n2', 1, [0, 0], [1]), { Err: 1 });

  const sections = summarizeStressRun(run.judge, () => '');

  const summary = sections.flatMap(({ lines }) => lines.flat()).join('\n');
  t.match(summary, /append_entries_res is only partly understood\. Fields not read: Err/);
  // The wildcard stands for more of the list, such as "A follower checks the previous entry".
  t.match(
    summary,
    /No message showed the field success set to true, so these rules could not be checked: Only an up-to-date .*; Acknowledged entries are kept\./,
  );
  t.match(summary, /1 election, 1 leader/, 'the election is still understood');
  t.end();
});
