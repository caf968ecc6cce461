// Each special case of the judge, under its name in the source, with a story of a program that would be accused without it.

import test from 'tape';
import { stressChecks } from '../../../../apps/stress/judge/checks.ts';
import type { MessageBody } from '../../../../apps/stress/judge/recording.ts';
import { scriptWithTwoEntries, Script } from './script.ts';

const [yes, no, vote] = [{ success: true }, { success: false }, { vote_granted: true }];

type Stories = Readonly<Record<string, (run: Script) => unknown>>;

/** A node gets a message of term 2 that may hold any entries. */
const catchUp = (run: Script, to: string) =>
  run.deliver(run.call('n3', to, { type: 'catch_up', term: 2, state: { 7: 5 } }));

/** n3 leads term 2 with the entries of term 1, and n2 has received its log. */
function succeed(run: Script) {
  run.store('n1', 'n3', 1, [0, 0], [1, 1]).elect('n3', 2, 'n1', [2, 1]);
  run.deliver(run.append('n3', 'n2', 2, [0, 0], [1, 1, 2]));
}

/** A reply to n1 without in_reply_to. */
const tell = (run: Script, from: string, fields: object) =>
  run.send(from, 'n1', { type: 'append_entries_reply', term: 1, ...fields });

const followerLogs: Stories = {
  'mayBeReplaced: a later leader shortens a log': (run) => {
    catchUp(run, 'n2');
    run.ask('n2', 'n3', 3);
  },
  'mayHaveStored: a follower stores entries, but says no': (run) => {
    run.answer(run.append('n1', 'n3', 1, [0, 0], [1, 1]), no);
    run.store('n1', 'n3', 1, [2, 1], [1]);
  },
  'mayBeUnwritten: a leader crashes before it has written what it sent': (run) => {
    run.append('n1', 'n3', 1, [2, 1], [1, 1, 1]);
    run.restart('n1').elect('n2', 2, 'n1', [2, 1]);
  },
  'isWhole: a follower takes a part of a request': (run) => {
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1, 1]), { ...yes, stored_up_to: 3 });
    run.answer(run.append('n1', 'n2', 1, [4, 1], [1]), no);
  },
  'mayBeSkipped: a follower says yes to a request that begins in its snapshot': (run) => {
    run.store('n1', 'n2', 1, [2, 1], [], 2).store('n1', 'n2', 1, [1, 1], [1, 1, 1], 2);
    run.answer(run.append('n1', 'n2', 1, [4, 1], [1], 2), no);
  },
  'isOutdated: an acknowledgment is sent after a later leader was heard': (run) => {
    const old = run.deliver(run.append('n1', 'n2', 1, [2, 1], [1, 1, 1]));
    run.restart('n1').elect('n3', 2, 'n1', [2, 1]);
    run.deliver(run.append('n3', 'n2', 2, [2, 1], []));
    run.reply(old, yes);
    run.ask('n2', 'n3', 3, [2, 1]);
  },
  'isGiven: a candidate does not count the first configuration': () => {
    const run = new Script().elect('n1', 1, 'n2', [1, 0]).store('n1', 'n2', 1, [0, 0], [1]);
    run.ask('n2', 'n3', 2, [1, 0]);
    return run;
  },
  'cameBeforeEntry: a refusal is sent after a later acknowledgment': (run) => {
    const early = run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    run.store('n1', 'n3', 1, [0, 0], [1, 1]).reply(early, no);
  },
  'isInOtherTerm: a follower refuses an older term': (run) =>
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1]), { ...no, term: 2 }),
  'knowsLaterLeader: a follower refuses an older term, and repeats that term': (run) => {
    succeed(run);
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1]), no);
  },
  'refusesHeartbeats: every heartbeat gets false': (run) =>
    run.answer(run.append('n1', 'n2', 1, [2, 1], []), no),
  'isAtOtherIndex: a follower refuses what overlaps its log': (run) =>
    run.answer(run.append('n1', 'n2', 1, [1, 1], [1, 1]), no),
  'mayHaveGrown: the overlap is with entries that are not yet acknowledged': (run) => {
    run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.answer(run.append('n1', 'n2', 1, [2, 1], [1, 1]), no);
  },
  'mayBeCompacted: the previous entry is in a snapshot': (run) =>
    run.store('n1', 'n2', 1, [2, 1], [], 2).answer(run.append('n1', 'n2', 1, [2, 1], [1], 2), no),
  'asksForOtherTerm: a heartbeat leaves prevLogTerm at zero': (run) =>
    run.store('n1', 'n2', 1, [2, 1], []).answer(run.append('n1', 'n2', 1, [2, 0], []), no),
  'isUnacknowledged: a former leader campaigns with what it has written': (run) => {
    run.append('n1', 'n3', 1, [2, 1], [1, 1, 1]);
    run.ask('n1', 'n2', 2, [2, 1]);
  },
  "hasHeardWinner: a candidate's thread reads a log that is being rewritten": (run) => {
    succeed(run);
    run.ask('n2', 'n1', 2);
  },
  'mayPrecedeEntry: a vote is repeated after the winner has sent entries': (run) =>
    run.elect('n1', 1, 'n2'),
  'isInitial: a follower accepts the first entries': (run) => run.store('n1', 'n3', 1, [0, 0], [1]),
  'isItsOwn: a former leader accepts what follows its own entries': (run) =>
    run.elect('n2', 2, 'n1', [2, 1]).store('n2', 'n1', 2, [2, 1], [2]),
};

