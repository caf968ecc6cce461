// Explains the words of Raft that a page uses, for a reader who comes to it first.

const words: readonly (readonly [occurs: RegExp, says: string])[] = [
  [/\bterms? \d/, 'Each election starts a new **term**, and the terms are numbered.'],
  [
    /heartbeat/i,
    'A leader keeps sending **heartbeats**, and a node that misses them for too long **times out**.',
  ],
  [/\bquorums?\b/, 'A **quorum** is enough nodes to decide something: a majority.'],
  [/\bRPC/, 'An **RPC** is a request to another node, together with its reply.'],
  [/AppendEntries/, '**AppendEntries** is the message that carries a heartbeat or entries.'],
  [/commit/i, 'An entry of the log is **committed** once Raft promises never to undo it.'],
  [/truncat(?!e-)/i, 'To **truncate** a log is to delete its entries from some index on.'],
  [/durable/, 'What is **durable** is on disk, and survives a crash.'],
  [/state machine/, 'The **state machine** is the data that committed entries change.'],
  [/no-op/, 'A **no-op** is the empty entry with which a leader begins its term.'],
  [
    /pre-?vot|pre-candidate/i,
    'A **pre-candidate** first asks for **pre-votes**: whether it could win an election.',
  ],
  [/§|Figure \d/, '“§” and “Figure” refer to the [Raft paper](https://raft.github.io/raft.pdf).'],
  [/thesis/, 'The “thesis” is [Ongaro’s dissertation](https://github.com/ongardie/dissertation).'],
];

/** A line in small type, or none if the text has no such word. */
export function wordsIn(text: string): readonly string[] {
  const found = words.filter(([occurs]) => occurs.test(text)).map(([, says]) => says);
  return found.length > 0 ? [`<sub>${found.join(' ')}</sub>`] : [];
}
