// The judge of `stress` can check a rule only if it recognizes the message fields that the rule
// needs. Its summary must claim no more than was checked, and must say what kept a rule off. It
// also drafts a names file, which says what unknown fields mean. A guess in the draft ends in "?",
// and counts only once the user removes that. A Script feeds the judge handwritten events.

import test from 'tape';
import { parseNameMapping } from '../../../../apps/stress/judge/names.ts';
import { draftNamesFile } from '../../../../apps/stress/report/names-draft.ts';
import {
  summarizeStressRun,
  computeStressVerdict,
} from '../../../../apps/stress/report/summary.ts';
import { scriptWithTwoEntries, Script } from '../judge/script.ts';
import {
  allRulesChecked,
  couldNotJudge,
  linearizability,
  nothingIsBroken,
  regex,
} from '../../../phrases.ts';

/** The summary as text: each heading and each line, without the labels of the lines. */
const summaryOf = ({ judge }: Script) =>
  summarizeStressRun(judge, () => '')
    .flatMap(({ heading, lines }) => [heading, ...lines.map(([, text]) => text)])
    .join('\n');

/** The JSON text of the drafted names file, which extends the user's names, if there are any. */
const draftFor = ({ judge }: Script, userNames?) =>
  draftNamesFile(judge, parseNameMapping(userNames));

/** The names that result if the user removes the question marks from a draft. */
const confirmGuesses = (draft: string) => JSON.parse(draft.replaceAll('?', ''));

/** Ends the run normally, after a client's write has succeeded. */
function finish(run: Script) {
  const write = run.deliver(run.call('c1', 'n1', { type: 'write', key: 1, value: 1 }));
  run.deliver(run.reply(write, { type: 'write_ok' }));
  run.see({ type: 'end', reason: 'done' });
  return run;
}

/**
 * A run whose entries call their term `epoch`, which the judge doesn't recognize. That hides a bug:
 * the leader of term 1 sends an entry of term 2.
 */
function scriptWithEpochs(names?: unknown) {
  const run = new Script(3, names).elect('n1', 1, 'n2');
  return run.store('n1', 'n2', 1, [0, 0], [], 0, { entries: [{ epoch: 2 }] });
}

test('the summary of a clean run says that nothing is broken, and mentions linearizability', (t) => {
  const summary = summaryOf(finish(scriptWithTwoEntries()));

  t.match(summary, nothingIsBroken);
  t.match(summary, linearizability);
  t.end();
});

test('the headline counts the rules, and says that nothing is broken only if elections and logs were checked', (t) => {
  const withoutAppendReplies = new Script().elect('n1', 1, 'n2');
  withoutAppendReplies.append('n1', 'n2', 1, [0, 0], [1]);
  const cases = [
    {
      run: scriptWithTwoEntries(),
      // "… and all 13 message rules were checked"
      headline: regex`^${allRulesChecked}`,
    },
    {
      run: withoutAppendReplies,
      // "… but only 9 of the 13 message rules could be checked"
      headline: /^Nothing is broken in this run, but only \d+ of the \d+ message rules/,
    },
    {
      run: scriptWithEpochs(),
      // "Only 4 of the 13 message rules …"
      headline: /^Only \d+ of the \d+ message rules could be checked \(none about logs\)\n/,
      verdict: 'undecided',
    },
    {
      run: new Script(),
      // "None of the 13 message rules could be checked"
      headline: /^None of the \d+ message rules/,
      verdict: 'undecided',
    },
  ];

  for (const { run, headline, verdict = 'holds' } of cases) {
    finish(run);

    t.match(summaryOf(run), headline);
    t.equal(computeStressVerdict(run.judge), verdict);
  }
  t.end();
});

/** A clean run of a program that passes each message through `rewrite` before it sends it. */
function scriptWithMessages(rewrite: (body) => object, names?: unknown) {
  const run = new Script(3, names);
  // As on a real network, a field that is undefined isn't sent.
  const toWire = (body) => JSON.parse(JSON.stringify(rewrite(body)));
  const exchange = (request, reply) => {
    run.deliver(run.send('n1', 'n2', toWire(request)));
    run.deliver(run.send('n2', 'n1', toWire(reply)));
  };
  const append = { type: 'append', term: 1, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 };

  exchange(
    { type: 'request_vote', term: 1, lastLogIndex: 0, lastLogTerm: 0 },
    { type: 'vote_reply', term: 1, voteGranted: true },
  );
  exchange({ ...append, entries: [{ term: 1 }] }, { type: 'append_reply', term: 1, success: true });
  // No rule needs this message.
  run.send('n1', 'n3', { type: 'gossip', peers: ['n1', 'n2'], load: 1 });
  return finish(run);
}