const elections: Stories = {
  'isOwnTerm: a follower of a live leader refuses a candidate, and repeats its term': (run) => {
    run.answer(run.ask('n3', 'n2', 5, [2, 1]), { vote_granted: false });
    run.store('n1', 'n2', 1, [2, 1], [1]);
  },
  'cameAfter: a reply is sent after the node has reached a later term': (run) => {
    const old = run.deliver(run.append('n1', 'n2', 1, [2, 1], [1]));
    run.elect('n3', 2, 'n2', [3, 1]).reply(old, yes);
  },
  'mayBeVote: a vote has a name that we do not know': (run) => {
    run.deliver(run.ask('n2', 'n3', 2, [2, 1]));
    run.deliver(run.send('n3', 'n2', { type: 'melon', term: 2 }));
    run.append('n2', 'n3', 2, [2, 1], []);
  },
  'mayHaveAsked: a request for votes has a name that we do not know': (run) => {
    run.send('n2', 'n3', { type: 'melon', term: 2 });
    run.append('n2', 'n3', 2, [2, 1], []);
  },
};

const leaders: Stories = {
  'isHeartbeat: the fields of a heartbeat mean nothing': (run) =>
    run.append('n1', 'n2', 1, [2, 5], []),
  'isPlaceholder: the term before the first entry is any number': (run) =>
    run.append('n1', 'n2', 1, [0, 7], [1]),
  'isNoEntry: the term before the first entry is 0 or -1': (run) =>
    run.append('n1', 'n3', 1, [0, -1], [1, 1]),
  "isDeposed: a thread sends the next leader's commitIndex": (run) => {
    catchUp(run, 'n1');
    run.append('n1', 'n2', 1, [2, 1], [], 5);
  },
  'mayBeInherited: a leader announces what was committed before its term': (run) =>
    run.elect('n1', 2, 'n2', [2, 1]).append('n1', 'n2', 2, [2, 1], [], 2),
  'isOnAll: a leader commits an older entry that every node stores': (run) => {
    run.append('n1', 'n2', 1, [2, 1], [1]);
    run.elect('n1', 2, 'n2', [3, 1]).store('n1', 'n2', 2, [2, 1], [1]);
    run.store('n1', 'n3', 2, [0, 0], [1, 1, 1]).append('n1', 'n3', 2, [3, 1], [], 3);
  },
};

