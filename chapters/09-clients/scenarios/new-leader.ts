// Runs of chapter 9 in which a new leader answers reads. It may not know yet what is committed.

import { no } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { elect, lead, loseContact } from '../../08-persistence/scenarios/lead.ts';
import { readByAnn, setByAnn, setByBen } from './requests.ts';

/** A sets x to 1 and tells Ann, but crashes before the others hear that the entry is committed. */
function commitAndCrash(run: Run): void {
  lead(run, 'A', 'B');
  run.prologue(() => {
    run.timeout('A', 'heartbeat');
    run.settle();
  });
  run.request('A', setByAnn);
  run.drop('AppendEntries', 'A', 'C');
  run.deliver('AppendEntries', 'A', 'B');
  run.note('B stores the entry, so A commits it and tells Ann that it is done.');
  run.deliver('AppendEntriesReply', 'B', 'A');
  run.note('A crashes before B hears that x=1 is committed.');
  run.crash('A');
}

/** C votes for B, and B leads. No other node has received its first entry yet. */
function freshLeader(run: Run): void {
  loseContact(run, 'B', 'C');
  run.note(
    'B is elected for term 2. It has x=1 in its log, but it cannot know that x=1 is committed.',
    {
      B: { role: 'leader' },
    },
  );
  run.prologue(() => elect(run, 'B', 'C'));
}

export const readTooEarly: Scenario = {
  name: 'read-too-early',
  title: 'A new leader reads before its first commit',
  about: 'With these rules, a new leader only checks that it still leads before it answers a read.',
  story: {
    stake:
      'A new leader has every committed entry. But it may not know yet which entries those are, and until it does, it cannot apply them to its data. Unlike in Raft, these nodes answer reads from that data anyway, and Ann fails to read what she has just written.',
    teaches:
      'A new leader has every committed entry, but may not have applied them all. That is why a new leader starts its term with a no-op, and answers no read from its own data until that entry is committed (§8, thesis §6.4). Committing it commits everything before it, so B would have applied x=1 first.',
  },
  challenge: 'stale-new-leader',
  nodes: ['A', 'B', 'C'],
  variant: 'reads-too-early',
  whyNot: [{ 'That x is 1': "x=1 is in B's log, but B answers from its state machine." }],
  script(run) {
    commitAndCrash(run);
    run.turningPoint(
      'A commits x=1 and crashes',
      'A and B store x=1, and Ann was told that her write is done. But A crashed before it could tell B that the entry is committed.',
      { arrived: ['A>B', 'B>A'] },
    );
    freshLeader(run);
    run.note('B starts a round of messages, to check that it still leads.');
    run.request('B', readByAnn);
    run.turningPoint(
      'B is elected, and Ann asks it for x',
      'B sends a round of messages to check that it still leads. In Raft, a new leader must also commit an entry of its own term before it answers. The nodes in this run skip that.',
    );
    run.prologue(() => run.drop('AppendEntries', 'B', 'C'));
    run.deliver('AppendEntries', 'B', 'C');
    run.ask(
      "C lacks x=1, so it rejects B's message. But even that reply confirms that B still leads. What does B tell Ann?",
      'It says that x has no value, because it has not applied x=1 yet. But Ann was told that x=1 is done.',
      ['That x has no value', 'That x is 1', 'That she must ask again'],
    );
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.mainPoint(
      'B tells Ann that x has no value',
      'B answers from its state machine. It still does not know that x=1 is committed, so it has not applied it, and Ann misses her own write.',
    );
  },
  outcome: {
    says: 'Ann sets x to 1, and then reads that it has no value.',
    nodes: { B: { role: 'leader', currentTerm: 2, commitIndex: 1 } },
    violates: 'Linearizability',
  },
};

