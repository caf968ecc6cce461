// The cases of slips-on-screen.long.ts. A slip is one wrong line in an otherwise solved exercise,
// which then loses an attack. Each exercise is that of the chapter's simulated student (see
// students/), with some rules rewritten to have helper functions or longer code. So a slip is
// either in the code here, or in that student's exercise.

import type { Student } from './student.ts';

interface Solution {
  /** Replaces the simulated student's code for these rules, with one piece for each todo. */
  readonly code?: ReturnType<Student>;
  /** Functions of the student's own, which are appended to the file. */
  readonly helpers?: string;
  /** Each is tried on its own. The right text occurs once in the file. */
  readonly slips: readonly (readonly [right: string, wrong: string])[];
}

/** Correct solutions and their slips, by the number of the chapter. */
export const solutions: Readonly<Record<number, Solution>> = {
  3: {
    code: { 'count-vote': ['counts(me, reply)'] },
    helpers: `
function isNew(
  votes: readonly string[],
  from: string,
): boolean {
  return !votes.includes(from);
}

function counts(me: VotingState, reply: Reply): boolean {
  // Old replies don't count.
  if (reply.term !== me.currentTerm) {
    return false;
  }
  return reply.voteGranted && isNew(me.votesGranted, reply.from);
}`,
    slips: [
      ['!votes.includes(from)', 'votes.length > 0'],
      ['reply.term !== me.currentTerm', 'reply.term > me.currentTerm'],
      ['me.votedFor = request.from', 'me.votedFor = null'],
      ['(me.peers.length + 1) / 2', 'me.peers.length / 2'],
    ],
  },
  4: {
    code: {
      'grant-vote': ['compareLogs(candidate, log) >= 0'],
      'learn-commit-index': ['known(append) > me.commitIndex', 'me.commitIndex = known(append)'],
    },
    helpers: `
const compareLogs = (
  candidate: {
    /** The index of its last entry. */
    readonly lastLogIndex: number;
    readonly lastLogTerm: number;
  },
  log: Log,
): number =>
  candidate.lastLogTerm - log.lastTerm ||
  candidate.lastLogIndex - log.lastIndex;

function known(append: Append) {
  const covered = lastIndexOf(append);
  return Math.min(append.leaderCommit, covered);
}`,
    slips: [
      ['candidate.lastLogIndex - log.lastIndex', 'log.lastIndex - candidate.lastLogIndex'],
      ['Math.min(append.leaderCommit, covered)', 'Math.max(append.leaderCommit, covered)'],
      ['[majority(me) - 1]', '[majority(me) - 2]'],
      ['me.log.upTo(append.prevLogIndex).append(', 'me.log.append('],
    ],
  },
  5: {
    code: {
      'jump-back': [
        'reply.prevLogIndex > (me.matchIndex[reply.from] ?? 0)',
        `const lowest = (me.matchIndex[reply.from] ?? 0) + 1;
    const next = Math.max(lowest, Math.min(hinted(me.log, reply), reply.prevLogIndex));
    me.nextIndex = { ...me.nextIndex, [reply.from]: next }`,
      ],
    },
    helpers: `
function hinted(
  log: Log,
  reply: { conflictTerm: number; conflictIndex: number },
): number {
  const mine = reply.conflictTerm === 0 ? 0 : log.lastIndexOf(reply.conflictTerm);
  return mine > 0 ? mine + 1 : reply.conflictIndex;
}`,
    slips: [
      ['mine > 0 ? mine + 1 : reply.conflictIndex', 'reply.conflictIndex'],
      ['? me.log.lastIndex + 1', '? append.prevLogIndex'],
      ['me.log.upTo(append.prevLogIndex);', 'me.log.upTo(append.prevLogIndex + 9);'],
    ],
  },
  6: {
    code: { 'step-down': ['!hasQuorum(me)', "me.role = 'follower';\n    stopLeading(me)"] },
    helpers: `
const reachable = (me: State) => me.heardFrom.length + 1;

function hasQuorum(me: State): boolean {
  const needed = chapter3.majority(me);
  return reachable(me) >= needed;
}`,
    slips: [
      ['me.heardFrom.length + 1', 'me.heardFrom.length'],
      ['reachable(me) >= needed', 'reachable(me) > needed'],
      ['(majorityIndex(me)) === me.currentTerm', '(majorityIndex(me)) <= me.currentTerm'],
    ],
  },
  7: {
    code: {
      'count-pre-vote': [
        `
      me.role === 'pre-candidate' &&
      reply.voteGranted &&
      reply.nextTerm === me.currentTerm + 1`,
        'me.preVotesGranted = [...me.preVotesGranted, reply.from].sort()',
      ],
    },
    slips: [
      ['reply.nextTerm === me.currentTerm + 1', 'reply.nextTerm <= me.currentTerm + 1'],
      ["!me.hearsLeader && me.role !== 'leader'", '!me.hearsLeader'],
      ['nextTerm, voteGranted: true', 'nextTerm, voteGranted: false'],
    ],
  },
  8: {
    code: { 'adopt-newer-term': ['saveTerm(me, act)'] },
    helpers: `
function saveTerm(
  me: State,
  act: Act,
): void {
  const { currentTerm, votedFor } = me;
  act.persist({ currentTerm, votedFor });
}`,
    slips: [
      ['act.persist({ currentTerm, votedFor })', 'act.persist({ votedFor })'],
      ['act.persist({ votedFor: me.votedFor })', 'act.persist({ votedFor: null })'],
      ['{ upTo: me.log.lastIndex }', '{ upTo: me.log.lastIndex + 9 }'],
    ],
  },
  9: {
    code: {
      'apply-committed': [
        `const { client, sequence } = command;
  const session = client === undefined ? undefined : me.sessions[client];
  if (session !== undefined && sequence !== undefined) {
    if (sequence < session.sequence) return undefined;
    if (sequence === session.sequence) return { ...whose(command), result: session.result };
  }
  const { store, result } = execute(me.machine, command.command);
  me.machine = store;
  if (client !== undefined && sequence !== undefined) {
    me.sessions = { ...me.sessions, [client]: { sequence, result } };
  }
  return { ...whose(command), result }`,
      ],
      'read-by-lease': ['holdsLease(me) && knowsCommitted(me)'],
    },
    helpers: `
const knowsCommitted = ({ log, commitIndex, currentTerm }: State): boolean =>
  log.termAt(commitIndex) === currentTerm;`,
    slips: [
      ['if (sequence < session.sequence)', 'if (sequence < 0)'],
      ['[client]: { sequence, result }', '[client]: { sequence: 0, result }'],
      ['log.termAt(commitIndex) === currentTerm', 'log.lastTerm === currentTerm'],
      ['round: me.round }', 'round: me.round - 1 }'],
    ],
  },
  10: {
    code: { 'store-chunk': ['me.receiving !== null && fits(me.receiving, install)'] },
    helpers: `
function isSameSnapshot(a: Receiving, b: Install): boolean {
  return a.term === b.term && a.lastIncludedIndex === b.lastIncludedIndex;
}

function fits(
  receiving: Receiving,
  install: Install,
): boolean {
  if (!isSameSnapshot(receiving, install)) return false;
  return receiving.data.length === install.offset;
}`,
    slips: [
      ['receiving.data.length === install.offset', 'receiving.data.length >= install.offset'],
      ['a.term === b.term && a.lastIncludedIndex === b.lastIncludedIndex', 'a.term === b.term'],
      ['lastIncludedIndex: me.lastApplied,', 'lastIncludedIndex: me.log.lastIndex,'],
    ],
  },
  11: {
    code: { 'become-leader': ['me.configuration.every((group) => wins(me.votesGranted, group))'] },
    helpers: `
function countIn(group: readonly string[], votes: readonly string[]): number {
  return votes.filter((node) => group.includes(node)).length;
}

function wins(
  votes: readonly string[],
  group: readonly string[],
): boolean {
  const count = countIn(group, votes);
  return count > group.length / 2;
}`,
    slips: [
      ['votes.filter((node) => group.includes(node)).length', 'votes.length'],
      ['every((group) => wins', 'some((group) => wins'],
      ["me.hearsLeader || me.role === 'leader'", 'me.hearsLeader'],
    ],
  },
};
