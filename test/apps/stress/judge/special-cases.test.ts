// The judge of `stress` sees only messages, and must never accuse a correct Raft. Each story here
// is a run of a correct but unusual program, which needs one of the judge's special cases. A
// story's label starts with the name to search for in apps/stress/judge/. If a story fails, that
// special case is broken. A Script feeds the judge handwritten events.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import type { MessageBody } from '../../../../apps/stress/judge/recording.ts';
import { scriptWithTwoEntries, Script } from './script.ts';

// Each story starts with three nodes: n1 leads term 1, and n2 has acknowledged entries 1 and 2.
// A Script has these calls, where `last` and `prev` are an entry's [index, term]:
//
//   ask(from, to, term, last)                         sends a RequestVote, without delivering it
//   append(from, to, term, prev, entryTerms, commit)  sends an AppendEntries, likewise
//   reply(request, fields)                            sends a reply, likewise
//   answer(request, fields)                           delivers a request, and a reply to it
//   elect(node, term, voters, last)                   an `ask` that is granted
//   store(…)                                          an `append` that is acknowledged

const yes = { success: true };
const no = { success: false };

/** A story continues the script that it gets, or returns a Script of its own. */
type Stories = Readonly<Record<string, (run: Script) => unknown>>;

/** n3 sends a message of term 2 that the judge can't read, so it may hold any entries. */
const deliverUnreadableEntries = (run: Script, to: string) =>
  run.deliver(run.call('n3', to, { type: 'catch_up', term: 2, state: { 7: 5 } }));

/** n3 gets the two entries, wins term 2, and sends its log to n2, which hasn't replied yet. */
function handOverToN3(run: Script) {
  run.store('n1', 'n3', 1, [0, 0], [1, 1]).elect('n3', 2, 'n1', [2, 1]);
  run.deliver(run.append('n3', 'n2', 2, [0, 0], [1, 1, 2]));
}

/** Replies to n1 without in_reply_to, so the judge has to work out which request is meant. */
const replyWithoutId = (run: Script, from: string, fields: object) =>
  run.send(from, 'n1', { type: 'append_entries_reply', term: 1, ...fields });

/** These stories seem to lose an entry, or to accept entries that don't fit the log. */
const followerLogs: Stories = {
  'mayBeReplaced: a later leader shortens a log': (run) => {
    deliverUnreadableEntries(run, 'n2');
    // n2 campaigns with an empty log.
    run.ask('n2', 'n3', 3);
  },

  'mayHaveStored: a follower stores entries, but says no': (run) => {
    run.answer(run.append('n1', 'n3', 1, [0, 0], [1, 1]), no);
    run.store('n1', 'n3', 1, [2, 1], [1]);
  },

  'mayBeUnwritten: a leader crashes before it has written what it sent': (run) => {
    run.append('n1', 'n3', 1, [2, 1], [1, 1, 1]);
    run.restart('n1');
    run.elect('n2', 2, 'n1', [2, 1]);
  },

  'tookAllEntries: a follower takes a part of a request': (run) => {
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1, 1]), { ...yes, stored_up_to: 3 });
    run.answer(run.append('n1', 'n2', 1, [4, 1], [1]), no);
  },

  'mayBeSkipped: a follower says yes to a request that begins in its snapshot': (run) => {
    run.store('n1', 'n2', 1, [2, 1], [], 2);
    run.store('n1', 'n2', 1, [1, 1], [1, 1, 1], 2);
    run.answer(run.append('n1', 'n2', 1, [4, 1], [1], 2), no);
  },

  'isOutdated: an acknowledgment is sent after a later leader was heard': (run) => {
    const old = run.deliver(run.append('n1', 'n2', 1, [2, 1], [1, 1, 1]));
    run.restart('n1');
    run.elect('n3', 2, 'n1', [2, 1]);
    run.deliver(run.append('n3', 'n2', 2, [2, 1], []));
    run.reply(old, yes);
    run.ask('n2', 'n3', 3, [2, 1]);
  },

  'isInitial: a candidate does not count the first configuration': () => {
    // Every log starts with an entry 1 of term 0, which is all that n2's request shows.
    const run = new Script();
    run.elect('n1', 1, 'n2', [1, 0]);
    run.store('n1', 'n2', 1, [0, 0], [1]);
    run.ask('n2', 'n3', 2, [1, 0]);
    return run;
  },

  'cameBeforeEntry: a refusal is sent after a later acknowledgment': (run) => {
    const early = run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    run.store('n1', 'n3', 1, [0, 0], [1, 1]);
    run.reply(early, no);
  },

  'isInOtherTerm: a follower refuses an older term': (run) => {
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1]), { ...no, term: 2 });
  },

  'knowsLaterLeader: a follower refuses an older term, and repeats that term': (run) => {
    handOverToN3(run);
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1]), no);
  },

  'refusesHeartbeats: every heartbeat gets false': (run) => {
    run.answer(run.append('n1', 'n2', 1, [2, 1], []), no);
  },

  'isAtOtherIndex: a follower refuses what overlaps its log': (run) => {
    run.answer(run.append('n1', 'n2', 1, [1, 1], [1, 1]), no);
  },

  'mayHaveGrown: the overlap is with entries that are not yet acknowledged': (run) => {
    run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1, 1]), no);
  },

  'mayBeCompacted: the previous entry is in a snapshot': (run) => {
    run.store('n1', 'n2', 1, [2, 1], [], 2);
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1], 2), no);
  },

  'asksForOtherTerm: a heartbeat leaves prevLogTerm at zero': (run) => {
    run.store('n1', 'n2', 1, [2, 1], []);
    run.answer(run.append('n1', 'n2', 1, [2, 0], []), no);
  },

  'isUnacknowledged: a former leader campaigns with what it has written': (run) => {
    run.append('n1', 'n3', 1, [2, 1], [1, 1, 1]);
    run.ask('n1', 'n2', 2, [2, 1]);
  },

  "hasHeardWinner: a candidate's thread reads a log that is being rewritten": (run) => {
    handOverToN3(run);
    // n2's request for the term that n3 has won shows an empty log.
    run.ask('n2', 'n1', 2);
  },

  'mayPrecedeEntry: a vote is repeated after the winner has sent entries': (run) => {
    run.elect('n1', 1, 'n2');
  },

  'isInitial: a follower accepts the first entries': (run) => {
    run.store('n1', 'n3', 1, [0, 0], [1]);
  },

  'isOfLedTerm: a former leader accepts what follows its own entries': (run) => {
    run.elect('n2', 2, 'n1', [2, 1]);
    run.store('n2', 'n1', 2, [2, 1], [2]);
  },
};

