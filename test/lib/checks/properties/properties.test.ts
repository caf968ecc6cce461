// The properties of Figure 3 and a few others, each broken by hand and each nearly broken. What counts is all that ever was,
// not only the present.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { createChecker } from '../../../../lib/checks/checker.ts';
import { describeViolation } from '../../../../lib/checks/property.ts';
import type { NodeState } from '../../../../lib/node/contract.ts';
import { Log } from '../../../../lib/node/log.ts';
import { getPropertyByName } from '../../../../lib/chapter/scenario.ts';

/**
 * Reads a state such as `A leads 2 with 1a 2b, commits 1`: A is the leader of term 2, and its log holds command a of term 1
 * and command b of term 2.
 */
function stateFrom(line: string): NodeState {
  const [, id = '', role, term, log, vote, committed, applied] =
    /^(\w) (leads|follows) (\d)(?: with ([^,]*))?(?:, votes for (\w+))?(?:, commits (\d))?(?:, applies (\d))?$/.exec(
      line,
    ) ?? [];
  if (!role) throw new Error(`expected a state: ${line}`);
  const entries = log
    ?.split(' ')
    .map((word) => ({ term: Number(word[0]), command: word.slice(1) }));
  return {
    id,
    peers: [],
    role: role === 'leads' ? 'leader' : 'follower',
    currentTerm: Number(term),
    log: Log.of(entries ?? []),
    votedFor: vote ?? null,
    commitIndex: Number(committed ?? applied ?? 0),
    lastApplied: Number(applied ?? 0),
  };
}

/** The first violation when a run shows these states one after the other. */
function violationIn(property: string, states: readonly NodeState[]) {
  const check = createChecker([getPropertyByName(property, chapters)]);
  const found = states.map((state, index) => check({ step: index + 1, node: state.id, state }));
  return found.find((violation) => violation !== undefined);
}

/** What breaks a property, each with the two facts that contradict each other, and what does not. */
const cases: Readonly<Record<string, readonly (readonly [states: string[], says?: string])[]>> = {
  'Election Safety': [
    [['A leads 1', 'A follows 2', 'B leads 1'], '1: A leads term 1; 3: B leads term 1'],
    [['A leads 1', 'B leads 2', 'A leads 1']],
  ],
  'One vote per term': [
    [
      ['A follows 1, votes for B', 'A follows 1', 'A follows 1, votes for C'],
      '1: A has votedFor B in term 1; 3: A has votedFor C in term 1',
    ],
    [['A follows 1, votes for B', 'C follows 1, votes for C', 'A follows 2, votes for C']],
  ],
  'Terms never decrease': [
    [
      ['A follows 1', 'B follows 0', 'A follows 3', 'A follows 2'],
      '3: A is in term 3; 4: A is in term 2',
    ],
  ],
  'Leader Append-Only': [
    [
      ['A leads 2 with 1a 2b', 'A leads 2 with 1a 2c'],
      '1: A leads term 2 and stores b (term 2) at index 2; 2: A still leads term 2 and has changed its log at index 2',
    ],
    [
      ['A leads 2 with 1a 2b', 'B follows 2 with 1a', 'A leads 2 with 1a 2b', 'A leads 2 with 1a'],
      '3: A leads term 2 and stores b (term 2) at index 2; 4: A still leads term 2 and has changed its log at index 2',
    ],
    // It cuts its log as a follower.
    [['A leads 2 with 1a 2b 2c', 'A follows 3 with 1a 3d', 'A leads 4 with 1a 3d 4e']],
  ],
  'Log Matching': [
    [
      ['A follows 1 with 1a 1b', 'A follows 2 with 1a', 'B follows 2 with 1a 1x'],
      '1: A stores b (term 1) at index 2, after an entry from term 1; 3: B stores x (term 1) at index 2, after an entry from term 1',
    ],
    [
      ['A follows 3 with 1a 3c', 'B follows 3 with 2a 3c'],
      '1: A stores c (term 3) at index 2, after an entry from term 1; 2: B stores c (term 3) at index 2, after an entry from term 2',
    ],
    [['A follows 3 with 1a 2b 2c', 'B follows 3 with 1a 3b', 'A follows 3 with 1a 3b']],
  ],
  'Leader Completeness': [
    [
      ['A leads 1 with 1a 1b, commits 2', 'A follows 1', 'B leads 2 with 1a 2c'],
      '1: A leads term 1 and commits b (term 1) at index 2; 3: B leads term 2 without the entry at index 2',
    ],
    [
      [
        'A leads 2 with 1a 2b',
        'B leads 3 with 1a 3c',
        'B follows 4',
        'A leads 2 with 1a 2b, commits 2',
      ],
      '2: B leads term 3; 4: A leads term 2 and commits b (term 2) at index 2, which the leader of term 3 lacked when it was elected',
    ],
    // Figure 8: A counts an entry of an older term as committed.
    [
      [
        'A leads 2 with 1a 2b',
        'E leads 3 with 1a 3c',
        'A leads 4 with 1a 2b, commits 2',
        'E leads 5 with 1a 3c',
      ],
      '3: A leads term 4 and commits b (term 2) at index 2; 4: E leads term 5 without the entry at index 2',
    ],
    // A led before d was committed, and nobody committed c.
    [
      [
        'A leads 1 with 1a 1b 1c, commits 2',
        'B leads 2 with 1a 1b 2d, commits 3',
        'A leads 1 with 1a 1b 1c, commits 2',
        'C follows 2 with 1a, commits 1',
      ],
    ],
  ],
  'State Machine Safety': [
    [
      [
        'A follows 1 with 1a 1b, applies 2',
        'A follows 1, applies 2',
        'B follows 1 with 1a 2c, applies 2',
      ],
      '1: A applies b (term 1) at index 2; 3: B applies c (term 2) at index 2',
    ],
    [
      ['A follows 1 with 1a, applies 1', 'A follows 1 with 1a, applies 2'],
      '2: A applies index 2, but its log ends at index 1; 2: A applies index 2, but its log ends at index 1',
    ],
    // The logs differ only beyond what is applied.
    [['A follows 1 with 1a 1b, applies 1', 'B follows 1 with 1a 2c, applies 2']],
  ],
  'commitIndex never decreases': [
    [
      [
        'A follows 1 with 1a 1b, commits 2',
        'B follows 1 with 1a 1b, commits 1',
        'A follows 2 with 1a 1b, commits 1',
      ],
      '1: A has commitIndex 2; 3: A has commitIndex 1',
    ],
    [
      ['A follows 1 with 1a 1b, commits 2', 'A follows 2 with 1a, commits 2'],
      "2: A's log ends at index 1; 2: A has commitIndex 2",
    ],
    [['A follows 1 with 1a 1b 1c, commits 2', 'A follows 2 with 1a 1b, commits 2']],
  ],
};

