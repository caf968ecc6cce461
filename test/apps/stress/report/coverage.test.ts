// A result claims no more than was checked, and says what keeps the other rules off.

import test from 'tape';
import { parseNameMapping } from '../../../../apps/stress/judge/names.ts';
import { draftNamesFile } from '../../../../apps/stress/report/names-draft.ts';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../apps/stress/report/summary.ts';
import { scriptWithTwoEntries, Script } from '../judge/script.ts';
import { couldNotJudge, linearizability, nothingIsBroken } from '../../../phrases.ts';

const told = ({ judge }: Script) =>
  summarizeStressRun(judge, () => '')
    .flatMap(({ heading, lines }) => [heading, ...lines.map(([, text]) => text)])
    .join('\n');

function finished(run: Script) {
  const write = run.deliver(run.call('c1', 'n1', { type: 'write', key: 1, value: 1 }));
  run.deliver(run.reply(write, { type: 'write_ok' }));
  run.see({ type: 'end', reason: 'done' });
  return run;
}

/** Its entries call their term `epoch`. */
function withEpochs(names?: unknown) {
  const run = new Script(3, names).elect('n1', 1, 'n2');
  return run.store('n1', 'n2', 1, [0, 0], [], 0, { entries: [{ epoch: 2 }] });
}

test('the headline counts the rules, and says that nothing is broken only if elections and logs were checked', (t) => {
  const mute = new Script().elect('n1', 1, 'n2');
  mute.append('n1', 'n2', 1, [0, 0], [1]);
  const cases: [Script, RegExp][] = [
    [scriptWithTwoEntries(), /^Nothing is broken in this run, and all \d+ message rules/],
    [mute, /^Nothing is broken in this run, but only \d+ of the \d+ message rules/],
    [withEpochs(), /^Only \d+ of the \d+ message rules could be checked \(none about logs\)\n/],
    [new Script(), /^None of the \d+ message rules/],
  ];
  for (const claim of [nothingIsBroken, linearizability])
    t.match(told(finished(scriptWithTwoEntries())), claim);
  for (const [run, headline] of cases) {
    t.match(told(finished(run)), headline);
    t.equal(computeStressVerdict(run.judge), 'holds');
  }
  t.end();
});

test('a run that could not be judged claims no more than was checked', (t) => {
  t.match(
    told(scriptWithTwoEntries()),
    /^Could not judge\n.*Nothing was broken up to that point, and all/,
  );
  t.match(told(scriptWithTwoEntries()), couldNotJudge);
  const blind = withEpochs();
  t.doesNotMatch(told(blind), /(is|was) broken/);
  blind.see({ type: 'end', reason: 'trouble', says: 'The run was interrupted.' });
  t.match(told(blind), /interrupted\. Only \d+ of/);
  t.end();
});

test('what keeps a rule off is named, and a guess in the draft accuses nobody until it is confirmed', (t) => {
  const run = withEpochs();
  t.match(
    told(run),
    /because no field in its entries was recognized as the term\. Fields not read: entries\.epoch/,
  );
  const draft = draftNamesFile(run.judge, parseNameMapping({ types: { ping: 'Heartbeat' } })) ?? '';
  t.deepEqual(JSON.parse(draft), {
    types: { ping: 'Heartbeat' },
    fields: { 'entries.epoch': 'term?' },
  });
  t.equal(withEpochs(JSON.parse(draft)).broken, 'nothing');
  t.equal(withEpochs(JSON.parse(draft.replace('?', ''))).broken, 'Only a leader sends entries');
  t.end();
});

test('a program that only elects is not asked for names', (t) => {
  const run = new Script().elect('n1', 1, 'n2');
  run.answer(run.call('n1', 'n2', { type: 'AppendEntries', Term: 1, LeaderId: 0 }), {
    Success: true,
  });
  t.match(told(withEpochs()), /--names/);
  t.doesNotMatch(told(run), /--names/);
  t.equal(draftNamesFile(run.judge, parseNameMapping()), undefined);
  t.end();
});

test('two leaders are found in nested fields, and unused fields are not listed after the proof', (t) => {
  const run = new Script();
  const payload = {
    Term: 1,
    LeaderID: 'n1',
    PrevLogIndex: 0,
    PrevLogTerm: 0,
    Entries: [],
    LeaderCommit: 0,
  };
  for (const node of ['n1', 'n2'])
    run.send(node, 'n3', { type: 'AppendEntries', term: 1, payload });
  t.match(told(run), /^Broken: Two nodes led the same term\nElection Safety\n/);
  const rulesOff = /LeaderID|were off/;
  t.doesNotMatch(told(run), rulesOff);
  t.match(told(withEpochs()), rulesOff, 'without a proof');
  t.end();
});

test("for etcd's messages, the confirmed draft turns the rules for logs on", (t) => {
  const run = (names?: unknown) => {
    const script = new Script(3, names);
    const raft = { term: 2, logTerm: 1, index: 1, entries: [{ Term: 2, Index: 2 }], commit: 1 };
    script.send('n1', 'n2', {
      type: 'MsgApp',
      raft: { ...raft, snapshot: { metadata: { index: 0 } } },
    });
    return script;
  };
  const draft = draftNamesFile(run().judge, parseNameMapping()) ?? '';
  t.deepEqual(JSON.parse(draft), {
    types: { MsgApp: 'AppendEntries?' },
    fields: { 'MsgApp.index': 'prevLogIndex?', 'MsgApp.logTerm': 'prevLogTerm?' },
  });
  t.match(told(run()), /could not be checked:.*Log Matching/);
  t.doesNotMatch(told(run(JSON.parse(draft.replaceAll('?', '')))), /Log Matching/);
  t.end();
});

test('the draft guesses no meaning that another field has, and no term in a list of numbers', (t) => {
  const run = new Script();
  run.append('n1', 'n2', 1, [0, 0], [], 0, { entries: [[7, 1]], appendIndex: 1 });
  t.deepEqual(JSON.parse(draftNamesFile(run.judge, parseNameMapping()) ?? '').fields, {
    'append_entries.appendIndex': '?',
    'entries.0': '?',
    'entries.1': '?',
  });
  t.end();
});

test('a vote that is a number is named, and read only when the draft is confirmed', (t) => {
  const voted = (names?: unknown) => {
    const run = new Script(3, names);
    for (const node of ['n1', 'n3']) run.answer(run.ask(node, 'n2', 1), { VoteGranted: 1 });
    return run;
  };
  t.match(
    told(voted()),
    /request_vote_res is only partly understood\. Fields not read: VoteGranted/,
  );
  const draft = draftNamesFile(voted().judge, parseNameMapping()) ?? '';
  t.equal(voted(JSON.parse(draft)).broken, 'nothing');
  t.equal(voted(JSON.parse(draft.replace('?', ''))).broken, 'One vote per term');
  t.end();
});