/** These stories seem to obey an older term, or to lead without a majority of votes. */
const elections: Stories = {
  'reachedTerms: a follower of a live leader refuses a candidate, and repeats its term': (run) => {
    run.answer(run.ask('n3', 'n2', 5, [2, 1]), { vote_granted: false });
    run.store('n1', 'n2', 1, [2, 1], [1]);
  },

  'arrivedAfterTermChange: a reply is sent after the node has reached a later term': (run) => {
    const old = run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.elect('n3', 2, 'n2', [3, 1]);
    run.reply(old, yes);
  },

  'mayBeVote: a vote has a name that we do not know': (run) => {
    run.deliver(run.ask('n2', 'n3', 2, [2, 1]));
    run.deliver(run.send('n3', 'n2', { type: 'melon', term: 2 }));
    run.append('n2', 'n3', 2, [2, 1], []);
  },

  'unreadTerms: a request for votes has a name that we do not know': (run) => {
    run.send('n2', 'n3', { type: 'melon', term: 2 });
    run.append('n2', 'n3', 2, [2, 1], []);
  },
};

/** These stories seem to change a leader's log, or to commit too early. */
const leaders: Stories = {
  'isHeartbeat: the fields of a heartbeat mean nothing': (run) => {
    run.append('n1', 'n2', 1, [2, 5], []);
  },

  'isPlaceholder: the term before the first entry is any number': (run) => {
    run.append('n1', 'n2', 1, [0, 7], [1]);
  },

  'isNoEntry: the term before the first entry is 0 or -1': (run) => {
    run.append('n1', 'n3', 1, [0, -1], [1, 1]);
  },

  "isDeposed: a thread sends the next leader's commitIndex": (run) => {
    deliverUnreadableEntries(run, 'n1');
    run.append('n1', 'n2', 1, [2, 1], [], 5);
  },

  'isOfThisTerm: a leader announces what was committed before its term': (run) => {
    run.elect('n1', 2, 'n2', [2, 1]);
    run.append('n1', 'n2', 2, [2, 1], [], 2);
  },

  'mayCommit: a leader commits an older entry that every node stores': (run) => {
    run.append('n1', 'n2', 1, [2, 1], [1]);
    run.elect('n1', 2, 'n2', [3, 1]);
    run.store('n1', 'n2', 2, [2, 1], [1]);
    run.store('n1', 'n3', 2, [0, 0], [1, 1, 1]);
    run.append('n1', 'n3', 2, [3, 1], [], 3);
  },
};

