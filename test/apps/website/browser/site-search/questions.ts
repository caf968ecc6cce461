// What learners may ask the website's search, for find-sections.test.ts. Each question has a
// pattern for the addresses of the sections that answer it. For example, /09-.*#more/ matches
// "chapters/09-clients/index.html#more", and `html$` stands for the top of a page.

/** The ranking was tuned on these questions. */
export const questions: Record<string, RegExp> = {
  'why is commitIndex volatile': /08-.*#the-idea|#why-are-commitindex/,
  'uncommitted entry leader crashes':
    /06-.*#(figure-8|the-idea)|05-.*#the-idea|#committed|#what-happens-to-uncommitted/,
  'session expiration': /09-.*#more/,
  'leader election': /03-voting/,
  'how does log replication work': /04-replication/,
  'what is a term': /02-.*#(the-idea|terms-as)|glossary.*#term$/,
  'why are election timeouts randomized': /#split-vote|#election-timeout/,
  'what happens if two candidates get the same number of votes':
    /#split-vote|#every-term-has|#what-if-several-nodes/,
  'why do we need a majority': /03-.*#(the-idea|the-problem|quorums)|#quorum/,
  'can there be two leaders at the same time':
    /#there-is-never-more|split-brain|election-safety|#can-there-be-two-leaders/,
  'when is an entry committed': /#committed|04-.*#step-2|between-committed-and/,
  "why can't a leader commit entries from previous terms":
    /06-.*#figure-8|#why-cant-a-leader-commit/,
  'what has to be saved to disk':
    /08-.*(html$|#the-idea)|#durable|figure-2.*#state|#what-must-be-saved/,
  'why does a new leader append a no-op': /no-op/,
  'difference between nextIndex and matchIndex':
    /figure-2.*#state|04-.*step-1|myths\/index.html$|both-nextindex/,
  'follower log conflicts with the leader': /05-conflict|#the-log-is-append-only/,
  'what happens during a network partition':
    /06-.*(html$|#the-(idea|problem))|#partition|#can-there-be-two-leaders/,
  'how do I add a server to the cluster': /11-.*(html$|#the-(idea|problem)|#let-a-new-node)/,
  'what is joint consensus': /joint-consensus/,
  'how to avoid stale reads':
    /#stale-read|#readindex|#linearizability|09-.*#read-without|#if-you-read/,
  'client retries a command twice':
    /09-.*#(the-problem|execute-each)|#session|#idempotent|#raft-executes|#my-request-timed-out/,
  'the log grows too big':
    /10-.*(html$|#the-problem|#compact-the-log)|#log-compaction|09-.*#what-is-still|#does-the-log-grow/,
  'why an odd number of nodes': /#raft-needs-an-odd|#how-many-nodes/,
  'raft vs paxos': /12-paxos|#paxos|from-paxos/,
  'what does prevote solve': /07-.*(html$|#the-(idea|problem))|#prevote/,
  'how long should the heartbeat interval be': /timing-requirement|#heartbeat|#how-long-should/,
  'which log is more up to date': /election-restriction|04-.*step-3|#which-node-becomes/,
  'do leases depend on clocks': /09-.*read-by-lease|#lease|synchronized-clocks/,
  'does raft tolerate byzantine failures': /#byzantine|failure-model|node-that-lies/,
  'follower is too far behind install snapshot':
    /10-.*#send-a-snapshot|#snapshot$|follower-catch-up/,
  'commit index vs last applied': /04-.*(step-2|#committed)|figure-2.*#state|between-committed-and/,
};

/** The ranking was not tuned on these questions. */
export const laterQuestions: Record<string, RegExp> = {
  'can a follower vote twice in one term':
    /03-.*#(vote|the-idea|quorums)|08-.*#(the-term-and|the-idea|the-problem)/,
  'what if the old leader comes back':
    /02-.*(html$|#the-(problem|idea)|#terms-as|#compare)|#there-is-never-more/,
  'when does a leader step down': /#step-down|#checkquorum|02-.*#compare-terms/,
  'what is prevLogIndex for': /#log-matching|#consistency-check|04-.*step-1|figure-2.*#messages/,
  'how many failures can five nodes tolerate':
    /#quorum|#raft-needs-an-odd|#availability|#how-many-nodes/,
  'explain figure 8': /06-.*(html$|#figure-8)|challenges\/figure-8/,
  'removing the leader from the cluster': /11-.*#remove-the-leader/,
  'what are non-voting members': /#learner|11-.*(#let-a-new-node|when-a-learner)/,
  'transferring leadership': /#leadership-transfer|11-.*#hand-over/,
  'why fsync before replying': /#fsync|08-.*#(the-idea|what-it-takes)/,
  'are heartbeats empty AppendEntries': /#heartbeat|04-.*step-1|myths\/index.html$/,
  'speed up decrementing nextIndex': /05-.*#(skip-a-whole|on-the-leader|the-idea)/,
  'exactly once semantics': /#raft-executes|09-.*#execute-each|#session|#idempotent/,
  'how do clients find the leader': /#tell-clients-who-leads|#how-does-a-client-find/,
  'what does a snapshot contain': /10-.*#compact-the-log|#snapshot$/,
};

/**
 * A question, a pattern for the address of a page that answers it, and a pattern for the text of
 * the answer. One such as /(?=.*timer).*grant/ asks for both words, in either order.
 */
type Answered = readonly [question: string, page: RegExp, word: RegExp];

/**
 * Many of these are answered only by the page about a misconception (a "myth"), or by a note in a
 * <details> element. The ranking was tuned on them.
 */
export const detailedQuestions: readonly Answered[] = [
  [
    'Does CheckQuorum give a valid lease?',
    /09-clients|06-part|questions/,
    /(?=.*CheckQuorum).*\blease/,
  ],
  ['Why not vote by commit index?', /highest-commit-index-wins/, /commit/],
  ['Why not just elect the node with the most entries?', /longest-log-leads/, /longest/],
  ['Can a follower skip the log check on an empty heartbeat?', /heartbeats-need-no-check/, /check/],
  ['Can I compute matchIndex from nextIndex?', /match-index-is-next|questions/, /matchIndex/],
  [
    'Can the last surviving server carry on alone?',
    /single-node-mode|questions/,
    /last one|majority/,
  ],
  ['When can the server forget a client session?', /09-clients/, /expire/],
  ['Where does the name CheckQuorum come from?', /06-partitions/, /etcd/],
  [
    'Should lastApplied be saved if my state machine is on disk?',
    /08-persistence|questions/,
    /lastApplied/,
  ],
  [
    'What if the snapshot I receive is older than mine?',
    /10-snapshots/,
    /old snapshot|own snapshot|older snapshot/,
  ],
  ['What is a ballot?', /12-paxos|glossary/, /ballot/],
  [
    'Does a candidate resend RequestVote when nobody answers?',
    /03-voting|11-membership/,
    /no repl/,
  ],
  [
    'Do I reset my election timer when I refuse a vote?',
    /03-voting|capstone|questions/,
    /(?=.*timer).*(refus|grant)/,
  ],
  ['What was the bug in single-server membership changes?', /11-membership|myths/, /2015/],
  ['Can the leader send entries before its own fsync?', /08-pers|11-memb|13-data/, /10\.2\.1/],
];

/** These are of the same kind, but the ranking was not tuned on them. */
export const heldOutQuestions: readonly Answered[] = [
  ['Why not let the candidate with the biggest term win?', /highest-term-wins/, /term/],
  [
    'Why not have a fixed order of successors instead of elections?',
    /lowest-id-is-promoted/,
    /next/,
  ],
  ['Why not wait for every follower before committing?', /leader-waits-for-all/, /all/],
  [
    'Is it OK to always truncate the log after prevLogIndex?',
    /always-cut-after-prev|05-conflict/,
    /prevLogIndex|only what conflicts/,
  ],
  [
    'Are the writes of both sides merged when a partition heals?',
    /minority-goes-on-writing/,
    /merge/,
  ],
  ['Why do followers not ping the leader?', /followers-send-heartbeats/, /heartbeat/],
  ['Is PreVote needed for safety?', /myths\/index|07-prevote/, /(?=.*PreVote).*safe/],
  ['Where do conflictTerm and conflictIndex come from?', /05-conflict/, /Guide/],
  ['How long until an isolated leader steps down?', /06-partitions/, /two election timeouts/],
  [
    'Can one heartbeat round serve several reads?',
    /09-clients|13-database/,
    /(?=.*round).*(many|all|several|share)/,
  ],
  [
    'What happens to snapshot chunks if the follower restarts?',
    /10-snapshots/,
    /(?=.*chunk).*(restart|crash)/,
  ],
  [
    'How does a node vote when its log is empty after compaction?',
    /10-snapshots/,
    /(?=.*lastIncludedTerm).*(vote|election)/,
  ],
  [
    'Are learners part of the configuration?',
    /11-membership|glossary/,
    /(?=.*learner).*configuration/i,
  ],
  ['Does a lease survive a leadership transfer?', /11-membership/, /\blease/],
  [
    'Can a server with a wiped disk rejoin under its old name?',
    /14-operations|08-persistence/,
    /new name|its disk/,
  ],
];
