// Detects fields that our checks read, but that a node omits or names differently. Not every run needs every field, so a
// missing one is reported only if the node fails, because the checks may then have misread it.

import { clientOf, configurationOf } from '../../meaning/fields.ts';
import { messageField, isPreVote } from '../../meaning/messages.ts';
import { listSentMessages } from '../../checks/effects.ts';
import { clientRequestIn } from '../../checks/operation.ts';
import { termOf } from '../../checks/steps.ts';
import { isRecord, sameContent } from '../../node/canonical.ts';
import type { Effect, NodeEvent, NodeState, StepResult, Write } from '../../node/contract.ts';
import { publicPart } from '../../node/contract.ts';
import { isRead } from '../../node/key-value.ts';
import { logOf } from '../../node/log.ts';
import type { Abilities } from '../../trials/trial.ts';
import { isStringArray, previewValue } from './shapes.ts';

type Step = StepResult<NodeState>;

const partsOfLogWrite = ['upTo', 'lastIncludedIndex', 'lastIncludedTerm', 'from', 'entries'];

/**
 * A field counts as missing only if no node ever has it, although a node uses the feature: it persists `vote`, but never
 * `votedFor`. A node that really forgets its vote has a bug, and gets a counterexample instead.
 */
export class MissingFieldDetector {
  private readonly abilities: Abilities;
  /** Advice for each field that was absent at least once, keyed by a path such as `entry.client`. */
  private readonly adviceByField = new Map<string, string>();
  private readonly present = new Set<string>();
  /** For each command, whether its latest request named a client. Only then must the answer name one. */
  private readonly hasClient = new Map<string, boolean>();

  constructor(abilities: Abilities) {
    this.abilities = abilities;
  }

  /** How to fix the first missing field, in one sentence. Undefined if none is missing. */
  get advice(): string | undefined {
    return [...this.adviceByField].find(([path]) => !this.present.has(path))?.[1];
  }

  /** Records which fields a step has and lacks. The step must already have passed the checks in shapes.ts. */
  recordStep(before: NodeState, event: NodeEvent, step: Step): void {
    const { commands, changes } = this.abilities;
    if (event.type === 'ElectionTimeout') this.seePreVote(before, step);
    if (commands) this.seeEntries(before, event, step);
    if (commands) this.seeSnapshot(before, event, step.state);
    if (changes) this.seeConfiguration(before, event, step);
    for (const effect of step.effects) this.seeEffect(effect, step);
  }

  private note(path: string, isPresent: boolean, advice: string): void {
    if (isPresent) this.present.add(path);
    else if (!this.adviceByField.has(path)) this.adviceByField.set(path, advice);
  }

  private seePreVote(before: NodeState, { state, effects }: Step): void {
    const messages = listSentMessages(effects);
    if (messages.length === 0 || termOf(state) !== termOf(before)) return;
    const isFlagged = messages.some(
      (message) => message.type === 'RequestVote' && Object.values(message).some((v) => v === true),
    );
    if (state.role !== 'pre-candidate' && !isFlagged) return;
    const advice = 'a request for a pre-vote needs the type PreVote, or the field preVote: true';
    this.note('message.preVote', messages.some(isPreVote), advice);
  }

  private seeEntries(before: NodeState, event: NodeEvent, { state }: Step): void {
    const request = clientRequestIn(event);
    if (!request) return;
    const { command, client, sequence } = request;
    this.hasClient.set(command, client !== undefined);
    const entry = logOf(state).entryAt(logOf(before).lastIndex + 1);
    if (!entry) return;
    const text = JSON.stringify(entry, (_, value: unknown) =>
      typeof value === 'bigint' ? String(value) : value,
    );
    const needs = (name: string) =>
      `the entry for a request needs the field ${name}, as the request has it, but it is ${previewValue(entry)}`;
    if (entry.command === undefined || text.includes(command)) {
      this.note('entry.command', entry.command === command, needs('command'));
    }
    if (!this.abilities.clients || client === undefined || isRead(command)) return;
    if (!text.includes(client) && !entry.sequence) return;
    this.note('entry.client', entry.client === client, needs('client'));
    this.note('entry.sequence', entry.sequence === sequence, needs('sequence'));
  }

  private seeSnapshot(before: NodeState, event: NodeEvent, state: NodeState): void {
    const { snapshot, log } = state;
    const { lastIncludedIndex, lastIndex } = logOf(state);
    if (lastIncludedIndex > 0) {
      const advice = 'a state whose log has discarded entries needs the field snapshot';
      this.note('state.snapshot', snapshot !== undefined, advice);
    }
    const end = snapshot?.lastIncludedIndex ?? 0;
    if (!snapshot || end <= (before.snapshot?.lastIncludedIndex ?? 0)) return;
    const isOwn = event.type !== 'InstallSnapshot';
    const hasShrunk = Array.isArray(log) && lastIndex < logOf(before).lastIndex;
    if (lastIncludedIndex > 0 || (isOwn && hasShrunk)) {
      const advice =
        'after a snapshot, log must be { lastIncludedIndex, lastIncludedTerm, entries }';
      this.note('log.lastIncludedIndex', lastIncludedIndex > 0, advice);
    }
    if (!this.abilities.changes) return;
    const [name] = Object.entries(snapshot).find(([, value]) => isVoters(value, state)) ?? [];
    if (name === undefined) return;
    const advice = `rename the field ${name} of the snapshot to configuration`;
    this.note('snapshot.configuration', Boolean(configurationOf(snapshot)), advice);
  }

