// Runs of chapter 11 in which nodes are removed: a leader that removes itself, and a removed node that starts elections.

import { candidatesDoNotDisruptLeader } from '../../../lib/checks/properties/membership.ts';
import { fieldOf, no, yes } from '../../../lib/cluster/questions.ts';
import type { Run } from '../../../lib/cluster/run.ts';
import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { loseContact } from '../../08-persistence/scenarios/lead.ts';
import { ledByA } from './lead.ts';

export const stillNeeded: Scenario = {
  name: 'still-needed',
  title: 'A leader removes itself and crashes',
  about:
    'A removes itself from a cluster of two and crashes. Only A stores the entry that removes it.',
  story: {
    stake:
      'Should a node run for leader if its own log says that it is no longer a voter? It sounds wrong, but here the cluster would otherwise be stuck forever. The leader of a cluster of two appends a configuration, a new list of voters, that leaves it out, and crashes before the other node hears of it.',
    teaches:
      'Until a removal is committed, the remaining nodes may still go by the old list, and need the vote of a node whose log is newer than theirs. They will never get it. So a removed node keeps starting elections until it knows that the change is committed, without counting its own vote (thesis §4.2.2, Fig. 4.6).',
  },
  repeats: 'leads-from-outside',
  challenge: 'elect-an-outsider',
  ...ledByA(['A', 'B'], [], (run) => loseContact(run, 'B')),
  shows: { disks: false, contact: false },
  script(run) {
    run.note('A appends a configuration with B as the only voter.');
    run.change('A', 'B');
    run.prologue(() => run.dropAll());
    run.note('B did not get that entry.');
    run.crash('A');
    run.restart('A');
    run.turningPoint(
      'A restarts in the middle of removing itself',
      'A had appended a configuration with B as the only voter, and crashed before B got it. Now nobody leads, and the two disagree about who the voters are.',
    );
    // Until its first timeout after a restart, A would refuse anybody, whatever the logs say.
    run.timeout('A');
    run.timeout('B');
    run.ask(
      'Both nodes time out, and B asks A for a pre-vote. Does A say yes?',
      "A refuses, because B's log lacks A's last entry, the one that removes A.",
      no,
    );
    run.deliver('PreVote', 'B', 'A');
    run.turningPoint(
      "B can't get A's vote",
      "Both nodes have timed out. B still counts two voters, so it needs A. But B's log lacks A's last entry, so A refuses, however often B asks.",
      { arrived: [] },
    );
    run.note('B only knows the old configuration, in which it needs both votes.');
    run.deliver('PreVoteReply', 'A', 'B');
    run.ask(
      'So B cannot win. A has asked for a pre-vote, too, although it is not a voter in its own configuration. Should it be allowed to run?',
      'It should, because its removal may not be committed yet, so it may still be needed. If it did nothing, there would never be a leader again.',
      yes,
    );
    run.note(
      "In A's configuration, B's vote alone is a quorum. So A leads, although it is not a voter.",
      { A: { role: 'leader' } },
    );
    run.roundTrip('PreVote', 'A', 'B');
    run.roundTrip('RequestVote', 'A', 'B');
    run.mainPoint(
      'A is elected, although it is not a voter',
      "Only A can win, so it must be allowed to run until it knows that its removal is committed. It doesn't count its own vote. In its configuration, B's vote alone is a quorum.",
    );
    run.note('B lacks the entry before this one, so it rejects the message.');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.note('B stores the configuration. It does not lead, so it commits nothing by itself.');
    run.deliver('AppendEntries', 'A', 'B');
    run.note("A's removal is committed, so A steps down.");
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.turningPoint(
      'A commits its removal, and steps down',
      'A has sent B its log, so B now knows that it is the only voter. That was all that A was still needed for.',
      { arrived: ['A>B', 'B>A'] },
    );
    loseContact(run, 'B');
    run.note('B is now the whole cluster, and elects itself.');
    run.timeout('B');
    run.turningPoint(
      'B carries on alone',
      'B hears from no leader and times out. It is the whole cluster now, so its own vote elects it. To save space, it also replaces its entries with a snapshot of their result.',
    );
  },
  outcome: {
    says: 'B is the only voter and leads. A has stepped down.',
    nodes: {
      A: { role: 'follower', configuration: [['B']] },
      B: { role: 'leader', configuration: [['B']] },
    },
  },
};

