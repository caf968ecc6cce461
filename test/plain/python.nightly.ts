// Grades a Python node against chapter 7. The correct node must pass every test. Each of ten
// planted mistakes must fail a test, and the diagnosis must blame either the right rule or none.
// The node is test/cases/capstone/correct.py, with "edits": pairs of a text and its replacement,
// in which `$&` stands for that text.

import { spawnSync } from 'node:child_process';
import test from 'tape';
import { diagnoseWorstFailure } from '../../lib/grader/diagnose/diagnose.ts';
import { ProcessNode } from '../../lib/grader/child-process/process-node.ts';
import { graded } from '../../tools/zoo.ts';
import type { Edit } from '../bugs/edited.ts';
import { pythonWith } from './python.ts';

/** Adds PreVote, and CheckQuorum: a leader steps down unless it hears from a majority. */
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
  // Use the subclass, and add its fields and handlers.
  ['def init(', `${subclass}$&`],
  ['node = Node(', 'node = Chapter7('],
  ['"supporters": [],', '$& "pre_votes": [], "heard_from": [], "hears_leader": False,'],
  ['"RequestVote": self.on_request_vote,', '$& "ContactTimeout": self.on_contact_timeout,'],
  [
    '"RequestVote": self.on_request_vote,',
    '$& "PreVote": self.on_pre_vote, "PreVoteReply": self.on_pre_vote_reply,',
  ],
  // A follower notes that it hears from a leader, and a leader notes who has replied.
  ['self.known_leader = msg["from"]', '$&; self.hears_leader = True; self.reset_timer("contact")'],
  ['peer = msg["from"]', '$&; self.heard_from = sorted({*self.heard_from, peer})'],
  // A new leader keeps its election timer running for CheckQuorum, and appends a no-op.
  [
    'self.stop_timer("election")',
    `self.reset_timer("election")
        self.heard_from = []
        self.log.append({"term": self.currentTerm, "command": "no-op"})
        self.save_log_from(self.last_index())
        self.advance_commit()`,
  ],
  // No client waits for an answer to the no-op.
  ['entry["term"] == self.currentTerm', '$& and entry["command"] != "no-op"'],
];

/** Returns the tests that the edited node fails, and the rule that the diagnosis blames. */
function gradeWithEdits(edits: Edit[], seed: number) {
  const node = new ProcessNode(
    pythonWith('test/cases/capstone/correct.py', [...toChapter7, ...edits]),
  );
  try {
    const { assignment, verdict, failed } = graded({ chapter: '07-prevote', node }, seed);
    const diagnosis = diagnoseWorstFailure(assignment, node, verdict);
    return { failed, blamedRule: diagnosis?.cause?.rule };
  } finally {
    node.stop();
  }
}

interface Mistake {
  readonly name: string;
  /** The correct code, and the faulty code that replaces it. */
  readonly edit: Edit;
  /** The rule of our own node that corresponds to the edited code. */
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
const skipReason = hasPython ? '' : ': install python3 to run this';
const pythonTest = hasPython ? test : test.skip;

pythonTest(`a correct node in Python gets full credit with three seeds${skipReason}`, (t) => {
  for (const seed of [1, 2, 3]) {
    const { failed } = gradeWithEdits([], seed);

    t.deepEqual(failed, [], `seed ${seed}`);
  }
  t.end();
});

pythonTest(
  `ten mistakes are found, at least four with their cause, and none with a wrong one${skipReason}`,
  (t) => {
    let correctlyBlamed = 0;
    for (const { name, edit, rule } of mistakes) {
      const { failed, blamedRule } = gradeWithEdits([edit], 1);

      t.ok(failed.length > 0, `a node that ${name} fails a test`);
      if (blamedRule === rule) correctlyBlamed += 1;
      else t.equal(blamedRule, undefined, `no wrong rule is blamed if a node ${name}`);
    }

    t.ok(correctlyBlamed >= 4, `${correctlyBlamed} of 10 are blamed on the right rule`);
    t.end();
  },
);
