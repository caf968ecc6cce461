// Converts the key events of an etcd log (elections, commits, and faults; see key-events.ts) into a
// Trace, which is this project's format for a recorded run. The terminal stepper and the web pages
// can then show a real cluster like any simulated one. Each key event becomes one step.

import { nodeFromRules } from '../../lib/rules/node.ts';
import type { Protocol } from '../../lib/rules/rule.ts';
import { rubricOf } from '../../lib/chapter/rubric.ts';
import type { Chapter } from '../../lib/chapter/scenario.ts';
import type {
  EffectRecord,
  MessageRecord,
  NodeRecord,
  Trace,
  TraceStep,
} from '../../lib/trace/trace.ts';
import type { LogCheckReport } from './check-trace.ts';
import type { KnownNodeState, KeyEvent, KnownNodeStates, KeyEventCollector } from './key-events.ts';
import { listViolationsSafetyFirst } from './summary.ts';

/** Every Trace belongs to a chapter. This stand-in has no rules, since etcd's are not known. */
export const logChapter: Chapter = {
  name: '00-log',
  title: 'Log of a real cluster',
  adds: '',
  keywords: '',
  node: nodeFromRules<Protocol>({
    init: (id, peers) => ({ id, peers, role: 'follower' }),
    rules: [],
  }),
  properties: [],
  rubric: rubricOf([], { idea: [] }),
  scenarios: [],
  hints: {},
};

/** Invents nothing: etcd's log has no entries, so a node's state has only its last index. */
export function buildTraceFromKeyEvents(
  collector: KeyEventCollector,
  report: LogCheckReport,
  file: string,
): Trace {
  const { nodes, events } = report;
  const keyEvents = withViolationEvents(collector.keyEvents, report);
  const steps = buildSteps(keyEvents, collector.initial, report);
  const [broken] = listViolationsSafetyFirst(report);
  const initial = nodes.map((id) => {
    const peers = nodes.filter((other) => other !== id);
    const { role = 'follower', ...otherFields } = collector.initial.get(id) ?? {};
    return [id, { id, peers, role, ...diffState({}, otherFields) }] as const;
  });

  return {
    header: {
      format: 'raft-notebook-trace',
      version: 1,
      chapter: logChapter.name,
      scenario: 'log',
      title: file,
      about: `This log has ${events} events. Each step shown here combines all the events since the previous step.`,
      log: true,
      nodes: [...nodes],
      initial: Object.fromEntries<NodeRecord>(initial),
      outcome: {
        says: broken
          ? `${broken.earlier.says}, and ${broken.later.says}.`
          : 'Every property that this log can show holds.',
        nodes: {},
        ...(broken && { violates: broken.property }),
      },
      steps: steps.length,
    },
    steps,
  };
}

function buildSteps(
  keyEvents: readonly KeyEvent[],
  initialStates: KnownNodeStates,
  report: LogCheckReport,
): TraceStep[] {
  const messages = reconstructVoteMessages(keyEvents);
  const steps: TraceStep[] = [];
  let states = initialStates;

  for (const keyEvent of keyEvents) {
    const { node, line, fault } = keyEvent;
    const newStates = keyEvent.states ?? states;
    const changesByNode = diffStates(states, newStates);
    states = newStates;

    // A step lists the changes of its own node apart from those of the other nodes.
    const changed = node === undefined ? undefined : changesByNode.get(node);
    const others = new Map(changesByNode);
    if (node !== undefined) others.delete(node);

    const delivered = messages.delivered.get(keyEvent);
    const note = composeNote(keyEvent, report);
    // A heal is noticed at one node, but happens to the whole network.
    const isOnOneNode = node !== undefined && fault !== 'heal';
    steps.push({
      step: steps.length + 1,
      time: line,
      act: toAct(keyEvent, report.nodes, delivered?.message),
      ...(delivered && { message: delivered.id }),
      ...(isOnOneNode && { node }),
      ...(delivered && { event: delivered.message }),
      effects: messages.sent.get(keyEvent) ?? [],
      ...(changed && { changed }),
      ...(others.size > 0 && { others: Object.fromEntries(others) }),
      ...(note !== undefined && { note }),
    });
  }
  return steps;
}

