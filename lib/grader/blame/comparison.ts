// Lets our own node take the same steps as another one, and compares what the two do.

import { messagesIn } from '../../checks/effects.ts';
import { sameContent } from '../../node/canonical.ts';
import type { Effect, Message, NodeEvent, NodeState, StepResult } from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import type { RuleNode } from '../../rules/node.ts';
import type { RuleExplanation } from '../../rules/step.ts';
import { compareEffects } from '../../chapter/effects.ts';
import { contentOf, withContent, withSameChunk } from './chunks.ts';
import type { ComparedStep, Difference } from './difference.ts';
import { sizeOf } from './difference.ts';
import type { HandledStep } from './evidence.ts';
import { harmIn, outputsOfEffects } from './harm.ts';
import type { Fields } from './fields.ts';
import { comparedFields, contractFields, counterpartOf, ofLeaders, pick } from './fields.ts';
import {
  inOneWrite,
  isSame,
  matters,
  repeatsEntries,
  withAllEntries,
  withoutRepeats,
  withoutResult,
  withSnapshotApart,
} from './harmless.ts';
import { Translator } from './translator.ts';

/** After this, only the rules for any event apply. */
const idle: NodeEvent = { type: 'Idle', from: '', to: '' };

export class Comparison {
  private readonly reference: RuleNode;
  readonly translator = new Translator();
  /** What our node would be in a state of the other one, and how it would say a message. */
  private states = new WeakMap<NodeState, NodeState>();
  private messages = new WeakMap<NodeEvent, Message>();
  /** For each translated message: its place among the messages of its step. */
  readonly places = new WeakMap<Effect, number>();
  /** For each index: what the latest snapshot up to there holds, according to the node that took it. */
  private readonly contents = new Map<number, ReturnType<typeof contentOf>>();
  private acknowledges = false;
  /** Whether the other node sends what a follower lacks after each reply to a heartbeat. Then its heartbeats need no entries. */
  private catchesUp = false;
  /** Whether the other node ever answers a candidate. */
  private answersCandidates = false;
  private readonly leadersUseElectionTimer: boolean;

  /** Learns from some steps which fields of the other node's messages mean the same as ours. */
  constructor(reference: RuleNode, known: readonly HandledStep[]) {
    this.reference = reference;
    const leader = { ...reference.init('A', ['B', 'C']), role: 'leader' } as const;
    this.leadersUseElectionTimer =
      reference.step(leader, { type: 'ElectionTimeout' }).state.role !== 'leader';
    for (const theirs of known) {
      const { ours } = this.follow(theirs);
      for (const message of messagesIn(theirs.effects)) {
        this.translator.learn(message, counterpartOf(message, ours.effects));
      }
    }
    this.states = new WeakMap();
    this.messages = new WeakMap();
  }

  /** Shows our node the next step of the other one. */
  follow(theirs: HandledStep): ComparedStep {
    const { before: their } = theirs;
    const { snapshot } = theirs.state;
    if (snapshot && snapshot !== their.snapshot && theirs.event.type !== 'InstallSnapshot')
      this.contents.set(snapshot.lastIncludedIndex, contentOf(snapshot));
    const common = pick(their, comparedFields);
    const own = this.states.get(their) ?? this.started(their, pick(their, contractFields));
    // Our node forgets what it knew as a leader.
    const read = Object.keys(own).filter(
      (field) => their.role === 'leader' || !ofLeaders.includes(field),
    );
    const before = { ...own, ...pick(common, read) };
    const compared = this.compare(before, this.messages.get(theirs.event) ?? theirs.event, theirs);
    this.states.set(theirs.state, compared.ours.state);
    for (const message of messagesIn(theirs.effects)) {
      const counterpart = counterpartOf(message, compared.ours.effects);
      const translated = this.translator.inOurWords(message, counterpart);
      // Any message may carry the term of its sender, so that others learn it (Fig. 2, All Servers 2).
      const { currentTerm: term } = theirs.state;
      const learns = !('term' in translated) && 'term' in message && message.term === term;
      this.messages.set(message, learns ? Object.assign({}, translated, { term }) : translated);
    }
    return compared;
  }

  /** What each of our rules does in a step. Nothing if our node cannot handle what a faulty one has sent. */
  explain({ before, event, ours, extra }: ComparedStep): readonly RuleExplanation[] {
    try {
      const explanations = this.reference.explain(before, event);
      const isOver = explanations.at(-1)?.fired === true && explanations.at(-1)?.rule.last;
      // If the other node does more, it may apply some of these rules again.
      return isOver || extra.length > 0
        ? [...explanations, ...this.reference.explain(ours.state, idle)]
        : explanations;
    } catch {
      return [];
    }
  }