export const firstCommit: Scenario = {
  name: 'first-commit',
  title: 'A new leader puts its first reads in the log',
  about:
    'The commitIndex of a new leader is behind. So its first read becomes an entry in the log, after everything that was committed.',
  story: {
    stake:
      "Ann's write is committed, but the leader crashes before it tells the other nodes. Its successor has the entry, and has not applied it to its data. Now Ann asks that new leader for the value, and she must see her own write.",
    teaches:
      'A new leader finds out what is committed by committing an entry of its own term, normally the no-op that it starts with. Until then, it must not answer from its state machine (§8). The thesis lets an early read wait for that commit (§6.4). These nodes put it in the log instead, which has the same effect, because it is answered only after everything before it is applied.',
  },
  repeats: 'read-too-early',
  nodes: ['A', 'B', 'C'],
  script(run) {
    commitAndCrash(run);
    freshLeader(run);
    run.turningPoint(
      'B leads, but is unsure what is committed',
      'A committed x=1, told Ann, and crashed. B has the entry, as every new leader must. But nobody told B that it is committed, so B has not applied it.',
    );
    run.note("No entry of term 2 is committed yet, so B adds Ann's read to its log.");
    run.request('B', readByAnn);
    run.mainPoint(
      "B puts Ann's read in its log",
      'Until B has committed an entry of its own term, its state machine may be behind. In the log, the read, written x?, waits its turn behind x=1.',
    );
    run.note('C rejects the entries because it lacks x=1.');
    run.deliver('AppendEntries', 'B', 'C');
    run.deliver('AppendEntries', 'B', 'C');
    run.note('B sends C everything that it needs.');
    run.deliver('AppendEntriesReply', 'C', 'B');
    run.note("x=1 and Ann's read are committed, in this order. So B tells her that x is 1.", {
      B: { commitIndex: 4 },
    });
    run.settle('B', 'C');
    stepsBack(run, 1).turningPoint(
      'The read is committed, and Ann gets 1',
      'C has stored all the entries, so B commits them and applies them in order: x=1 comes before the read. Now B knows of everything that was ever committed.',
    );
    run.note('Now an entry of term 2 is committed, so the next read does not need the log.');
    run.request('B', { ...readByAnn, sequence: 3 });
    run.settle('B', 'C');
    run.turningPoint(
      'The next read needs no entry',
      "B has committed an entry of its own term, so its state machine is up to date. It only has to check that it still leads, and C's reply confirms that.",
    );
  },
  outcome: {
    says: 'Ann reads 1 twice, and only the first read is in the log.',
    nodes: { B: { role: 'leader', currentTerm: 2, commitIndex: 4, machine: { x: '1' } } },
  },
};

export const leadsAgain: Scenario = {
  name: 'leads-again',
  title: 'Replies from an earlier term',
  about:
    'A leads, steps down, and leads again. Replies to the rounds of its first term are still on their way.',
  nodes: ['A', 'B', 'C'],
  script(run) {
    lead(run, 'A', 'B');
    run.prologue(() => {
      for (let round = 0; round < 3; round++) {
        run.timeout('A', 'heartbeat');
        run.settle();
      }
    });
    run.prologue(() => {
      run.note(
        'A starts a fifth and a sixth round. Only C receives them, and its replies are slow.',
        {
          A: { round: 6 },
        },
      );
      for (let round = 0; round < 2; round++) {
        run.timeout('A', 'heartbeat');
        run.deliver('AppendEntries', 'A', 'C');
        run.drop('AppendEntries', 'A', 'B');
      }
    });
    run.prologue(() => run.timeout('A'));
    run.note('A has heard from nobody for a whole election timeout, so it steps down.');
    run.timeout('A');
    run.note("One of C's replies arrives. A is a follower now and ignores it.");
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.note('A is elected again, now in term 2.', { A: { role: 'leader', currentTerm: 2 } });
    loseContact(run, 'B', 'C');
    run.prologue(() => {
      run.timeout('A');
      run.roundTrip('PreVote', 'A', 'B');
      run.roundTrip('RequestVote', 'A', 'B');
      run.roundTrip('AppendEntries', 'A', 'B');
      run.drop('AppendEntries', 'A', 'C');
    });
    run.partition(['A'], ['B', 'C']);
    run.note('The others elect B in term 3.', { B: { role: 'leader' } });
    loseContact(run, 'B');
    run.prologue(() => {
      elect(run, 'B', 'C');
      run.settle('B', 'C');
    });

    run.request('B', setByBen);
    run.settle('B', 'C');
    run.ask(
      'Ann asks A for x. A starts its second round of term 2. In term 1, the others replied to four rounds. Does that count?',
      'Those rounds do not count. A forgot them when it stepped down, and started again with round 1.',
      no,
    );
    run.request('A', { ...readByAnn, sequence: 1 });
    run.heal();
    run.ask(
      "C's last reply from term 1 arrives. It is for round 6. What does A tell Ann?",
      'A tells her nothing yet. That was round 6 of another term, and C has voted for B since then.',
      ['Nothing yet', 'The value of x', 'To ask B'],
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    run.note('A finds out about term 3 and tells Ann to ask another node.');
    run.deliver('AppendEntriesReply', 'B', 'A');
  },
  outcome: {
    says: 'A is a follower in term 3 and has not answered the read.',
    nodes: {
      A: { role: 'follower', currentTerm: 3, round: 0, waitingReads: [] },
      B: { role: 'leader', currentTerm: 3, machine: { x: '2' } },
    },
  },
};