/** Returns the step's "act", which is what is done to the cluster, such as a crash. */
function toAct(
  { says, node = '', fault }: KeyEvent,
  nodes: readonly string[],
  delivered?: MessageRecord,
): TraceStep['act'] {
  if (fault === 'heal') return { type: 'heal' };
  if (fault === 'crash' || fault === 'restart') return { type: fault, node };
  if (fault) {
    // The fault lists the sides of a partition, which must place every node. A node that joins
    // later has lost no message from the leader, so it goes on the leader's side, the first.
    const lateJoiners = nodes.filter((id) => !fault.flat().includes(id));
    const groups = fault.map((side, position) =>
      position === 0 ? [...side, ...lateJoiners] : [...side],
    );
    return { type: 'partition', groups };
  }

  if (!delivered) return { type: 'observed', says };
  const { type, from, to } = delivered;
  return { type: 'deliver', message: { type, from, to } };
}

type Fields = Record<string, unknown>;

/** Returns the changed fields of each node that has any. */
function diffStates(before: KnownNodeStates, now: KnownNodeStates): Map<string, Fields> {
  const changesByNode = new Map<string, Fields>();
  for (const [id, state] of now) {
    const changes = diffState(before.get(id) ?? {}, state);
    if (Object.keys(changes).length > 0) changesByNode.set(id, changes);
  }
  return changesByNode;
}

const diffState = (before: KnownNodeState, now: KnownNodeState): Fields =>
  Object.fromEntries(
    Object.entries(now).filter(
      ([field, value]) => value !== undefined && value !== Reflect.get(before, field),
    ),
  );

interface DeliveredMessage {
  readonly id: number;
  readonly message: MessageRecord;
}

/**
 * Finds the messages to draw: each request that got a vote, and each vote that made a leader. A key
 * event has `votesFor` if its node grants a vote, and `electedBy` if a vote makes it leader.
 */
function reconstructVoteMessages(keyEvents: readonly KeyEvent[]) {
  const sent = new Map<KeyEvent, EffectRecord[]>();
  const delivered = new Map<KeyEvent, DeliveredMessage>();
  let id = 0;
  const addMessage = (sentAt: KeyEvent, deliveredAt: KeyEvent, message: MessageRecord) => {
    id++;
    sent.set(sentAt, [...(sent.get(sentAt) ?? []), { type: 'send', id, message }]);
    delivered.set(deliveredAt, { id, message });
  };

  for (const [position, keyEvent] of keyEvents.entries()) {
    const { node = '', states, votesFor: candidate, electedBy: voter } = keyEvent;
    const term = states?.get(node)?.currentTerm ?? 0;
    const findEarlier = (matches: (earlier: KeyEvent) => boolean) =>
      keyEvents.slice(0, position).findLast(matches);

    if (candidate !== undefined) {
      const candidacy = findEarlier((earlier) => isCandidacyOf(candidate, earlier));
      const request = { type: 'RequestVote', from: candidate, to: node, term };
      if (candidacy) addMessage(candidacy, keyEvent, request);
    }
    if (voter !== undefined) {
      const vote = findEarlier((earlier) => earlier.node === voter && earlier.votesFor === node);
      const reply = { type: 'RequestVoteReply', from: voter, to: node, term, voteGranted: true };
      if (vote) addMessage(vote, keyEvent, reply);
    }
  }
  return { sent, delivered };
}

const isCandidacyOf = (candidate: string, { node, states, votesFor }: KeyEvent): boolean =>
  node === candidate && votesFor === undefined && states?.get(node)?.role === 'candidate';

/** Makes sure that both lines of the most important violation have a key event. */
function withViolationEvents(keyEvents: readonly KeyEvent[], report: LogCheckReport): KeyEvent[] {
  const events = [...keyEvents];
  const [broken] = listViolationsSafetyFirst(report);
  if (!broken) return events;

  for (const { step: line, says } of [broken.earlier, broken.later]) {
    if (events.some((event) => event.line === line)) continue;
    const position = events.findLastIndex((event) => event.line < line) + 1;
    events.splice(position, 0, { line, says });
  }
  return events;
}

/** Says why a node became leader at this event, and which property the event breaks. */
function composeNote({ line, electedBy }: KeyEvent, report: LogCheckReport): string | undefined {
  const sentences: string[] = [];
  const leadership = report.timeline.leaderships.find(({ leader }) => leader.line === line);
  if (leadership && electedBy !== undefined) {
    const cause = report.timeline.describeElectionCause(leadership);
    if (cause !== undefined) sentences.push(`${cause}.`);
  }

  const [broken] = listViolationsSafetyFirst(report);
  if (broken?.later.step === line) {
    const { property, earlier, later } = broken;
    sentences.push(`This breaks ${property}: ${earlier.says}, and ${later.says}.`);
  }
  return sentences.length > 0 ? sentences.join(' ') : undefined;
}
