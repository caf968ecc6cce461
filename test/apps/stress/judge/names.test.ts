// Programs spell Raft's messages in many ways. The judge reads the usual ones, takes the others from a file, and guesses nothing.

import test from 'tape';
import { FieldFinder } from '../../../../apps/stress/judge/fields.ts';
import { parseRaftMessage, formatMessageFields } from '../../../../apps/stress/judge/message.ts';
import { parseNameMapping } from '../../../../apps/stress/judge/names.ts';
import type { MessageBody } from '../../../../apps/stress/judge/recording.ts';
import { summarizeStressRun } from '../../../../apps/stress/report/summary.ts';
import { Script } from './script.ts';

function reader(names?: unknown) {
  const finder = new FieldFinder(parseNameMapping(names));
  return (body: MessageBody) => {
    const says = parseRaftMessage(body, finder.findFields(body), finder);
    const terms =
      says.kind === 'AppendEntries'
        ? ` [${says.termRanges?.map(({ term }) => term).join() ?? '?'}]`
        : '';
    return `${says.kind}: ${formatMessageFields(says)}${terms}`;
  };
}

const asks = 'RequestVote: term 3, last entry 5 (term 2)';
const appends = 'AppendEntries: term 3, prev 5 (term 2), entry 6, leaderCommit 4 [3]';

test('the usual spellings are read, with typos and in envelopes', (t) => {
  const last = { term: 3, last_log_index: 5, last_log_term: 2 };
  const prev = { term: 3, prevLogIndex: 5, prevLogTerm: 2, leaderCommit: 4 };
  const cases: [MessageBody, string][] = [
    [{ type: 'RequestVoteRPC', Term: 3, LastLogIndex: 5, LastLogItem: 2 }, asks],
    [{ type: 'vote-request', 'candidate-term': 3, 'log-length': 5, 'last-term': 2 }, asks],
    [{ type: 'raft', msg: { RequestVote: last } }, asks],
    [{ type: 'request_vote', payload: last }, asks],
    [{ type: 'AppendEntriesHandler', ...prev, Logs: [{ CommandTerm: 3 }] }, appends],
    [{ type: 'ARPC', ...prev, entries: [[{ key: 1 }, 3]] }, appends],
    [
      { type: 'append', term: 3, prev_log: { index: 5, term: 2 }, entry: { term: 3 }, commit: 4 },
      appends,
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
      appends,
    ],
    [{ type: 'append_entries', ...prev, entries: [[6, 3, 'x']] }, appends.replace('[3]', '[?]')],
    [{ type: 'heartbeat', term: 3, leader: 'n1' }, 'AppendEntries: term 3, no entries []'],
    [{ type: 'heartbeat', term: 3 }, 'Unknown: term 3'],
    [{ type: 'InstallSnapshot', Term: 3, LastIncludeIndex: 9 }, 'InstallSnapshot: term 3, up to 9'],
    [{ type: 'RequestVoteReply', Term: 3, Voted: true }, 'Reply: term 3, voteGranted true'],
    [{ type: 'request_vote_ok', term: 3, ok: true, yea: false }, 'Reply: term 3'],
    [
      { type: 'append_reply', term: 3, sucess: true, lagging: false },
      'Reply: term 3, success true',
    ],
    [{ type: 'AppendEntriesReply', Term: 3, Err: 1 }, 'Reply: term 3'],
    [{ type: 'vote_denied', term: 3 }, 'Reply: term 3, voteGranted false'],
    [{ type: 'append_entries_ok', term: 3 }, 'Reply: term 3'],
    [{ type: 'vote', term: 3, granted: true }, 'Reply: term 3, voteGranted true'],
    [{ type: 'RequestVote', ...last, IsPreVote: true }, 'PreVote: term 3'],
    [{ type: 'RequestVote', ...last, IsPreVote: false }, asks],
    [{ type: 'forward', request: { body: { type: 'write', key: 1 } } }, 'Client: '],
  ];
  for (const [body, reading] of cases) t.equal(reader()(body), reading, JSON.stringify(body));
  t.end();
});

