// Runs of chapter 11 in which a leader hands over leadership.

import { no, noNode } from '../../../lib/cluster/questions.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { loseContact } from '../../08-persistence/scenarios/lead.ts';
import { ledByA } from './lead.ts';

export const handedOver: Scenario = {
  name: 'handed-over',
  title: 'A leader hands over',
  about: 'A needs a reboot and lets B take over first. Nobody has to wait for an election timeout.',
  story: {
    stake:
      'Many changes of leader are planned: a machine needs a reboot or an upgrade. Just stopping the leader would leave clients waiting until a follower notices the silence. With a leadership transfer, the leader picks a successor, brings it up to date, and tells it to start an election right away.',
    teaches:
      "A transfer is an ordinary election that starts early, as if the successor's timer had run out. It still takes a new term and a majority of votes, so no committed entry is at risk (thesis §3.10). The old leader only makes it very likely that its choice wins, by giving it the whole log and a head start.",
  },
  ...ledByA(['A', 'B', 'C']),
  script(run) {
    run.note('One command is on its way to B and C.');
    run.request('A', 'x=1');
    run.turningPoint(
      'A leads, and needs a reboot',
      'If A just went down, nobody would lead until an election timeout had passed. One write, x=1, is still on its way.',
    );
    run.ask(
      'An administrator asks A to hand leadership to B. When does A tell B to start an election?',
      'A waits until B stores its whole log. B does not store x=1 yet, so it could lose.',
      ["Once B has all of A's log", 'Right away', 'Once C has agreed to it'],
    );
    run.transfer('A', 'B');
    run.ask(
      'A client sends A another command. What does A do?',
      'A refuses it. If new entries kept coming, B might never catch up. A does not name a leader either, because there will be a new one soon.',
      [
        'It refuses and names no leader',
        'It refuses and names B as leader',
        'It appends the command',
      ],
    );
    run.request('A', 'y=2');
    run.turningPoint(
      'A stops taking writes',
      "A is handing over to B, which could lose an election without A's whole log. If new entries kept coming, B might never catch up, so A refuses y=2.",
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.note('B stores the whole log, so A sends it a TimeoutNow.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      'B has caught up, so A tells it to take over',
      "B has stored x=1, and with that A's whole log. A sends it a TimeoutNow, which asks it to start an election without waiting for its timer.",
    );
    run.note('C stores x=1, too.');
    run.prologue(() => run.roundTrip('AppendEntries', 'A', 'C'));
    run.ask(
      'C hears from its leader A, so it normally ignores candidates. How can B win?',
      'B says in its requests that the leader wants this election. It also skips the pre-votes.',
      [
        'Its request says A wants this',
        'It waits for C to time out',
        'It needs no votes this time',
      ],
    );
    run.deliver('TimeoutNow', 'A', 'B');
    run.deliver('RequestVote', 'B', 'C');
    run.turningPoint(
      'B starts term 2, and C votes for it',
      'B skips the pre-vote, and its request says that the leader wants this election. So C votes, although it still hears from A.',
    );
    run.deliver('RequestVoteReply', 'C', 'B');
    run.deliver('RequestVote', 'B', 'A');
    run.turningPoint(
      'B leads, and A can be rebooted',
      "B has won with C's vote, and its request makes A step down. The election took one round trip, and nobody had to wait for a timeout.",
      { stepsAgo: 1, arrived: ['C>B', 'B>A'] },
    );
  },
  outcome: {
    says: 'B leads term 2, and nothing is lost.',
    nodes: {
      A: { role: 'follower', currentTerm: 2 },
      B: { role: 'leader', currentTerm: 2 },
    },
  },
};

export const notHandedOver: Scenario = {
  name: 'not-handed-over',
  title: 'A transfer that takes too long',
  about: 'A hands over to B, but the TimeoutNow is very slow.',
  story: {
    stake:
      'A leader that hands over to a successor stops taking writes, and tells it to start an election. If that message is delayed, the leader can neither wait forever nor take it back. Here, it arrives after the leader has given up and accepted another write.',
    teaches:
      "A leader gives up a transfer after about an election timeout, so that a dead successor can't block the cluster. If the successor was only slow, the price is an extra election, and the usual comparison of logs protects every committed write (thesis §3.10). A lease, though, relies on there being no early election, so the leader must give it up before it hands over (thesis §6.4.1).",
  },
  repeats: 'handed-over',
  ...ledByA(['A', 'B', 'C']),
  shows: { leases: false, contact: false, stores: false },
  script(run) {
    run.note('B stores the whole log, so A sends it a TimeoutNow at once.');
    run.transfer('A', 'B');
    run.turningPoint(
      'A tells B to take over, but the message is slow',
      "B has A's whole log, so A sends it a TimeoutNow, which asks it to start an election at once. The network will hold that message up for a long time, and then deliver it twice.",
    );
    run.prologue(() => {
      run.duplicate('TimeoutNow', 'A', 'B');
      run.settle('A', 'C');
    });
    run.ask(
      'Ann asks A to read x by its lease. B and C have replied to A just now. May A answer at once?',
      'A may not use its lease. A lease promises that nobody else can lead yet, but A has told B to start an election.',
      no,
    );
    run.request('A', { command: 'x?', client: 'Ann', sequence: 1, read: 'lease' });
    run.turningPoint(
      "A can't answer a read from its lease",
      'A lease relies on nobody else being elected while it lasts. But A has told B to start an election, so it first checks with a quorum that it still leads.',
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.note('C has replied to the new round, so A still leads. It answers Ann.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.prologue(() => {
      run.note('A sends heartbeats to B and C, while the TimeoutNow is still on its way.');
      for (let count = 0; count < 2; count++) {
        run.timeout('A', 'heartbeat');
        run.deliver('AppendEntries', 'A', 'B');
        run.settle('A', 'C');
      }
    });
    run.note('An election timeout has passed, and A still leads. It accepts commands again.');
    run.timeout('A');
    run.turningPoint(
      'A gives up the transfer',
      'A has answered the read. Now an election timeout has passed, and nobody has taken over, so A accepts writes again. The TimeoutNow is still on its way.',
    );
    run.request('A', 'x=1');
    run.roundTrip('AppendEntries', 'A', 'C');
    run.askWhich(
      'A commits x=1 with C alone. Then the TimeoutNow reaches B. Which node cannot be elected?',
      'B cannot be elected, because it lacks x=1, which A and C store.',
      'B',
    );
    run.deliver('TimeoutNow', 'A', 'B');
    run.deliver('RequestVote', 'B', 'C');
    run.mainPoint(
      'B starts its election too late',
      'B has missed the write x=1, so C refuses to vote for it. A transfer decides when there is an election, and the logs decide who can win it.',
      { stepsAgo: 1 },
    );
    run.deliver('RequestVoteReply', 'C', 'B');
    run.note('A steps down because of the newer term.');
    run.deliver('RequestVote', 'B', 'A');
    run.prologue(() => {
      run.note('C is elected.', { C: { role: 'leader' } });
      loseContact(run, 'B', 'C');
      run.timeout('C');
      run.settle('A', 'C');
    });
    run.note('A copy of the TimeoutNow arrives, too. B is in a newer term by now and ignores it.');
    run.deliver('TimeoutNow', 'A', 'B');
    run.turningPoint(
      'C is elected, and x=1 is safe',
      "B's newer term made A step down, and C has won the next election. A second copy of the TimeoutNow changes nothing, because it is from an old term.",
      { stepsAgo: 3, arrived: ['RequestVoteReply A>C', 'TimeoutNow A>B'] },
    );
  },
  outcome: {
    says: 'C leads, and x is 1.',
    nodes: { C: { role: 'leader', machine: { x: '1' } } },
  },
};

export const notToAnybody: Scenario = {
  name: 'not-to-anybody',
  title: 'Who can hand over to whom',
  about: 'An administrator asks for several transfers, and for a change in the middle of one.',
  story: {
    stake:
      'In a leadership transfer, the leader sends its successor a TimeoutNow, a message that tells it to start an election at once. That election deposes the leader even if the successor loses. So the nodes turn down requests that would cause a pointless election, and this run tries several.',
    teaches:
      "A transfer is only worth an election if the successor is a voter and has the leader's whole log. So the leader appends nothing while it hands over, not even a change of the voters, and gives up after an election timeout (thesis §3.10). The dissertation doesn't spell out the other checks in this run. They avoid needless elections.",
  },
  repeats: 'handed-over',
  ...ledByA(['A', 'B', 'C'], ['D']),
  script(run) {
    run.turningPoint(
      'An administrator wants another leader',
      'A leads, and A, B, and C are the voters. D is running, but has not been added. The administrator will try several ways to move the leadership.',
    );
    run.ask(
      'B is asked to hand leadership to C. What does it do?',
      'It says that A is the leader.',
      ['It says that A is the leader', 'It sends C a TimeoutNow', 'It forwards the request to A'],
    );
    run.transfer('B', 'C');
    run.note('D is not a voter, so A refuses to hand over to it.');
    run.transfer('A', 'D');
    run.mainPoint(
      'Only a leader hands over, and only to a voter',
      'B was asked first, and pointed to A. Now A is asked to hand over to D. It refuses, because D is not a voter.',
    );
    run.note('A cannot hand over to itself.');
    run.transfer('A', 'A');
    run.prologue(() => {
      run.note("B and C reply to A's next heartbeat, but B's reply is slow.");
      run.timeout('A', 'heartbeat');
      run.deliver('AppendEntries', 'A', 'B');
      run.settle('A', 'C');
    });
    run.note('B is a voter and stores the whole log. A sends it a TimeoutNow, but that is slow.');
    run.transfer('A', 'B');
    run.ask(
      'A agrees to hand over to B, but its TimeoutNow is slow, and the administrator asks again. When will A give up on the transfer?',
      'A gives up one election timeout after the first request, however often it is asked. It refuses this one, and its timer keeps running.',
      [
        'A timeout after the first request',
        'A timeout after this request',
        'Never, as long as it is the leader',
      ],
    );
    run.transfer('A', 'B');
    run.ask(
      'During the transfer, A is asked to remove B. What does it do?',
      "A refuses, because B would lack that entry. B's election would depose A, and B might not win.",
      ['It refuses the change', 'It appends the change', 'It cancels the transfer'],
    );
    run.change('A', 'A', 'C');
    run.turningPoint(
      'During a transfer, A accepts no change',
      'While it hands over to B, A refuses a second transfer, and also a request to remove B: B would lack that entry, and might lose its election.',
    );
    run.beatUntilTimeout('A', 'A', 'C');
    run.note('An election timeout has passed, so A gives up the transfer.');
    run.timeout('A');
    run.note('Now B can be removed.');
    run.change('A', 'A', 'C');
    run.note('A and C store the change, so it is committed.', { A: { commitIndex: 2 } });
    run.roundTrip('AppendEntries', 'A', 'C');
    run.turningPoint(
      'A gives up the transfer, and removes B',
      'Nobody took over within an election timeout, so A accepts changes again. A and C store the entry that removes B. The TimeoutNow has still not arrived.',
    );
    run.note('B has replied to an earlier heartbeat, so A sends it the entry that it lacks.');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.prologue(() => {
      for (let late = 0; late < 4; late++) run.deliver('AppendEntries', 'A', 'B');
    });
    run.deliver('AppendEntries', 'A', 'B');
    run.askWhich(
      'The entry that removes B reaches B, too, and then the TimeoutNow does. Which node starts an election?',
      'No node does. B knows that it was removed, and that this is committed.',
      noNode,
    );
    run.deliver('TimeoutNow', 'A', 'B');
    run.turningPoint(
      'B ignores the late TimeoutNow',
      'B has learned from A that its removal is committed. It is not needed anymore, so it starts no election, and A keeps leading.',
    );
  },
  outcome: {
    says: 'A still leads, and B is no longer a voter.',
    nodes: {
      A: { role: 'leader', currentTerm: 1, configuration: [['A', 'C']] },
      B: { role: 'follower', currentTerm: 1, configuration: [['A', 'C']] },
    },
  },
};

export const changeWaits: Scenario = {
  name: 'change-waits',
  title: 'A change waits for a transfer',
  about:
    'A is asked to hand over in the middle of a change. It appends no configuration until it has given up the transfer.',
  ...ledByA(['A', 'B', 'C'], ['D', 'E', 'F']),
  script(run) {
    const failTransfer = () => {
      run.transfer('A', 'B');
      run.settle('A', 'C', 'D', 'E', 'F');
      run.dropAll();
      run.timeout('A');
    };
    run.change('A', 'A', 'B', 'C', 'D');
    failTransfer();
    run.settle();
    run.change('A', 'A', 'B', 'C', 'D', 'E', 'F');
    failTransfer();
    failTransfer();
    run.settle();
  },
  outcome: {
    says: 'Both changes are done.',
    nodes: { A: { role: 'leader', configuration: [['A', 'B', 'C', 'D', 'E', 'F']] } },
  },
};