for (const [property, runs] of Object.entries(cases)) {
  test(`${property} is judged by all that ever was`, (t) => {
    for (const [lines, says] of runs) {
      const found = violationIn(property, lines.map(stateFrom));
      const facts = found && [found.earlier, found.later];
      const said = facts?.map(({ step, says }) => `${step}: ${says}`).join('; ');
      t.equal(said, says, lines.join('; '));
    }
    t.end();
  });
}

test('a log that is a plain list is judged in the same way', (t) => {
  const plain = (line: string) => {
    const state = stateFrom(line);
    return { ...state, log: Log.of(state.log ?? []).entriesFrom(1) };
  };
  const first = plain('A leads 2 with 1a 2b');
  for (const property of ['Leader Append-Only', 'Log Matching']) {
    t.notOk(
      violationIn(property, [first, plain('A leads 2 with 1a 2b')]),
      'another list of the same',
    );
    t.ok(violationIn(property, [first, plain('A leads 2 with 1a 2c')]), 'a changed one');
  }
  t.end();
});

test('a violation names its property, the step, and the two facts', (t) => {
  const violation = violationIn(
    'Terms never decrease',
    ['A follows 3', 'A follows 2'].map(stateFrom),
  );
  t.equal(
    violation && describeViolation(violation),
    'Terms never decrease (§5.1, Fig. 2 currentTerm) is violated at step 2:\n' +
      '  step 1: A is in term 3\n' +
      '  step 2: A is in term 2',
  );
  t.end();
});

test('a node that has replied to a leader votes only for a candidate that the leader has chosen', (t) => {
  const message = (type: string, from: string, to: string, more: object) =>
    Object.assign({ type, from, to, term: 1 }, more);
  const heartbeat = message('AppendEntries', 'A', 'C', {});
  const reply = message('AppendEntriesReply', 'C', 'A', { success: true });
  const request = message('RequestVote', 'B', 'C', { term: 2 });
  const vote = message('RequestVoteReply', 'C', 'B', { term: 2, voteGranted: true });
  const votesAfter = (type: string) => {
    const check = createChecker([
      getPropertyByName('A node that hears from a leader does not vote', chapters),
    ]);
    const handle = (step: number, node: string, event: typeof heartbeat, said: typeof reply) => {
      const state = stateFrom(`${node} follows ${said.term}`);
      return check({ step, node, state, event, effects: [{ type: 'send', message: said }] });
    };
    handle(1, 'C', heartbeat, reply);
    check({ step: 2, node: 'B', state: stateFrom('B follows 1') });
    handle(3, 'B', message(type, 'A', 'B', {}), request);
    return handle(4, 'C', request, vote);
  };
  t.equal(votesAfter('TimeoutNow'), undefined);
  t.ok(votesAfter('PreVoteReply'));
  t.end();
});
