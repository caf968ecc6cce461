// Tests the safety properties of the paper's Figure 3, and a few others, on handwritten runs that
// violate them or nearly do. A property covers the whole run, so a state can contradict one that is
// long gone. A violation consists of two facts that contradict each other, each with its step.

import test from 'tape';
import { chapters } from '../../../../chapters/chapters.ts';
import { createChecker } from '../../../../lib/checks/checker.ts';
import { describeViolation } from '../../../../lib/checks/property.ts';
import type { NodeState } from '../../../../lib/node/contract.ts';
import { Log } from '../../../../lib/node/log.ts';
import { getPropertyByName } from '../../../../lib/chapter/scenario.ts';

const statePattern = new RegExp(
  '^(?<id>\\w) (?<role>leads|follows) (?<term>\\d)' +
    '(?: with (?<log>[^,]*))?' +
    '(?:, votes for (?<vote>\\w+))?' +
    '(?:, commits (?<committed>\\d))?' +
    '(?:, applies (?<applied>\\d))?$',
);

/**
 * Reads a state such as `A leads 2 with 1a 2b, commits 1`: A is the leader of term 2, its log has
 * command a of term 1 and command b of term 2, and its commitIndex is 1. `applies 1` sets both
 * lastApplied and commitIndex.
 */
function parseState(line: string): NodeState {
  const match = statePattern.exec(line);
  if (!match) throw new Error(`expected a state: ${line}`);

  const { id, role, term, log, vote, committed, applied } = match.groups;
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

/**
 * Runs for each property. `states` has one state for each step, counted from 1. `facts` are those
 * of the expected violation, as `step: sentence`. A run without `facts` must violate nothing.
 */
const runsByProperty = {
  'Election Safety': [
    {
      about: 'two nodes lead term 1, at different times',
      states: ['A leads 1', 'A follows 2', 'B leads 1'],
      facts: ['1: A leads term 1', '3: B leads term 1'],
    },
    {
      about: 'two nodes lead different terms',
      states: ['A leads 1', 'B leads 2', 'A leads 1'],
    },
  ],
  'One vote per term': [
    {
      about: 'a node forgets its vote, and votes for another',
      states: ['A follows 1, votes for B', 'A follows 1', 'A follows 1, votes for C'],
      facts: ['1: A has votedFor B in term 1', '3: A has votedFor C in term 1'],
    },
    {
      about: 'a node votes for another in the next term',
      states: ['A follows 1, votes for B', 'C follows 1, votes for C', 'A follows 2, votes for C'],
    },
  ],
  'Terms never decrease': [
    {
      about: 'a node goes back from term 3 to term 2',
      states: ['A follows 1', 'B follows 0', 'A follows 3', 'A follows 2'],
      facts: ['3: A is in term 3', '4: A is in term 2'],
    },
  ],
  'Leader Append-Only': [
    {
      about: 'a leader replaces its last entry',
      states: ['A leads 2 with 1a 2b', 'A leads 2 with 1a 2c'],
      facts: [
        '1: A leads term 2 and stores b (term 2) at index 2',
        '2: A still leads term 2 and has changed its log at index 2',
      ],
    },
    {
      about: 'a leader deletes its last entry',
      states: [
        'A leads 2 with 1a 2b',
        'B follows 2 with 1a',
        'A leads 2 with 1a 2b',
        'A leads 2 with 1a',
      ],
      facts: [
        '3: A leads term 2 and stores b (term 2) at index 2',
        '4: A still leads term 2 and has changed its log at index 2',
      ],
    },
    {
      about: 'a node cuts its log while it is a follower',
      states: ['A leads 2 with 1a 2b 2c', 'A follows 3 with 1a 3d', 'A leads 4 with 1a 3d 4e'],
    },
  ],
  'Log Matching': [
    {
      about: 'an index and term have two commands, at different times',
      states: ['A follows 1 with 1a 1b', 'A follows 2 with 1a', 'B follows 2 with 1a 1x'],
      facts: [
        '1: A stores b (term 1) at index 2, after an entry from term 1',
        '3: B stores x (term 1) at index 2, after an entry from term 1',
      ],
    },
    {
      about: 'equal entries follow different entries',
      states: ['A follows 3 with 1a 3c', 'B follows 3 with 2a 3c'],
      facts: [
        '1: A stores c (term 3) at index 2, after an entry from term 1',
        '2: B stores c (term 3) at index 2, after an entry from term 2',
      ],
    },
    {
      about: 'logs differ at an index where the terms differ, too',
      states: ['A follows 3 with 1a 2b 2c', 'B follows 3 with 1a 3b', 'A follows 3 with 1a 3b'],
    },
  ],
  'Leader Completeness': [
    {
      about: 'a later leader lacks a committed entry',
      states: ['A leads 1 with 1a 1b, commits 2', 'A follows 1', 'B leads 2 with 1a 2c'],
      facts: [
        '1: A leads term 1 and commits b (term 1) at index 2',
        '3: B leads term 2 without the entry at index 2',
      ],
    },
    {
      about: 'an entry is committed after a later leader was elected without it',
      states: [
        'A leads 2 with 1a 2b',
        'B leads 3 with 1a 3c',
        'B follows 4',
        'A leads 2 with 1a 2b, commits 2',
      ],
      facts: [
        '2: B leads term 3',
        '4: A leads term 2 and commits b (term 2) at index 2, which the leader of term 3 lacked when it was elected',
      ],
    },
    {
      about: 'a leader commits an entry of an older term, as in Figure 8',
      states: [
        'A leads 2 with 1a 2b',
        'E leads 3 with 1a 3c',
        'A leads 4 with 1a 2b, commits 2',
        'E leads 5 with 1a 3c',
      ],
      facts: [
        '3: A leads term 4 and commits b (term 2) at index 2',
        '4: E leads term 5 without the entry at index 2',
      ],
    },
    {
      about: 'a leader lacks only what a later term commits, or what nobody commits',
      states: [
        'A leads 1 with 1a 1b 1c, commits 2',
        'B leads 2 with 1a 1b 2d, commits 3',
        'A leads 1 with 1a 1b 1c, commits 2',
        'C follows 2 with 1a, commits 1',
      ],
    },
  ],
  'State Machine Safety': [
    {
      about: 'two nodes apply different entries at index 2',
      states: [
        'A follows 1 with 1a 1b, applies 2',
        'A follows 1, applies 2',
        'B follows 1 with 1a 2c, applies 2',
      ],
      facts: ['1: A applies b (term 1) at index 2', '3: B applies c (term 2) at index 2'],
    },
    {
      about: 'a node applies an index beyond its log',
      states: ['A follows 1 with 1a, applies 1', 'A follows 1 with 1a, applies 2'],
      facts: [
        '2: A applies index 2, but its log ends at index 1',
        '2: A applies index 2, but its log ends at index 1',
      ],
    },
    {
      about: 'logs differ only beyond what both nodes have applied',
      states: ['A follows 1 with 1a 1b, applies 1', 'B follows 1 with 1a 2c, applies 2'],
    },
  ],
  'commitIndex never decreases': [
    {
      about: 'a node lowers its commitIndex',
      states: [
        'A follows 1 with 1a 1b, commits 2',
        'B follows 1 with 1a 1b, commits 1',
        'A follows 2 with 1a 1b, commits 1',
      ],
      facts: ['1: A has commitIndex 2', '3: A has commitIndex 1'],
    },
    {
      about: 'a node deletes a committed entry',
      states: ['A follows 1 with 1a 1b, commits 2', 'A follows 2 with 1a, commits 2'],
      facts: ["2: A's log ends at index 1", '2: A has commitIndex 2'],
    },
    {
      about: 'a node deletes an uncommitted entry',
      states: ['A follows 1 with 1a 1b 1c, commits 2', 'A follows 2 with 1a 1b, commits 2'],
    },
  ],
};

for (const [property, runs] of Object.entries(runsByProperty)) {
  for (const { about, states, facts } of runs) {
    test(`"${property}" ${facts ? 'is violated' : 'holds'} if ${about}`, (t) => {
      const violation = violationIn(property, states.map(parseState));

      const foundFacts =
        violation &&
        [violation.earlier, violation.later].map(({ step, says }) => `${step}: ${says}`);
      t.equal(foundFacts?.join('; '), facts?.join('; '));
      t.end();
    });
  }
}

test('a log that is a plain array is compared by its entries, just like a Log', (t) => {
  const withArrayLog = (line: string) => {
    const state = parseState(line);
    return { ...state, log: Log.of(state.log ?? []).entriesFrom(1) };
  };
  const first = withArrayLog('A leads 2 with 1a 2b');
  const equalCopy = withArrayLog('A leads 2 with 1a 2b');
  const changed = withArrayLog('A leads 2 with 1a 2c');

  for (const property of ['Leader Append-Only', 'Log Matching']) {
    t.notOk(violationIn(property, [first, equalCopy]), `${property}: the same entries`);
    t.ok(violationIn(property, [first, changed]), `${property}: a changed entry`);
  }
  t.end();
});

test('the description of a violation names its property, the step, and the two facts', (t) => {
  const states = ['A follows 3', 'A follows 2'].map(parseState);

  const violation = violationIn('Terms never decrease', states);

  t.equal(
    violation && describeViolation(violation),
    'Terms never decrease (§5.1, Fig. 2 currentTerm) is violated at step 2:\n' +
      '  step 1: A is in term 3\n' +
      '  step 2: A is in term 2',
  );
  t.end();
});

test('a node that has replied to a leader may vote only for a candidate that the leader has chosen', (t) => {
  const property = getPropertyByName('A node that hears from a leader does not vote', chapters);
  const heartbeat = { type: 'AppendEntries', from: 'A', to: 'C', term: 1 };
  const reply = { type: 'AppendEntriesReply', from: 'C', to: 'A', term: 1, success: true };
  const request = { type: 'RequestVote', from: 'B', to: 'C', term: 2 };
  const vote = { type: 'RequestVoteReply', from: 'C', to: 'B', term: 2, voteGranted: true };

  /** C replies to its leader A. A message of this type from A makes B ask, and C votes for B. */
  function violationIfElectionStartsOn(type: string) {
    const check = createChecker([property]);
    const checkStep = (step: number, node: string, { receives, sends }) => {
      const state = parseState(`${node} follows ${sends.term}`);
      return check({
        step,
        node,
        state,
        event: receives,
        effects: [{ type: 'send', message: sends }],
      });
    };

    checkStep(1, 'C', { receives: heartbeat, sends: reply });
    check({ step: 2, node: 'B', state: parseState('B follows 1') });
    checkStep(3, 'B', { receives: { type, from: 'A', to: 'B', term: 1 }, sends: request });
    return checkStep(4, 'C', { receives: request, sends: vote });
  }

  t.equal(violationIfElectionStartsOn('TimeoutNow'), undefined, 'A has chosen B as its successor');
  t.ok(violationIfElectionStartsOn('PreVoteReply'), 'it is an ordinary election');
  t.end();
});