  /** Our node when it starts or restarts. */
  private started(their: NodeState, common: Fields): NodeState {
    const { id, peers } = their;
    const fresh = this.reference.init(id, peers);
    const isFresh = sameContent(pick(fresh, contractFields), common);
    return isFresh ? fresh : this.reference.init(id, peers, common);
  }

  private compare(before: NodeState, event: NodeEvent, theirs: HandledStep): ComparedStep {
    const idleStep = { state: before, effects: [] };
    return (
      // A faulty node may send what ours cannot handle.
      this.stepOf(this.reference, { theirs, before, event }) ?? {
        theirs,
        before,
        event,
        ours: idleStep,
        ...this.difference(idleStep, theirs),
      }
    );
  }

  /**
   * What a variant of our node does in the same step; undefined if it cannot handle the event. If the other node does more, the
   * rules for any event may apply even after a rule that ends the step.
   */
  stepOf(
    node: RuleNode,
    { theirs, before, event }: Pick<ComparedStep, 'theirs' | 'before' | 'event'>,
  ): ComparedStep | undefined {
    const compared = (result: StepResult<NodeState>) => {
      const { lastIncludedIndex = 0 } = theirs.state.snapshot ?? {};
      const ours = withContent(result, theirs, this.contents.get(lastIncludedIndex));
      return { theirs, before, event, ours, ...this.difference(ours, theirs) };
    };
    try {
      const result = node.step(before, event);
      const step = compared(result);
      if (step.extra.length === 0) return step;
      const { state, effects } = node.step(result.state, idle);
      if (effects.length === 0) return step;
      const further = compared({ state, effects: [...result.effects, ...effects] });
      return sizeOf(further) < sizeOf(step) ? further : step;
    } catch {
      return undefined;
    }
  }

  /** What the other node did, as ours would say it. `ours` is what that one did instead. */
  private inOurWords({ event, effects }: HandledStep, ours: readonly Effect[]): readonly Effect[] {
    const mayBeEmpty = this.catchesUp && event.type === 'HeartbeatTimeout';
    const isFree = event.type !== 'InstallSnapshotReply';
    return withoutRepeats(effects).map((effect) => {
      if (effect.type === 'answer') return withoutResult(effect, ours);
      if (effect.type !== 'send') return effect;
      const counterpart = counterpartOf(effect.message, ours);
      const own = this.translator.inOurWords(effect.message, counterpart);
      const message = withAllEntries(own, counterpart, mayBeEmpty);
      const translated = { ...effect, message: withSameChunk(message, counterpart, isFree) };
      this.places.set(translated, messagesIn(effects).indexOf(effect.message));
      return translated;
    });
  }

  /** How a result of our node differs from what the other one did. */
  private difference({ state, effects }: StepResult<NodeState>, theirs: HandledStep): Difference {
    const { event } = theirs;
    if (event.type === 'RequestVote') {
      this.answersCandidates ||= theirs.effects.length > 0;
      // A node that hears from a leader may ignore candidates (thesis §4.2.3).
      const isIgnored =
        theirs.effects.length === 0 &&
        sameContent(publicPart(theirs.before), publicPart(theirs.state));
      if (isIgnored && this.answersCandidates) return { fields: [], missing: [], extra: [] };
    }
    this.catchesUp ||= 'success' in event && event.success === true && repeatsEntries(theirs);
    const replies = messagesIn(effects).some(({ type }) => type === 'AppendEntriesReply');
    this.acknowledges ||= replies && state.log !== undefined;
    const features = {
      acknowledges: replies || this.acknowledges,
      leadersUseElectionTimer: this.leadersUseElectionTimer,
    };
    const written = event.type === 'InstallSnapshot' ? withSnapshotApart : inOneWrite;
    const thatMatter = (these: readonly Effect[]) =>
      written(theirs.before, these).filter((effect) => matters(effect, theirs, features));
    const ours = withoutRepeats(effects);
    const [missing, extra] = compareEffects(
      thatMatter(ours),
      thatMatter(this.inOurWords(theirs, ours)),
    );
    const areLeaders = state.role === 'leader' && theirs.state.role === 'leader';
    const fields = comparedFields.filter(
      (field) =>
        field in state &&
        field in theirs.state &&
        (areLeaders || !ofLeaders.includes(field)) &&
        !isSame(field, state, theirs.state),
    );
    return { fields, missing, extra };
  }

  /** In how many things our node differs from the other one in a step. */
  distanceIn(step: ComparedStep): number {
    return harmIn(step).length + sizeOf(step);
  }

  /** The fields and kinds of effects that differ in a step, the worst first. */
  differencesIn(step: ComparedStep): string[] {
    const { fields, missing, extra } = step;
    return [
      ...harmIn(step),
      ...fields,
      ...outputsOfEffects(missing, extra),
      ...outputsOfEffects(extra, missing),
    ];
  }
}
