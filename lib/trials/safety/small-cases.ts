// Every small case of committing, voting, and repair. Only the network and the timers steer the nodes, and no field of a message is read, so
// these runs fit any design. A run that does not get to its case ends with `miss`.

import type { Run } from '../../cluster/run.ts';
import type { NodeId } from '../../node/contract.ts';
import {
  beat,
  converse,
  holdBack,
  maxElections,
  startElection,
  winElection,
  write,
} from '../drivers/deliver.ts';
import type { SmallCases } from '../trial.ts';
import { endless, leads, logAt, miss, oneRunOfEach, others } from '../trial.ts';

/** No case has a longer log. */
const maxEntries = 3;

/** A leader that goes back one entry with each heartbeat, and then sends one with each, needs this many. */
const maxBeats = 2 * (maxEntries + 2);

/** Nodes that talk without end would use up their limits in so many runs. */
const maxSteps = 200;

const upTo = (last: number) => Array.from({ length: last + 1 }, (_, each) => each);

function casesOf<Case>(
  about: Pick<SmallCases, 'name' | 'covers'>,
  cases: readonly (Case & { readonly size: number })[],
  play: (run: Run, each: Case) => void,
): SmallCases {
  const scripts = cases.map((each) => ({
    size: each.size,
    play(run: Run) {
      run.listen(() => run.steps > maxSteps && miss(endless(maxSteps)));
      play(run, each);
    },
  }));
  return { ...about, ...oneRunOfEach(...scripts) };
}

/** The voters hear the candidate in this order. Nobody hears of its victory yet. */
function elect(run: Run, candidate: NodeId, voters: readonly NodeId[], late: Set<number>): void {
  const until = () => leads(run, candidate);
  if (until()) return;
  winElection(run, candidate, voters, () => {
    // The second round is for the votes that follow pre-votes.
    for (const voter of [...voters, ...voters]) converse(run, [candidate, voter], { late, until });
  });
}

/** Clients fill a leader's log. A no-op takes the place of a command. */
function fill(run: Run, node: NodeId, length: number): void {
  for (let left = length - logAt(run, node).lastIndex; left > 0 && !run.violation; left--)
    write(run, node);
  // Some leaders collect commands until their heartbeat is due.
  if (logAt(run, node).lastIndex < length) beat(run, node);
  if (logAt(run, node).lastIndex !== length) miss(`${node} does not have ${length} entries`);
}

/** A leader and one follower talk until their logs end alike. */
function copy(run: Run, leader: NodeId, follower: NodeId, late: Set<number>): void {
  for (let beats = 0; beats <= maxBeats && !run.violation; beats++) {
    if (beats > 0) beat(run, leader);
    converse(run, [leader, follower], { late });
    const its = logAt(run, leader);
    const theirs = logAt(run, follower);
    if (its.lastIndex === theirs.lastIndex && its.lastTerm === theirs.lastTerm) return;
  }
  miss(`${follower} does not get the log of ${leader}`);
}

/**
 * How many followers get the first entry, and how many of those the others. Followers are interchangeable, and get an entry one
 * after the other, so a run also passes through the cases in which fewer of them have the last one. Three nodes come first, because
 * two tell a reader less.
 */
const spreads = [3, 2, 4, 5].flatMap((size) =>
  upTo(size - 1).flatMap((first) => upTo(first).map((later) => ({ size, first, later }))),
);

export const smallCommits = casesOf(
  {
    name: 'small-commits',
    covers: 'committing (2 to 5 nodes, each follower with 0 to 3 entries of the current term)',
  },
  spreads,
  (run, { first, later }) => {
    const followers = others(run, 'A');
    const late = new Set<number>();
    // Some leaders count only when their heartbeat is due.
    const letCount = () => beat(run, 'A')?.sent?.forEach(({ id }) => late.add(id));
    elect(run, 'A', followers, late);
    for (let length = 1; length <= maxEntries; length++) {
      fill(run, 'A', length);
      for (const follower of followers.slice(0, length === 1 ? first : later)) {
        if (length === maxEntries) letCount();
        copy(run, 'A', follower, late);
      }
    }
    letCount();
  },
);

