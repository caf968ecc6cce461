// If a student's node omits a field that our checks read, or names it differently, the checks
// misread the node. This file watches each step for such fields, and prepares a sentence of advice
// for each. Not every run needs every field, so the advice is shown only if the node fails.

import { clientOf, configurationOf } from '../../node-readers/fields.ts';
import { messageField, isPreVote } from '../../node-readers/messages.ts';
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

const logWriteFields = ['upTo', 'lastIncludedIndex', 'lastIncludedTerm', 'from', 'entries'];

/**
 * A field counts as missing only if no step ever has it, although the node uses the feature. For
 * example, the node persists `vote`, but never `votedFor`. A node that really forgets its vote has
 * a bug, and gets a counterexample instead.
 */
export class MissingFieldDetector {
  private readonly abilities: Abilities;
  /**
   * Advice for each field that was absent at least once, keyed by a path such as `entry.client`.
   */
  private readonly adviceByPath = new Map<string, string>();
  /** The paths of the fields that were present at least once. */
  private readonly presentPaths = new Set<string>();
  /**
   * For each command, whether its latest request named a client. Only then must the answer name
   * one.
   */
  private readonly hasClientByCommand = new Map<string, boolean>();

  constructor(abilities: Abilities) {
    this.abilities = abilities;
  }

  /** Whether some entry has stored the client of its request, so the node supports sessions. */
  private get storesClients(): boolean {
    return this.presentPaths.has('entry.client');
  }

  /** How to fix the first missing field, in one sentence. Undefined if none is missing. */
  get advice(): string | undefined {
    for (const [path, advice] of this.adviceByPath) {
      if (!this.presentPaths.has(path)) return advice;
    }
    return undefined;
  }

  /**
   * Records which fields a step has and lacks. The step must already have passed the checks in
   * shapes.ts.
   */
  recordStep(before: NodeState, event: NodeEvent, step: Step): void {
    // The abilities say what the chapter asks for: clients' commands, and membership changes.
    const { commands, changes } = this.abilities;
    if (event.type === 'ElectionTimeout') this.recordPreVote(before, step);
    if (commands) {
      this.recordNewEntry(before, event, step);
      this.recordSnapshot(before, event, step.state);
    }
    if (changes) {
      this.recordStateConfiguration(before, event, step);
      this.recordEntryConfiguration(before, step.state);
    }
    for (const effect of step.effects) this.recordEffect(effect, step);
  }

  private recordField(path: string, isPresent: boolean, advice: string): void {
    if (isPresent) this.presentPaths.add(path);
    else this.recordMissing(path, advice);
  }

  private recordMissing(path: string, advice: string): void {
    if (!this.adviceByPath.has(path)) this.adviceByPath.set(path, advice);
  }

  /**
   * A node that times out and sends requests without starting a term may be asking for pre-votes.
   * We assume so if it is a pre-candidate, or if its RequestVote has a flag of any name.
   */
  private recordPreVote(before: NodeState, { state, effects }: Step): void {
    const messages = listSentMessages(effects);
    if (messages.length === 0 || termOf(state) !== termOf(before)) return;

    const hasFlag = messages.some(
      (message) =>
        message.type === 'RequestVote' && Object.values(message).some((value) => value === true),
    );
    if (state.role !== 'pre-candidate' && !hasFlag) return;

    const advice =
      'a pre-vote request needs either the type `PreVote` or the field `preVote: true`';
    this.recordField('message.preVote', messages.some(isPreVote), advice);
  }

  /**
   * Checks the entry that a client's request has added. If the entry's JSON contains the command or
   * the client, then the node stores that value, though maybe under another name.
   */
  private recordNewEntry(before: NodeState, event: NodeEvent, { state }: Step): void {
    const request = clientRequestIn(event);
    if (!request) return;
    const { command, client, sequence } = request;
    this.hasClientByCommand.set(command, client !== undefined);

    const entry = logOf(state).entryAt(logOf(before).lastIndex + 1);
    if (!entry) return;

    const entryJson = JSON.stringify(entry, (_, value: unknown) =>
      typeof value === 'bigint' ? String(value) : value,
    );
    const adviseOn = (name: string) =>
      `the log entry for a client request must have the same \`${name}\` field as the request, but the entry is ${previewValue(entry)}`;
    // An entry that has some other command, such as a no-op, is not the entry for this request.
    const isForOtherCommand = entry.command !== undefined && !entryJson.includes(command);
    if (!isForOtherCommand) {
      this.recordField('entry.command', entry.command === command, adviseOn('command'));
    }

    // The client and its sequence number keep a retried write from being applied twice. They are
    // needed only in chapters with client sessions, and only for the writes of a named client.
    if (!this.abilities.clients || client === undefined || isRead(command)) return;

    // An entry with no trace of either value has not misnamed them. The node has forgotten to store
    // them, which is a bug for the runs to show.
    const storesEitherValue = entryJson.includes(client) || Boolean(entry.sequence);
    if (!storesEitherValue) return;

    this.recordField('entry.client', entry.client === client, adviseOn('client'));
    this.recordField('entry.sequence', entry.sequence === sequence, adviseOn('sequence'));
  }

