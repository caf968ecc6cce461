// Turns the story of a log into a trace, so that the stepper, a page and the notebook can show it like any other run.

import { nodeFromRules } from '../../lib/rules/node.ts';
import type { Protocol } from '../../lib/rules/rule.ts';
import { gradedBy, rubricOf } from '../../lib/chapter/rubric.ts';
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

/** Takes the place of a chapter. It has no rules, because nobody knows those of a real system. */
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
  ...gradedBy(rubricOf([], { idea: [] })),
  scenarios: [],
  hints: {},
};

/** The story of a log as a trace. Nothing is invented: where the log holds no entries, there is only a last index. */
export function buildTraceFromKeyEvents(
  story: KeyEventCollector,
  report: LogCheckReport,
  file: string,
): Trace {
  const { nodes, events } = report;
  const scenes = withViolations(story.keyEvents, report);
  const messages = votesIn(scenes);
  let states = story.initial;
  const steps = scenes.map((scene, index): TraceStep => {
    const { node, line, fault } = scene;
    const before = states;
    states = scene.states ?? states;
    const { [node ?? '']: changed, ...others } = changesBetween(before, states);
    const delivered = messages.delivered.get(scene);
    const note = noteOn(scene, report);
    return {
      step: index + 1,
      time: line,
      act: actOf(scene, nodes, delivered?.message),
      ...(delivered && { message: delivered.id }),
      ...(node !== undefined && fault !== 'heal' && { node }),
      ...(delivered && { event: delivered.message }),
      effects: messages.sent.get(scene) ?? [],
      ...(changed && { changed }),
      ...(Object.keys(others).length > 0 && { others }),
      ...(note !== undefined && { note }),
    };
  });
  const [broken] = listViolationsSafetyFirst(report);
  const initial = nodes.map((id) => {
    const peers = nodes.filter((other) => other !== id);
    const { role = 'follower', ...known } = story.initial.get(id) ?? {};
    return [id, { id, peers, role, ...changesOf({}, known) }] as const;
  });
  return {
    header: {
      format: 'raft-notebook-trace',
      version: 1,
      chapter: logChapter.name,
      scenario: 'log',
      title: file,
      about: `This log has ${events} events. Each step here stands for everything that happened since the one before it.`,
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

function actOf(
  { says, node = '', fault }: KeyEvent,
  nodes: readonly string[],
  delivered?: MessageRecord,
): TraceStep['act'] {
  if (fault === 'heal') return { type: 'heal' };
  if (fault === 'crash' || fault === 'restart') return { type: fault, node };
  if (fault) {
    // A partition must place every node. One that joins later has lost no message of the leader, whose side is the first.
    const later = nodes.filter((id) => !fault.flat().includes(id));
    return {
      type: 'partition',
      groups: fault.map((side, index) => [...side, ...(index === 0 ? later : [])]),
    };
  }
  if (!delivered) return { type: 'observed', says };
  const { type, from, to } = delivered;
  return { type: 'deliver', message: { type, from, to } };
}

type Fields = Record<string, unknown>;

/** The fields of each node that are not as before. */
function changesBetween(before: KnownNodeStates, now: KnownNodeStates): Record<string, Fields> {
  const changed = [...now].flatMap(([id, state]) => {
    const changes = changesOf(before.get(id) ?? {}, state);
    return Object.keys(changes).length > 0 ? [[id, changes] as const] : [];
  });
  return Object.fromEntries(changed);
}

const changesOf = (before: KnownNodeState, now: KnownNodeState): Fields =>
  Object.fromEntries(
    Object.entries(now).filter(
      ([field, value]) => value !== undefined && value !== Reflect.get(before, field),
    ),
  );

interface Delivered {
  readonly id: number;
  readonly message: MessageRecord;
}

/** The messages of elections: each request that got a vote, and the vote that made a node leader. */
function votesIn(scenes: readonly KeyEvent[]) {
  const sent = new Map<KeyEvent, EffectRecord[]>();
  const delivered = new Map<KeyEvent, Delivered>();
  let id = 0;
  const deliver = (from: KeyEvent | undefined, to: KeyEvent, message: MessageRecord) => {
    if (!from) return;
    sent.set(from, [...(sent.get(from) ?? []), { type: 'send', id: ++id, message }]);
    delivered.set(to, { id, message });
  };
  scenes.forEach((scene, index) => {
    const { node = '', states, votesFor, electedBy } = scene;
    const term = states?.get(node)?.currentTerm ?? 0;
    const earlier = (wanted: (each: KeyEvent) => boolean) =>
      scenes.slice(0, index).findLast(wanted);
    if (votesFor !== undefined) {
      const asks = earlier(
        ({ node: id, states: all, votesFor: other }) =>
          id === votesFor && other === undefined && all?.get(id)?.role === 'candidate',
      );
      deliver(asks, scene, { type: 'RequestVote', from: votesFor, to: node, term });
    }
    if (electedBy !== undefined) {
      const votes = earlier((each) => each.node === electedBy && each.votesFor === node);
      const reply = { type: 'RequestVoteReply', from: electedBy, to: node, term };
      deliver(votes, scene, { ...reply, voteGranted: true });
    }
  });
  return { sent, delivered };
}

/** The scenes, with those that contradict each other if a property is broken. */
function withViolations(scenes: readonly KeyEvent[], report: LogCheckReport): KeyEvent[] {
  const all = [...scenes];
  const [broken] = listViolationsSafetyFirst(report);
  for (const { step: line, says } of broken ? [broken.earlier, broken.later] : []) {
    if (all.some((each) => each.line === line)) continue;
    all.splice(all.findLastIndex((each) => each.line < line) + 1, 0, { line, says });
  }
  return all;
}

/** Why a node became leader, or what is wrong. */
function noteOn({ line, electedBy }: KeyEvent, report: LogCheckReport): string | undefined {
  const reign = report.timeline.leaderships.find(({ leader }) => leader.line === line);
  const why =
    reign && electedBy !== undefined ? report.timeline.describeElectionCause(reign) : undefined;
  const [broken] = listViolationsSafetyFirst(report);
  const notes = [
    ...(why === undefined ? [] : [`${why}.`]),
    ...(broken?.later.step === line
      ? [`This breaks ${broken.property}: ${broken.earlier.says}, and ${broken.later.says}.`]
      : []),
  ];
  return notes.length > 0 ? notes.join(' ') : undefined;
}