export const leadsFromOutside: Scenario = {
  name: 'leads-from-outside',
  title: 'A leader removes itself',
  about: 'A removes itself while it is replicating a command.',
  story: {
    stake:
      'The machine that has to go may be the leader itself. It can carry out its own removal, by appending a configuration, a new list of voters, that leaves it out. For a while, it then leads a cluster that it is no longer part of.',
    teaches:
      'A leader that is leaving must not count its own copies, because the next leader is elected by the remaining voters, and a majority of them must have every committed entry. It stays until its removal is committed, because only then are they sure to be able to elect a leader without it (§6, thesis §4.2.2).',
  },
  challenge: 'elect-an-outsider',
  ...ledByA(['A', 'B', 'C']),
  script(run) {
    run.request('A', 'x=1');
    run.turningPoint(
      'A write is under way, and A is to be removed',
      'A leads, and has just sent x=1 to B and C. Before they reply, an administrator will ask A to take itself out of the cluster.',
    );
    run.note('A appends a configuration with only B and C, and uses it at once.');
    run.change('A', 'B', 'C');
    run.deliver('AppendEntries', 'A', 'B');
    run.askWhich(
      'A appends a configuration with only B and C. Then B stores x=1. Which other node must store x=1 before it is committed?',
      'C must store it, too. Only B and C count now, and a majority of two is both.',
      'C',
    );
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.mainPoint(
      "A still leads, but its copy doesn't count",
      'A uses its new configuration at once. A and B have x=1, which would have been a quorum before. Now it takes both B and C.',
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.note('Now C stores x=1, too, so it is committed. A still leads, so it tells the client.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      "C's copy commits x=1",
      'Both voters have x=1, so A answers the client. It keeps leading, because neither B nor C has the new configuration yet.',
    );
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.deliver('AppendEntriesReply', 'B', 'A');
    run.note('B and C store the configuration without A. It is committed, so A steps down.');
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      "A's removal is committed, and A steps down",
      'B and C have stored the configuration without A, so they no longer need it. One of them will time out and start an election.',
      { arrived: ['B>A', 'C>A'] },
    );
  },
  outcome: {
    says: 'B and C are the voters, x=1 is committed, and A has stepped down.',
    nodes: {
      A: { role: 'follower', configuration: [['B', 'C']], machine: { x: '1' } },
      B: { role: 'follower', configuration: [['B', 'C']] },
    },
  },
};

/** A removes D, which does not hear of it. B and C do not store the new configuration yet. */
function removeD(run: Run): void {
  run.note("A leads term 1. D can still reach everyone, but it no longer gets A's heartbeats.");
  run.cut('A', 'D');
  run.beatUntilTimeout('D', 'A', 'B', 'C');
  run.note('So an administrator removes D. The new configuration is on its way to B and C.');
  run.change('A', 'A', 'B', 'C');
}