test('fields are read in a nested object, unless it might be something else', (t) => {
  const payload = {
    Term: 3,
    LeaderID: 'n1',
    PrevLogIndex: 5,
    PrevLogTerm: 2,
    Entries: [{ Term: 3 }],
    LeaderCommit: 4,
  };
  const last = { LastLogIndex: 5, LastLogTerm: 2 };
  const fields = { 'payload.PrevLogIndex': 'prevLogIndex', 'payload.at': 'lastLogIndex' };
  const cases: [MessageBody, string][] = [
    [{ type: 'AppendEntries', term: 3, payload }, appends],
    [{ type: 'AppendEntries', payload, meta: {} }, appends],
    [{ type: 'AppendEntries', term: 4, payload }, 'Unknown: term 4'],
    [{ type: 'AppendEntries', term: 3, payload, earlier: payload }, 'Unknown: term 3'],
    [{ type: 'RequestVote', term: 3, payload: last }, asks],
    [{ type: 'RequestVote', term: 3, payload: { ...last, PreVote: true } }, 'PreVote: term 3'],
    [{ type: 'RequestVote', term: 3, payload: { ...last, Dry: true } }, 'Unknown: term 3'],
    [{ type: 'append_res', term: 3, payload: { Success: true } }, 'Reply: term 3, success true'],
    [
      { type: 'append_res', term: 3, ok: false, last: { ok: true } },
      'Reply: term 3, success false',
    ],
  ];
  for (const [body, reading] of cases) t.equal(reader()(body), reading, JSON.stringify(body));
  const named = reader({ fields });
  t.equal(named({ type: 'AppendEntries', term: 3, payload }), appends);
  t.equal(named({ type: 'RequestVote', term: 3, payload: { at: 5, LastLogTerm: 2 } }), asks);
  t.equal(named({ type: 'RequestVote', payload: { Term: 3, at: 5, LastLogTerm: 2 } }), asks);
  t.end();
});

test('entries are read beside an empty snapshot, and with an odd name for their one term', (t) => {
  const body = {
    type: 'append',
    term: 3,
    prevLogIndex: 5,
    prevLogTerm: 2,
    leaderCommit: 4,
    entries: [{ term: 3 }],
  };
  const snapshot = (index: number) => ({ metadata: { conf_state: { auto_leave: false }, index } });
  const unread = appends.replace('[3]', '[?]');
  const cases: [MessageBody, string][] = [
    [{ snapshot: snapshot(0) }, appends],
    [{ snapshot: snapshot(5) }, unread],
    [{ store: { 7: 0 } }, unread],
    [{ original: { src: 'c1', body: { type: 'read' } } }, appends],
    [{ entries: [{ ElectionTerm: 3 }] }, appends],
    [{ entries: [{ ElectionTerm: 3, SeenTerm: 2 }] }, unread],
    [{ entries: [{ ClientTerm: 3 }] }, unread],
    [{ entries: [{ terminal: 3 }] }, unread],
  ];
  for (const [more, reading] of cases)
    t.equal(reader()({ ...body, ...more }), reading, JSON.stringify(more));
  const ignoring = reader({ fields: { 'entries.ElectionTerm': 'ignore' } });
  t.equal(ignoring({ ...body, entries: [{ ElectionTerm: 3 }] }), unread);
  t.end();
});

test('a request for votes with an odd name is one only if no other could be the real one', (t) => {
  const ask = (type: string) => ({ type, term: 3, lastLogIndex: 5, lastLogTerm: 2 });
  const lead = { type: 'append_entries', term: 3, leaderCommit: 0 };
  const last = (...bodies: MessageBody[]) => bodies.map(reader()).at(-1);
  t.equal(last(ask('poll'), lead, ask('poll')), asks);
  t.equal(last(ask('poll')), 'Unknown: term 3');
  t.equal(last(ask('poll'), ask('ballot'), lead, ask('poll')), 'Unknown: term 3');
  t.equal(last(ask('poll'), ask('request_vote'), lead, ask('poll')), 'Unknown: term 3');
  t.end();
});