  private seeConfiguration(before: NodeState, event: NodeEvent, { state, effects }: Step): void {
    const { configuration } = state;
    const ofState = 'with changes of members, the state needs the field configuration';
    if (configuration) this.present.add('state.configuration');
    else if (event.type === 'ChangeConfiguration' && state.role === 'leader') {
      const isRefused = effects.some(({ type }) => type === 'answer');
      if (!isRefused && !sameContent(publicPart(before), publicPart(state))) {
        this.note('state.configuration', false, ofState);
      }
    }
    if (logOf(state).lastConfigurationIndex > 0) this.present.add('entry.configuration');
    if (this.present.has('entry.configuration') || state.role !== 'leader') return;
    if (!configuration || sameContent(configuration, before.configuration ?? configuration)) return;
    const ofEntry = 'an entry that changes the members needs the field configuration';
    this.note('entry.configuration', false, ofEntry);
  }

  private seeEffect(effect: Effect, { state, effects }: Step): void {
    if (effect.type === 'send' && effect.message.type === 'RequestVoteReply') {
      // Go's `omitempty` drops false, so voteGranted counts as missing only if the vote was granted.
      const isPresent = messageField(effect.message, 'voteGranted') !== undefined;
      if (isPresent || state.votedFor === effect.message.to) {
        this.note('message.voteGranted', isPresent, 'RequestVoteReply needs the field voteGranted');
      }
    }
    if (effect.type === 'persist' && this.abilities.restarts) this.seeWrite(effect.fields, state);
    if (effect.type === 'answer') this.seeAnswer(effect, effects);
  }

  private seeAnswer(effect: Extract<Effect, { type: 'answer' }>, effects: Step['effects']): void {
    const { command, applied, sequence, result } = effect;
    // A refusal may omit `applied`, so it counts as missing only beside the `apply` of its command.
    if (
      applied !== undefined ||
      effects.some((each) => each.type === 'apply' && each.command === command)
    ) {
      this.note('answer.applied', applied !== undefined, 'an answer needs the field applied');
    }
    if (!applied || !this.present.has('entry.client')) return;
    const client = clientOf(effect);
    if (client === undefined && !this.hasClient.get(command)) return;
    const needs = (name: string) => `an answer to a named client needs the field ${name}`;
    this.note('answer.client', typeof client === 'string', needs('client'));
    this.note('answer.sequence', typeof sequence === 'number', needs('sequence'));
    this.note('answer.result', result !== undefined, needs('result'));
    if (client !== undefined && typeof (result ?? '') !== 'string') {
      const advice = `the result of an answer must be a string or null, not ${previewValue(result)}`;
      this.note('answer.result as text', false, advice);
    }
  }

  private seeWrite(fields: Write, state: NodeState): void {
    const other = Object.keys(fields).find((name) => !(name in state));
    const kept = {
      currentTerm: state.currentTerm,
      votedFor: state.votedFor,
      log: logOf(state).lastIndex,
      snapshot: state.snapshot?.lastIncludedIndex,
    };
    for (const [name, value] of Object.entries(kept)) {
      if (name in fields) this.present.add(`persist.${name}`);
      else if (value && other !== undefined) {
        const advice = `persist must write ${name} under that name; it writes ${other}, which is no field of the state`;
        this.note(`persist.${name}`, false, advice);
      }
    }
    if (fields.lastApplied && !('machine' in state)) {
      const [name] = Object.entries(fields).find(([, value]) => isKeyValues(value)) ?? [];
      const advice = `a state machine that is on disk must be called machine, not ${name}`;
      if (name !== undefined) this.note('state.machine', false, advice);
    }
    const log: unknown = fields.log;
    if (!log) return;
    const form = `in persist, log must say what changes, with the fields ${partsOfLogWrite.join(', ')}`;
    if (!isRecord(log)) return this.note('write.entries', false, `${form}, and not be a list`);
    const unknown = Object.keys(log).find((name) => !partsOfLogWrite.includes(name));
    for (const part of partsOfLogWrite) {
      if (part in log) this.present.add(`write.${part}`);
      const isNeeded = !part.startsWith('lastIncluded') || kept.snapshot;
      if (unknown !== undefined && isNeeded) {
        this.note(`write.${part}`, part in log, `${form}, and not ${unknown}`);
      }
    }
  }
}

const isKeyValues = (value: unknown): boolean =>
  isRecord(value) && Object.keys(value).length > 0 && isStringArray(Object.values(value));

/** Whether a value lists nodes, in groups or not. */
const isVoters = (value: unknown, { id, peers }: NodeState): boolean => {
  const names: readonly unknown[] = Array.isArray(value) ? value.flat() : [];
  return isStringArray(names) && [id, ...peers].some((name) => names.includes(name));
};