  private recordSnapshot(before: NodeState, event: NodeEvent, state: NodeState): void {
    const { snapshot } = state;
    const hasDiscardedEntries = logOf(state).lastIncludedIndex > 0;
    if (hasDiscardedEntries) {
      const advice = 'once the log has discarded entries, the state needs the field `snapshot`';
      this.recordField('state.snapshot', snapshot !== undefined, advice);
    }

    // The rest concerns only a step in which the node gets a newer snapshot.
    const snapshotIndex = snapshot?.lastIncludedIndex ?? 0;
    const previousSnapshotIndex = before.snapshot?.lastIncludedIndex ?? 0;
    if (!snapshot || snapshotIndex <= previousSnapshotIndex) return;

    this.recordCompactedLog(before, event, state);

    // With membership changes, the snapshot's list of voters must be called `configuration`.
    if (!this.abilities.changes) return;
    const votersField = findKey(snapshot, (value) => looksLikeVoters(value, state));
    if (votersField === undefined) return;
    const advice = `the snapshot has no \`configuration\`; rename its field \`${votersField}\` to \`configuration\``;
    this.recordField('snapshot.configuration', Boolean(configurationOf(snapshot)), advice);
  }

  /**
   * After a new snapshot, a log that has discarded entries must say how many. If it is a plain
   * array that has just become shorter, we would misread all its indexes.
   */
  private recordCompactedLog(before: NodeState, event: NodeEvent, state: NodeState): void {
    const path = 'log.lastIncludedIndex';
    const { lastIncludedIndex, lastIndex } = logOf(state);
    if (lastIncludedIndex > 0) {
      this.presentPaths.add(path);
      return;
    }

    const isTakenLocally = event.type !== 'InstallSnapshot';
    const hasArrayShrunk = Array.isArray(state.log) && lastIndex < logOf(before).lastIndex;
    if (!isTakenLocally || !hasArrayShrunk) return;

    const advice =
      'after a snapshot, `log` must have the form `{ lastIncludedIndex, lastIncludedTerm, entries }`';
    this.recordMissing(path, advice);
  }

  private recordStateConfiguration(
    before: NodeState,
    event: NodeEvent,
    { state, effects }: Step,
  ): void {
    if (state.configuration) {
      this.presentPaths.add('state.configuration');
      return;
    }

    // The field is missing only if a leader has accepted a change and stored it elsewhere.
    if (event.type !== 'ChangeConfiguration' || state.role !== 'leader') return;
    // An immediate answer is a refusal, because an accepted change has yet to be committed.
    const isRefused = effects.some(({ type }) => type === 'answer');
    if (isRefused || sameContent(publicPart(before), publicPart(state))) return;

    const advice = 'to support membership changes, the state needs the field `configuration`';
    this.recordMissing('state.configuration', advice);
  }

  /** If a leader's configuration changes, an entry in its log must have the new configuration. */
  private recordEntryConfiguration(before: NodeState, state: NodeState): void {
    if (logOf(state).lastConfigurationIndex > 0) this.presentPaths.add('entry.configuration');
    if (this.presentPaths.has('entry.configuration')) return;

    const { role, configuration } = state;
    if (role !== 'leader' || !configuration) return;
    const hasChanged = !sameContent(configuration, before.configuration ?? configuration);
    if (!hasChanged) return;

    const advice = 'the log entry for a membership change needs the field `configuration`';
    this.recordMissing('entry.configuration', advice);
  }

  private recordEffect(effect: Effect, { state, effects }: Step): void {
    if (effect.type === 'send' && effect.message.type === 'RequestVoteReply') {
      // Go's `omitempty` drops false, so voteGranted counts as missing only if the vote was
      // granted.
      const isPresent = messageField(effect.message, 'voteGranted') !== undefined;
      if (isPresent || state.votedFor === effect.message.to) {
        this.recordField(
          'message.voteGranted',
          isPresent,
          'RequestVoteReply needs the field voteGranted',
        );
      }
    }
    if (effect.type === 'persist' && this.abilities.restarts) {
      this.recordWrite(effect.fields, state);
    }
    if (effect.type === 'answer') this.recordAnswer(effect, effects);
  }