export const disturbed: Scenario = {
  name: 'disturbed',
  title: 'A removed node, with PreVote alone',
  about:
    'With these rules, PreVote only compares logs. A removes D, which does not find out and tries to become leader.',
  story: {
    stake:
      "The link from the leader to D is cut, so an administrator removes D. D hears neither that news nor any heartbeat, and tries to become leader. PreVote looks like the cure. But these nodes answer a pre-vote by comparing logs alone, and lack Raft's rule to ignore candidates while they hear from a leader.",
    teaches:
      "Logs show whether a candidate could win, but not whether an election is needed. Until the entry that removes a node has spread, that node's log can be as good as those of a majority (thesis §4.2.3, Fig. 4.7). So Raft goes by heartbeats: a node that has just heard from a leader supports no candidate.",
  },
  repeats: 'disregarded',
  ...ledByA(['A', 'B', 'C', 'D']),
  variant: 'pre-vote-alone',
  shows: { contact: true },
  script(run) {
    removeD(run);
    run.note('D hears nothing from A, so it asks for pre-votes.');
    run.timeout('D');
    run.turningPoint(
      'D is being removed, and asks for pre-votes',
      'The link from A to D is cut, so D times out, and asks who would vote for it. The entry that removes it is still on its way to B and C. In this run, the nodes lack the rules that protect a working leader.',
    );
    run.ask(
      'B hears from its leader A. With these rules, would it vote for D?',
      'B would vote for D. D stores all that B stores, because the entry that removes D has not reached B yet.',
      yes,
    );
    run.deliver('PreVote', 'D', 'B');
    run.turningPoint(
      'B would vote for D',
      "In this run, B only compares logs. The entry that removes D has not reached B, so D's log is just as up to date.",
    );
    run.deliver('PreVoteReply', 'B', 'D');
    run.roundTrip('PreVote', 'D', 'C');
    run.note('D has started a new term, so A steps down, although nothing was wrong with it.');
    run.deliver('RequestVote', 'D', 'A');
    run.mainPoint(
      'The removed node deposes A',
      "C said yes, too, so D has started term 2. A doesn't vote for D, but it adopts the newer term and steps down. Nothing was wrong with A, and now nobody leads.",
    );
  },
  outcome: {
    says: 'A has stepped down because of a node that it was removing.',
    nodes: {
      A: { role: 'follower', currentTerm: 2 },
      D: { role: 'candidate', currentTerm: 2 },
    },
    violates: candidatesDoNotDisruptLeader.name,
  },
  violatedProperty: candidatesDoNotDisruptLeader,
};

export const undisturbed: Scenario = {
  name: 'undisturbed',
  title: 'A removed node asks for pre-votes',
  about: 'A removes D. D does not find out, and tries to become leader.',
  story: {
    stake:
      'The link from the leader to D is cut, so an administrator removes D. Without heartbeats, D tries to become leader, and its log is good enough to win. But before it may start a new term, it has to ask for pre-votes. The others still hear from their leader, so they say no.',
    teaches:
      "A node grants a pre-vote only if the candidate's log is up to date, and if it has heard from no leader itself for an election timeout (thesis §9.6). The second condition is the one that stops a removed node. As long as the leader's heartbeats reach the other voters, that node can't even raise its own term.",
  },
  repeats: 'disregarded',
  ...ledByA(['A', 'B', 'C', 'D']),
  script(run) {
    removeD(run);
    run.note('D hears nothing from A, so it asks for pre-votes.');
    run.timeout('D');
    run.turningPoint(
      'D is being removed, and asks for pre-votes',
      'The link from A to D is cut, so D times out, and asks who would vote for it. It believes that it is still a voter. The entry that removes it is on its way to B and C.',
    );
    run.ask(
      "D's log is as long as those of B and C. Which of them grant D a pre-vote?",
      'Neither does. They hear from A, so they do not compare logs.',
      ['Neither', 'B', 'C', 'Both'],
    );
    run.deliver('PreVote', 'D', 'B');
    run.mainPoint(
      'B says no, because it has a leader',
      'The logs would not stop D. But as long as B hears from A, it sees no need for an election.',
    );
    run.deliver('PreVoteReply', 'B', 'D');
    run.roundTrip('PreVote', 'D', 'C');
    run.note(
      'A refuses as well. D keeps asking until somebody turns it off, but that does no harm.',
    );
    run.deliver('PreVote', 'D', 'A');
    run.turningPoint(
      'Nobody supports D, and A keeps leading',
      'C and A refuse as well, so D never starts a new term. It will keep asking until somebody turns it off, but that does no harm.',
      { arrived: ['C>D', 'D>A'], lost: ['A>D'] },
    );
  },
  outcome: {
    says: 'A still leads term 1.',
    nodes: { A: { role: 'leader', currentTerm: 1 }, D: { role: 'pre-candidate', currentTerm: 1 } },
  },
};

