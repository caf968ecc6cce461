// The recorded runs of chapter 2.

import type { Scenario } from '../../../lib/chapter/scenario.ts';
import { stepsBack } from '../../../lib/chapter/steps-back.ts';
import { leaderIsReplaced, oldLeaderReturns } from '../../01-roles/scenarios/index.ts';

const newerTermWins: Scenario = {
  name: 'newer-term-wins',
  title: 'The newer term wins',
  about: 'A was cut off, and B took over. A still leads term 1, but B leads term 2.',
  story: {
    stake:
      "A leader was cut off and replaced, and now it is back. Both leaders send heartbeats, and all nodes have to believe the same one. Unlike in real Raft, they don't vote yet, but each takeover has a number: its term.",
    teaches:
      "Terms put leaders in order without a shared clock. Two rules do the work: reject a request from an older term, and adopt any newer term that you see (§5.1). A node's term never decreases, so once it has heard of the new leader, it never follows the old one again, in whatever order the messages arrive.",
  },
  challenge: 'old-beats-new',
  nodes: ['A', 'B', 'C'],
  script(run) {
    leaderIsReplaced(run);
    run.turningPoint(
      'A leads term 1, and B leads term 2',
      'The network has cut A off, so B timed out and took over, without A knowing. Each takeover starts a new term, with the next number.',
    );
    oldLeaderReturns(run);
    run.turningPoint(
      'The network heals',
      "A's heartbeats get through again. Every message carries the term of its sender, so B and C can compare that with their own.",
    );
    run.timeout('B', 'heartbeat');
    run.note("A's heartbeat reaches B. Its term is older, so B rejects it and stays leader.");
    run.deliver('AppendEntries', 'A', 'B');
    run.deliver('AppendEntries', 'A', 'C');
    run.mainPoint(
      'B and C reject the old leader',
      'They are in term 2, so a heartbeat from term 1 must come from a leader that has been replaced.',
      { arrived: ['A>B', 'A>C'] },
    );
    run.note("B's heartbeat reaches A. Its term is newer, so A adopts the term and follows B.");
    run.deliver('AppendEntries', 'B', 'A');
    run.deliver('AppendEntries', 'B', 'C');
    run.note('The rejections arrive last. By now, they tell A nothing new.');
    run.deliverAll();
    stepsBack(run, 3).turningPoint(
      'A steps down and follows B',
      "B's heartbeat has told A about term 2. A node that sees a newer term adopts it and becomes a follower, even if it was the leader.",
    );
  },
  outcome: {
    says: 'B leads term 2, and A and C follow it.',
    nodes: {
      A: { role: 'follower', currentTerm: 2 },
      B: { role: 'leader', currentTerm: 2 },
      C: { role: 'follower', currentTerm: 2 },
    },
  },
};

const newerTermInReply: Scenario = {
  name: 'newer-term-in-reply',
  title: 'An old leader gets a rejection',
  about: "A was cut off, and B took over. A hasn't heard from B yet, and sends its next heartbeat.",
  story: {
    stake:
      "A leader that was replaced has to find out, even if no message from its successor reaches it. Here, it sends a routine heartbeat to a follower, and learns the news from the reply. These nodes have terms, but they don't vote yet.",
    teaches:
      'A node checks the term of every message, and that includes replies (§5.1, Figure 2). So news of a term spreads through any node that has heard it. An old leader gives itself away with its own heartbeats: one answer from a node in the newer term makes it step down.',
  },
  repeats: 'newer-term-wins',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.prologue(() => {
      run.timeout('A');
      run.deliverAll();
      run.partition(['A'], ['B', 'C']);
      run.beatUntilTimeout('B', 'A');
      run.timeout('B');
      run.deliver('AppendEntries', 'B', 'C');
      run.heal();
    });
    run.note(
      "B leads term 2, and C follows it. A doesn't know that, and sends heartbeats in term 1.",
    );
    run.timeout('A', 'heartbeat');
    run.turningPoint(
      "A doesn't know that it was replaced",
      'While A was cut off, B took over in term 2. Now the network works again, and A sends heartbeats as the leader of term 1.',
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.mainPoint(
      "C rejects A's heartbeat",
      "C is in term 2, so it won't follow a leader from term 1. Like every message, its reply carries the term of its sender.",
    );
    run.drop('AppendEntries', 'A', 'B');
    run.ask(
      "C's reply from term 2 reaches A. What does A do?",
      'It adopts term 2 and becomes a follower. Any message can bring a newer term.',
      ['It becomes a follower', 'It goes on to lead term 2', 'It waits to hear from B'],
    );
    run.deliver('AppendEntriesReply', 'C', 'A');
    run.turningPoint(
      'A steps down without hearing from B',
      "C's reply has told A about term 2, and that was enough. A is a follower now, and sends no more heartbeats.",
      { arrived: ['C>A'] },
    );
    run.note("A's heartbeat timer is still running. A no longer leads, so it sends nothing.");
    run.timeout('A', 'heartbeat');
  },
  outcome: {
    says: 'A has stepped down without a single message from B.',
    nodes: {
      A: { role: 'follower', currentTerm: 2 },
      B: { role: 'leader', currentTerm: 2 },
      C: { role: 'follower', currentTerm: 2 },
    },
  },
};