  private recordAnswer(
    effect: Extract<Effect, { type: 'answer' }>,
    effects: Step['effects'],
  ): void {
    const { command, applied, sequence, result } = effect;

    // A refusal may omit `applied`, so the field counts as missing only if the same step applies
    // the command.
    const appliesCommand = (each: Effect) => each.type === 'apply' && each.command === command;
    if (applied !== undefined || effects.some(appliesCommand)) {
      this.recordField(
        'answer.applied',
        applied !== undefined,
        'an `answer` effect needs the field `applied`',
      );
    }

    // The other fields are needed only in the answer to an applied command of a named client.
    if (!applied || !this.storesClients) return;
    const client = clientOf(effect);
    const isForNamedClient = client !== undefined || this.hasClientByCommand.get(command);
    if (!isForNamedClient) return;

    const adviseOn = (name: string) =>
      `the \`answer\` effect for a request that has a client ID needs the field \`${name}\``;
    this.recordField('answer.client', typeof client === 'string', adviseOn('client'));
    this.recordField('answer.sequence', typeof sequence === 'number', adviseOn('sequence'));
    this.recordField('answer.result', result !== undefined, adviseOn('result'));

    // This path is never marked as present, so one result of the wrong type is enough.
    const isResultValid = result === undefined || result === null || typeof result === 'string';
    if (client !== undefined && !isResultValid) {
      const advice = `the \`result\` of an \`answer\` effect must be a string or null, not ${previewValue(result)}`;
      this.recordMissing('answer.result as text', advice);
    }
  }

  private recordWrite(fields: Write, state: NodeState): void {
    // A write may leave out any field. That suggests a misnaming only if the node has something to
    // save there, and writes a field that its state doesn't have.
    const unknownField = Object.keys(fields).find((name) => !(name in state));
    const hasValueToSave = {
      currentTerm: Boolean(state.currentTerm),
      votedFor: Boolean(state.votedFor),
      log: Boolean(logOf(state).lastIndex),
      snapshot: Boolean(state.snapshot?.lastIncludedIndex),
    };
    for (const [name, hasValue] of Object.entries(hasValueToSave)) {
      if (name in fields) {
        this.presentPaths.add(`persist.${name}`);
      } else if (hasValue && unknownField !== undefined) {
        const advice = `a \`persist\` effect writes \`${unknownField}\`, which is not a field of the state; to save \`${name}\`, the effect must name the field exactly \`${name}\``;
        this.recordMissing(`persist.${name}`, advice);
      }
    }

    // A node that persists lastApplied keeps its state machine on disk.
    if (fields.lastApplied && !('machine' in state)) {
      const machineField = findKey(fields, looksLikeStateMachine);
      const advice = `the field for a state machine that is saved to disk must be named \`machine\`, not \`${machineField}\``;
      if (machineField !== undefined) this.recordMissing('state.machine', advice);
    }

    if (fields.log) this.recordLogWrite(fields.log, hasValueToSave.snapshot);
  }

  private recordLogWrite(log: unknown, hasSnapshot: boolean): void {
    const advice = `in a \`persist\` effect, \`log\` must be an object that describes the change, using the fields ${logWriteFields.join(', ')}`;
    if (!isRecord(log)) {
      this.recordMissing('write.entries', `${advice}; \`log\` must not be an array`);
      return;
    }

    const unknownField = Object.keys(log).find((name) => !logWriteFields.includes(name));
    for (const field of logWriteFields) {
      const isNeeded = hasSnapshot || !field.startsWith('lastIncluded');
      if (field in log) {
        this.presentPaths.add(`write.${field}`);
      } else if (isNeeded && unknownField !== undefined) {
        this.recordMissing(`write.${field}`, `${advice}; the field \`${unknownField}\` is unknown`);
      }
    }
  }
}

const findKey = (object: object, matches: (value: unknown) => boolean): string | undefined =>
  Object.entries(object).find(([, value]) => matches(value))?.[0];

/** Whether a value maps keys to strings, as in `{ x: '1' }`. */
const looksLikeStateMachine = (value: unknown): boolean =>
  isRecord(value) && Object.keys(value).length > 0 && isStringArray(Object.values(value));

/** Whether a value lists nodes, as in `['A', 'B']` or `[['A', 'B']]`. */
function looksLikeVoters(value: unknown, { id, peers }: NodeState): boolean {
  const names: readonly unknown[] = Array.isArray(value) ? value.flat() : [];
  return isStringArray(names) && [id, ...peers].some((name) => names.includes(name));
}