/** Returns a `rewrite` that replaces the name of a type or a field. */
const renaming = (name: string, newName: string) => (body) =>
  JSON.parse(JSON.stringify(body).replaceAll(`"${name}"`, `"${newName}"`));

test('a clean run is undecided if one name that a rule needs is unknown, until a names file has it', (t) => {
  const fields =
    'lastLogIndex lastLogTerm voteGranted prevLogIndex prevLogTerm entries leaderCommit success';
  const types = {
    request_vote: 'RequestVote',
    vote_reply: 'RequestVoteReply',
    append_reply: 'AppendEntriesReply',
  };
  const cases = [
    ...fields.split(' ').map((name) => ({ name, names: { fields: { tapir: name } } })),
    ...Object.entries(types).map(([name, tapir]) => ({ name, names: { types: { tapir } } })),
  ];

  for (const { name, names } of cases) {
    const unnamed = scriptWithMessages(renaming(name, 'tapir'));
    const named = scriptWithMessages(renaming(name, 'tapir'), names);

    t.equal(computeStressVerdict(unnamed.judge), 'undecided', name);
    // "Only 9 of the 13 … the exit code is 2 … Fields not read: tapir."
    t.match(summaryOf(unnamed), /^Only \d+ of.*the exit code is 2.*tapir/s, name);
    t.equal(computeStressVerdict(named.judge), 'holds', name);
  }
  t.end();
});

test('a clean run holds if the program only lacks a feature, or has extra fields', (t) => {
  const extras = { sentAt: 1_700_000_000_000, traceId: 'f3a9' };
  const programs = {
    'extra fields': (body) => ({ ...body, ...extras, attempt: 1 }),
    'no leaderCommit': (body) => ({ ...body, ...extras, leaderCommit: undefined }),
    'only heartbeats': (body) => ({ ...body, ...(body.entries && { entries: [] }), attempt: 1 }),
    'neither entries nor leaderCommit': (body) => ({
      ...body,
      entries: undefined,
      leaderCommit: undefined,
      attempt: 1,
    }),
  };

  for (const [label, rewrite] of Object.entries(programs)) {
    t.equal(computeStressVerdict(scriptWithMessages(rewrite).judge), 'holds', label);
  }
  t.end();
});

test('a clean run is undecided if an extra field that might hold entries turns the rules for logs off', (t) => {
  const withMembers = (body) => ({ ...body, members: ['n1', 'n2', 'n3'] });

  const unnamed = scriptWithMessages(withMembers);
  const ignored = scriptWithMessages(withMembers, { fields: { members: 'ignore' } });

  t.equal(computeStressVerdict(unnamed.judge), 'undecided');
  t.equal(computeStressVerdict(ignored.judge), 'holds');
  t.end();
});

test('a run without an end says only that nothing was broken up to that point', (t) => {
  const summary = summaryOf(scriptWithTwoEntries());

  // The wildcard stands for "The recording stops before the end of the run. "
  t.match(summary, /^Could not judge\n.*Nothing was broken up to that point, and all/);
  t.match(summary, couldNotJudge);
  t.end();
});

test("an unfinished run whose logs couldn't be checked doesn't say that nothing was broken", (t) => {
  const run = scriptWithEpochs();
  t.doesNotMatch(summaryOf(run), /(is|was) broken/);

  run.see({ type: 'end', reason: 'trouble', says: 'The run was interrupted.' });

  // "The run was interrupted. Only 4 of the 13 message rules could be checked (none about logs)."
  t.match(summaryOf(run), /interrupted\. Only \d+ of/);
  t.end();
});

test('the summary names the unknown field that keeps a rule off', (t) => {
  t.match(
    summaryOf(scriptWithEpochs()),
    /because no field in its entries was recognized as the term\. Fields not read: entries\.epoch/,
  );
  t.end();
});