const lateHeartbeat: Scenario = {
  name: 'late-heartbeat',
  title: 'A delayed heartbeat',
  about:
    'The network may delay a message for a long time. This heartbeat is still on its way when its sender crashes.',
  story: {
    stake:
      "A message can outlive its sender. Here, a leader's heartbeat arrives after that leader has crashed and another node has taken over, which in this chapter takes no vote. If the receiver believed it, it would follow a dead node.",
    teaches:
      "The message that arrives last isn't always the newest. Raft sets no limit on how long one may take, and judges it by the term that it carries (§5.1). A heartbeat from an older term doesn't even reset the election timer, so a replaced leader can't hold up the next election.",
  },
  repeats: 'newer-term-wins',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.prologue(() => {
      run.timeout('A');
      run.deliverAll();
    });
    run.note('A leads term 1, and sends its next heartbeat.');
    run.timeout('A', 'heartbeat');
    run.deliver('AppendEntries', 'A', 'B');
    run.note("A's heartbeat to C is still on its way when A crashes.");
    run.crash('A');
    run.turningPoint(
      'A crashes with a heartbeat on its way',
      'A led term 1. Its last heartbeat has reached B, but the one to C is held up in the network.',
      { arrived: ['A>B'] },
    );
    run.timeout('B');
    run.deliver('AppendEntries', 'B', 'C');
    run.mainPoint(
      'B takes over in term 2',
      'B heard nothing more from A, so it started a new term, and C has adopted it.',
      { stepsAgo: 1, arrived: ['B>C'] },
    );
    run.drop('AppendEntries', 'B', 'A');
    run.note('The last message from A was not lost, only slow.');
    run.askWhich(
      "A's heartbeat from term 1 reaches C. Whom does C follow afterward?",
      "C still follows B. It is in term 2, so it rejects A's heartbeat and doesn't reset its election timer.",
      'B',
    );
    run.deliver('AppendEntries', 'A', 'C');
    run.turningPoint(
      'The late heartbeat changes nothing',
      'The slow heartbeat from term 1 reaches C at last. C is in term 2, so it rejects it, and still follows B.',
    );
    run.beatUntilTimeout('B', 'B', 'C');
    run.note(
      'B started its election timer when it was a candidate. Now it leads, so it starts no election.',
    );
    run.timeout('B');
  },
  outcome: {
    says: 'B leads term 2, and C still follows it.',
    nodes: {
      B: { role: 'leader', currentTerm: 2 },
      C: { role: 'follower', currentTerm: 2 },
    },
  },
};

const twoLeadersInOneTerm: Scenario = {
  name: 'two-leaders-in-one-term',
  closesChapter: true,
  title: 'Two leaders in one term',
  about: 'Two nodes that time out together both lead the same term.',
  story: {
    stake:
      "Terms settle a dispute between two leaders only if their terms differ. But these nodes lack Raft's votes: a node that hears from no leader adds one to its own term, and leads. Here, two of them do that at the same moment.",
    teaches:
      "A node can't know on its own that nobody else has picked the same term. It has to ask, and the others have to promise each term to only one node. Chapter 3 does that: each node has one vote per term, and a leader needs the votes of a majority (§5.2).",
  },
  challenge: 'three-leaders',
  nodes: ['A', 'B', 'C'],
  script(run) {
    run.note('A starts term 1 and leads it.');
    run.timeout('A');
    run.turningPoint(
      'A makes itself leader of term 1',
      "These nodes don't vote yet: whoever times out starts the next term and leads it. B is still in term 0, and its timer is about to run out, too.",
    );
    run.note("B hasn't heard from A yet. It starts term 1, too, and also leads it.");
    run.timeout('B');
    run.mainPoint(
      'B leads term 1, too',
      "B timed out before A's heartbeat could tell it that term 1 was taken. So it picked the same number.",
      { inFlight: ['A>C', 'B>A', 'B>C'] },
    );
    run.note('Both heartbeats carry term 1. Neither is older, so nobody rejects them.');
    run.deliverAll();
    stepsBack(run, 1).turningPoint(
      'Each gives way to the other',
      "Neither leader's heartbeat was from an older term, so nobody rejected them, and each leader now follows the other. Term 1 has had two leaders, and now it has none.",
      { arrived: ['A>B', 'B>A'] },
    );
  },
  outcome: {
    says: 'A and B have both led term 1.',
    nodes: {
      A: { role: 'follower', currentTerm: 1 },
      B: { role: 'follower', currentTerm: 1 },
      C: { role: 'follower', currentTerm: 1 },
    },
    violates: 'Election Safety',
  },
};

export const scenarios = [newerTermWins, newerTermInReply, lateHeartbeat, twoLeadersInOneTerm];