/** In these stories, a reply would be wrong if the judge paired it with the wrong request. */
const exchanges: Stories = {
  'mayBeUnsolicited: a follower reports its state on its own': (run) => {
    replyWithoutId(run, 'n3', yes);
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    replyWithoutId(run, 'n3', yes);
  },

  'hasPreVote: a pre-vote for the next term is granted in this one': (run) => {
    run.elect('n1', 2, 'n2', [2, 1]);
    run.deliver(run.ask('n3', 'n2', 2, [2, 1]));
    run.deliver(run.ask('n3', 'n2', 3, [2, 1], { pre_vote: true }));
    run.send('n2', 'n3', { type: 'request_vote_reply', term: 2, vote_granted: true });
  },

  'mayAnswerForgotten: the reply is to a request that we could not read': (run) => {
    run.deliver(run.call('n1', 'n3', { type: 'append_entries', term: 1 }));
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    replyWithoutId(run, 'n3', { ...yes, match_index: 3 });
  },

  'onlyAnnouncesTerm: a stale leader gets an empty reply with the newer term': (run) => {
    run.elect('n3', 2, 'n2', [2, 1]);
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1]), { ...yes, term: 2, match_index: 0 });
  },

  'isForItsTerm: such a reply comes while a request of the newer term is open': (run) => {
    const old = run.append('n1', 'n3', 1, [2, 1], []);
    run.elect('n1', 2, 'n2', [2, 1]);
    run.deliver(old);
    run.deliver(run.append('n1', 'n3', 2, [2, 1], [2]));
    replyWithoutId(run, 'n3', { ...yes, term: 2, sender: 3 });
  },

  'mayAnswerOlder: a late request of an older term is refused, before or after another': (run) => {
    const old = run.append('n1', 'n2', 1, [2, 1], []);
    run.elect('n1', 2, 'n2', [2, 1]);
    run.store('n1', 'n2', 2, [2, 1], [2]);
    run.deliver(old);
    run.deliver(run.append('n1', 'n2', 2, [3, 2], [2]));
    for (const fields of [no, yes]) replyWithoutId(run, 'n2', { ...fields, term: 2 });

    // The same two requests again, with the replies in the other order.
    run.deliver(old);
    run.deliver(run.append('n1', 'n2', 2, [3, 2], [2]));
    for (const fields of [yes, no]) replyWithoutId(run, 'n2', { ...fields, term: 2 });
  },

  'mayBeRequest: a message that we do not know gets the reply to AppendEntries': (run) => {
    run.deliver(run.send('n1', 'n3', { type: 'melon', term: 1 }));
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    replyWithoutId(run, 'n3', yes);
  },

  'isAboutSnapshot: a follower reports a snapshot on its own': (run) => {
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    replyWithoutId(run, 'n3', { ...yes, type: 'install_snapshot_reply' });
  },

  'isAboutEarlier: a follower acknowledges an entry again': (run) => {
    run.store('n1', 'n3', 1, [0, 0], [1]);
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    replyWithoutId(run, 'n3', { ...yes, match_index: 1 });
  },
};

const storiesByTopic = {
  "followers' logs": followerLogs,
  elections,
  "leaders' logs and commits": leaders,
  'replies that are hard to pair with a request': exchanges,
};

for (const [topic, stories] of Object.entries(storiesByTopic)) {
  test(`correct but unusual programs are not accused: ${topic}`, (t) => {
    for (const [label, play] of Object.entries(stories)) {
      const run = scriptWithTwoEntries();

      const returned = play(run);

      const { judge } = returned instanceof Script ? returned : run;
      t.equal(judge.finding?.says, undefined, label);
    }
    t.end();
  });
}

test('a reply without in_reply_to proves a bug once no older request is unanswered', (t) => {
  // n3 refuses a late heartbeat of term 1, so its next reply can't be about that one.
  const run = scriptWithTwoEntries();
  const oldHeartbeat = run.append('n1', 'n3', 1, [2, 1], []);
  run.elect('n1', 2, 'n2', [2, 1]);
  run.deliver(oldHeartbeat);
  replyWithoutId(run, 'n3', { ...no, term: 2 });

  // n3 accepts entry 3, although it has never received entry 2.
  run.deliver(run.append('n1', 'n3', 2, [2, 1], [2]));
  replyWithoutId(run, 'n3', { ...yes, term: 2 });

  t.equal(run.broken, stressChecks.previousEntry.name);
  t.end();
});

/**
 * n2 acknowledges entries up to 4, gets late requests that end at entry 1, and then campaigns with
 * only that entry. Returns the types of the late requests that the judge's proof cites.
 */
function listCitedLateRequests(snapshots: MessageBody[], appendCount: number) {
  const run = scriptWithTwoEntries().store('n1', 'n2', 1, [2, 1], [1, 1]);
  for (const snapshot of snapshots) run.answer(run.call('n1', 'n2', snapshot), {});
  for (let count = 0; count < appendCount; count++) run.store('n1', 'n2', 1, [0, 0], [1]);
  run.ask('n2', 'n3', 2, [1, 1]);

  // The proof begins with the entries and their acknowledgment, and ends with the RequestVote.
  return run.judge.finding?.exhibits.slice(2, -1).map(([sent]) => sent.type);
}

test('the proof of a lost entry cites every late request that may have deleted it, or none', (t) => {
  const snapshot = { type: 'install_snapshot', term: 1, last_included_index: 1 };
  const unreadable = { type: 'install_snapshot', term: 1, upto: 1 };

  t.deepEqual(listCitedLateRequests([snapshot], 0), ['install_snapshot']);
  t.deepEqual(listCitedLateRequests([snapshot], 1), ['install_snapshot', 'append_entries']);
  t.deepEqual(listCitedLateRequests([snapshot], 5), [], 'none, if there are more than two');
  t.deepEqual(listCitedLateRequests([unreadable], 1), [], "none, if the judge can't read one");
  t.end();
});
