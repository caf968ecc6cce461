// A complete node in Python gets full credit, and ten mistakes in it are found. None is blamed on a wrong rule.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { diagnoseWorstFailure } from '../../lib/grader/diagnose/diagnose.ts';
import { ProcessNode } from '../../lib/grader/sandbox/process-node.ts';
import { graded } from '../../tools/zoo.ts';
import type { Edit } from '../bugs/edited.ts';
import { pythonWith } from './python.ts';

const subclass = `class Chapter7(Node):
    def step_down(self, term):
        super().step_down(term)
        self.pre_votes = []

    def on_election_timeout(self, _):
        self.reset_timer("election")
        if self.role == "leader":
            if not self.is_majority(1 + len(self.heard_from)):
                self.role, self.known_leader = "follower", None
            self.heard_from = []
            return
        self.role, self.known_leader, self.hears_leader = "pre-candidate", None, False
        self.pre_votes = [self.id]
        last = self.last_index()
        for peer in self.peers:
            self.send(peer, "PreVote", nextTerm=self.currentTerm + 1, lastLogIndex=last, lastLogTerm=self.term_at(last))
            del self._out[-1]["message"]["term"]
        self.check_pre_votes()

    def on_pre_vote(self, msg):
        mine = (self.term_at(self.last_index()), self.last_index())
        grant = msg["nextTerm"] > self.currentTerm and self.role != "leader" and not self.hears_leader
        grant = grant and (msg["lastLogTerm"], msg["lastLogIndex"]) >= mine
        self.send(msg["from"], "PreVoteReply", nextTerm=msg["nextTerm"], voteGranted=grant)

    def on_pre_vote_reply(self, msg):
        is_current = self.role == "pre-candidate" and msg["nextTerm"] == self.currentTerm + 1
        if is_current and msg["voteGranted"] and msg["from"] not in self.pre_votes:
            self.pre_votes.append(msg["from"])
            self.check_pre_votes()

    def check_pre_votes(self):
        if self.is_majority(len(self.pre_votes)):
            self.pre_votes = []
            super().on_election_timeout(None)

    def on_contact_timeout(self, _):
        self.hears_leader = False


`;

/** Gives the capstone what chapter 7 has beyond Figure 2: a no-op, CheckQuorum, and PreVote. */
const toChapter7: readonly Edit[] = [
  ['def init(', `${subclass}$&`],
  ['node = Node(', 'node = Chapter7('],
  ['"supporters": [],', '$& "pre_votes": [], "heard_from": [], "hears_leader": False,'],
  ['"RequestVote": self.on_request_vote,', '$& "ContactTimeout": self.on_contact_timeout,'],
  [
    '"RequestVote": self.on_request_vote,',
    '$& "PreVote": self.on_pre_vote, "PreVoteReply": self.on_pre_vote_reply,',
  ],
  ['self.known_leader = msg["from"]', '$&; self.hears_leader = True; self.reset_timer("contact")'],
  ['peer = msg["from"]', '$&; self.heard_from = sorted({*self.heard_from, peer})'],
  [
    'self.stop_timer("election")',
    `self.reset_timer("election")
        self.heard_from = []
        self.log.append({"term": self.currentTerm, "command": "no-op"})
        self.save_log_from(self.last_index())
        self.advance_commit()`,
  ],
  ['entry["term"] == self.currentTerm', '$& and entry["command"] != "no-op"'],
];

function verdictOn(edits: Edit[], seed: number) {
  const node = new ProcessNode(
    pythonWith('test/cases/capstone/correct.py', [...toChapter7, ...edits]),
  );
  try {
    const { assignment, verdict, failed } = graded({ chapter: '07-prevote', node }, seed);
    return { failed, blamed: diagnoseWorstFailure(assignment, node, verdict)?.cause?.rule };
  } finally {
    node.stop();
  }
}

interface Mistake {
  readonly name: string;
  readonly edit: Edit;
  readonly rule: string;
}

const mistakes: readonly Mistake[] = [
  {
    name: 'votes for every candidate of a term',
    edit: [' and self.votedFor in (None, msg["from"])', ''],
    rule: 'grant-vote',
  },
  {
    name: 'keeps its vote when a new term begins',
    edit: ['        self.votedFor = None\n', ''],
    rule: 'adopt-newer-term',
  },
  {
    name: 'counts votes of earlier terms',
    edit: ['"candidate" or msg["term"] != self.currentTerm', '"candidate"'],
    rule: 'count-vote',
  },
  {
    name: 'commits an entry that a single follower has stored',
    edit: ['self.is_majority(copies)', 'copies > 1'],
    rule: 'advance-commit-index',
  },
  {
    name: 'deletes entries that do not conflict',
    edit: ['index > self.last_index() or self.term_at(index) != entry["term"]', 'True'],
    rule: 'truncate-conflict',
  },
  {
    name: 'does not compare prevLogTerm',
    edit: [' or self.term_at(prev) != msg["prevLogTerm"]', ''],
    rule: 'check-consistency',
  },
  {
    name: 'commits before it compares the logs',
    edit: [
      'self.reset_timer("contact")',
      '$&; self.commitIndex = max(self.commitIndex, min(msg["leaderCommit"], self.last_index()))',
    ],
    rule: 'learn-commit-index',
  },
  {
    name: 'believes that a follower has stored the whole log',
    edit: ['max(self.matchIndex[peer], msg["after"] + msg["count"])', 'self.last_index()'],
    rule: 'count-acknowledgment',
  },
  {
    name: 'says yes to a pre-vote although it hears from a leader',
    edit: [' and not self.hears_leader', ''],
    rule: 'grant-pre-vote',
  },
  {
    name: 'leads on when nobody replies',
    edit: ['if not self.is_majority(1 + len(self.heard_from)):', 'if False:'],
    rule: 'step-down',
  },
];

const hasPython = spawnSync('sh', ['-c', 'command -v python3']).status === 0;
const skip = hasPython ? '' : ': install python3 to run this';
const play = hasPython ? test : test.skip;

play(`a node in Python gets full credit with three seeds${skip}`, (t) => {
  for (const seed of [1, 2, 3]) {
    t.deepEqual(verdictOn([], seed).failed, [], `seed ${seed}`);
  }
  t.end();
});

play(
  `ten mistakes are found, at least four with their cause, and none with a wrong one${skip}`,
  (t) => {
    let blamed = 0;
    for (const { name, edit, rule } of mistakes) {
      const found = verdictOn([edit], 1);
      t.ok(found.failed.length > 0, name);
      if (found.blamed === rule) blamed += 1;
      else t.equal(found.blamed, undefined, name);
    }
    t.ok(blamed >= 4, `${blamed} of 10`);
    t.end();
  },
);