/** Two logs begin with `shared` entries. The first leader has `older` more of the same term, and the second `newer` of its own. */
interface Pair {
  readonly shared: number;
  readonly older: number;
  readonly newer: number;
  /** A is the first leader, and B the second. */
  readonly candidate: NodeId;
}

const entriesIn = ({ shared, older, newer }: Pair) => 2 * shared + older + newer;

const pairs = upTo(maxEntries)
  .flatMap((shared) =>
    upTo(maxEntries - shared).flatMap((older) =>
      upTo(maxEntries - shared).flatMap((newer) =>
        // Between equal logs, it does not matter who asks.
        (older + newer > 0 ? ['B', 'A'] : ['B']).map((candidate) => ({
          size: 3,
          shared,
          older,
          newer,
          candidate,
        })),
      ),
    ),
  )
  .sort((one, other) => entriesIn(one) - entriesIn(other));

/** A leader hears of a later term, which its rival begins but does not win. No log changes. */
function depose(run: Run, leader: NodeId, rival: NodeId, late: Set<number>): void {
  const isLater = () =>
    (run.stateOf(rival).currentTerm ?? 0) > (run.stateOf(leader).currentTerm ?? 0);
  if (!leads(run, leader)) return;
  for (let tries = 0; tries < maxElections && !isLater() && !run.violation; tries++) {
    startElection(run, [rival, 'C'], rival);
    converse(run, [rival, 'C'], { late, until: isLater });
    holdBack(run, late);
  }
  if (!isLater()) miss(`${rival} begins no later term`);
  const request = run.cluster.inFlight.findLast(
    ({ message: { type, from, to } }) => type === 'RequestVote' && from === rival && to === leader,
  );
  if (request) run.act({ type: 'deliver', message: run.cluster.addressOf(request) });
  holdBack(run, late);
  // A leader may ignore candidates (thesis §4.2.3), but not the reply to its heartbeat.
  if (leads(run, leader)) beat(run, leader);
  converse(run, [leader, rival], { late });
  holdBack(run, late);
  if (leads(run, leader)) miss(`${leader} does not step down`);
}

/** Gives A and B their logs. Then the candidate asks the other for a vote, and wins in any case, because C has no entries. */
function vote(run: Run, { shared, older, newer, candidate }: Pair, late: Set<number>): NodeId {
  const voter = candidate === 'A' ? 'B' : 'A';
  if (shared + older > 0) {
    elect(run, 'A', ['C'], late);
    if (shared > 0) {
      fill(run, 'A', shared);
      copy(run, 'A', 'B', late);
    }
    fill(run, 'A', shared + older);
    holdBack(run, late);
  }
  if (newer > 0) {
    elect(run, 'B', ['C'], late);
    fill(run, 'B', shared + newer);
    holdBack(run, late);
  }
  depose(run, 'A', 'B', late);
  depose(run, 'B', 'A', late);
  const { currentTerm: term } = run.stateOf(voter);
  elect(run, candidate, [voter, 'C'], late);
  if (run.stateOf(candidate).currentTerm === term) miss(`${voter} may have voted already`);
  return voter;
}

const twoLogs = 'two logs of 0 to 3 entries from two terms';

export const smallVotes = casesOf(
  { name: 'small-votes', covers: `voting (${twoLogs})` },
  pairs,
  (run, pair) => vote(run, pair, new Set()),
);

export const smallRepairs = casesOf(
  { name: 'small-repairs', covers: `voting and repair (${twoLogs})` },
  pairs,
  (run, pair) => {
    const late = new Set<number>();
    const voter = vote(run, pair, late);
    const { candidate, shared, older, newer } = pair;
    // Only an entry of the new leader is sure to replace those that it lacks.
    fill(run, candidate, shared + (candidate === 'A' ? older : newer) + 1);
    copy(run, candidate, voter, late);
  },
);