const exchanges: Stories = {
  'mayBeUnasked: a follower reports its state on its own': (run) => {
    tell(run, 'n3', yes);
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    tell(run, 'n3', yes);
  },
  'hasPreVote: a pre-vote for the next term is granted in this one': (run) => {
    run.elect('n1', 2, 'n2', [2, 1]).deliver(run.ask('n3', 'n2', 2, [2, 1]));
    run.deliver(run.ask('n3', 'n2', 3, [2, 1], { pre_vote: true }));
    run.send('n2', 'n3', { type: 'request_vote_reply', term: 2, ...vote });
  },
  'mayAnswerForgotten: the reply is to a request that we could not read': (run) => {
    run.deliver(run.call('n1', 'n3', { type: 'append_entries', term: 1 }));
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    tell(run, 'n3', { ...yes, match_index: 3 });
  },
  'onlyTellsTerm: a stale leader gets an empty reply with the newer term': (run) =>
    run
      .elect('n3', 2, 'n2', [2, 1])
      .answer(run.append('n1', 'n2', 1, [2, 1], [1]), { ...yes, term: 2, match_index: 0 }),
  'isForItsTerm: such a reply comes while a request of the newer term is open': (run) => {
    const old = run.append('n1', 'n3', 1, [2, 1], []);
    run.elect('n1', 2, 'n2', [2, 1]).deliver(old);
    run.deliver(run.append('n1', 'n3', 2, [2, 1], [2]));
    tell(run, 'n3', { ...yes, term: 2, sender: 3 });
  },
  'mayAnswerOlder: a late request of an older term is refused, before or after another': (run) => {
    const old = run.append('n1', 'n2', 1, [2, 1], []);
    run.elect('n1', 2, 'n2', [2, 1]).store('n1', 'n2', 2, [2, 1], [2]).deliver(old);
    run.deliver(run.append('n1', 'n2', 2, [3, 2], [2]));
    for (const fields of [no, yes]) tell(run, 'n2', { ...fields, term: 2 });
    run.deliver(old);
    run.deliver(run.append('n1', 'n2', 2, [3, 2], [2]));
    for (const fields of [yes, no]) tell(run, 'n2', { ...fields, term: 2 });
  },
  'mayBeRequest: a message that we do not know gets the reply to AppendEntries': (run) => {
    run.deliver(run.send('n1', 'n3', { type: 'melon', term: 1 }));
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    tell(run, 'n3', yes);
  },
  'isAboutSnapshot: a follower reports a snapshot on its own': (run) => {
    run.deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    tell(run, 'n3', { ...yes, type: 'install_snapshot_reply' });
  },
  'isAboutEarlier: a follower acknowledges an entry again': (run) => {
    run.store('n1', 'n3', 1, [0, 0], [1]).deliver(run.append('n1', 'n3', 1, [2, 1], [1]));
    tell(run, 'n3', { ...yes, match_index: 1 });
  },
};

for (const [about, stories] of Object.entries({ followerLogs, elections, leaders, exchanges }))
  test(`no special case of ${about} leads to an accusation`, (t) => {
    for (const [what, story] of Object.entries(stories)) {
      const run = scriptWithTwoEntries();
      const told = story(run);
      t.equal((told instanceof Script ? told : run).judge.finding?.says, undefined, what);
    }
    t.end();
  });

test('replies without in_reply_to prove something again once an older request is answered', (t) => {
  const run = scriptWithTwoEntries();
  const old = run.append('n1', 'n3', 1, [2, 1], []);
  run.elect('n1', 2, 'n2', [2, 1]).deliver(old);
  tell(run, 'n3', { ...no, term: 2 });
  run.deliver(run.append('n1', 'n3', 2, [2, 1], [2]));
  tell(run, 'n3', { ...yes, term: 2 });
  t.equal(run.broken, stressChecks.previousEntry.name);
  t.end();
});

test('the proof of a lost entry cites every late request that may have deleted it, or none', (t) => {
  const snapshot = { type: 'install_snapshot', term: 1, last_included_index: 1 };
  const unreadable = { type: 'install_snapshot', term: 1, upto: 1 };
  const cited = (bodies: MessageBody[], appends: number) => {
    const run = scriptWithTwoEntries().store('n1', 'n2', 1, [2, 1], [1, 1]);
    for (const body of bodies) run.answer(run.call('n1', 'n2', body), {});
    for (let count = 0; count < appends; count++) run.store('n1', 'n2', 1, [0, 0], [1]);
    run.ask('n2', 'n3', 2, [1, 1]);
    return run.judge.finding?.exhibits.slice(2, -1).map(([sent]) => sent.type);
  };
  t.deepEqual(cited([snapshot], 0), ['install_snapshot']);
  t.deepEqual(cited([snapshot], 1), ['install_snapshot', 'append_entries']);
  t.deepEqual(cited([snapshot], 5), []);
  t.deepEqual(cited([unreadable], 1), []);
  t.end();
});