export const disregarded: Scenario = {
  name: 'disregarded',
  title: 'A late request for votes',
  about:
    'A removes D. But B and C have not heard from A for a moment, so D gets their pre-votes. Then they hear from A again.',
  story: {
    stake:
      'A removed node often never learns of its removal: the heartbeats just stop, so it runs for leader, and its newer terms could depose a working leader again and again. Usually, it fails at the pre-vote. Here, it gets past that, and a second defense has to hold.',
    teaches:
      "A node that has heard from a leader within the shortest election timeout ignores requests for votes, and does not even adopt their term (§6, thesis §4.2.3). So a leader whose heartbeats get through can't be deposed by the requests of a node that it has removed. This doesn't hold up normal elections, because a candidate waits at least that long before it starts one.",
  },
  ...ledByA(['A', 'B', 'C', 'D'], [], (run) => loseContact(run, 'B', 'C', 'D')),
  script(run) {
    run.note("A removes D, but for a moment, A's messages reach nobody.");
    run.partition(['A'], ['B', 'C', 'D']);
    run.change('A', 'A', 'B', 'C');
    run.turningPoint(
      'A removes D, but is cut off for a moment',
      "The entry that removes D reaches nobody, and neither do A's heartbeats. D still believes that it is a voter, and its election timer is running.",
    );
    run.beatUntilTimeout('D', 'A');
    run.note('B, C, and D have not heard from A for a while. D asks first.');
    run.timeout('D');
    run.note('B and C say yes, so D starts term 2.', { D: { role: 'candidate' } });
    run.roundTrip('PreVote', 'D', 'B');
    run.heal();
    run.roundTrip('PreVote', 'D', 'C');
    run.turningPoint(
      'D gets its pre-votes, and starts term 2',
      "B and C have not heard from A for a while, so they said that they would vote for D. The network has just healed, and D's requests for real votes are on their way.",
      { arrived: ['B>D', 'C>D'] },
    );
    run.timeout('A', 'heartbeat');
    run.roundTrip('AppendEntries', 'A', 'B');
    run.note("B and C hear from A again, before D's requests for votes arrive.");
    run.roundTrip('AppendEntries', 'A', 'C');
    run.ask(
      "A's next heartbeat reaches B just before D's request for votes in term 2. What term is B in afterward?",
      'B stays in term 1. It hears from a leader, so it ignores the request and its term.',
      ['1', '2', '3'],
      fieldOf('B', 'currentTerm'),
    );
    run.deliver('RequestVote', 'D', 'B');
    run.turningPoint(
      'B hears from A again, and ignores D',
      "A node that hears from a leader ignores a request for votes, even one with a newer term. So B stays in term 1, and with its help, A has committed D's removal.",
      { arrived: ['A>B', 'D>B'] },
    );
    run.deliver('RequestVote', 'D', 'C');
    run.note('A is the leader, so it ignores the request, too.');
    run.deliver('RequestVote', 'D', 'A');
    run.mainPoint(
      'A ignores D, too, and keeps leading',
      'Normally, a newer term makes a leader step down. But a leader ignores requests for votes. Otherwise, a node that is no longer a member could depose a working leader.',
    );
  },
  outcome: {
    says: 'A still leads term 1 and has removed D.',
    nodes: {
      A: { role: 'leader', currentTerm: 1, configuration: [['A', 'B', 'C']], commitIndex: 2 },
      B: { role: 'follower', currentTerm: 1 },
      D: { role: 'candidate', currentTerm: 2 },
    },
  },
};