test('a names file maps types, fields, the fields of one type, and values', (t) => {
  const read = reader({
    types: { plum: 'RequestVote', melon: 'AppendEntries', nut: 'AppendEntriesReply' },
    fields: {
      epoch: 'term',
      'plum.at': 'lastLogIndex',
      'plum.of': 'lastLogTerm',
      'melon.at': 'prevLogIndex',
      'melon.of': 'prevLogTerm',
      batch: 'entries',
      'entries.1': 'term',
      safe: 'leaderCommit',
      'Err=1': 'success',
      'round=dry': 'preVote',
    },
  });
  const place = { epoch: 3, at: 5, of: 2 };
  t.equal(read({ type: 'plum', ...place, round: 'real' }), asks);
  t.equal(read({ type: 'plum', ...place, round: 'dry' }), 'PreVote: term 3');
  t.equal(read({ type: 'melon', ...place, batch: [[6, 3, 'x']], safe: 4 }), appends);
  t.equal(read({ type: 'nut', epoch: 3, Err: 1 }), 'Reply: term 3, success true');
  t.equal(read({ type: 'nut', epoch: 3, Err: 2 }), 'Reply: term 3, success false');
  t.end();
});

test('a names file reaches nested and omitted fields, and a name that never occurs is reported', (t) => {
  const names = {
    types: { MsgSnap: 'InstallSnapshot', MsgAppResp: 'AppendEntriesReply' },
    fields: {
      'Snapshot.Metadata.Index': 'lastIncludedIndex',
      'Reject=false': 'success',
      Trem: 'term',
    },
  };
  const bodies = [
    { type: 'MsgSnap', Term: 3, Snapshot: { Data: 'x', Metadata: { Index: 9, Term: 2 } } },
    { type: 'MsgAppResp', Term: 3 },
    { type: 'MsgAppResp', Term: 3, Reject: true },
  ];
  t.deepEqual(bodies.map(reader(names)), [
    'InstallSnapshot: term 3, up to 9',
    'Reply: term 3, success true',
    'Reply: term 3, success false',
  ]);
  const run = new Script(3, names);
  for (const body of bodies) run.send('n1', 'n2', body);
  t.deepEqual([...run.judge.finder.unused], ['Trem']);
  t.end();
});

test('a wrong names file is refused with what was expected', (t) => {
  t.throws(
    () => parseNameMapping([], 'n.json'),
    /n\.json: expected an object with "types" and "fields"/,
  );
  t.throws(
    () => parseNameMapping({ type: {} }),
    /expected the key "types" or "fields", but got "type"/,
  );
  t.throws(() => parseNameMapping({ types: [] }), /"types" must be an object/);
  t.throws(
    () => parseNameMapping({ fields: { term: 'epoch' } }),
    /"term" must map to one of term, .*not "epoch"/,
  );
  t.end();
});

test('the summary says which rules were off, and which fields were not used', (t) => {
  const run = new Script().elect('n1', 1, 'n2');
  run.answer(run.append('n1', 'n2', 1, [0, 0], [1]), { Err: 1 });
  const text = summarizeStressRun(run.judge, () => '')
    .flatMap(({ lines }) => lines.flat())
    .join('\n');
  t.match(text, /append_entries_res is only partly understood\. Fields not read: Err/);
  t.match(
    text,
    /No message showed the field success set to true, so these rules could not be checked: Only an up-to-date .*; Acknowledged entries are kept\./,
  );
  t.match(text, /1 election, 1 leader/);
  t.end();
});
