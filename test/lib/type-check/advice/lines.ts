// The cases for mistakes.test.ts: lines that a student who follows the paper's Figure 2 might write
// in a rule, but that don't fit our API. Each comes with the line that the grader must suggest.

/** Where some lines are written: in a rule that handles one event, with one chapter's types. */
interface Place {
  /** The file in chapters/ that declares the types of the state and messages, and their name. */
  readonly protocol: readonly [file: string, name: string];
  /** The event that the rule handles, and the name of the parameter that holds it. */
  readonly on: readonly [event: string, name: string];
  /**
   * The student's line, and the suggested one, in which `…` is a blank for the student to fill in.
   * A line without a suggestion is correct, and must get no message.
   */
  readonly lines: readonly (readonly [written: string, instead?: string])[];
}

const terms = ['02-terms/terms.ts', 'Terms'] as const;
const voting = ['03-voting/voting.ts', 'Voting'] as const;
const replication = ['04-replication/state.ts', 'Replication'] as const;
const backoff = ['05-conflict-backoff/conflict-backoff.ts', 'ConflictBackoff'] as const;
const clients = ['09-clients/state.ts', 'Clients'] as const;
const snapshots = ['10-snapshots/state.ts', 'Snapshots'] as const;
const membership = ['11-membership/state.ts', 'Membership'] as const;

/**
 * A line can use `me` (the node's state), `act` (its effects), the event, and the variables `peer`,
 * `index`, and `entry`.
 */