test('the draft guesses that `epoch` is the term, which reveals the bug once it is confirmed', (t) => {
  const userNames = { types: { ping: 'Heartbeat' } };

  const draft = draftFor(scriptWithEpochs(), userNames);

  t.deepEqual(JSON.parse(draft), {
    types: { ping: 'Heartbeat' },
    fields: { 'entries.epoch': 'term?' },
  });
  t.equal(scriptWithEpochs(JSON.parse(draft)).broken, 'nothing');
  t.equal(scriptWithEpochs(confirmGuesses(draft)).broken, 'Only a leader sends entries');
  t.end();
});

test('a program that has only elections and heartbeats is not asked for a names file', (t) => {
  const run = new Script().elect('n1', 1, 'n2');
  const heartbeat = run.call('n1', 'n2', { type: 'AppendEntries', Term: 1, LeaderId: 0 });
  run.answer(heartbeat, { Success: true });

  t.match(summaryOf(scriptWithEpochs()), /--names/, 'a program with unknown fields is asked');
  t.doesNotMatch(summaryOf(run), /--names/);
  t.equal(draftFor(run), undefined);
  t.end();
});

test('two leaders are found in nested fields, and the summary then omits what was not checked', (t) => {
  const run = new Script();
  const payload = {
    Term: 1,
    LeaderID: 'n1', // The judge has no use for this field.
    PrevLogIndex: 0,
    PrevLogTerm: 0,
    Entries: [],
    LeaderCommit: 0,
  };
  for (const leader of ['n1', 'n2']) {
    run.send(leader, 'n3', { type: 'AppendEntries', term: 1, payload });
  }

  const summary = summaryOf(run);

  t.match(summary, /^Broken: Two nodes led the same term\nElection Safety\n/);
  // This matches the unused field, or the heading "Rules that were off".
  const whatWasNotChecked = /LeaderID|were off/;
  t.doesNotMatch(summary, whatWasNotChecked);
  t.match(summaryOf(scriptWithEpochs()), whatWasNotChecked, 'a run without a finding lists it');
  t.end();
});

/** A run with one AppendEntries as etcd spells it. */
function scriptWithEtcdMessage(names?: unknown) {
  const run = new Script(3, names);
  const raft = {
    term: 2,
    logTerm: 1,
    index: 1,
    entries: [{ Term: 2, Index: 2 }],
    commit: 1,
    snapshot: { metadata: { index: 0 } },
  };
  run.send('n1', 'n2', { type: 'MsgApp', raft });
  return run;
}

test("for etcd's messages, the confirmed draft turns the rules for logs on", (t) => {
  const withoutNames = scriptWithEtcdMessage();

  const draft = draftFor(withoutNames);
  const withNames = scriptWithEtcdMessage(confirmGuesses(draft));

  t.deepEqual(JSON.parse(draft), {
    types: { MsgApp: 'AppendEntries?' },
    fields: { 'MsgApp.index': 'prevLogIndex?', 'MsgApp.logTerm': 'prevLogTerm?' },
  });
  // "… these rules could not be checked: A follower checks the previous entry; … Log Matching; …"
  t.match(summaryOf(withoutNames), /could not be checked:.*Log Matching/);
  t.doesNotMatch(summaryOf(withNames), /Log Matching/);
  t.end();
});

test('the draft guesses no meaning that another field has, and no term in a list of numbers', (t) => {
  // `appendIndex` can't be prevLogIndex, which the message already has. And either number of the
  // entry could be its term.
  const run = new Script();
  run.append('n1', 'n2', 1, [0, 0], [], 0, { entries: [[7, 1]], appendIndex: 1 });

  const { fields } = JSON.parse(draftFor(run));

  t.deepEqual(fields, { 'append_entries.appendIndex': '?', 'entries.0': '?', 'entries.1': '?' });
  t.end();
});

/** n2 votes for both n1 and n3 in term 1, but says so with 1 instead of true. */
function scriptWithNumericVotes(names?: unknown) {
  const run = new Script(3, names);
  for (const candidate of ['n1', 'n3']) run.answer(run.ask(candidate, 'n2', 1), { VoteGranted: 1 });
  return run;
}

test('a vote that is a number is listed as not read, and counts once the draft is confirmed', (t) => {
  const run = scriptWithNumericVotes();

  const summary = summaryOf(run);
  const draft = draftFor(run);

  t.match(summary, /request_vote_res is only partly understood\. Fields not read: VoteGranted/);
  t.equal(scriptWithNumericVotes(JSON.parse(draft)).broken, 'nothing');
  t.equal(scriptWithNumericVotes(confirmGuesses(draft)).broken, 'One vote per term');
  t.end();
});