// oxfmt-ignore
export const places: readonly Place[] = [
  { protocol: terms, on: ['AppendEntries', 'append'], lines: [
    ['me.currentTerm++;'],
    ["if (me.role = 'leader') return;", "if (me.role === 'leader') return;"],
    ['me.currentTerm = Math.max(me.currentTerm, append.term);'],
    ["me.state = 'leader';", "me.role = 'leader';"],
    ["me.role = 'Follower';", "me.role = 'follower';"],
    ["me.state = 'Leader';", "me.role = 'leader';"],
    ['me.role = Role.Candidate;', "me.role = 'candidate';"],
    ['if (me.role === LEADER) return;', "if (me.role === 'leader') return;"],
    ['me.term = append.term;', 'me.currentTerm = append.term;'],
    ['if (term > currentTerm) currentTerm = term;', 'if (… > me.currentTerm) me.currentTerm = …;'],
    ['index = this.term;', 'index = …;'],
    ["act.broadcast('AppendEntries');", "act.broadcast({ type: 'AppendEntries', term: … });"],
    ['this.currentTerm += 1;', 'me.currentTerm += 1;'],
    ['act.resetElectionTimer();', 'act.restartElectionTimer();'],
    ['me.restartElectionTimer();', 'act.restartElectionTimer();'],
    ['act.restartElectionTimer;', 'act.restartElectionTimer();'],
    ['act.reply({ term: me.currentTerm, success: false });', "act.reply({ type: 'AppendEntriesReply', term: me.currentTerm, success: false });"],
    ["act.broadcast({ type: 'AppendEntries', term: me.currentTerm, leaderId: me.id });", "act.broadcast({ type: 'AppendEntries', term: me.currentTerm });"],
    ["act.send({ type: 'AppendEntries', term: me.currentTerm }, peer);", "act.send(peer, { type: 'AppendEntries', term: me.currentTerm });"],
    ['for (const other in me.peers) console.log(other);', 'for (const other of me.peers) console.log(other);'],
  ] },
  { protocol: voting, on: ['RequestVote', 'request'], lines: [
    ['if (!me.votedFor) me.votedFor = request.from;'],
    ['me.votedFor = request.candidateId;', 'me.votedFor = request.from;'],
    ['me.votedFor = candidateId;', 'me.votedFor = …;'],
    ['me.votedfor = null;', 'me.votedFor = null;'],
    ['me.votedFor = undefined;', 'me.votedFor = null;'],
    ['me.votedFor = -1;', 'me.votedFor = null;'],
    ['me.votedFor = me;', 'me.votedFor = me.id;'],
    ['if (me.votedFor === undefined) return;', 'if (me.votedFor === null) return;'],
    ["act.reply({ type: 'RequestVoteReply', term: me.currentTerm, granted: true });", "act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: true });"],
    ["act.reply({ type: 'RequestVoteReply', term: me.currentTerm });", "act.reply({ type: 'RequestVoteReply', term: me.currentTerm, voteGranted: … });"],
  ] },
  { protocol: voting, on: ['RequestVoteReply', 'reply'], lines: [
    ['if (me.votesGranted.length > (me.peers.length + 1) / 2) return;'],
    ['me.votesGranted.push(reply.from);', 'me.votesGranted = [...me.votesGranted, reply.from];'],
    ['me.votesGranted.add(reply.from);', 'me.votesGranted = [...new Set([...me.votesGranted, reply.from])];'],
    ['me.votes.add(reply.from);', 'me.votesGranted = [...new Set([...me.votesGranted, reply.from])];'],
    ['me.votesGranted[reply.from] = true;', 'me.votesGranted = [...new Set([...me.votesGranted, reply.from])];'],
    ['me.votesGranted++;', 'me.votesGranted = [...me.votesGranted, reply.from];'],
    ['me.votesGranted = new Set([me.id]);', 'me.votesGranted = [me.id];'],
    ['me.votesGranted = 1;', 'me.votesGranted = [me.id];'],
    ['me.votesGranted.clear();', 'me.votesGranted = [];'],
    ['if (me.votesGranted.has(reply.from)) return;', 'if (me.votesGranted.includes(reply.from)) return;'],
    ['if (reply.from in me.votesGranted) return;', 'if (me.votesGranted.includes(reply.from)) return;'],
    ['if (me.votesGranted.size >= majority) return;', 'if (me.votesGranted.length >= majority(me)) return;'],
    ['if (me.votesGranted >= majority(me.peers)) return;', 'if (me.votesGranted.length >= majority(me)) return;'],
  ] },
  { protocol: replication, on: ['AppendEntriesReply', 'reply'], lines: [
    ['me.nextIndex[peer] = me.log.lastIndex + 1;'],
    ['me.matchIndex[reply.from] = Math.max(me.matchIndex[reply.from], reply.lastIndex);'],
    ['me.nextIndex[reply.from]--;'],
    ['me.nextIndex = { ...me.nextIndex, [peer]: 1 };'],
    ['for (const peer of me.peers) { me.nextIndex[peer] = me.log.length + 1; me.matchIndex[peer] = 0; sendEntries(peer); }',
      'for (const peer of me.peers) { me.nextIndex[peer] = me.log.lastIndex + 1; me.matchIndex[peer] = 0; sendEntries(me, peer, act); }'],
    ['nextIndex[peer] = log.length;', 'me.nextIndex[peer] = me.log.lastIndex + 1;'],
    ['sendEntries(me, act, peer);', 'sendEntries(me, peer, act);'],
    ['me.matchIndex[reply.from] = reply.matchIndex;', 'me.matchIndex[reply.from] = reply.lastIndex;'],
    ['for (let i = 0; i < me.peers.length; i++) me.matchIndex[i] = 0;', 'for (let i = 0; i < me.peers.length; i++) me.matchIndex[me.peers[i]] = 0;'],
    ['me.nextIndex.set(peer, 1);', 'me.nextIndex[peer] = 1;'],
    ['me.matchIndex.fill(0);', 'me.matchIndex = Object.fromEntries(me.peers.map((peer) => [peer, 0]));'],
    ['me.nextIndex = me.peers.map(() => me.log.length + 1);', 'me.nextIndex = Object.fromEntries(me.peers.map((peer) => [peer, me.log.lastIndex + 1]));'],
    ['me.nextIndex = me.votesGranted.map((id, i) => i);', 'me.nextIndex = Object.fromEntries(me.votesGranted.map((id, i) => [id, i]));'],
    ['me.nextIndex = new Map();', 'me.nextIndex = {};'],
    ['index = me.matchIndex.filter((each) => each >= index).length;', 'index = Object.values(me.matchIndex).filter((each) => each >= index).length;'],
    ['index = me.matchIndex.length;', 'index = Object.values(me.matchIndex).length;'],
    ['index = Object.values(me.matchIndex).sort()[1];', 'index = Object.values(me.matchIndex).sort((a, b) => a - b)[1];'],
    ['if (me.log[index].term === me.currentTerm) me.commitIndex = index;', 'if (me.log.termAt(index) === me.currentTerm) me.commitIndex = index;'],
    ['const prevLogTerm: number = me.log[me.nextIndex[peer] - 1].term;', 'const prevLogTerm: number = me.log.termAt(me.nextIndex[peer] - 1) ?? 0;'],
    ['const prevLogTerm: number = me.log.termAt(index);', 'const prevLogTerm: number = me.log.termAt(index) ?? 0;'],
    ['const entries = me.log.slice(me.nextIndex[peer]);', 'const entries = me.log.entriesFrom(me.nextIndex[peer]);'],
    ['const entries = me.log.slice(me.nextIndex[peer] - 1);', 'const entries = me.log.entriesFrom(me.nextIndex[peer]);'],
    ['const lastLogIndex = me.log.length - 1;', 'const lastLogIndex = me.log.lastIndex;'],
    ['const lastLogTerm = me.log[me.log.length - 1].term;', 'const lastLogTerm = me.log.lastTerm;'],
    ['const lastLogTerm = me.log.at(-1)?.term;', 'const lastLogTerm = me.log.lastTerm;'],
    ['index = me.lastLogIndex;', 'index = me.log.lastIndex;'],
  ] },
  { protocol: replication, on: ['AppendEntries', 'append'], lines: [
    ['me.commitIndex = Math.min(append.leaderCommit, append.prevLogIndex + append.entries.length);'],
    ['me.leaderId = leaderId;', 'me.leaderId = …;'],
    ['me.leaderId = append.leaderId;', 'me.leaderId = append.from;'],
    ['if (me.log[append.prevLogIndex]?.term !== append.prevLogTerm) return;', 'if (me.log.termAt(append.prevLogIndex) !== append.prevLogTerm) return;'],
    ['if (me.log[append.prevLogIndex - 1].term !== append.prevLogTerm) return;', 'if (me.log.termAt(append.prevLogIndex) !== append.prevLogTerm) return;'],
    ['if (me.log.entryAt(append.prevLogIndex).term !== append.prevLogTerm) return;', 'if (me.log.termAt(append.prevLogIndex) !== append.prevLogTerm) return;'],
    ['if (me.log.entryAt(index) === null) return;', 'if (me.log.entryAt(index) === undefined) return;'],
    ['if (!me.log[index]) return;', 'if (!me.log.entryAt(index)) return;'],
    ['entry = me.log.entriesFrom(1)[index];', 'entry = me.log.entryAt(index)!;'],
    ['me.log.push(...append.entries);', 'me.log = me.log.append(append.entries);'],
    ['me.log.append(append.entries);', 'me.log = me.log.append(append.entries);'],
    ['me.log = me.log.concat(append.entries);', 'me.log = me.log.append(append.entries);'],
    ['me.log = me.log.concat(append.entries, entry);', 'me.log = me.log.append([...append.entries, entry]);'],
    ['act.reply({ term: me.currentTerm, success: true });', 'act.reply(replyTo(me, append, true));'],
    ['act.apply(me.lastApplied, me.log[me.lastApplied].command);', 'act.apply(me.lastApplied, me.log.entryAt(me.lastApplied)!.command);'],
    ['act.apply(entry.command, index);', 'act.apply(index, entry.command);'],
    ['applyCommand(me.machine, entry.command);', 'me.machine = applyCommand(me.machine, entry.command);'],
    ['for (const each of me.log) console.log(each);', 'for (const each of me.log.entriesFrom(1)) console.log(each);'],
  ] },
  { protocol: replication, on: ['ClientRequest', 'request'], lines: [
    ['me.log.push({ term: me.currentTerm, command: request.command });', 'me.log = me.log.append([{ term: me.currentTerm, command: request.command }]);'],
    ['me.log.append(entry);', 'me.log = me.log.append([entry]);'],
    ['me.log = [...me.log, entry];', 'me.log = me.log.append([entry]);'],
    ['act.answer(request.command, false);', 'act.answer(request.command, false, me.leaderId);'],
  ] },
  { protocol: backoff, on: ['AppendEntries', 'append'], lines: [
    ['me.log = me.log.slice(0, append.prevLogIndex);', 'me.log = me.log.upTo(append.prevLogIndex);'],
    ['me.log = me.log.slice(0, append.prevLogIndex + 1).concat(append.entries);', 'me.log = me.log.upTo(append.prevLogIndex).append(append.entries);'],
    ['me.log.splice(index);', 'me.log = me.log.upTo(index - 1);'],
    ['me.log.splice(index - 1);', 'me.log = me.log.upTo(index - 1);'],
    ['me.log.length = append.prevLogIndex;', 'me.log = me.log.upTo(append.prevLogIndex);'],
    ['me.log.upTo(index - 1);', 'me.log = me.log.upTo(index - 1);'],
    ['me.log[index] = entry;', 'me.log = me.log.upTo(index - 1).append([entry]);'],
    ['for (let i = 0; i < me.log.length; i++) console.log(me.log[i].term);', 'for (let i = 1; i <= me.log.lastIndex; i++) console.log(me.log.termAt(i) ?? 0);'],
    ['me.log = me.log.filter((each, i) => i < index);', 'me.log = me.log.upTo(…);'],
    ['me.log.truncate(index);', 'me.log = me.log.upTo(index - 1);'],
    ['entry = me.log[0];', 'entry = me.log.entryAt(1)!;'],
    ['me.log.pop();', 'me.log = me.log.upTo(me.log.lastIndex - 1);'],
  ] },
  { protocol: clients, on: ['ClientRequest', 'request'], lines: [
    ['me.round++;'],
    ['me.sessions[peer] = { sequence: 1, result: null };', 'me.sessions = { ...me.sessions, [peer]: { sequence: 1, result: null } };'],
    ['if (request.client) me.sessions[request.client] = { sequence: request.sequence, result: null };',
      'if (request.client) me.sessions = { ...me.sessions, [request.client]: { sequence: request.sequence!, result: null } };'],
    ['const { sequence } = request; me.sessions[request.client] = { sequence, result: null };',
      'const { sequence } = request; me.sessions = { ...me.sessions, [request.client!]: { sequence: sequence!, result: null } };'],
    ['me.sessions.set(request.client, { sequence: request.sequence, result: null });',
      'me.sessions = { ...me.sessions, [request.client!]: { sequence: request.sequence!, result: null } };'],
    ['me.sessions[peer].sequence = index;', 'me.sessions = { ...me.sessions, [peer]: { ...me.sessions[peer], sequence: index } };'],
    ['if (me.sessions.has(peer)) return;', 'if (Object.hasOwn(me.sessions, peer)) return;'],
    ['const session = me.sessions.get(peer);', 'const session = me.sessions[peer];'],
    ['me.roundAnswered[peer] += 1;', 'me.roundAnswered = { ...me.roundAnswered, [peer]: me.roundAnswered[peer] + 1 };'],
    ['me.waitingReads.push({ ...request, readIndex: me.commitIndex, round: 1 });', 'me.waitingReads = [...me.waitingReads, { ...request, readIndex: me.commitIndex, round: 1 }];'],
    ['me.waitingReads.shift();', 'me.waitingReads = me.waitingReads.slice(1);'],
    ['act.answer(request.command, false);', 'act.answer(request.command, false, me.leaderId, …);'],
    ['act.answer(request.command, true, me.id, peer, index);', 'act.answer(request.command, true, me.id, …);'],
    ['startRound();', 'startRound(me, act);'],
  ] },
  { protocol: clients, on: ['AppendEntries', 'append'], lines: [
    ['act.reply({ term: me.currentTerm, success: false, conflictIndex: index });', 'act.reply({ ...replyTo(me, append, false), conflictIndex: index });'],
    ['act.reply({ success: true, matchIndex: me.log.lastIncludedIndex });', 'act.reply({ ...replyTo(me, append, true), lastIndex: me.log.lastIncludedIndex });'],
  ] },
  { protocol: snapshots, on: ['InstallSnapshot', 'install'], lines: [
    ['me.log = me.log.slice(install.lastIncludedIndex);', 'me.log = me.log.compactedTo(install.lastIncludedIndex, me.log.termAt(install.lastIncludedIndex) ?? 0);'],
    ['me.log.splice(0, me.lastApplied);', 'me.log = me.log.compactedTo(me.lastApplied, me.log.termAt(me.lastApplied) ?? 0);'],
    ['me.log = [];', 'me.log = me.log.upTo(0);'],
    ['me.log.compactedTo(install.lastIncludedIndex, install.lastIncludedTerm);', 'me.log = me.log.compactedTo(install.lastIncludedIndex, install.lastIncludedTerm);'],
    ['index = me.lastIncludedIndex;', 'index = me.log.lastIncludedIndex;'],
    ['if (me.receiving) me.receiving.data.push(...install.data);', 'if (me.receiving) me.receiving = { ...me.receiving, data: [...me.receiving.data, ...install.data] };'],
    ['delete me.sending[peer];', 'me.sending = Object.fromEntries(Object.entries(me.sending).filter(([key]) => key !== peer));'],
  ] },
  { protocol: membership, on: ['ChangeConfiguration', 'request'], lines: [
    ['for (const voter of request.voters) me.nextIndex[voter] ??= me.log.lastIndex + 1;'],
    ['delete me.matchIndex[peer];'],
    ['me.peers.push(peer);', 'me.peers = [...me.peers, peer];'],
    ['me.configuration = request.voters;', 'me.configuration = [request.voters];'],
    ['if (me.transfer) me.transfer.told = true;', 'if (me.transfer) me.transfer = { ...me.transfer, told: true };'],
    ['me.transfer!.told = true;', 'me.transfer = { ...me.transfer!, told: true };'],
    ['if (isVoter(peer, me.configuration)) return;', 'if (isVoter(me.configuration, peer)) return;'],
    ['if (isMajority(me.votesGranted)) return;', 'if (isMajority(me.configuration, me.votesGranted)) return;'],
  ] },
];

/**
 * Builds the text of a file with one rule for each of these lines. A rule takes three lines of the
 * file, with the student's in the middle. mistakes.test.ts relies on that layout.
 */
export function fileWith(
  { protocol: [file, name], on: [event, parameter] }: Omit<Place, 'lines'>,
  lines: readonly string[],
  imports: readonly string[] = [],
): string {
  const rules = lines.map(
    (line) => `rule({ name: '', paper: '', says: '', on: '${event}', then(me, ${parameter}, act) {
${line}
} });`,
  );
  return `import { rulesFor } from '../../lib/rules/rule.ts';
import type { ${name} } from '../${file}';
${imports.join(' ')}
const { rule } = rulesFor<${name}>();
declare let peer: string, index: number, entry: { term: number; command: string };
${rules.join('\n')}
`;
}
